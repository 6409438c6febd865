package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Hoarder fills the places where others keep operations until their causes come: with operations that name causes which nobody
// ever made, low clocks first in line, and with ones that follow an operation which all must refuse (SEC-2, VM-6). He also begins
// more chains at once than an operation can name, so that it takes others several operations to join them.
type Hoarder struct {
	Orphans int `yaml:"orphans,omitempty"` // operations without a cause, in all; 0 is 4500, more than a node keeps for one peer
}

func (*Hoarder) Kind() string { return "hoarder" }

func (*Hoarder) Lies() []string {
	return []string{"made-up cause", "follows what is refused", "many chains"}
}

func (s *Hoarder) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	left := s.Orphans
	if left == 0 {
		left = 4500
	}
	return seat(inner, env, func() strategy { return &hoarder{left: left} })
}

type hoarder struct {
	honest
	left   int
	chains uint64 // that he began
	blank  *paper // what each of them begins with, in the space of the last
	frame  wire.Holder
}

// orphansAtOnce is how many of them a frame holds.
const orphansAtOnce = 64

func (s *hoarder) after(l *liar, in step.Input, out *step.Effects) {
	p, ok := in.(*step.Packet)
	if !ok || s.left <= 0 {
		return
	}
	f, err := wire.Decode(wire.Newest, p.Bytes, &s.frame)
	if err != nil {
		return
	}
	got, ok := brought(f)
	if !ok {
		return
	}
	log := l.node.Insides().Journal.Log(got.Space)
	if log == nil {
		return
	}
	device := l.node.Insides().Signer.Device()
	var sprouts, orphans [][]byte
	if s.chains == 0 {
		for range 2 * op.MaxDeps {
			sprouts = append(sprouts, s.begin(l, log).sign(device))
		}
	}
	for range min(orphansAtOnce, s.left) {
		o := s.begin(l, log)
		o.header.Deps, o.header.Clock = []op.ID{o.nobody(s.chains)}, 2 // whoever is full forgets the highest clocks first
		orphans = append(orphans, o.sign(device))
	}
	s.left -= len(orphans)
	parent := s.begin(l, log)
	parent.header.Clock++ // it is to be one above its causes
	first := parent.sign(device)
	child := s.begin(l, log)
	h := &child.header
	h.Incarnation, h.Seq, h.Prev, h.Clock, h.Identity, h.Certificate = parent.header.Incarnation, 2, parent.id(), parent.header.Clock+1, op.Key{}, [64]byte{}
	second := child.sign(device)
	for _, link := range l.node.Insides().Links {
		if link.Open(log.ID) && link.Roomy() {
			if sprouts != nil {
				push(link, log.ID, "many chains", out, sprouts...)
			}
			push(link, log.ID, "made-up cause", out, orphans...)
			push(link, log.ID, "follows what is refused", out, second)
			push(link, log.ID, "follows what is refused", out, first)
		}
	}
}

// begin writes the first operation of another chain, on top of the genesis.
func (s *hoarder) begin(l *liar, log *journal.Log) *paper {
	if s.blank == nil || s.blank.log != log {
		s.blank = newPaper(l, log, &tip{})
		s.blank.name(log.Genesis)
	}
	s.chains++
	p := *s.blank
	p.header.Incarnation = 1<<40 + s.chains
	return &p
}
