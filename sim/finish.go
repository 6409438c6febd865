package sim

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// checkpointsPerDoubling is the number of checkpoints while the virtual time doubles, after the first 1,024 seconds.
const checkpointsPerDoubling = 512

// hasCheckpoint reports whether a whole second of virtual time gets a checkpoint. Each of the first 1,024 does, and then the
// interval doubles with the time, so that 30 days have under 7,000. It depends on nothing but the time, because a run that
// stops early must have the checkpoints of the whole run up to then.
func hasCheckpoint(at time.Duration) bool {
	second := uint64(at / time.Second)
	interval := uint64(1) << bits.Len64(second/(2*checkpointsPerDoubling))
	return second%interval == 0
}

// checkpoint records 64 bits of every host's digest, if one is due.
func (w *World) checkpoint() {
	if !hasCheckpoint(w.now) {
		return
	}
	c := Checkpoint{w.now, make([]uint64, len(w.hosts)-1)}
	for i := range c.Hosts {
		c.Hosts[i] = w.hosts[i+1].sum.a
	}
	w.result.Checkpoints = append(w.result.Checkpoints, c)
}

// finish completes the result and the ledger, and collects the checkers' verdicts.
func (w *World) finish() *Result {
	r := w.result
	r.Events, r.Deliveries, r.End, r.Cut = w.events, w.deliveries, w.now, w.stopReason
	for i := range w.hosts[1:] {
		h := &w.hosts[i+1]
		r.Hosts = append(r.Hosts, h.sum.sum())
		if r.BusiestHost == 0 || h.steps > w.hosts[r.BusiestHost].steps {
			r.BusiestHost = HostID(i + 1)
		}
		if h.recorded {
			if h.extra.deferred != nil { // the effects of its last step were never executed
				h.extra.tape.Cut(HostID(i+1), 0)
			}
			if rec, ok := h.extra.tape.(*Recording); ok {
				rec.Digest = h.sum.sum()
				if r.Recordings == nil {
					r.Recordings = map[HostID]*Recording{}
				}
				r.Recordings[HostID(i+1)] = rec
			}
		}
	}
	r.Digest = combineDigests(r.Hosts)
	w.countInFlight()
	for _, shardWorld := range w.shardWorlds() {
		shardWorld.countInFlight()
		w.ledger.merge(shardWorld.ledger)
	}
	busiest := slices.MaxFunc(w.ledger.Classes, func(a, b ClassCount) int { return cmp.Compare(a.Sent.Packets, b.Sent.Packets) })
	r.BusiestKind = busiest.Name
	w.ledger.close(w.now)
	for i := range w.ledger.Classes {
		if bad := w.ledger.Classes[i].checkConservation(); bad != "" && w.violation == "" {
			w.violation, r.Problem = bad, Problem{Code: Unconserved, Subject: w.ledger.Classes[i].Name}
		}
	}
	end := End{At: w.now, View: w, Ledger: w.ledger, Cut: w.stopReason}
	for _, c := range w.cfg.Checkers {
		w.watchdog.beat()
		v := c.Verdict(end)
		w.watchdog.beat()
		v.Checker = c.Name()
		r.Verdicts = append(r.Verdicts, v)
		r.Outcome = max(r.Outcome, v.Outcome)
	}
	w.classifyRun(r)
	return r
}

// classifyRun adjusts the outcome for problems of the run itself: a broken invariant, an early stop, or a fault kind
// that had no effect.
func (w *World) classifyRun(r *Result) {
	worse := func(o Outcome, why string) {
		if o > r.Outcome || o == r.Outcome && r.Why == "" {
			r.Outcome, r.Why = max(o, r.Outcome), why
		}
	}
	if w.violation != "" { // overrides the checkers' verdicts
		r.Outcome, r.Why, r.Broke = Fail, w.violation, w.violation
		return
	}
	if w.stopReason != "" {
		worse(Unknown, fmt.Sprintf("%s; busiest were host %d and packets of class %s", w.stopReason, r.BusiestHost, r.BusiestKind))
		return
	}
	if idle := w.ledger.ineffectiveKinds(); len(idle) > 0 {
		worse(Invalid, "no effect at all: "+strings.Join(idle, ", "))
		if r.Outcome == Invalid {
			r.Problem = Problem{Code: IdleFault, Subject: strings.Join(idle, ", ")}
		}
	}
}

// countInFlight counts the packets that are still in flight.
func (w *World) countInFlight() {
	count := func(e *entry) {
		if e.kind&^pastDownlink <= evEcho {
			p := w.payloads.of(e)
			w.ledger.Classes[p.class].InFlight.add(len(p.bytes))
		}
	}
	for e := w.queue.pop(); e != nil; e = w.queue.pop() {
		count(e)
	}
	for i := range w.hosts {
		if w.shard.isRemote(uint32(i)) {
			continue
		}
		h := &w.hosts[i]
		for j := range h.conns {
			if box := h.conns[j].out; box != nil {
				for k := range box.early {
					count(&box.early[k])
				}
			}
		}
		if h.extra != nil {
			for j := range h.extra.inbox {
				count(&h.extra.inbox[j])
			}
		}
	}
}

func newLedger(cfg *Config) *Ledger {
	l := &Ledger{Counts: map[string]int64{}, causes: make([]ruleCounts, len(cfg.Plan.Faults)+1)}
	for _, name := range cfg.Classes {
		l.Classes = append(l.Classes, ClassCount{Name: name})
	}
	l.Classes = append(l.Classes, ClassCount{Name: "connections"})
	for i, f := range cfg.Plan.Faults {
		l.Causes = append(l.Causes, CauseCount{Cause: i + 1, Kind: f.Kind, Begin: f.Begin, End: cfg.Plan.endOf(f), Lasting: f.Lasting, Counts: map[string]int64{}})
	}
	return l
}

// forShard returns a ledger for one shard. It has only the fixed counters; named counters go to the root ledger.
func (l *Ledger) forShard() *Ledger {
	return &Ledger{Classes: slices.Clone(l.Classes), causes: slices.Clone(l.causes)}
}

// merge adds the counters of a shard's ledger.
func (l *Ledger) merge(b *Ledger) {
	for i := range l.Classes {
		l.Classes[i].merge(&b.Classes[i])
	}
	for i, c := range b.causes {
		for k, n := range c.lost {
			l.causes[i].lost[k] += n
		}
		for k, n := range c.effects {
			l.causes[i].effects[k] += n
		}
		l.causes[i].held.merge(c.held)
	}
	l.Boots += b.Boots
	l.Requests += b.Requests
	l.Unissued += b.Unissued
	l.TabCrashes += b.TabCrashes
	l.PowerLosses += b.PowerLosses
	l.LostRecords += b.LostRecords
	l.LostBytes += b.LostBytes
}

// byzantineTag returns the tag, from 1, of a kind of Byzantine action. Kinds beyond the first 254 share one tag.
func (l *Ledger) byzantineTag(kind string) uint8 {
	for i := range l.byzantine {
		if l.byzantine[i].Kind == kind {
			return uint8(i + 1)
		}
	}
	if len(l.byzantine) == 254 {
		kind = "other"
	}
	if len(l.byzantine) == 255 {
		return 255
	}
	l.byzantine = append(l.byzantine, LieCount{Kind: kind})
	return uint8(len(l.byzantine))
}

// close folds the fast-path counters into the exported fields, and warns about faults that began but had no effect.
func (l *Ledger) close(end time.Duration) {
	for i := range l.Causes {
		c, fast := &l.Causes[i], &l.causes[i+1]
		add := func(what string, n int64) {
			if n > 0 {
				c.Counts[what] += n
			}
		}
		for r, n := range fast.lost {
			add("packets lost: "+netsim.Reason(r).String(), n)
		}
		for b, what := range []string{"packets delayed", "packets doubled", "packets altered", "packets reordered"} {
			add(what, fast.effects[b])
		}
		add("packets held", fast.held.Packets)
		add("bytes held", fast.held.Bytes)
		if c.Total() == 0 && c.Begin < end {
			l.Warnings = append(l.Warnings, fmt.Sprintf("fault %d (%s, %v..%v) had no effect", c.Cause, c.Kind, c.Begin, c.End))
		}
	}
	l.Lies = slices.Clone(l.byzantine)
	slices.SortFunc(l.Lies, func(a, b LieCount) int { return cmp.Compare(a.Kind, b.Kind) })
}

// ineffectiveKinds returns the fault kinds for which no window had any effect.
func (l *Ledger) ineffectiveKinds() []string {
	var kinds []string
	totals := map[string]int64{}
	for i := range l.Causes {
		c := &l.Causes[i]
		if _, seen := totals[c.Kind]; !seen {
			kinds = append(kinds, c.Kind)
		}
		totals[c.Kind] += c.Total()
	}
	return slices.DeleteFunc(kinds, func(kind string) bool { return totals[kind] != 0 })
}
