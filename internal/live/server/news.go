//go:build !wasm

package server

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// news serves POST /news. It reveals nothing that the member's node would not get by connecting.
func (s *Server) news(c *call) (any, error) {
	var r setup.NewsRequest
	err := c.decode(&r, memberFields+", and heads")
	if err != nil {
		return nil, err
	}
	if len(r.Heads) == 0 || len(r.Heads) > setup.MaxNewsHeads {
		return nil, malformed{fmt.Errorf("heads must have 1 to %d ids", setup.MaxNewsHeads)}
	}
	heads := make([]op.ID, len(r.Heads))
	for i, id := range r.Heads {
		if len(id) != len(op.ID{}) {
			return nil, malformed{fmt.Errorf("heads[%d]: %d bytes, want %d", i, len(id), len(op.ID{}))}
		}
		heads[i] = op.ID(id)
	}
	h, role, err := s.checkMember(&r.Member)
	if err != nil {
		return nil, err
	}
	if role == op.None {
		return nil, errNoRole
	}
	return h.Space.News(op.Key(r.Identity), heads), nil
}

// applicantsFor counts the holders of invitations who wait for a user with a role to open the space.
func (h *hosted) applicantsFor(role op.Role) (n int) {
	if role < op.Admin {
		return 0
	}
	for _, a := range h.mailbox.undecided(time.Now()) {
		if !a.Device && h.Space.Role(op.Key(a.Identity)) == op.None {
			n++
		}
	}
	return n
}

// memberships serves POST /memberships. The proof needs no role in its own space, which the user may have left since.
func (s *Server) memberships(c *call) (any, error) {
	var m setup.Member
	err := c.decode(&m, memberFields)
	if err != nil {
		return nil, err
	}
	_, _, err = s.checkMember(&m)
	if err != nil {
		return nil, err
	}
	reply := setup.Memberships{Spaces: [][]byte{}}
	for _, h := range s.allSpaces()[1:] {
		if h.Space.Holds(h.id) == nil && h.Space.Role(op.Key(m.Identity)) != op.None {
			reply.Spaces = append(reply.Spaces, h.id[:])
		}
	}
	return reply, nil
}
