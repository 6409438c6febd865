package explain

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// queueSamples is how often the failing host's queues are read, if something never happens there.
const queueSamples = 100

// hostSamples is what samples showed of the failing host, up to the violation.
type hostSamples struct {
	queues      []queueSample
	invalidated map[op.ID]bool // at the latest sample
}

// queueSample holds a host's queues at one time, by name.
type queueSample struct {
	at     time.Duration
	queues map[string]queue
}

// queue is a length and its limit, which is 0 if there is none.
type queue struct{ length, limit int }

func (q queue) isFull() bool { return q.limit > 0 && q.length >= q.limit }

// samplesFor returns the plan's sample times, and those at which the story needs the failing host's state.
func (x *explainer) samplesFor(s *subject) []time.Duration {
	if x.rec.Cut != "" || x.rec.Broke != "" { // samples count towards a limit on events, and may move a panic
		return nil
	}
	last := min(s.at, x.plan.Plan.End)
	samples := append(slices.Clone(x.plan.Plan.Samples), last)
	if s.liveness {
		for i := range time.Duration(queueSamples - 1) {
			samples = append(samples, (last / queueSamples * (i + 1)).Truncate(time.Millisecond))
		}
	}
	if s.delay != nil {
		samples = append(samples, slices.DeleteFunc(s.delay.sampleTimes(), func(at time.Duration) bool { return at > x.plan.Plan.End })...)
	}
	slices.Sort(samples)
	return slices.Compact(samples)
}

// Sample asks for the waits of the delay, and reads the failing host's queues and the operations that it has invalidated.
func (t *trace) Sample(at time.Duration, v sim.View) {
	t.sampleWaits(at, v)
	h := cmp.Or(t.subject.watch, cmp.Or(t.subject.hosts...))
	if h == 0 || at > t.subject.at {
		return
	}
	inspect := func(query string) []byte { return inspectHost(v, h, query) }
	t.state.queues = append(t.state.queues, sampleQueues(v, h, at))
	const idBytes = len(op.ID{})
	t.state.invalidated = map[op.ID]bool{}
	for space := range slices.Chunk(inspect(step.InspectSpaces), idBytes) {
		for ids := inspect(step.InspectVoid + " " + hex.EncodeToString(space)); len(ids) >= idBytes; ids = ids[idBytes:] {
			t.state.invalidated[op.ID(ids)] = true
		}
	}
}

func inspectHost(v sim.View, h sim.HostID, query string) []byte {
	answer := v.Inspect(h, query)
	return bytes.Clone(answer[min(1, len(answer)):]) // without the version
}

func sampleQueues(v sim.View, h sim.HostID, at time.Duration) queueSample {
	sample := queueSample{at, map[string]queue{}}
	for line := range strings.Lines(string(inspectHost(v, h, step.InspectQueues))) {
		var name string
		var q queue
		_, _ = fmt.Sscan(line, &name, &q.length, &q.limit) // the limit "-" stays 0
		sample.queues[name] = q
	}
	return sample
}
