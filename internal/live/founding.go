//go:build !wasm

package live

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// found serves the admin link of a sealed space. Its first user gets the offer, and returns the genesis. The link itself admits
// nobody: the owner then proves its identity as any member does. So the result is always an error, and a *server.Pending if
// all is well.
func (s *Server) found(r *setup.JoinRequest) error {
	s.granting.Lock()
	defer s.granting.Unlock()
	owner := op.Key(r.Identity)
	if s.AwaitsOwner && s.keys.Genesis == nil {
		if r.Genesis == nil {
			return &server.Pending{Pending: setup.Pending{Offer: s.keys.Sealed}}
		}
		err := s.keys.Sealed.CheckSealed(r.Genesis, owner)
		if err != nil {
			return &server.Refusal{Why: err.Error()}
		}
		err = s.adopt(r.Genesis)
		if err != nil {
			s.fail(fmt.Errorf("cannot found the space: %w", err))
			return err
		}
	}
	switch {
	case !s.isReady():
		return errStarting
	case s.space.Members[0].Identity != owner:
		return &server.Refusal{Why: "someone has founded the space with this link already: ask its owner for an invitation"}
	}
	return &server.Pending{Pending: setup.Pending{Space: s.space.id[:]}}
}

// adopt stores the genesis, and starts the space.
func (s *Server) adopt(genesis []byte) error {
	s.keys.Genesis = genesis
	err := s.keys.save(s.options.Data)
	if err != nil {
		return err
	}
	err = s.startSpace(true)
	if err == nil && s.options.OnFounded != nil {
		s.options.OnFounded()
	}
	return err
}
