// Package byzantine implements Byzantine nodes, one strategy per file. Each wraps a whole node or a signaling service
// and misbehaves in one way. It emits NoteLie for each Byzantine action, so that the simulator can count which were
// delivered. Byzantine nodes collude only through packets and through what Env gives them before the run.
package byzantine

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Spec is a strategy's configuration in a scenario.
type Spec interface {
	Kind() string
	// Lies lists the kinds of NoteLie that this strategy emits.
	Lies() []string
	// Seat wraps the factory of an honest node into the factory of a Byzantine one.
	Seat(inner func(life uint32) *node.Node, env Env) func(life uint32) sim.Process
}

// Env is what a Byzantine node may know before the run.
type Env struct {
	Host     sim.HostID
	Seed     sim.Seed // shared by colluding nodes
	Identity [32]byte // seed of its user's identity key
	Gang     []Peer   // the hosts of its group, including itself
	Targets  []Peer   // the hosts of the group that it attacks

	Kernels map[string]step.KernelInfo // the release's table of jobs
}

// Peer is a host and its user's identity.
type Peer struct {
	Addr step.Addr
	Key  op.Key
	Seed [32]byte // of that key; set only within Gang
}

// Aimed is a Spec that attacks the hosts of one group.
type Aimed interface{ Aim() string }

// Servant is a Spec that can also wrap a signaling service.
type Servant interface {
	Serve(env Env) func(life uint32) sim.Process
}

// groupIndex returns this host's index in Gang.
func (e *Env) groupIndex() int {
	return slices.IndexFunc(e.Gang, func(p Peer) bool { return p.Addr == sim.AddrOf(e.Host) })
}

func (e *Env) isTarget(a step.Addr) bool {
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
		func() Spec { return &Copier{} },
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
		func() Spec { return &RuleBreaker{} },
		func() Spec { return &Cheater{} },
		func() Spec { return &Staller{} },
		func() Spec { return &FalseAccuser{} },
		func() Spec { return &Freeloader{} },
		func() Spec { return &Fragmenter{} },
		func() Spec { return &Downgrader{} },
		func() Spec { return &Poisoner{} },
		func() Spec { return &LaterRelease{} },
		func() Spec { return &DoubleVoter{} },
		func() Spec { return &Tamperer{} },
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

// NewSpec returns an empty spec of the given kind, or nil if there is no such kind.
func NewSpec(kind string) Spec {
	for _, k := range kinds() {
		if s := k(); s.Kind() == kind {
			return s
		}
	}
	return nil
}
