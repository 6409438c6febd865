//go:build !wasm

package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Space is what the routes of members need to know. Roles are public even in a sealed space.
type Space interface {
	// Holds returns nil if the server runs the space with an id. A *Refusal goes to the client as it is.
	Holds(id op.SpaceID) error
	// Loss returns what the server lacks of the space with an id.
	Loss(id op.SpaceID) setup.Loss
	// Name returns the space's present name, or nothing if the server does not learn of changes.
	Name() string
	Role(op.Key) op.Role
	// WasRemoved reports whether an identity that has no role has lost one.
	WasRemoved(op.Key) bool
	// Operations returns how many the server has.
	Operations() int
	// Changes returns with how many of them users other than the reader have changed the graph.
	Changes(reader op.Key) int
	// News returns the first of those that the reader has a key for, and that are not among some heads or their ancestors.
	News(reader op.Key, heads []op.ID) setup.News
	// Admission returns the admission of a node whose user has a role.
	Admission(*setup.Member) *setup.Admission
	// Decide grants a role or returns a *Refusal, if the server can decide on an application itself. Otherwise it does nothing.
	Decide(context.Context, *setup.Application) error
}

// checkMember verifies a proof, and returns its space and its identity's role there.
func (s *Server) checkMember(m *setup.Member) (*hosted, op.Role, error) {
	err := m.Check()
	if err != nil {
		return nil, op.None, malformed{err}
	}
	h := s.spaceWith(m.Space)
	err = h.Space.Holds(op.SpaceID(m.Space))
	if err != nil {
		return nil, op.None, err
	}
	role := h.Space.Role(op.Key(m.Identity))
	if role == op.None && h.Space.Loss(op.SpaceID(m.Space)) != "" { // the grant may be among what is lost
		return nil, op.None, ErrLost
	}
	return h, role, nil
}

// ErrLost is the error for a space that the server expects to get back.
var ErrLost = &Unavailable{"the server has lost this space, and gets it back when a member who has a copy opens it"}

const memberFields = "space, identity, address_key and signature"

var errNoRole = &Refusal{"you have no role in this space: ask an admin for an invitation"}

// admission serves POST /admission. An identity with a role gets an address for its node, and the current ICE servers. One
// without a role waits for the decision on its application.
func (s *Server) admission(c *call) (any, error) {
	var r setup.AdmissionRequest
	err := c.decode(&r, memberFields)
	if err != nil {
		return nil, err
	}
	h, role, err := s.checkMember(&r.Member)
	if err == nil && role == op.None {
		err = s.apply(c, h, &r)
	}
	if err != nil {
		return nil, err
	}
	admission := h.Space.Admission(&r.Member)
	h.tabs.note(admission.Address, tab{op.Key(r.Identity), r.KnowsCharter < op.CharterV3.Number(), time.Now()})
	return admission, nil
}

// apply returns nil once the applicant has a role.
func (s *Server) apply(c *call, h *hosted, r *setup.AdmissionRequest) error {
	a, space := r.Application, h.Space
	switch {
	case a == nil && space.WasRemoved(op.Key(r.Identity)):
		return &Ended{errNoRole.Why, setup.Removed}
	case a == nil:
		return errNoRole
	}
	err := a.Check(r.Space)
	if err != nil {
		return malformed{err}
	}
	if !bytes.Equal(a.Identity, r.Identity) {
		return malformed{errors.New("application.identity is not identity")}
	}
	err = space.Decide(c.ctx, a)
	if err != nil {
		return err
	}
	hasRole := func() bool { return space.Role(op.Key(r.Identity)) != op.None }
	if hasRole() {
		return nil
	}
	if !h.mailbox.put(a, sourceOf(c.http), time.Now()) {
		return errBusy
	}
	if r.Wait {
		s.await(c.ctx, func() bool { return hasRole() || h.mailbox.refusal(a) != "" })
	}
	why := h.mailbox.refusal(a)
	switch {
	case hasRole():
		h.mailbox.remove(a)
		return nil
	case why != "":
		h.mailbox.remove(a)
		return &Refusal{why}
	}
	return &Pending{}
}

// applicants serves POST /applicants. It waits for applications that the caller can decide: an admin's are those with
// invitations, and any user's those with its own links for devices.
func (s *Server) applicants(c *call) (any, error) {
	var r setup.ApplicantsRequest
	err := c.decode(&r, memberFields)
	if err != nil {
		return nil, err
	}
	h, role, err := s.checkMember(&r.Member)
	if err != nil {
		return nil, err
	}
	if role == op.None {
		return nil, errNoRole
	}
	notTheCallers := func(a setup.Application) bool {
		mayDecide := role >= op.Admin
		if a.Device {
			mayDecide = slices.ContainsFunc(r.DeviceKeys, func(key []byte) bool { return bytes.Equal(key, a.Key) })
		}
		return !mayDecide || h.Space.Role(op.Key(a.Identity)) != op.None
	}
	var found setup.Applicants
	s.await(c.ctx, func() bool {
		found.Applications = slices.DeleteFunc(h.mailbox.undecided(time.Now()), notTheCallers)
		return len(found.Applications) > 0
	})
	found.Operations = h.Space.Operations()
	return found, nil
}

// refusal serves POST /refusal. A device's application is known only to its maker and to the holders of its link's key.
func (s *Server) refusal(c *call) (any, error) {
	var r setup.RefusalRequest
	err := c.decode(&r, memberFields+", application and why")
	if err != nil {
		return nil, err
	}
	h, role, err := s.checkMember(&r.Member)
	switch {
	case err != nil:
		return nil, err
	case r.Why == "" || len(r.Why) > maxWhyBytes:
		return nil, malformed{fmt.Errorf("why must have 1 to %d bytes", maxWhyBytes)}
	case role == op.None || role < op.Admin && !r.Application.Device:
		return nil, &Refusal{"only an admin can refuse an invitation"}
	}
	h.mailbox.refuse(&r.Application, r.Why)
	return struct{}{}, nil
}

// await polls until a condition holds, for as long as a request may wait. Roles change within a node, which reports no event.
func (s *Server) await(ctx context.Context, condition func() bool) {
	ctx, cancel := context.WithTimeout(ctx, s.config.Limits.Wait)
	defer cancel()
	for !condition() {
		select {
		case <-time.After(awaitPoll):
		case <-ctx.Done():
			return
		}
	}
}
