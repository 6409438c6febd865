package script

import (
	"encoding/hex"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file checks the assertions that must hold at one instant: a given one, or some one before a deadline.

// An assertion with a deadline is polled at most maxPolls times, and at most every minPoll.
const (
	maxPolls = 500
	minPoll  = 10 * time.Millisecond
)

// viewLag is the time that a subscribed view gets to show a write that has reached its host.
const viewLag = 50 * time.Millisecond

// wait is the state of an assertion that begins after the steps.
type wait struct {
	began   bool
	pending []delivery    // the steps' writes that have not reached its hosts
	quietAt time.Duration // when the latest write to arrive has taken effect
	held    *observation  // one since then in which the assertion held
}

type delivery struct {
	host sim.HostID
	op   string // in hexadecimal
}

// pollInstant looks whether an assertion holds on all its hosts, and waits for those that are down. A value from before
// a step's write arrives proves nothing. So while writes are pending, an observation in which the assertion held counts
// only at the deadline, and only if no write has arrived since.
func (r *Run) pollInstant(a *assertion, now time.Duration, v sim.View) {
	if a.afterSteps && !r.awaitSteps(a, now, v) {
		a.next = now + minPoll
		return
	}
	w := &a.wait
	if w.held == nil && now >= w.quietAt && now < a.until {
		w.held = r.observeIfHolds(a, v)
	}
	switch {
	case w.held != nil && (len(w.pending) == 0 || now >= a.until):
		r.decide(a, now, *w.held, v)
	case now >= a.until:
		r.decide(a, now, r.observe(a, v), v)
	default:
		a.next = now + min(max(a.Eventually/maxPolls, minPoll), a.until-now)
	}
}

// observeIfHolds reads an assertion's hosts, and returns nil as soon as one is down or the assertion does not hold.
func (r *Run) observeIfHolds(a *assertion, v sim.View) *observation {
	o := observation{coverage: newCoverage()}
	for _, h := range a.hosts {
		reason := r.whyUnreadable(a, h, v)
		if reason == skipDown {
			return nil
		}
		if reason != nil {
			o.skipped[h] = reason
			continue
		}
		x := r.read(a, h.ID, v)
		if r.test(a, x) != nil {
			return nil
		}
		o.add(h, x)
	}
	if len(r.disagreements(a, o.values)) > 0 {
		return nil
	}
	return &o
}

// awaitSteps reports whether the steps before an assertion have ended on their own hosts. Its deadline counts from then,
// and their writes are followed to its hosts.
func (r *Run) awaitSteps(a *assertion, now time.Duration, v sim.View) bool {
	w := &a.wait
	if !w.began {
		if slices.ContainsFunc(r.clients, func(c *client) bool { return c.At <= a.from && !r.hasEnded(c, now, v) }) {
			return false
		}
		w.began = true
		w.pending = r.writesBefore(a, v)
		a.until = addTimes(now, a.Eventually)
	}
	before := len(w.pending)
	w.pending = slices.DeleteFunc(w.pending, func(d delivery) bool { return hasOperation(v, d.host, d.op) })
	if len(w.pending) < before {
		w.held = nil
		if a.View != "" {
			w.quietAt = now + viewLag
		}
	}
	return true
}

// hasEnded reports whether a step will get no further reply that it waits for.
func (r *Run) hasEnded(c *client, now time.Duration, v sim.View) bool {
	switch {
	case now <= c.At: // a probe precedes the steps of its instant
		return false
	case c.request == 0 || c.Do == watchText || v.Life(c.Host) != c.life:
		return true
	case len(c.replies) == 0:
		return now > c.At+maxWriteWait
	}
	return !c.unfinished() || r.meetsAny(c)
}

// writesBefore returns the deliveries with which the steps before an assertion take effect on its hosts. Long work does
// not name its operations, so the heads of its host stand for them.
func (r *Run) writesBefore(a *assertion, v sim.View) (list []delivery) {
	if a.Step != "" {
		return nil
	}
	for _, c := range r.clients {
		if c.At > a.from || c.Space != a.space.Name || !c.began() {
			continue
		}
		ops := c.operation()
		if isLongWork(c.Do) || c.Do == "import_space" {
			ops = inspect(v, c.Host, step.InspectHeads, a.space, nil)
		}
		for op := range slices.Chunk(ops, keyBytes) {
			id := hex.EncodeToString(op)
			for _, h := range a.hosts {
				list = append(list, delivery{h.ID, id})
			}
		}
	}
	return list
}

// decide gives an assertion the outcome of one observation.
func (r *Run) decide(a *assertion, now time.Duration, o observation, v sim.View) {
	r.finish(a, o.coverage, v)
	wrong := r.mismatches(a, o.values)
	if len(wrong) > 0 {
		r.fail(a, now, wrong, v)
	}
}
