package scenarios

import (
	"fmt"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// externalRun is what a run of external nodes has beside the simulator: their log, and the means to stop them.
type externalRun struct {
	log  external.Log
	stop func() string // the caller's Settings.Stop, without the limits: a step that outlasts those hangs. May be nil

	mu      sync.Mutex // each program polls by itself
	stopped string     // the reason that stop gave
}

func (x *externalRun) mustStop() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.stopped == "" && x.stop != nil {
		x.stopped = x.stop()
	}
	return x.stopped != ""
}

// simulateExternal is simulate for external nodes. It starts their processes, and ends them.
func (b *builder) simulateExternal(c sim.Config) (*sim.World, *sim.Result, error) {
	x := b.external
	if tracer, traced := b.settings.Observe.(*Tracer); traced && tracer.External && !c.UntilTriggered {
		x.log.Line = tracer.Observe
	}
	c.Checkers = slices.Concat([]sim.Checker{&x.log}, c.Checkers) // first, so that a tracer gets a step's lines before its effects
	c.ConcurrentCheckers, c.BatchCheckers = false, false          // else steps of one instant could not be told apart
	hung := false
	defer func() {
		if !hung { // a stuck step holds its program
			b.closePrograms()
		}
	}()
	for _, p := range b.programs {
		p.Log, p.Stop = &x.log, x.mustStop
		err := p.Start()
		if x.stopped != "" {
			return nil, nil, Stopped(x.stopped)
		}
		if err != nil {
			return nil, nil, fmt.Errorf("scenario %s: its command cannot be used\n%w", b.scenario.Name, err)
		}
	}
	w, res, err := b.runWorld(c)
	if err != nil {
		return nil, nil, err
	}
	hung = res.Problem.Code == sim.Hung
	res.Verdicts = slices.DeleteFunc(res.Verdicts, func(v sim.Verdict) bool { return v.Checker == x.log.Name() })
	switch res.Problem.Subject { // the simulator takes every step without an answer for a broken contract
	case external.CrashRule:
		b.reportCrash(res)
	case external.StopRule:
		reportStop(res, x.stopped)
	}
	return w, res, nil
}

func (b *builder) reportCrash(res *sim.Result) {
	for _, p := range b.programs {
		crash, crashed := p.Crash()
		if !crashed {
			continue
		}
		res.Problem.Code, res.Problem.Subject = results.Crash, crash.Signature
		res.Broke = fmt.Sprintf("host %d crashed at %s: %s", res.Problem.Host, res.Problem.Event, crash.Message)
		res.Why, res.Cut = res.Broke, "a node crashed"
		return
	}
}

// reportStop gives a run the result that it would have had if it had stopped between two steps.
func reportStop(res *sim.Result, why string) {
	res.Outcome, res.Problem = sim.Unknown, sim.Problem{}
	res.Cut, res.Why, res.Broke = why, "", ""
	for _, v := range res.Verdicts {
		res.Outcome = max(res.Outcome, v.Outcome)
	}
}

// withNodeLog adds the log of external nodes to a run's files, unless it is empty.
func (b *builder) withNodeLog(files map[string][]byte) map[string][]byte {
	if b.external == nil || len(b.external.log.Text()) == 0 {
		return files
	}
	if files == nil {
		files = map[string][]byte{}
	}
	files[external.LogName] = b.external.log.Text()
	return files
}
