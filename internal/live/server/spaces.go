//go:build !wasm

package server

import (
	"context"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Hosted is what the routes need of one space.
type Hosted struct {
	Issuer  op.Key  // of the addresses that may use its signaling service
	Space   Space   // if the first space has none, the server has no route of members
	Charter Charter // likewise for the routes of upgrades, which need Space too

	// FirstStart serves the route of further beacons. It is nil on a further server.
	FirstStart func(context.Context, *setup.FirstStartRequest) (*setup.FirstStart, error)
}

// hosted is a space with the state that its routes keep. Spaces share none of it: addresses repeat among them, and an admin
// must see only the applicants of its own.
type hosted struct {
	Hosted
	id      op.SpaceID // zero for the first space, which may have yet to be founded
	hub     *hub
	mailbox *mailbox
	tabs    tabs
}

// Host adds a space beside the first, and starts its signaling service.
func (s *Server) Host(id op.SpaceID, h Hosted) {
	limits := &s.config.Limits
	box := &mailbox{limit: limits.Applications, perSource: limits.ApplicationsPerSource}
	s.hosting.Lock()
	defer s.hosting.Unlock()
	s.spaces = append(s.spaces, &hosted{Hosted: h, id: id, hub: newHub(s.ctx), mailbox: box})
}

// Unhost removes a space that Host has added, and disconnects the clients of its signaling service.
func (s *Server) Unhost(id op.SpaceID) {
	s.hosting.Lock()
	defer s.hosting.Unlock()
	i := slices.IndexFunc(s.spaces, func(h *hosted) bool { return h.id == id })
	s.spaces[i].hub.stop()
	s.spaces = slices.Concat(s.spaces[:i], s.spaces[i+1:])
}

// allSpaces returns the first space, and then the others.
func (s *Server) allSpaces() []*hosted {
	s.hosting.Lock()
	defer s.hosting.Unlock()
	return slices.Clip(s.spaces)
}

// spaceWith returns the space with an id, or else the first, whose Holds says whether that is it.
func (s *Server) spaceWith(id []byte) *hosted {
	all := s.allSpaces()
	i := slices.IndexFunc(all, func(h *hosted) bool { return slices.Equal(h.id[:], id) })
	return all[max(i, 0)]
}

// found serves POST /found.
func (s *Server) found(c *call) (any, error) {
	var r setup.FoundRequest
	err := c.decode(&r, memberFields+", name and kind")
	if err != nil {
		return nil, err
	}
	_, role, err := s.checkMember(&r.Member)
	switch {
	case err != nil:
		return nil, err
	case role == op.None:
		return nil, &Refusal{"only a member of a space on this server can found one here: ask an admin for an invitation"}
	case role < op.Member:
		return nil, &Refusal{"a guest cannot found a space: ask an admin to make you a member"}
	case !r.Kind.IsKnown():
		return nil, malformed{fmt.Errorf("kind must be %q or %q", setup.Personal, setup.Project)}
	case !setup.IsFoundedName(r.Name):
		return nil, malformed{setup.ErrFoundedName}
	}
	next, err := s.config.Found(&r)
	if err != nil {
		return nil, err
	}
	return nil, &Pending{next}
}

// founder serves POST /founder.
func (s *Server) founder(c *call) (any, error) {
	var r setup.FounderRequest
	err := c.decode(&r, "space, identity, signature, and name or delete")
	if err != nil {
		return nil, err
	}
	err = r.Check()
	if err != nil {
		return nil, malformed{err}
	}
	return struct{}{}, s.config.Founder(&r)
}

// founded serves POST /founded.
func (s *Server) founded(c *call) (any, error) {
	var r setup.FoundedRequest
	err := c.decode(&r, "beacon and proof")
	if err != nil {
		return nil, err
	}
	var reply setup.Founded
	s.await(c.ctx, func() bool {
		reply, err = s.config.Founded(&r)
		return err != nil || reply.Keys != nil || len(reply.Deleted) > 0 || !r.Wait
	})
	return reply, err
}

// takeBack serves POST /return. It needs no member's proof, since a server that has lost a space knows no roles in it.
func (s *Server) takeBack(c *call) (any, error) {
	var r setup.ReturnRequest
	err := c.decode(&r, "genesis and escrow")
	if err != nil {
		return nil, err
	}
	return struct{}{}, s.config.Return(&r)
}

// activity serves POST /activity. One space's refusal leaves the answers for the others.
func (s *Server) activity(c *call) (any, error) {
	var r setup.ActivityRequest
	err := c.decode(&r, "members, each with "+memberFields)
	if err != nil {
		return nil, err
	}
	if len(r.Members) == 0 || len(r.Members) > setup.MaxActivityMembers {
		return nil, malformed{fmt.Errorf("members must have 1 to %d proofs", setup.MaxActivityMembers)}
	}
	var reply setup.Activity
	for i, m := range r.Members {
		var a setup.SpaceActivity
		h, role, err := s.checkMember(&m)
		if is[malformed](err) {
			return nil, malformed{fmt.Errorf("members[%d].%w", i, err)}
		}
		a.Loss = s.spaceWith(m.Space).Space.Loss(op.SpaceID(m.Space))
		switch {
		case is[*Refusal](err):
			a.Refused = err.Error()
		case err != nil || a.Loss != "":
			a.Unavailable = true
		case role == op.None:
			a.Refused = errNoRole.Why
		default:
			a.Name = h.Space.Name()
			a.Counts = &setup.Counts{Operations: h.Space.Operations(), Changes: h.Space.Changes(op.Key(m.Identity))}
			a.Applicants = h.applicantsFor(role)
		}
		reply.Spaces = append(reply.Spaces, a)
	}
	return reply, nil
}
