// Package replication checks the linearizability and availability of reads served by beacons and other remote replicas.
package replication

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Linearizability checks that the operations on each element form a linearizable grow-only set (REP-5). An operation is
// added at some point between its signing and the time at which beacons make it durable; a quorum read returns the
// whole set. A read that returned unknown is not part of the history. A write that never became durable may take effect
// at any time, or never.
type Linearizability struct {
	report.Builder
	History  *model.History
	props    linearizabilityProperties
	writes   []*model.Operation
	acked    map[decode.Key]time.Duration
	reads    map[elementKey][]quorumRead
	elements []elementKey // in the order of their first reads
	outages  []outage
	evidence map[string][]byte
}

// elementKey identifies an element of a space. Each element has a history of its own.
type elementKey struct {
	space   decode.Key
	element decode.ElementID
}

type quorumRead struct {
	*model.Request
	ops []decode.Key
}

// outage is an interval in which a beacon was down.
type outage struct {
	beacon     sim.HostID
	begin, end time.Duration
}

// NewLinearizability returns the linearizability checker of a run.
func NewLinearizability(b *model.History) *Linearizability {
	l := &Linearizability{
		Builder: report.Builder{CheckerName: "linearizability"}, History: b,
		acked: map[decode.Key]time.Duration{}, reads: map[elementKey][]quorumRead{},
	}
	l.props = report.Declare(&l.Builder, declareLinearizability)
	return l
}

// Wants implements sim.Checker.
func (l *Linearizability) Wants() sim.Kinds { return l.History.WantedEvents() }

// Observe implements sim.Checker.
func (l *Linearizability) Observe(e *sim.Event) {
	switch l.History.Record(e); e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			if o := l.History.Ops[n.Op]; o != nil && o.Honest {
				l.writes = append(l.writes, o)
			}
		case step.NoteDurable:
			if truth.Speaks(l.History.Truth.Host(e.Host), 3, e.Life) {
				container.KeepEarliest(l.acked, n.Op, e.Key.At)
			}
		}
	case sim.OnReply:
		out := e.Effect.(*step.Reply)
		if r := l.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]; r != nil && r.Kind == "view_quorum" &&
			out.Status == step.Shown {
			l.onRead(r, out.Body)
		}
	case sim.OnCrash:
		if l.History.Truth.Host(e.Host).Beacon {
			l.outages = append(l.outages, outage{e.Host, e.Key.At, truth.Forever})
		}
	case sim.OnBoot:
		for i := range l.outages {
			if x := &l.outages[i]; x.beacon == e.Host {
				x.end = min(x.end, e.Key.At)
			}
		}
	}
}

func (l *Linearizability) onRead(r *model.Request, body []byte) {
	l.props.wellFormedReads.Check()
	var a remoteAnswer
	if l.History.WideCBOR.Unmarshal(body, &a) != nil {
		l.props.wellFormedReads.Fail(report.At(r.RepliedAt, r.Host).Event(r.Event).Request(r.ID),
			"host %d answered request %d, a quorum read, with %s", r.Host, r.ID, model.DiagnoseCBOR(body))
	} else if at := elementOf(l.History, r); !a.Unknown {
		if l.reads[at] == nil {
			l.elements = append(l.elements, at)
		}
		l.reads[at] = append(l.reads[at], quorumRead{r, a.Ops})
	}
}

// elementOf returns the element that a request names. Its element id is zero if the request names none.
func elementOf(b *model.History, r *model.Request) elementKey {
	at := elementKey{space: r.Space}
	if w := new(model.RequestArgs); b.CBOR.Unmarshal(r.Body, w) == nil {
		copy(at.element[:], w.Element)
	}
	return at
}

// byElement groups operations by the elements that they create or change.
func byElement(b *model.History, ops []*model.Operation) map[elementKey][]*model.Operation {
	all := map[elementKey][]*model.Operation{}
	for _, o := range ops {
		for _, m := range b.Mutations(o) {
			at := elementKey{decode.ToKey(o.Header.Space), decode.ReferencedElement(m.Parts[1])}
			if m.Code == model.CreateNode || m.Code == model.CreateRelation {
				at.element = model.ElementOf(o, m.Index)
			}
			if list := all[at]; at.element != (decode.ElementID{}) && (list == nil || list[len(list)-1] != o) {
				all[at] = append(list, o)
			}
		}
	}
	return all
}

// Sample implements sim.Checker.
func (l *Linearizability) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (l *Linearizability) Verdict(end sim.End) sim.Verdict {
	l.History.TakeSnapshot(end.At, end.View, true) // also discovers the operations of Byzantine authors
	writes := byElement(l.History, l.writes)
	var reads, overlaps, returned, afterCrash int
	for _, at := range l.elements {
		history, ids := l.history(writes[at], l.reads[at])
		n, of := overlapping(history)
		reads, overlaps, returned = reads+len(l.reads[at]), overlaps+n, returned+of
		afterCrash += l.readsAfterBeaconCrash(at.space, history)
		l.Checked += len(history)
		result, info := linearize(history, maxSteps)
		if result == porcupine.Illegal {
			history = l.withoutReadsAfterLoss(at.space, history)
			result, info = linearize(history, maxSteps)
		}
		switch result {
		case porcupine.Ok:
			l.props.growOnlySet.CheckN(len(history))
		case porcupine.Unknown:
			l.props.growOnlySet.SkipN("history over the cap", len(history))
			l.Inconclusive = fmt.Sprintf("the history of element %.6x, with %d operations, exceeds the cap of %d operations or %d search steps",
				at.element, len(history), maxAccesses, maxSteps)
		case porcupine.Illegal:
			if reads := l.reads[at]; l.History.WasMovedByForce(at.space, reads[len(reads)-1].RepliedAt) {
				l.props.growOnlySet.SkipN(model.SkipMovedByForce, len(history))
				break
			}
			l.props.growOnlySet.CheckN(len(history))
			l.reportIllegal(at, history, ids, info)
		}
	}
	l.Metric("quorum reads", float64(reads), "")
	l.Metric("operations that overlap another on their element", report.Percent(overlaps, max(returned, 1)), "%")
	l.Metric("reads after a beacon died mid-write", float64(afterCrash), "")
	return l.Build(end, report.Counts(reads, "quorum reads", l.Checked-reads, "writes", len(l.elements), "elements",
		overlaps, fmt.Sprintf("of %d overlap", returned), afterCrash, "reads after a beacon died mid-write"))
}

// history numbers the operations on one element, and lists all accesses by call time. Operations of Byzantine authors
// are left out, because the time of their writing is unknown.
func (l *Linearizability) history(writes []*model.Operation, reads []quorumRead) (history []*access, ids []decode.Key) {
	numbers := map[decode.Key]int{}
	number := func(id decode.Key) int {
		if container.KeepEarliest(numbers, id, len(ids)); len(numbers) > len(ids) {
			ids = append(ids, id)
		}
		return numbers[id]
	}
	for _, o := range writes {
		history = append(history, &access{host: o.Host, call: o.At, returned: cmp.Or(l.acked[o.ID], truth.Forever), added: number(o.ID)})
	}
	for _, r := range reads {
		a := &access{host: r.Host, call: r.At, returned: r.RepliedAt, event: r.Event, read: true}
		for _, id := range r.ops {
			if o := l.History.Ops[id]; o == nil || o.Honest {
				a.seen.Add(number(id))
			}
		}
		history = append(history, a)
	}
	slices.SortStableFunc(history, func(a, b *access) int { return cmp.Compare(a.call, b.call) })
	return history, ids
}

// withoutReadsAfterLoss drops, and counts as skipped, the reads that returned after a whole quorum had lost what it knew of the
// element. Those beacons cannot find out what they lack, and the hosts that have it may be away, so they serve what they have.
func (l *Linearizability) withoutReadsAfterLoss(space decode.Key, history []*access) []*access {
	first := history[0].call
	return slices.DeleteFunc(history, func(a *access) bool {
		followsLoss := a.read && l.History.QuorumLostContents(space, first, a.returned)
		if followsLoss {
			l.props.growOnlySet.Skip(model.SkipQuorumLost)
		}
		return followsLoss
	})
}

// readsAfterBeaconCrash counts the reads that returned while a beacon was down that had crashed during a write to their
// element.
func (l *Linearizability) readsAfterBeaconCrash(space decode.Key, history []*access) int {
	var reads container.Bitset
	for _, x := range l.outages {
		during := func(a *access) bool {
			return !a.read && a.call < x.begin && x.begin < a.returned && a.returned != truth.Forever
		}
		if !slices.Contains(l.History.Truth.Host(x.beacon).Spaces, space) || !slices.ContainsFunc(history, during) {
			continue
		}
		for i, a := range history {
			if a.read && x.begin < a.returned && a.returned < x.end {
				reads.Add(i)
			}
		}
	}
	return reads.Count()
}

// reportIllegal reports the earliest-returning access that the longest partial linearization leaves out. It keeps the
// first illegal history as evidence.
func (l *Linearizability) reportIllegal(at elementKey, history []*access, ids []decode.Key, info porcupine.LinearizationInfo) {
	var longest []int
	for _, p := range info.PartialLinearizations()[0] { // in no order
		if cmp.Or(cmp.Compare(len(p), len(longest)), slices.Compare(p, longest)) > 0 {
			longest = p
		}
	}
	var stuck *access
	var text, html bytes.Buffer
	for i, a := range history {
		if !slices.Contains(longest, i) && (stuck == nil || a.returned < stuck.returned) {
			stuck = a
		}
		fmt.Fprintf(&text, "%d\t%d\t%d\t%v", a.call, a.returned, a.host, a)
		if !a.read {
			fmt.Fprintf(&text, " = %x", ids[a.added])
		}
		text.WriteByte('\n')
	}
	creator := decode.ToKey(at.element[:len(decode.Key{})])
	l.props.growOnlySet.Fail(report.At(stuck.returned, stuck.host).Event(stuck.event).Ops(creator).Space(at.space).Known(l.knownDefect(at)),
		"the history of element %.6x is not linearizable: only %d of its %d operations can be ordered, "+
			"and no order fits the access of host %d from %v to %v (%v); see %s",
		at.element, len(longest), len(history), stuck.host, stuck.call, stuck.returned, stuck, visualizationFile)
	if l.evidence != nil || !l.props.growOnlySet.IsViolated() {
		return
	}
	l.evidence = map[string][]byte{historyFile: append([]byte("call_ns\treturn_ns\thost\toperation\n"), text.Bytes()...)}
	if steps := math.MaxInt; porcupine.Visualize(growSet(&steps), info, &html) == nil {
		l.evidence[visualizationFile] = html.Bytes()
	}
}

// The files that a failure leaves in the run's folder.
const (
	historyFile       = "linearizability.tsv"
	visualizationFile = "linearizability.html"
)

// Evidence returns the files for the run's folder, by name: the illegal history and porcupine's visualization of it.
func (l *Linearizability) Evidence() map[string][]byte { return l.evidence }
