package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// HasEquivocator reports whether any host has a strategy that forks its chain.
func (t Index) HasEquivocator() bool {
	return slices.ContainsFunc(t.Hosts, func(h Host) bool { return h.Liar == "equivocator" || h.Liar == "twin" })
}

// Placement is the beacons of a space and the size of their quorum.
type Placement struct {
	Beacons []sim.HostID `cbor:"0,keyasint"`
	Acks    int          `cbor:"1,keyasint"`
}

// QuorumMet reports whether a quorum of the beacons satisfies a predicate.
func QuorumMet(p *Placement, matches func(sim.HostID) bool) bool {
	return container.CountFunc(p.Beacons, matches) >= p.Acks
}

// HasBeacons reports whether any space has beacons.
func (t Index) HasBeacons() bool {
	return slices.ContainsFunc(t.Spaces, func(s Space) bool { return s.Acks > 0 })
}

// Priority is the priority subgraph of a space (REP-1).
type Priority struct {
	Types   []string     // the types of its nodes and relations
	Keepers []sim.HostID // beacons that replicate it, but not the whole space
}

// Reserve is the spare beacons of a space (REP-2).
type Reserve struct {
	Spares []sim.HostID
	After  time.Duration // a beacon is replaced after this much silence
	Owners []sim.HostID  // the hosts that replace it
}

// Text is a text that clients were scripted to write. At the end every honest host must show it in the first element of
// the type.
type Text struct {
	Space      [32]byte
	Type, Prop string
	Edits      int    // how many text.edit operations write it
	Want       string // the final content
	Known      bool   // Want is known; it is not for a trace that is replayed only in part
}
