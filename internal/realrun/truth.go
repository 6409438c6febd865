package realrun

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// user returns the identity of the first user who signed in on a host, and its seed. Both are zero if nobody did.
func (h *Host) user() (identity, seed [32]byte) {
	for _, b := range h.Boots {
		if b.user != nil {
			return op.KeyOf(ed25519.NewKeyFromSeed(b.user)), [32]byte(b.user)
		}
	}
	return identity, seed
}

// launched returns what a host ran in a boot. Checkers need to know only whether that was a node at all.
func (h *Host) launched(life uint32) checkers.Launch {
	for _, b := range h.Boots {
		if b.mergedLife == life && b.blocked {
			return checkers.Launch{}
		}
	}
	return checkers.Launch{File: []byte{}}
}

// Role names what a host is.
func (h *Host) Role() string {
	switch {
	case h.Service:
		return "signaling service"
	case h.Beacon:
		return "beacon"
	case len(h.Boots) > 0 && h.Boots[0].Header.Target == "js/wasm":
		return "tab"
	}
	return "node"
}

// Stage describes the hosts and the space, for the tools that display them.
func (r *Run) Stage() *scenarios.Stage {
	s := r.Setup()
	stage := &scenarios.Stage{Wall0: r.Wall0, Spaces: []scenarios.StageSpace{{Name: cmp.Or(s.Name, "space"), ID: op.SpaceID(s.Space)}}}
	for _, h := range r.Hosts {
		identity, _ := h.user()
		stage.Hosts = append(stage.Hosts, scenarios.StageHost{
			Group: fmt.Sprint("address ", h.Address), Role: h.Role(), Spaces: []int{0}, Identity: identity, Absent: len(h.Boots) == 0,
		})
	}
	return stage
}

// findUnsigned returns the operations, but for the genesis, that some node has and whose signing no recording holds.
func (r *Run) findUnsigned() (ops [][]byte) {
	known := map[opID]bool{}
	for _, b := range r.boots() {
		for id := range b.authored {
			known[id] = true
		}
	}
	for _, b := range r.boots() {
		for _, x := range b.foreign {
			if !known[x.id] && !slices.Equal(x.bytes, r.Setup().Genesis) {
				known[x.id] = true
				ops = append(ops, x.bytes)
			}
		}
	}
	return ops
}

// truth returns what the recordings say of the ground truth. A host without one is treated as the checkers treat a Byzantine
// host: they expect nothing of it. The last host is not one of the run's, and stands for the authors of unsigned operations.
func (r *Run) truth() *checkers.Truth {
	s := r.Setup()
	space := checkers.Space{ID: [32]byte(s.Space), Genesis: s.Genesis, Name: s.Name}
	for _, a := range s.Beacons {
		space.Beacons = append(space.Beacons, r.byAddress[a].ID)
	}
	space.Acks = len(s.Beacons)/2 + 1
	t := &checkers.Truth{Spaces: []checkers.Space{space}, Wall0: r.Wall0, Calm: r.End(), End: r.End(), RollbackWindow: -1}
	t.Agents = map[string][32]byte{}
	for _, b := range r.boots() {
		maps.Copy(t.Agents, b.Header.Setup.Agents)
	}
	for _, h := range r.Hosts {
		x := checkers.Host{Honest: len(h.Boots) > 0, Beacon: h.Beacon, Address: uint32(h.Address), Protocol: wire.Newest, Schema: wire.Newest}
		x.Identity, x.Seed = h.user()
		x.Service = slices.ContainsFunc(h.Boots, func(b *Boot) bool { return b.Header.Setup.Aggregates })
		if slices.ContainsFunc(h.Boots, func(b *Boot) bool { return b.Header.Setup.Update != nil }) {
			x.Launched = h.launched
		}
		if !h.Service {
			x.Spaces = [][32]byte{space.ID}
		}
		if !x.Honest {
			x.Liar, x.Nodeless = "unrecorded", true
		}
		t.Hosts = append(t.Hosts, x)
	}
	t.Hosts = append(t.Hosts, checkers.Host{Liar: "unrecorded", Nodeless: true})
	// Nothing is known of the network, the scheduling or the clocks, so any of them may have misbehaved at any time.
	for _, kind := range []string{"offline", "hold", "frozen-tab", "clock-jump"} {
		t.Faults = append(t.Faults, sim.Window{Kind: kind, End: r.End()})
		t.Reach = append(t.Reach, checkers.Cut{End: r.End(), Parts: func(_, _ sim.HostID) bool { return true }})
	}
	t.Cuts = t.Reach[:1]
	return t
}

// introduce shows the checkers the unsigned operations, as if a host that is not honest had signed them before the run.
func (r *Run) introduce(all []sim.Checker, author sim.HostID) {
	w := world{observers: all}
	for i, bytes := range r.unsigned {
		note := &step.Note{Kind: step.NoteAuthored, Data: bytes}
		w.show(&sim.Event{Key: sim.Key{Src: author}, Index: i, Kind: sim.OnNote, Host: author, Life: 1, Effect: note})
	}
}
