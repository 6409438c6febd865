//go:build !wasm

package live

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// members implements server.Space.
type members struct{ *Server }

func (m members) Holds(id op.SpaceID) error {
	switch {
	case m.isReady() && id == m.space.id:
		return nil
	case m.isReady() || m.AwaitsOwner:
		return &server.Refusal{Why: "this server runs another space"}
	}
	return errors.New("the server is starting")
}

func (m members) Role(identity op.Key) op.Role { return m.roles.get(identity, m.node.Roles) }

func (m members) Operations() int {
	var storage struct {
		Operations int `cbor:"operations"`
	}
	m.node.Read(context.Background(), "view_storage", nil, &storage) // it fails only if the node has stopped
	return storage.Operations
}

func (m members) Admission(member *setup.Member) *setup.Admission {
	return m.admission(member.Identity, op.Key(member.AddressKey))
}

func (s *Server) admission(identity []byte, addressKey op.Key) *setup.Admission {
	a := s.space.admission(s.space.addressOf(addressKey), addressKey, s.iceServersFor(identity))
	a.Files = s.options.Files.WithDefaults()
	if s.service != setup.Service {
		a.From = s.service
	}
	return &a
}

// Decide admits with an invitation from the page, if the server owns the space. So nobody waits for an admin there.
func (m members) Decide(ctx context.Context, a *setup.Application) error {
	if m.keys == nil || m.Sealed || a.Device {
		return nil
	}
	ctx = context.WithoutCancel(ctx) // a use of the invitation must be followed by its grant
	m.granting.Lock()
	defer m.granting.Unlock()
	defer m.roles.forget()
	identity := op.Key(a.Identity)
	role, err := m.invitedRole(ctx, a.Key)
	if err != nil || role == op.None || m.node.Role(identity) != op.None {
		return err // an invitation that the server lacks may be on its way, and an admin's tab will decide
	}
	_, err = m.node.Write(ctx, "use_invitation", native.Fields{"key": a.Key, "user": a.Identity, "signature": a.Signature})
	denial, denied := errors.AsType[*step.Denial](err)
	switch {
	case denied && denial.Code == step.DenyNoChange && m.revoked(identity):
		return &server.Refusal{Why: removedText}
	case denied && denial.Code == step.DenyNoChange: // the grant was lost in a crash, or is on its way
	case denied && denial.Code != step.DenyStorage:
		return &server.Refusal{Why: denial.Why}
	case err != nil:
		return err
	}
	_, err = m.node.Write(ctx, "grant", native.Fields{"who": [][]byte{a.Identity}, "role": role})
	return err
}

// invitedRole returns the role that the invitation with a key gives, or None if the node does not list it.
func (s *Server) invitedRole(ctx context.Context, key []byte) (op.Role, error) {
	type invitation struct {
		Key   []byte `cbor:"key"`
		Level string `cbor:"level"`
	}
	var view struct {
		Invitations []invitation `cbor:"invitations"`
	}
	err := s.node.Read(ctx, "view_invitations", native.Fields{"limit": 200}, &view)
	if err != nil {
		return op.None, fmt.Errorf("view_invitations: %w", err)
	}
	i := slices.IndexFunc(view.Invitations, func(x invitation) bool { return bytes.Equal(x.Key, key) })
	for _, role := range []op.Role{op.Guest, op.Member, op.Admin} {
		if i >= 0 && view.Invitations[i].Level == role.String() {
			return role, nil
		}
	}
	return op.None, nil
}
