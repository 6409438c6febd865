package reconcile

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// States that a frame of progress tells.
const (
	pullNeedsCells = 0
	pullDone       = 2
	pullRefused    = 3
)

// pulling is the last pull that an honest host began over a connection.
type pulling struct {
	number, count uint64
	salt          string
	had           []int32 // what the host had admitted then
	at            time.Duration
	waits         bool // for the supplier's next frame

	cells, rounds, ranges uint64
}

// provision is what an honest host supplies over a connection.
type provision struct {
	*dealings
	serving
}

// serving is its last pull.
type serving struct {
	number        uint64
	open, begun   bool
	owed          string // the event that it has not answered
	at            time.Duration
	cells, ranges uint64

	known       bool             // the asker is honest, and what follows is filled
	must, may   container.Bitset // what is still to be sent: the two differ where liars' operations leave the place of one in doubt
	differences int              // between the two ends, at most
}

// asks judges what an asker sends. What it tells of its operations is bounded by their number, whatever it is asked.
func (r *Checker) asks(e *sim.Event, h *reconciler, t *parley, class byte, f *decode.Frame) {
	number, most := f.Number(0), &r.Truth.Node.Pulls
	if class == pullClass {
		r.begins(e, h, t)
		f.Number(0) // up to where
		t.pull = &pulling{number: number, count: f.Number(0), salt: string(f.Take(8)), had: h.admitted, at: e.Key.At}
	}
	p := t.pull
	if p == nil || p.number != number {
		r.Fail(e.Key.At, e.ID(), "host %d goes on with a pull from host %d that it has not begun", e.Host, t.peer)
		return
	}
	switch p.waits = true; class {
	case cellsClass:
		if p.cells, p.rounds = p.cells+f.Number(0), p.rounds+1; p.cells > min(uint64(most.Cells), p.count) || p.rounds > uint64(most.Rounds) {
			r.Fail(e.Key.At, e.ID(), "host %d, which has %d operations, has sent host %d %d cells in %d frames of one pull", e.Host, p.count, t.peer, p.cells, p.rounds)
		}
	case fingerprintsClass: // on each of 8 levels a range is split in 16 only where it held more than 16 operations
		if p.ranges += max(f.Number(0), 1); p.ranges > 16+8*p.count {
			r.Fail(e.Key.At, e.ID(), "host %d, which has %d operations, has told host %d of %d ranges in one pull", e.Host, p.count, t.peer, p.ranges)
		}
	}
}

// begins judges that a host waits for a neighbour who has never let it down before it pulls from another.
func (r *Checker) begins(e *sim.Event, h *reconciler, t *parley) {
	for _, o := range h.pulling {
		if p := o.pull; o.space == t.space && p.waits && h.with(o).own == 1 && e.Key.At < p.at+r.Truth.Node.CatchUp*9/10 {
			r.Fail(e.Key.At, e.ID(), "host %d pulls from host %d %v after it began to pull from host %d: both will send the same", e.Host, t.peer, e.Key.At-p.at, o.peer)
		}
	}
	if h.with(t).own++; t.pull == nil {
		h.pulling = append(h.pulling, t)
	}
	if !r.Truth.Host(t.peer).Honest {
		r.hostile++
	}
}

// asked takes in what a supplier is sent.
func (r *Checker) asked(e *sim.Event, h *reconciler, t *parley, class byte, f *decode.Frame) {
	if t.provision == nil {
		t.provision = &provision{dealings: h.with(t)}
	}
	s, number := t.provision, f.Number(0)
	if class == pullClass {
		r.unanswered(e.Host, t, e.Key.At)
		if s.pulls++; s.pulls == 1 {
			s.since = e.Key.At
		}
		s.serving = serving{number: number, open: true}
		upto, _, salt := f.Number(0), f.Number(0), string(f.Take(8))
		if !r.Truth.Host(t.peer).Honest {
			r.hostile++
			return
		}
		theirs := r.hosts[t.peer].pulling
		if i := slices.IndexFunc(theirs, func(o *parley) bool {
			return o.peer == e.Host && o.space == t.space && o.pull.number == number && o.pull.salt == salt
		}); i >= 0 {
			r.differ(s, t.space, h.admitted, theirs[i].pull.had, upto)
		}
	}
	if s.open && s.known && s.number == number {
		s.owed, s.at = e.ID(), e.Key.At
	}
}

// differ works out what an asker lacks of the first upto operations of its supplier.
func (r *Checker) differ(s *provision, space decode.Key, ours, theirs []int32, upto uint64) {
	within := func(n int32) bool {
		return n < 0 || len(r.Spaces) == 1 || decode.ToKey(r.listed[n].Header.Space) == space
	}
	var has container.Bitset
	for _, n := range theirs {
		if within(n) {
			if s.differences++; n >= 0 {
				has.Add(int(n))
			}
		}
	}
	var listed, all uint64 // before this one
	for _, n := range ours {
		if !within(n) {
			continue
		}
		if s.differences++; n >= 0 {
			if has.Has(int(n)) {
				s.differences -= 2
			} else if listed < upto {
				if s.may.Add(int(n)); all < upto {
					s.must.Add(int(n))
				}
			}
			listed++
		}
		all++
	}
	s.known = true
}

// spells is in how many spans of CatchUp a peer has been served, by a clock that may be fast by a tenth.
func (r *Checker) spells(s *provision, now time.Duration) int {
	return 1 + int((now-s.since)/(r.Truth.Node.CatchUp*9/10))
}

// supplies judges operations that answer a pull: an honest asker lacks each, and no asker draws more than a log in a spell.
func (r *Checker) supplies(e *sim.Event, h *reconciler, t *parley, f *decode.Frame) {
	s := t.provision
	receipt, ops := f.Push()
	pulled := s != nil && s.open && h.granting != e.Key
	if receipt || !pulled && t.wanted.Count() == 0 {
		return
	}
	for raw := range r.PushedOps(ops) {
		o := r.tails[lastBytes(raw)]
		if o != nil && t.wanted.Has(o.Number) && !(pulled && s.may.Has(o.Number)) { // it may have waited for credit
			t.wanted.Remove(o.Number)
			continue
		}
		if !pulled {
			continue
		}
		if s.ops, s.at = s.ops+1, e.Key.At; o == nil || !s.known {
			continue
		}
		if r.supplied++; !s.may.Has(o.Number) {
			r.Fail(e.Key.At, e.ID(), "host %d supplies host %d with operation %s (%s), which that has, or did not ask for", e.Host, t.peer, o, o.Kind)
		}
		s.may.Remove(o.Number)
		s.must.Remove(o.Number)
	}
	if pulled && s.ops > (1+len(h.admitted))*r.spells(s, e.Key.At) { // the genesis is in the log, and was never admitted
		r.Fail(e.Key.At, e.ID(), "host %d, which has %d operations, has supplied host %d with %d within %v", e.Host, len(h.admitted), t.peer, s.ops, e.Key.At-s.since)
	}
}

// answers judges what else a supplier sends.
func (r *Checker) answers(e *sim.Event, h *reconciler, t *parley, class byte, f *decode.Frame) {
	s, most := t.provision, &r.Truth.Node.Pulls
	if s == nil || !s.open || s.number != f.Number(0) {
		r.Fail(e.Key.At, e.ID(), "host %d answers a pull that host %d has not begun", e.Host, t.peer)
		return
	}
	s.owed = ""
	switch n := f.Number(0); {
	case class == rangesClass:
		if s.ranges += n; s.ranges > 2*uint64(len(h.admitted)) {
			r.Fail(e.Key.At, e.ID(), "host %d, which has %d operations, has asked host %d about %d ranges in one pull", e.Host, len(h.admitted), t.peer, s.ranges)
		}
	case n == pullNeedsCells: // under two for a difference are needed; the rest allows for a bad guess at their number
		if s.cells = f.Number(0); s.cells > uint64(most.Cells) || s.known && s.cells > uint64(8*s.differences+512) {
			r.Fail(e.Key.At, e.ID(), "host %d asks host %d for %d cells, more than a pull may have or their difference can take", e.Host, t.peer, s.cells)
		}
	case n == pullDone:
		r.done(e, t)
	case n == pullRefused:
		if s.open = false; s.known && s.pulls <= most.Served {
			r.Fail(e.Key.At, e.ID(), "host %d refuses a pull of host %d, which is honest and has begun %d", e.Host, t.peer, s.pulls)
		}
		return
	}
	if !s.begun {
		if s.begun, s.served = true, s.served+1; s.served > most.Served*r.spells(s, e.Key.At) {
			r.Fail(e.Key.At, e.ID(), "host %d has served %d pulls of host %d within %v", e.Host, s.served, t.peer, e.Key.At-s.since)
		}
	}
}

// done judges that nothing is left when a supplier says so.
func (r *Checker) done(e *sim.Event, t *parley) {
	s := t.provision
	switch s.open = false; {
	case !s.known:
	case s.must.Count() > 0:
		o := r.listed[s.must.Members()[0]]
		r.Fail(e.Key.At, e.ID(), "host %d tells host %d that it has supplied all, and has left out %d, first operation %s (%s)", e.Host, t.peer, s.must.Count(), o, o.Kind)
	case s.ranges > 0:
		r.tiers[2]++
	case s.cells > 0:
		r.tiers[1]++
		r.cells, r.differences = r.cells+int(s.cells), r.differences+s.differences
	default:
		r.tiers[0]++
	}
}

// unanswered judges that a pull ends: its supplier does not leave it standing where no fault holds the link up.
func (r *Checker) unanswered(h sim.HostID, t *parley, now time.Duration) {
	if s := t.provision; s != nil && s.owed != "" && now > r.Truth.UndisturbedSince(h, t.peer, s.at, now)+r.Truth.Spread() {
		r.Fail(now, s.owed, "host %d has left a pull of host %d standing since %v", h, t.peer, s.at)
	}
}
