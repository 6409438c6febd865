package spec

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
)

// Broadcast configures the broadcast of node release 3. A zero field means the default.
type Broadcast struct {
	Timeout    time.Duration `yaml:"timeout,omitempty"`    // how long a node waits for an announced operation before requesting it; 0 means 2s
	Batch      time.Duration `yaml:"batch,omitempty"`      // how long announcements are batched; 0 means 200ms
	Unbatched  bool          `yaml:"unbatched,omitempty"`  // send announcements immediately instead
	Threshold  int           `yaml:"threshold,omitempty"`  // for plumtree: hops that a link must save to enter the tree; 0 turns this off
	Unsurveyed bool          `yaml:"unsurveyed,omitempty"` // for plumtree: do not rebuild a changed tree every minute

	NoIDontWant bool `yaml:"no_idontwant,omitempty"` // for gossipsub: send no IDONTWANT for operations above 1 KiB, as in version 1.1

	NoFloodPublish bool          `yaml:"no_flood_publish,omitempty"` // for gossipsub: an author sends only to its mesh, and not to all its neighbours
	Heartbeat      time.Duration `yaml:"heartbeat,omitempty"`        // for gossipsub: interval of mesh upkeep and announcements; 0 means node.gossip

	Mesh     int `yaml:"mesh,omitempty"`      // for gossipsub: the mesh size D, which also raises the default of membership.active to twice that; 0 means 6
	MeshLow  int `yaml:"mesh_low,omitempty"`  // for gossipsub: D_lo, below which a mesh grows to D; 0 means two thirds of mesh
	MeshHigh int `yaml:"mesh_high,omitempty"` // for gossipsub: D_hi, above which a mesh is cut to D; 0 means twice mesh
	MeshLazy int `yaml:"mesh_lazy,omitempty"` // for gossipsub: D_lazy, the least number of other neighbours that get announcements; 0 means mesh
}

// maxActive is the largest active view.
const maxActive = 100

// MeshOf returns GossipSub's mesh sizes with the defaults filled in.
func MeshOf(n Node) gossip.Mesh { return n.Broadcast.mesh() }

func (b Broadcast) mesh() gossip.Mesh {
	return gossip.Mesh{Degree: b.Mesh, Low: b.MeshLow, High: b.MeshHigh, Lazy: b.MeshLazy}.WithDefaults()
}

// Strategies maps the names that node.strategy accepts to constructors. A node calls one once for each of its spaces.
type Strategies map[string]func() gossip.Strategy

func (n Node) strategy() string { return cmp.Or(n.Strategy, "plumtree") }

// BroadcastFigures returns the broadcast parameters with the defaults filled in.
func BroadcastFigures(n Node) checkers.BroadcastFigures {
	f := checkers.BroadcastFigures{Strategy: n.strategy(), Timeout: cmp.Or(n.Broadcast.Timeout, Timing().AnnounceTimeout), Small: DeclaredLimits()["broadcast.small-bytes"]}
	if !n.Broadcast.Unbatched {
		f.Batch = cmp.Or(n.Broadcast.Batch, Timing().AnnounceBatch)
	}
	return f
}

func builtinStrategies(n Node) Strategies {
	rebuildEvery := Timing().TreeRebuild
	if n.Broadcast.Unsurveyed {
		rebuildEvery = 0
	}
	return Strategies{
		"flood": func() gossip.Strategy { return gossip.Flood{} },
		"gossipsub": func() gossip.Strategy {
			return &gossip.GossipSub{NoIDontWant: n.Broadcast.NoIDontWant, NoFloodPublish: n.Broadcast.NoFloodPublish, Mesh: MeshOf(n)}
		},
		"plumtree": func() gossip.Strategy {
			return &gossip.Plumtree{Threshold: n.Broadcast.Threshold, Survey: rebuildEvery}
		},
	}
}

// BroadcastPolicy returns the nodes' broadcast configuration. The strategy is built in, an extension, or one of custom.
func BroadcastPolicy(s *Scenario, custom Strategies) (gossip.Policy, error) {
	n := s.Node
	all := builtinStrategies(n)
	maps.Copy(all, s.Extensions().Strategies)
	maps.Copy(all, custom)
	f := BroadcastFigures(n)
	p := gossip.Policy{Strategy: all[f.Strategy], Timeout: f.Timeout, Batch: f.Batch}
	switch {
	case p.Strategy == nil:
		return p, NotOneOf("node.strategy", f.Strategy, slices.Sorted(maps.Keys(all)))
	case !UsesBroadcast(s) && (n.Strategy != "" || n.Broadcast != Broadcast{}):
		return p, errors.New("node.strategy and node.broadcast need node release 3, which no host runs: set kernel to 3")
	}
	return p, nil
}

// UsesBroadcast reports whether any host ever runs a node release that has broadcast strategies.
func UsesBroadcast(s *Scenario) bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return slices.Max(releasesOf(s, g)) >= 3 })
}

func (b Broadcast) check() error {
	if b.Unbatched && b.Batch != 0 {
		return fmt.Errorf("node.broadcast: batch %v contradicts unbatched; set only one", b.Batch)
	}
	mesh := b.mesh()
	return cmp.Or(
		InRange("node.broadcast.mesh", mesh.Degree, 1, maxActive),
		InRange("node.broadcast.mesh_low", mesh.Low, 1, mesh.Degree),
		InRange("node.broadcast.mesh_high", mesh.High, mesh.Degree, 2*maxActive),
		InRange("node.broadcast.mesh_lazy", mesh.Lazy, 1, maxActive),
		InRange("node.broadcast.heartbeat", cmp.Or(b.Heartbeat, time.Second), 10*time.Millisecond, time.Minute),
		InRange("node.broadcast.timeout", cmp.Or(b.Timeout, time.Second), time.Millisecond, time.Minute),
		InRange("node.broadcast.batch", b.Batch, 0, time.Minute),
		InRange("node.broadcast.threshold", b.Threshold, 0, 1000),
	)
}
