package probed

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Reach says that a run has executed a block.
type Reach struct {
	Block int
	Steps int // of honest hosts that did so, as far as Moments is a sample of them

	// Moments is a sample of the steps of honest hosts that did so, evenly spread. One of the quiescent period is included only if
	// there is no earlier one. Code that runs outside a step, as for an inspection or a job, has none.
	Moments []Moment
}

// Moment is one step of a host.
type Moment struct {
	Host sim.HostID
	At   time.Duration
}

// maxMoments limits Reach.Moments.
const maxMoments = 16

// sample keeps every stride-th of the moments that it is offered, and doubles the stride when it is full.
type sample struct {
	moments         []Moment
	offered, stride int
}

func (s *sample) offer(m Moment) {
	if s.offered%s.stride == 0 && len(s.moments) == maxMoments {
		for i := range maxMoments / 2 {
			s.moments[i] = s.moments[2*i]
		}
		s.moments = s.moments[:maxMoments/2]
		s.stride *= 2
	}
	if s.offered%s.stride == 0 {
		s.moments = append(s.moments, m)
	}
	s.offered++
}

// recorder observes a run, and collects the probes' flags before and after every step.
type recorder struct {
	flags   []byte
	calm    time.Duration
	input   Moment    // the step that is about to be made
	began   bool      // a process has been created
	samples []*sample // by block; nil until it runs
	setup   []int

	inputs  int     // of all hosts so far
	wanted  []int   // see Request.Steps
	inSteps [][]int // see Result.InSteps
}

func (*recorder) Name() string                   { return "probes" }
func (*recorder) Sample(time.Duration, sim.View) {}
func (*recorder) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

// Wants returns the kinds of inputs.
func (*recorder) Wants() sim.Kinds { return sim.OnDial - 1 | sim.OnDescribed }

func (r *recorder) Observe(e *sim.Event) {
	r.input = Moment{Host: e.Host, At: e.Key.At}
	r.inputs++
}

// noteWantedStep keeps the blocks that a host has just run, if the request asks for the current step.
func (r *recorder) noteWantedStep(host sim.HostID) {
	i := slices.Index(r.wanted, r.inputs-1)
	if i < 0 || host != r.input.Host {
		return
	}
	for block, flag := range r.flags {
		if flag == 1 {
			r.inSteps[i] = append(r.inSteps[i], block)
		}
	}
}

// WatchSeats wraps every process.
func (r *recorder) WatchSeats(seats []sim.Seat) []sim.Seat {
	watched := slices.Clone(seats)
	for i, seat := range seats {
		watched[i].New = func(life uint32) sim.Process {
			r.collect(nil)
			r.began = true
			return &watchedProcess{Process: seat.New(life), recorder: r, host: sim.HostID(i + 1), honest: seat.Liar == ""}
		}
	}
	return watched
}

// collect clears the flags that are set, and credits their blocks with a moment, which may be nil.
func (r *recorder) collect(m *Moment) {
	for block := 0; ; block++ {
		skipped := bytes.IndexByte(r.flags[block:], 1)
		if skipped < 0 {
			return
		}
		block += skipped
		r.flags[block] = 0
		r.credit(block, m)
	}
}

func (r *recorder) credit(block int, m *Moment) {
	if !r.began {
		r.setup = append(r.setup, block)
		return
	}
	if r.samples[block] == nil {
		r.samples[block] = &sample{stride: 1}
	}
	s := r.samples[block]
	if m != nil && (m.At < r.calm || len(s.moments) == 0) {
		s.offer(*m)
	}
}

func (r *recorder) reached() (list []Reach) {
	for block, s := range r.samples {
		if s != nil {
			list = append(list, Reach{Block: block, Steps: s.offered, Moments: s.moments})
		}
	}
	return list
}

// watchedProcess behaves like the process in it.
type watchedProcess struct {
	sim.Process
	recorder *recorder
	host     sim.HostID
	honest   bool
}

func (p *watchedProcess) Step(now step.Now, in step.Input, out *step.Effects) {
	r := p.recorder
	_, boots := in.(*step.Boot)
	if !boots { // the creation of a process belongs to its boot
		r.collect(nil)
	}
	p.step(now, in, out)
	if !p.honest || bytes.IndexByte(r.flags, 1) < 0 {
		return
	}
	m := r.input
	r.collect(&m)
}

func (p *watchedProcess) step(now step.Now, in step.Input, out *step.Effects) {
	defer p.recorder.noteWantedStep(p.host) // also if the step panics
	p.Process.Step(now, in, out)
}

func (p *watchedProcess) Load(disk []step.Record) {
	if loader, ok := p.Process.(sim.Loader); ok {
		loader.Load(disk)
	}
}

func (p *watchedProcess) FirstPage() step.Page {
	if pager, ok := p.Process.(sim.Pager); ok {
		return pager.FirstPage()
	}
	return step.Page{}
}
