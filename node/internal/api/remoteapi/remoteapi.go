// Package remoteapi handles the requests whose replies wait for other hosts: quorum reads, changes of a space's
// beacons, and views over spaces that the node does not replicate. They exist from protocol 3 on.
package remoteapi

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Host is what the module needs from the node.
type Host interface {
	module.Reader
	module.Writer
	module.Replier
	Effects() *step.Effects
	// Now returns the monotonic time of the current step.
	Now() time.Duration
	Version() kernel.Version
	Journal() *journal.Journal
	Rules() *module.RuleSet
	Lenses() lens.Set
	Rights() *rights.Rights
	// Quorums returns the node's client for beacon quorums. It is nil if no space has beacons.
	Quorums() *replica.Quorums
	// TakesPrivateWrites reports whether the log shows that writes to an element may be encrypted: it is in a private room, or
	// is one whose title is private.
	TakesPrivateWrites(*journal.Log, op.Element) bool
	// RemoteCache returns the cache of spaces that the node fetches on demand.
	RemoteCache() *replica.Shelf
}

// Module returns the module.
func Module() module.Module {
	views := graphapi.Views()
	m := module.Stateless("remote", module.Handlers[Host]{
		"view_quorum": viewQuorum,
		"place_space": placeSpace,
		"view_across": func(h Host, r module.Request) error { return viewAcross(h, r, views) },
	})
	m.MinProtocol = wire.V3
	m.Lenient = map[string][]string{
		"view_quorum": {"element"},
		"place_space": {"beacons", "acks"},
		"view_across": {"spaces", "view", "priority", "type", "query", "element", "prop", "positions", "cursors"},
	}
	return m
}
