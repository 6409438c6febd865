package byzantine

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Misfit has every right to write, signs with its own keys, and breaks one rule of form at a time: of the place of an
// operation among others, of its bytes, or of its kind. In the same frame follows the operation as it ought to be, which
// goes up to the limit that the misfit oversteps, and which everybody must take (VM-5, SEC-2). To grant it must be an admin.
type Misfit struct {
	Gap time.Duration `yaml:"gap,omitempty"` // between two misfits; 0 is 1 s
}

func (*Misfit) Kind() string { return "misfit" }

func (*Misfit) Lies() (kinds []string) {
	for _, f := range flaws() {
		kinds = append(kinds, f.name)
	}
	return kinds
}

func (s *Misfit) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	gap := s.Gap
	if gap <= 0 {
		gap = time.Second
	}
	return seat(inner, env, func() strategy { return &misfit{gap: gap, turn: int(env.Host) * 7} })
}

type misfit struct {
	honest
	gap    time.Duration
	turn   int   // which flaw is next
	told   int   // how often it wrote in this life
	chains []tip // by space, as the logs have them
}

func (s *misfit) after(l *liar, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		out.SetTimer(timerBand, s.gap)
	case *step.Timer:
		if in.ID != timerBand {
			return
		}
		all := flaws()
		if s.told++; s.told < len(all) { // all were shown then, and a run may be long
			out.SetTimer(timerBand, s.gap)
		}
		logs := l.node.Insides().Journal.Logs()
		s.chains = append(s.chains, make([]tip, len(logs)-len(s.chains))...)
		for i, log := range logs {
			s.write(l, log, &s.chains[i], &all[s.turn%len(all)], out)
			s.turn++
		}
	}
}

// write sends one operation with a flaw and then the same without it, in the same place of the chain. What nobody brought
// back may be lost, and is not built on: then another chain begins, with two operations, so that there is a place before.
func (s *misfit) write(l *liar, log *journal.Log, own *tip, f *flaw, out *step.Effects) {
	device := l.node.Insides().Signer.Device()
	var frame [][]byte
	add := func(p *paper) {
		b := p.sign(device)
		frame = append(frame, b)
		own.last, own.seq, own.clock = p.id(), p.header.Seq, p.header.Clock
	}
	if _, ok := log.Get(own.last); !ok {
		l.drawn++
		*own = tip{incarnation: l.drawn}
		for range 2 {
			add(s.paper(l, log, own))
		}
	}
	good := s.paper(l, log, own)
	if f.ready != nil {
		f.ready(good)
	}
	bad := *good
	bad.header.Deps, bad.draft.Mutations = slices.Clone(good.header.Deps), slices.Clone(good.draft.Mutations)
	f.spoil(&bad)
	frame = append(frame, bad.sign(device))
	add(good)
	for _, link := range l.node.Insides().Links {
		if link.Open(log.ID) {
			push(link, log.ID, f.name, out, frame...)
		}
	}
}

// paper is a note on top of a chain, above all that the node knows.
func (s *misfit) paper(l *liar, log *journal.Log, own *tip) *paper {
	p := newPaper(l, log, own)
	p.name(log.Heads()...)
	return p
}
