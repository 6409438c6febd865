package search

import (
	"context"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Crew is a worker pool that executes a sweep's runs in other processes. It is called from one goroutine. Execution is
// at least once, even across sessions of the sweep; the sweep counts each run once.
type Crew interface {
	// Begin prepares for a sweep and returns the number of results left over from an earlier session.
	Begin(ctx context.Context, k SweepKey, o *SweepOptions) (waiting int, err error)
	// Give submits a run.
	Give(ctx context.Context, n int, r Recipe) error
	// Take waits for a result. A nil run was lost and has been resubmitted. Until kept is called, the pool must be able
	// to redeliver the result, even after a crash.
	Take(ctx context.Context) (r *SweepRun, kept func() error, err error)
	// Recall withdraws the runs that no worker has started and returns their numbers.
	Recall(ctx context.Context) (numbers []int, err error)
	// End releases the pool. If over is false, the sweep is unfinished and a later session may resume it.
	End(over bool) error
}

// coordinate executes the sweep on the worker pool. Runs are chosen as in a single process and merged in number order,
// so the result does not depend on which worker ran what, or when.
func (w *sweep) coordinate() (err error) {
	waiting, err := w.Crew.Begin(w.ctx, w.sum.Key, &w.SweepOptions)
	over := false
	defer func() { err = errors.Join(err, w.Crew.End(over && err == nil)) }()
	if err != nil {
		return w.unlessInterrupted(err)
	}
	ctx, cancel := w.ctx, func() {}
	if w.For > 0 {
		ctx, cancel = context.WithDeadline(ctx, w.began.Add(w.For))
	}
	defer cancel()
	pending := map[int]bool{} // submitted, with no result yet
	for ; waiting > 0 && w.ctx.Err() == nil; waiting-- {
		if err := w.collect(w.ctx, pending); err != nil {
			return err
		}
	}
	for {
		for ; w.mayStartRun() && w.next < len(w.recipes); w.next++ {
			if _, counted := w.digests[w.next]; counted {
				continue
			}
			if err := w.Crew.Give(w.ctx, w.next, w.recipes[w.next]); err != nil {
				return w.unlessInterrupted(err)
			}
			pending[w.next] = true
		}
		if w.ctx.Err() != nil {
			return nil
		}
		if ctx.Err() != nil { // out of time
			ctx = w.ctx
			back, err := w.Crew.Recall(ctx)
			if err != nil {
				return w.unlessInterrupted(err)
			}
			for _, n := range back {
				delete(pending, n)
			}
		}
		if len(pending) == 0 && !w.mayStartRun() {
			over = true
			return nil
		}
		if err := w.collect(ctx, pending); err != nil {
			return err
		}
	}
}

// unlessInterrupted returns err, or nil if the sweep was interrupted, which explains the error.
func (w *sweep) unlessInterrupted(err error) error {
	if w.ctx.Err() != nil {
		return nil
	}
	return err
}

// collect waits for one result and counts it, unless it is a duplicate or not part of this sweep.
func (w *sweep) collect(ctx context.Context, pending map[int]bool) error {
	r, ack, err := w.Crew.Take(ctx)
	switch {
	case err != nil && ctx.Err() != nil:
		return nil
	case err != nil || r == nil:
		return err
	}
	n := r.Number
	if n >= len(w.recipes) || r.Recipe.String() != w.recipes[n].String() {
		w.say(fmt.Sprintf("run %d of %s is %s, which is not part of this sweep: ignored", n, r.Worker, r.Recipe))
		return ack()
	}
	delete(pending, n)
	if known, counted := w.digests[n]; counted {
		if err := w.checkDuplicate(known, r); err != nil {
			return err
		}
		return ack()
	}
	if err := w.sameData(r); err != nil {
		return err
	}
	w.inside += r.Took
	w.outside += r.Around
	w.spent += r.Spent
	w.workers[r.Worker] = true
	w.digests[n] = r.Digest
	if r.Features == nil {
		r.Features = signs(r.Names)
	}
	if err := w.store(r); err != nil {
		return err
	}
	if err := ack(); err != nil {
		return w.unlessInterrupted(err)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.done[n] = r
	return w.merge(true)
}

// checkDuplicate examines a run that was executed twice, as happens when its worker seemed lost. A different digest is
// a determinism failure.
func (w *sweep) checkDuplicate(known string, r *SweepRun) error {
	if r.Digest == known || r.Digest == "" || known == "" {
		return nil
	}
	r.Outcome, r.Checker, r.Why = results.Fail, "determinism", fmt.Sprintf("digest %.12s at one worker, %.12s at %s", known, r.Digest, r.Worker)
	r.Sort = sortOf(r)
	w.sum.count(r)
	if w.Found != nil {
		w.Found(*r)
	}
	return w.history.updateOutcome(r)
}

// sameData checks that all workers read the same data files, because other data makes a different scenario.
func (w *sweep) sameData(r *SweepRun) error {
	if len(w.Bases) == 0 || r.Digest == "" {
		return nil
	}
	base := r.Recipe[0] % len(w.Bases)
	known, ok := w.data[base]
	if !ok {
		w.data[base] = r
		return nil
	}
	if fmt.Sprint(known.Data) != fmt.Sprint(r.Data) {
		return fmt.Errorf("%s reads different data than %s in %s: %v and %v: give all workers the same files", r.Worker, known.Worker, r.Scenario, r.Data, known.Data)
	}
	return nil
}

func (w *sweep) say(what string) {
	if w.Say != nil {
		w.Say(what)
	}
}

// Lost returns the result for a run that never finished because every process that started it died.
func Lost(n int, r Recipe, w *Swarm, why string) (*SweepRun, error) {
	s, set, _, err := w.Make(r)
	if err != nil {
		return nil, err
	}
	run := &SweepRun{Number: n, Recipe: r, Scenario: s.Name, Seed: set.Seed, Luck: set.Luck, Nodes: set.Nodes, Outcome: results.Unknown, Checker: "process", Why: why}
	run.Sort = sortOf(run)
	return run, nil
}
