//go:build !wasm

package live

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An application waits this long for the checkpoint of its use. Its client then asks again.
const (
	finalUseTimeout = 3 * time.Second
	finalUsePoll    = 50 * time.Millisecond
)

// shownInvitation is an item of view_invitations.
type shownInvitation struct {
	Key     []byte   `cbor:"key"`
	Level   string   `cbor:"level"`
	Status  string   `cbor:"status"`
	Pending []op.Key `cbor:"pending"`
	Refused []op.Key `cbor:"refused"`
	Admit   []op.Key `cbor:"admit"`
}

// Decide admits with an invitation from the page, if the server owns the space. So nobody waits for an admin there.
func (m members) Decide(ctx context.Context, a *setup.Application) error {
	if m.space.kind == setup.Personal && !a.Device {
		return &server.Refusal{Why: "This is a personal space, which takes only its owner's devices."}
	}
	if m.keys == nil || m.Sealed || a.Device {
		return nil
	}
	ctx = context.WithoutCancel(ctx) // a use of the invitation must be followed by its grant
	defer m.roles.forget()
	err := m.useInvitation(ctx, a)
	if err != nil {
		return err
	}
	for deadline := time.Now().Add(finalUseTimeout); ; time.Sleep(finalUsePoll) {
		pending, err := m.grantIfFinal(ctx, a)
		if !pending || time.Now().After(deadline) {
			return err
		}
	}
}

// useInvitation records the use of an applicant without a role.
func (s *Server) useInvitation(ctx context.Context, a *setup.Application) error {
	s.granting.Lock()
	defer s.granting.Unlock()
	identity := op.Key(a.Identity)
	x, err := s.invitation(ctx, a.Key)
	if err != nil || x == nil || s.node.Role(identity) != op.None {
		return err // an invitation that the server lacks may be on its way, and an admin's tab will decide
	}
	if slices.Contains(x.Pending, identity) || slices.Contains(x.Admit, identity) {
		return nil // the application is repeated, and its signature was checked before
	}
	_, err = s.node.Write(ctx, "use_invitation", native.Fields{"key": a.Key, "user": a.Identity, "signature": a.Signature, "final": true})
	denial, denied := errors.AsType[*step.Denial](err)
	switch {
	case denied && denial.Code == step.DenyNoChange && s.revoked(identity):
		return &server.Refusal{Why: removedText}
	case denied && denial.Code == step.DenyNoChange:
		return nil
	case denied && denial.Code != step.DenyStorage:
		return &server.Refusal{Why: denial.Why}
	}
	return err
}

// grantIfFinal grants an applicant its role if its use counts for good. It reports whether that is still open.
func (s *Server) grantIfFinal(ctx context.Context, a *setup.Application) (pending bool, err error) {
	s.granting.Lock()
	defer s.granting.Unlock()
	identity := op.Key(a.Identity)
	x, err := s.invitation(ctx, a.Key)
	switch {
	case err != nil || x == nil || s.node.Role(identity) != op.None:
		return false, err
	case slices.Contains(x.Pending, identity):
		return true, nil
	case x.Status == "withdrawn":
		return false, &server.Refusal{Why: "This invitation was withdrawn."}
	case slices.Contains(x.Refused, identity):
		return false, &server.Refusal{Why: "This invitation has been used up."}
	case !slices.Contains(x.Admit, identity):
		return false, nil
	}
	role := op.Guest
	for _, r := range []op.Role{op.Member, op.Admin} {
		if x.Level == r.String() {
			role = r
		}
	}
	_, err = s.node.Write(ctx, "grant", native.Fields{"who": [][]byte{a.Identity}, "role": role})
	return false, err
}

// invitation returns the invitation with a key, or nil if the node does not list it.
func (s *Server) invitation(ctx context.Context, key []byte) (*shownInvitation, error) {
	var view struct {
		Invitations []shownInvitation `cbor:"invitations"`
	}
	err := s.node.Read(ctx, "view_invitations", native.Fields{"limit": 200}, &view)
	if err != nil {
		return nil, fmt.Errorf("view_invitations: %w", err)
	}
	i := slices.IndexFunc(view.Invitations, func(x shownInvitation) bool { return bytes.Equal(x.Key, key) })
	if i < 0 {
		return nil, nil
	}
	return &view.Invitations[i], nil
}
