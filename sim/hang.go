package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// hang is a call that has not returned.
type hang struct {
	world  *World // the shard that made the call, or the root
	frames []frame
	method string // of the outermost frame
	limit  time.Duration
}

// findHang looks at the stacks of a stalled run, whose main goroutine is engine, and returns the call that is over its
// limit. Of several, it returns the one in the earliest event.
func (w *World) findHang(engine string, limit, stalled time.Duration) (first hang, found bool) {
	for _, g := range goroutines(true) {
		if g.id != engine && g.parent != engine {
			continue
		}
		h := hang{world: w, frames: g.callee(), limit: limit}
		if len(h.frames) == 0 {
			continue
		}
		function := h.frames[len(h.frames)-1].function
		h.method = function[strings.LastIndexByte(function, '.')+1:]
		if !h.atHost() {
			// An observer may wait for any length of time, such as for the reader of its output.
			if h.limit *= checkerFactor; stalled < h.limit || !g.running {
				continue
			}
		}
		if slices.ContainsFunc(g.frames, func(f frame) bool { return f.function == "sim.(*shard).run" }) {
			h.world = w.stuckShard(&g)
		}
		if !found || h.world.cur.Compare(first.world.cur) < 0 {
			first, found = h, true
		}
	}
	return first, found
}

// atHost reports whether the call is to a process or a client.
func (h *hang) atHost() bool {
	return slices.Contains([]string{"Step", "Inspect", "Wake", "See"}, h.method)
}

// stuckShard returns the shard that a goroutine is running. If several are stuck, the receivers in its stack show which.
func (w *World) stuckShard(g *goroutine) *World {
	stuck := w
	for _, s := range w.shardWorlds() {
		if s.shard.running && (stuck == w || strings.Contains(g.text, fmt.Sprintf("(%p", s))) {
			stuck = s
		}
	}
	return stuck
}

// hungResult returns the result of an abandoned run. It has the digests so far, but no verdicts and an empty ledger:
// the stuck call may still be changing any state that it can reach.
func (w *World) hungResult(h hang) *Result {
	at, callee := h.world, h.frames[len(h.frames)-1].function
	r := &Result{
		Outcome: Fail, Cut: "a call did not return", Events: w.events, Deliveries: w.deliveries, End: at.now,
		Ledger: newLedger(&w.cfg), Checkpoints: slices.Clone(w.result.Checkpoints),
	}
	for _, s := range w.shardWorlds() {
		r.Events, r.Deliveries = r.Events+s.events, r.Deliveries+s.deliveries
	}
	for i := range w.hosts[1:] {
		r.Hosts = append(r.Hosts, w.hosts[i+1].sum.sum())
	}
	r.Digest = combineDigests(r.Hosts)
	host, key := at.curHost, at.cur
	switch {
	case h.method == "Inspect":
		host = at.inspecting
	case h.method == "Observe" && w.pipeline != nil:
		host, key = w.pipeline.feed.current.Host, w.pipeline.feed.current.Key
	case h.method == "Observe" && w.batches != nil:
		host, key = w.batches.current.Host, w.batches.current.Key
	case at.stepping != 0:
		host, key = at.stepping, at.stepKey
	case h.method == "Observe" && w.shard != nil:
		host, key = w.shard.engine.feed.current.Host, w.shard.engine.feed.current.Key
	case h.method == "Sample" || h.method == "Verdict":
		host = 0
	}
	who, event := "the run", (&Event{Key: key, Index: -1}).ID()
	if host != 0 {
		who = fmt.Sprintf("host %d", host)
	}
	r.Broke = fmt.Sprintf("%s hangs at %s: %s did not return within %v\n%s", who, event, callee, h.limit, formatStack(h.frames))
	r.Why, r.Problem = r.Broke, Problem{Code: Hung, Subject: callee, Host: host, Event: event}
	return r
}
