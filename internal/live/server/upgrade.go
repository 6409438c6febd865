//go:build !wasm

package server

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Charter is what the routes of an upgrade need to know.
type Charter interface {
	// Version returns that of the charter, and the addresses of the node's peers that do not know op.CharterV3.
	Version(context.Context) (version uint8, olderPeers []step.Addr, err error)
	// Upgrade upgrades a space that the server owns. A *Refusal goes to the client as it is.
	Upgrade(context.Context) (*setup.Upgraded, error)
}

// An open tab asks for its admission every 20 minutes.
const (
	tabMemory = 25 * time.Minute
	maxTabs   = 4096
)

// tabs remembers whose tabs have asked for an admission lately.
type tabs struct {
	mu   sync.Mutex
	seen map[step.Addr]tab
}

type tab struct {
	identity op.Key
	isOlder  bool // its page is
	at       time.Time
}

// note replaces what is known of an address. When there are too many, it notes no further one.
func (t *tabs) note(address step.Addr, x tab) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.seen == nil {
		t.seen = map[step.Addr]tab{}
	}
	if len(t.seen) >= maxTabs {
		maps.DeleteFunc(t.seen, func(_ step.Addr, old tab) bool { return x.at.Sub(old.at) > tabMemory })
	}
	if _, known := t.seen[address]; known || len(t.seen) < maxTabs {
		t.seen[address] = x
	}
}

// older returns the identities with a tab whose page is older, or whose node is among some older ones, ascending.
func (t *tabs) older(nodes []step.Addr, now time.Time) (identities []op.Key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for address, x := range t.seen {
		if x.isOlder && now.Sub(x.at) <= tabMemory || slices.Contains(nodes, address) {
			identities = append(identities, x.identity)
		}
	}
	slices.SortFunc(identities, op.Key.Compare)
	return slices.Compact(identities)
}

// roleOfCaller decodes a body that is a member's proof, and returns its space and the role.
func (s *Server) roleOfCaller(c *call) (*hosted, op.Role, error) {
	var m setup.Member
	err := c.decode(&m, memberFields)
	if err != nil {
		return nil, op.None, err
	}
	h, role, err := s.checkMember(&m)
	if err == nil && role == op.None {
		err = errNoRole
	}
	return h, role, err
}

// releases serves POST /releases.
func (s *Server) releases(c *call) (any, error) {
	h, role, err := s.roleOfCaller(c)
	if err != nil {
		return nil, err
	}
	version, olderPeers, err := h.Charter.Version(c.ctx)
	if err != nil {
		return nil, err
	}
	reply := setup.Releases{Charter: version, Older: [][]byte{}}
	for _, identity := range h.tabs.older(olderPeers, time.Now()) {
		if role >= op.Admin && h.Space.Role(identity) != op.None {
			reply.Older = append(reply.Older, identity[:])
		}
	}
	return reply, nil
}

// upgrade serves POST /upgrade. The server owns a plain space, and its admins decide for it.
func (s *Server) upgrade(c *call) (any, error) {
	h, role, err := s.roleOfCaller(c)
	switch {
	case err != nil:
		return nil, err
	case role < op.Admin:
		return nil, &Refusal{"only an admin can have the server upgrade the space"}
	}
	return h.Charter.Upgrade(c.ctx)
}
