//go:build !wasm

package live

import (
	"context"
	"errors"

	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// members implements server.Space.
type members struct{ *Server }

func (m members) Holds(id op.SpaceID) error {
	running := m.isRunning()
	switch {
	case running && id == m.space.id:
		return nil
	case m.keys == nil && !m.knowsAll.Load():
		return errors.New("the first server may have that space")
	case running || m.AwaitsOwner && !m.isReady():
		return &server.Refusal{Why: "this server runs another space"}
	}
	return errors.New("the space is starting, or has stopped")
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
