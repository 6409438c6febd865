package sim

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// timerCounter is a checker that notes how many timers it has seen at each sample and at the end.
type timerCounter struct {
	seen   int
	counts []int
	each   func()
}

func (*timerCounter) Name() string                 { return "timers" }
func (*timerCounter) Wants() Kinds                 { return OnTimer }
func (c *timerCounter) Observe(*Event)             { c.seen++; c.each() }
func (c *timerCounter) Sample(time.Duration, View) { c.counts = append(c.counts, c.seen) }
func (c *timerCounter) Verdict(End) (none Verdict) { c.Sample(0, nil); return none }

// ticking returns a run with more events than the pipeline holds, and with samples that fall within batches.
func ticking(t *testing.T, concurrent bool, checker Checker) Config {
	c := secondHostRuns(t, 0, stepFunc(func(_ step.Input, out *step.Effects) { out.SetTimer(1, 5*time.Microsecond) }), nil)
	c.ConcurrentCheckers, c.Checkers, c.Plan.Samples = concurrent, []Checker{checker}, []time.Duration{0, time.Millisecond, 800 * time.Millisecond}
	return c
}

func TestConcurrentCheckersAreCurrentAtSamples(t *testing.T) {
	for _, maxEvents := range []uint64{0, 5000} {
		direct, concurrent := &timerCounter{each: func() {}}, &timerCounter{each: runtime.Gosched}
		a, b := ticking(t, false, direct), ticking(t, true, concurrent)
		a.MaxEvents, b.MaxEvents = maxEvents, maxEvents
		if want, got := carryOut(t, a), carryOut(t, b); got.Digest != want.Digest || !slices.Equal(concurrent.counts, direct.counts) {
			t.Errorf("at most %d events: counts %v and digest %v, want %v and %v", maxEvents, concurrent.counts, got.Digest, direct.counts, want.Digest)
		}
		if maxEvents == 0 && direct.seen <= batchEvents*maxBatches {
			t.Errorf("%d events cannot fill the pipeline", direct.seen)
		}
	}
}

func TestConcurrentCheckerEndsTheCaller(t *testing.T) {
	for want, end := range map[string]func(){"broken checker": func() { panic("broken checker") }, "<nil>": runtime.Goexit} {
		c, ended := ticking(t, true, &timerCounter{each: end}), make(chan string)
		go func() {
			defer func() { ended <- fmt.Sprint(recover()) }()
			carryOut(t, c)
			panic("Run returned")
		}()
		if got := <-ended; !strings.HasPrefix(got, want) {
			t.Errorf("the caller ended with %q, want %q", got, want)
		}
	}
}
