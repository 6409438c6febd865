package voting

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestSteadyClock(t *testing.T) {
	const start, day, minute = 1000 * time.Hour, 24 * time.Hour, time.Minute
	for name, c := range map[string]struct{ jump, lasts, witness, want time.Duration }{
		"a brief jump":                 {day, minute, 0, 0},
		"a lasting jump":               {day, jumpProbation, 0, day},
		"a lasting jump back":          {-day, jumpProbation, 0, -day},
		"a confirmed jump":             {day, minute, day, day},
		"another wrong clock":          {day, minute, 2 * day, 0},
		"a jump back to an old record": {-day, minute, -day, 0},
	} {
		var clock steadyClock
		clock.observe(step.Now{Wall: start})
		var now step.Now
		for _, mono := range []time.Duration{2 * jumpProbation, 2*jumpProbation + c.lasts} {
			now = step.Now{Mono: mono, Wall: start + mono + c.jump}
			clock.observe(now)
		}
		clock.confirm(now, (start + now.Mono + c.witness).Milliseconds())
		if got := clock.read(now) - start - now.Mono; got != c.want {
			t.Errorf("%s: the clock moved by %v, want %v", name, got, c.want)
		}
	}
}

func TestSteadyClockAfterBoot(t *testing.T) {
	const checkpoint, day = 1000 * time.Hour, 24 * time.Hour
	for name, c := range map[string]struct{ gap, runs, witness, want time.Duration }{
		"a short gap":       {jumpProbation, time.Minute, 0, jumpProbation},
		"a long gap":        {day, time.Minute, 0, 0},
		"a confirmed gap":   {day, time.Minute, day, day},
		"a gap that stands": {day, jumpProbation, 0, day},
	} {
		var clock steadyClock
		now := step.Now{Wall: checkpoint + c.gap}
		clock.observe(now)
		clock.resume(now, checkpoint.Milliseconds())
		now = step.Now{Mono: c.runs, Wall: now.Wall + c.runs}
		clock.observe(now)
		clock.confirm(now, (checkpoint + c.runs + c.witness).Milliseconds())
		if got := clock.read(now) - checkpoint - c.runs; got != c.want {
			t.Errorf("%s: the clock counts a gap of %v, want %v", name, got, c.want)
		}
	}
}
