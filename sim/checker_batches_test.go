package sim

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestBatchedCheckersAreCurrentWheneverOtherCodeCanReadThem(t *testing.T) {
	run := func(batch bool) (counts []int, mostInARow int) {
		inARow := 0
		counter := &timerCounter{each: func() { inARow++; mostInARow = max(mostInARow, inARow) }}
		c := ticking(t, false, counter)
		newProcess := c.Seats[1].New
		c.Seats[1].New = func(life uint32) Process { return noticedProcess{newProcess(life), func() { inARow = 0 }} }
		c.BatchCheckers = batch
		c.Progress = func(Progress) { counter.Sample(0, nil) }
		c.Stop = func() string { counter.Sample(0, nil); return "" }
		c.Probe = func(now time.Duration, _ View) time.Duration {
			counter.Sample(0, nil)
			return now + 77*time.Millisecond
		}
		carryOut(t, c)
		return counter.counts, mostInARow
	}
	want, _ := run(false)
	got, mostInARow := run(true)
	if !slices.Equal(got, want) {
		t.Errorf("want the counts %v, got %v", want, got)
	}
	if mostInARow != directBatchEvents {
		t.Errorf("want batches of up to %d events, got %d", directBatchEvents, mostInARow)
	}
}

// noticedProcess calls a function at each step.
type noticedProcess struct {
	Process
	onStep func()
}

func (p noticedProcess) Step(now step.Now, in step.Input, out *step.Effects) {
	p.onStep()
	p.Process.Step(now, in, out)
}
