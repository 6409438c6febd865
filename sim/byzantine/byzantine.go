// Package byzantine is peers that misbehave, one file a strategy: each wraps a whole node, or a signaling service, and goes wrong in
// one way. A liar says NoteLie for each lie, so that the world can count which of them were delivered. Liars confer by packets and by
// what Env tells them before the run, and in no other way.
package byzantine

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Spec is what a scenario writes of a liar.
type Spec interface {
	Kind() string
	// Lies are the kinds of NoteLie that this strategy tells.
	Lies() []string
	// Seat turns the factory of an honest node into that of a liar.
	Seat(inner func(life uint32) *node.Node, env Env) func(life uint32) sim.Process
}

// Env is what a liar may know before the run.
type Env struct {
	Host     sim.HostID
	Seed     sim.Seed // what colluders have in common
	Identity [32]byte // seed of the identity key of the person beside it
	Gang     []Peer   // the hosts of its group, itself among them
	Targets  []Peer   // those of the group at which it aims
}

// Peer is a host and its person.
type Peer struct {
	Addr step.Addr
	Key  op.Key
	Seed [32]byte // of that key; known within a gang alone
}

// Aimed is a Spec that picks on the hosts of one group.
type Aimed interface{ Aim() string }

// Servant is a Spec that a signaling service can follow too.
type Servant interface {
	Serve(env Env) func(life uint32) sim.Process
}

// place is the liar's own in its gang.
func (e *Env) place() int {
	return slices.IndexFunc(e.Gang, func(p Peer) bool { return p.Addr == sim.AddrOf(e.Host) })
}

func (e *Env) aimsAt(a step.Addr) bool {
	return slices.ContainsFunc(e.Targets, func(p Peer) bool { return p.Addr == a })
}

// kinds lists every strategy.
func kinds() []func() Spec {
	return []func() Spec{
		func() Spec { return &Equivocator{} },
		func() Spec { return &Forger{} },
		func() Spec { return &Trespasser{} },
		func() Spec { return &Misfit{} },
		func() Spec { return &Withholder{} },
		func() Spec { return &Hoarder{} },
		func() Spec { return &Squatter{} },
		func() Spec { return &Meddler{} },
		func() Spec { return &LyingWorker{} },
		func() Spec { return &Colluder{} },
		func() Spec { return &Boaster{} },
		func() Spec { return &Backdater{} },
		func() Spec { return &Thief{} },
		func() Spec { return &Replayer{} },
		func() Spec { return &Shuffler{} },
		func() Spec { return &Timewarper{} },
		func() Spec { return &Soothsayer{} },
		func() Spec { return &Overstayer{} },
		func() Spec { return &Poacher{} },
		func() Spec { return &Flooder{} },
		func() Spec { return &Glutton{} },
		func() Spec { return &Accomplice{} },
		func() Spec { return &Usurper{} },
		func() Spec { return &Mutineer{} },
		func() Spec { return &Impostor{} },
		func() Spec { return &Framer{} },
		func() Spec { return &Twin{} },
		func() Spec { return &Sybil{} },
		func() Spec { return &Eclipser{} },
		func() Spec { return &Censor{} },
		func() Spec { return &Sleeper{} },
		func() Spec { return &Interceptor{} },
		func() Spec { return &Divider{} },
		func() Spec { return &Amnesiac{} },
		func() Spec { return &Laggard{} },
	}
}

// Kinds lists the names of all strategies.
func Kinds() []string {
	var names []string
	for _, k := range kinds() {
		names = append(names, k().Kind())
	}
	return names
}

// NewSpec makes an empty spec of a kind; nil where there is no such kind.
func NewSpec(kind string) Spec {
	for _, k := range kinds() {
		if s := k(); s.Kind() == kind {
			return s
		}
	}
	return nil
}
