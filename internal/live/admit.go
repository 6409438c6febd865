//go:build !wasm

package live

import (
	"bytes"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// admit serves POST /join.
func (s *Server) admit(ctx context.Context, r *setup.JoinRequest) (*setup.Admission, error) {
	if s.isFurther() {
		return nil, &server.Refusal{Why: "only the space's first server takes this link"}
	}
	if s.damaged.Load() && !s.isReady() {
		return nil, errStopped
	}
	var role op.Role
	switch {
	case !s.Sealed && subtle.ConstantTimeCompare([]byte(r.Token), []byte(s.MemberToken)) == 1:
		role = op.Member
	case subtle.ConstantTimeCompare([]byte(r.Token), []byte(s.AdminToken)) == 1:
		role = op.Admin
	default:
		return nil, &server.Refusal{Why: "this invitation link is not valid here: ask for a new one"}
	}
	if s.Sealed {
		return nil, s.found(r)
	}
	select {
	case <-s.ready:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	// A grant is awaited even if its client has gone, or a repeated request would sign a second one.
	if err := s.grant(context.WithoutCancel(ctx), op.Key(r.Identity), role); err != nil {
		if _, refused := errors.AsType[*server.Refusal](err); !refused {
			s.options.log("cannot grant a role: " + err.Error())
		}
		return nil, err
	}
	return s.admission(r.Identity, op.Key(r.AddressKey)), nil
}

// grant gives an identity at least a role, unless a revocation has ever named it. From then on only admins decide its role.
// A revocation that the owner's node has not seen yet is concurrent with the grant, and so beats it.
func (s *Server) grant(ctx context.Context, identity op.Key, role op.Role) error {
	s.granting.Lock()
	defer s.granting.Unlock()
	defer s.roles.forget()
	current := s.node.Role(identity)
	if current >= role {
		return nil
	}
	if s.revoked(identity) {
		if current == op.None {
			return &server.Refusal{Why: removedText}
		}
		return nil
	}
	who := [][]byte{identity[:]}
	if _, err := s.node.Write(ctx, "grant", native.Fields{"who": who, "role": role}); err != nil || !s.revoked(identity) {
		return err
	}
	// A revocation has arrived since the check. If it came before the grant was signed, the grant has undone it.
	if _, err := s.node.Write(ctx, "revoke", native.Fields{"who": who}); err != nil {
		return err
	}
	return &server.Refusal{Why: removedText}
}

const removedText = "you were removed from this space: only an admin can give you a role again"

// revoked reports whether the owner's node has a revocation of an identity. It reads only the operations that are new since
// the last call.
func (s *Server) revoked(identity op.Key) bool {
	for id := range slices.Chunk(s.node.InspectSpace(step.InspectOps), len(op.ID{})) {
		if s.scanned[op.ID(id)] {
			continue
		}
		s.scanned[op.ID(id)] = true
		b := s.node.Inspect(fmt.Sprintf("%s %x", step.InspectOp, id))
		if !bytes.Contains(b, []byte(op.RightsRevoke)) { // spares verifying the signatures of all others
			continue
		}
		if o, err := op.NewStore(2 * op.MaxBytes).Open(b[1:]); err == nil && o.Kind == op.RightsRevoke {
			change, _ := op.ChangeOf(o.Kind, o.Args)
			for _, who := range change.Who { // a demotion counts too, or a link would undo it
				s.removed[who] = true
			}
		}
	}
	return s.removed[identity]
}
