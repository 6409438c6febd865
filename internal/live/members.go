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

var errStopped = errors.New("the space is starting, or has stopped")

// Holds refuses only a space of which the server is sure that it is none of its own, since a tab does not repeat that request.
func (m members) Holds(id op.SpaceID) error {
	running := m.isRunning()
	switch {
	case running && id == m.space.id:
		return nil
	case m.idleCauseOf(folderOf(id)) == deleted:
		return server.ErrDeleted
	case m.idleCauseOf(folderOf(id)) == lostKeys:
		return server.ErrLost
	case m.idleCauseOf(folderOf(id)) == damagedKeys:
		return errStopped
	case m.isFurther() && !m.knowsAll.Load():
		return errors.New("the first server may have that space")
	case running || m.AwaitsOwner && !m.isReady():
		return errAnotherSpace
	}
	return errStopped
}

var errAnotherSpace = &server.Refusal{Why: "this server runs another space"}

func (m members) Loss(id op.SpaceID) setup.Loss {
	err := m.Holds(id)
	switch {
	case errors.Is(err, server.ErrDeleted):
		return setup.LostForGood
	case errors.Is(err, server.ErrLost) || errors.Is(err, errAnotherSpace):
		return setup.LostKeys
	case err == nil && m.hasLostContent():
		return setup.LostContent
	}
	return ""
}

// hasLostContent reports whether the beacon of a founded space has started without its store, and has got nothing from its peers
// yet. A beacon that has run since the founding has a record of its votes.
func (s *Server) hasLostContent() bool {
	return s.parent != nil && s.isRunning() && s.node.LostVotes() && members{s}.Operations() <= 1
}

func (m members) Role(identity op.Key) op.Role { return m.roles.get(identity, m.node.Roles) }

func (m members) WasRemoved(identity op.Key) bool {
	m.granting.Lock()
	defer m.granting.Unlock()
	return m.revoked(identity)
}

func (m members) Name() string {
	if m.isFurther() {
		return ""
	}
	return m.space.name()
}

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
	if s.isFurther() {
		a.From = s.service
	}
	return &a
}
