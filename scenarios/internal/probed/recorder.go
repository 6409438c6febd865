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

	// Steps counts the steps of honest hosts that did so. One of the quiescent period counts only if there is no earlier one. Code
	// that runs outside a step, as for an inspection or a job, has none.
	Steps int
}

// recorder observes a run, and collects the probes' flags before and after every step.
type recorder struct {
	flags   []byte
	calm    time.Duration
	host    sim.HostID    // of the step that is about to be made
	at      time.Duration // and its time
	began   bool          // a process has been created
	reaches []*Reach      // by block; nil until it runs
	setup   []int

	inputs  int     // of all hosts so far
	wanted  []int   // see Request.Steps
	inSteps [][]int // see Result.InSteps
	history history
}

func (*recorder) Name() string                   { return "probes" }
func (*recorder) Sample(time.Duration, sim.View) {}
func (*recorder) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

// Wants returns the kinds of inputs.
func (*recorder) Wants() sim.Kinds { return sim.OnDial - 1 | sim.OnDescribed }

func (r *recorder) Observe(e *sim.Event) {
	r.host, r.at = e.Host, e.Key.At
	r.inputs++
	r.history.begin(e)
}

// noteWantedStep keeps the blocks that a host has just run, if the request asks for the current step.
func (r *recorder) noteWantedStep(host sim.HostID) {
	i := slices.Index(r.wanted, r.inputs-1)
	if i < 0 || host != r.host {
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
			r.collect(false)
			r.began = true
			return &watchedProcess{Process: seat.New(life), recorder: r, host: sim.HostID(i + 1), honest: seat.Liar == ""}
		}
	}
	return watched
}

// collect clears the flags that are set, and credits their blocks, with a step if they ran in the current one.
func (r *recorder) collect(inStep bool) {
	for block := 0; ; block++ {
		skipped := bytes.IndexByte(r.flags[block:], 1)
		if skipped < 0 {
			return
		}
		block += skipped
		r.flags[block] = 0
		r.credit(block, inStep)
	}
}

func (r *recorder) credit(block int, inStep bool) {
	if !r.began {
		r.setup = append(r.setup, block)
		return
	}
	if r.reaches[block] == nil {
		r.reaches[block] = &Reach{Block: block}
	}
	reach := r.reaches[block]
	if inStep && (r.at < r.calm || reach.Steps == 0) {
		reach.Steps++
	}
}

func (r *recorder) reached() (list []Reach) {
	for _, reach := range r.reaches {
		if reach != nil {
			list = append(list, *reach)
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
		r.collect(false)
	}
	p.step(now, in, out)
	if p.honest {
		r.collect(true)
	}
}

func (p *watchedProcess) step(now step.Now, in step.Input, out *step.Effects) {
	defer p.recorder.noteWantedStep(p.host) // also if the step panics
	defer p.recorder.history.note(p.recorder.flags)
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
