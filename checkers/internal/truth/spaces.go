package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// HasEquivocator tells whether a host is there to fork its chain.
func (t Index) HasEquivocator() bool {
	return slices.ContainsFunc(t.Hosts, func(h Host) bool { return h.Liar == "equivocator" || h.Liar == "twin" })
}

// Placement is the beacons of a space, and how many of them make a quorum.
type Placement struct {
	Beacons []sim.HostID `cbor:"0,keyasint"`
	Acks    int          `cbor:"1,keyasint"`
}

// QuorumMet tells whether a quorum of the beacons is so.
func QuorumMet(p *Placement, so func(sim.HostID) bool) bool {
	return container.CountFunc(p.Beacons, so) >= p.Acks
}

// HasBeacons tells whether any space has beacons.
func (t Index) HasBeacons() bool {
	return slices.ContainsFunc(t.Spaces, func(s Space) bool { return s.Acks > 0 })
}

// Priority is the priority subgraph of a space (REP-1).
type Priority struct {
	Types   []string     // of its nodes and relations
	Keepers []sim.HostID // beacons that keep it, and do not hold the space
}

// Reserve is the spare beacons of a space (REP-2).
type Reserve struct {
	Spares []sim.HostID
	After  time.Duration // of silence, a beacon is replaced
	Owners []sim.HostID  // whose nodes do that
}

// Text is what persons were given to write: at the end every honest host must show it in the first element of the type.
type Text struct {
	Space      [32]byte
	Type, Prop string
	Edits      int    // operations of kind text.edit that it takes
	Want       string // how it reads then
	Known      bool   // Want is known: a recording that is replayed in part has no end
}
