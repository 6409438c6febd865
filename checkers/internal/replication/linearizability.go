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

// Linearizability judges that the operations on each element are a linearizable grow-only set (REP-5). An operation is added between its
// signing and the instant at which beacons make it durable; a quorum read sees the whole set. A read that was answered with unknown is no
// part of the history, and a write that never became durable may take effect at any time, or never.
type Linearizability struct {
	report.Builder
	*model.History
	writes   []*model.Operation
	acked    map[decode.Key]time.Duration
	reads    map[locus][]quorumRead
	loci     []locus // as they were first read
	outages  []outage
	evidence map[string][]byte
}

// locus is an element of a space: one partition of the history.
type locus struct {
	space   decode.Key
	element decode.ElementID
}

type quorumRead struct {
	*model.Request
	ops []decode.Key
}

// outage is a time in which a beacon was down.
type outage struct {
	beacon     sim.HostID
	begin, end time.Duration
}

func NewLinearizability(b *model.History) *Linearizability {
	return &Linearizability{Builder: report.Builder{CheckerName: "linearizability"}, History: b, acked: map[decode.Key]time.Duration{}, reads: map[locus][]quorumRead{}}
}

// Name implements sim.Checker.
func (l *Linearizability) Name() string { return l.CheckerName }

// Wants implements sim.Checker.
func (l *Linearizability) Wants() sim.Kinds { return l.WantedEvents() }

// Observe implements sim.Checker.
func (l *Linearizability) Observe(e *sim.Event) {
	switch l.Record(e); e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			if o := l.Ops[n.Op]; o != nil && o.Honest {
				l.writes = append(l.writes, o)
			}
		case step.NoteDurable:
			if truth.Speaks(l.Truth.Host(e.Host), 3, e.Life) {
				container.KeepEarliest(l.acked, n.Op, e.Key.At)
			}
		}
	case sim.OnReply:
		out := e.Effect.(*step.Reply)
		if r := l.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]; r != nil && r.Kind == "view_quorum" && out.Status == step.Shown {
			l.shown(r, out.Body)
		}
	case sim.OnCrash:
		if l.Truth.Host(e.Host).Beacon {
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

func (l *Linearizability) shown(r *model.Request, body []byte) {
	var a remoteAnswer
	if l.WideCBOR.Unmarshal(body, &a) != nil {
		l.Fail(r.RepliedAt, r.Event, "host %d answers the quorum read %d with %s", r.Host, r.ID, model.DiagnoseCBOR(body))
	} else if at := locusOf(l.History, r); !a.Unknown {
		if l.reads[at] == nil {
			l.loci = append(l.loci, at)
		}
		l.reads[at] = append(l.reads[at], quorumRead{r, a.Ops})
	}
}

// locusOf is the element that a request names; zero if none.
func locusOf(b *model.History, r *model.Request) locus {
	at := locus{space: r.Space}
	if w := new(model.RequestArgs); b.CBOR.Unmarshal(r.Body, w) == nil {
		copy(at.element[:], w.Element)
	}
	return at
}

// byLocus lists for each element those of some operations that make or change it.
func byLocus(b *model.History, ops []*model.Operation) map[locus][]*model.Operation {
	all := map[locus][]*model.Operation{}
	for _, o := range ops {
		for _, m := range b.Mutations(o) {
			at := locus{decode.ToKey(o.Header.Space), decode.ReferencedElement(m.Parts[1])}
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
	l.TakeSnapshot(end.At, end.View, true) // which finds what liars wrote
	writes := byLocus(l.History, l.writes)
	var reads, overlaps, returned, bereft int
	for _, at := range l.loci {
		history, ids := l.history(writes[at], l.reads[at])
		n, of := overlapping(history)
		reads, overlaps, returned, bereft = reads+len(l.reads[at]), overlaps+n, returned+of, bereft+l.bereft(at.space, history)
		l.Checked += len(history)
		switch result, info := linearize(history, maxSteps); result {
		case porcupine.Unknown:
			l.Inconclusive = fmt.Sprintf("the history of element %.6x, of %d operations, is over the cap of %d operations or %d steps", at.element, len(history), maxAccesses, maxSteps)
		case porcupine.Illegal:
			l.refuse(at, history, ids, info)
		}
	}
	l.Metric("quorum reads", float64(reads), "")
	l.Metric("operations that overlap another on their element", report.Percent(overlaps, max(returned, 1)), "%")
	l.Metric("reads after a beacon died mid-write", float64(bereft), "")
	return l.Build(end, report.Counts(reads, "quorum reads", l.Checked-reads, "writes", len(l.loci), "elements", overlaps, fmt.Sprintf("of %d overlap", returned), bereft, "reads after a beacon died mid-write"))
}

// history numbers the operations on one element, and lists all accesses in the order of their calls. When liars wrote is not known, so
// that theirs are left out.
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
			if o := l.Ops[id]; o == nil || o.Honest {
				a.seen.Add(number(id))
			}
		}
		history = append(history, a)
	}
	slices.SortStableFunc(history, func(a, b *access) int { return cmp.Compare(a.call, b.call) })
	return history, ids
}

// bereft counts the reads that returned while a beacon was down that had died amid a write to their element.
func (l *Linearizability) bereft(space decode.Key, history []*access) int {
	var reads container.Bitset
	for _, x := range l.outages {
		amid := func(a *access) bool {
			return !a.read && a.call < x.begin && x.begin < a.returned && a.returned != truth.Forever
		}
		if !slices.Contains(l.Truth.Host(x.beacon).Spaces, space) || !slices.ContainsFunc(history, amid) {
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

// refuse tells of the first access to return that the longest linearization leaves out, and keeps the first history that was refused.
func (l *Linearizability) refuse(at locus, history []*access, ids []decode.Key, info porcupine.LinearizationInfo) {
	var longest []int
	for _, p := range info.PartialLinearizations()[0] { // in no order
		if cmp.Or(cmp.Compare(len(p), len(longest)), slices.Compare(p, longest)) > 0 {
			longest = p
		}
	}
	var stuck *access
	var text, picture bytes.Buffer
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
	l.Fail(stuck.returned, stuck.event, "porcupine refuses the history of element %.6x: %d of its %d operations have an order, and none fits what host %d did from %v to %v (%v); see %s",
		at.element, len(longest), len(history), stuck.host, stuck.call, stuck.returned, stuck, pictureFile)
	if l.evidence != nil {
		return
	}
	l.evidence = map[string][]byte{historyFile: append([]byte("call_ns\treturn_ns\thost\toperation\n"), text.Bytes()...)}
	if steps := math.MaxInt; porcupine.Visualize(growSet(&steps), info, &picture) == nil {
		l.evidence[pictureFile] = picture.Bytes()
	}
}

// Files that a failure leaves.
const (
	historyFile = "linearizability.tsv"
	pictureFile = "linearizability.html"
)

// Evidence gives, by name, the files for the run's folder: the history that was refused, and porcupine's picture of it.
func (l *Linearizability) Evidence() map[string][]byte { return l.evidence }
