package checkers

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// linearizability judges that the operations on each element are a linearizable grow-only set (REP-5). An operation is added between its
// signing and the instant at which beacons make it durable; a quorum read sees the whole set. A read that was answered with unknown is no
// part of the history, and a write that never became durable may take effect at any time, or never.
type linearizability struct {
	tally
	*book
	writes   []*operation
	acked    map[key]time.Duration
	reads    map[locus][]quorumRead
	loci     []locus // as they were first read
	outages  []outage
	evidence map[string][]byte
}

// locus is an element of a space: one partition of the history.
type locus struct {
	space   key
	element element
}

type quorumRead struct {
	*request
	ops []key
}

// outage is a time in which a beacon was down.
type outage struct {
	beacon     sim.HostID
	begin, end time.Duration
}

func newLinearizability(b *book) *linearizability {
	return &linearizability{tally: tally{name: "linearizability"}, book: b, acked: map[key]time.Duration{}, reads: map[locus][]quorumRead{}}
}

// Name implements sim.Checker.
func (l *linearizability) Name() string { return l.name }

// Wants implements sim.Checker.
func (l *linearizability) Wants() sim.Kinds { return l.wants() }

// Observe implements sim.Checker.
func (l *linearizability) Observe(e *sim.Event) {
	switch l.observe(e); e.Kind {
	case sim.OnNote:
		switch n := e.Effect.(*step.Note); n.Kind {
		case step.NoteAuthored:
			if o := l.ops[n.Op]; o != nil && o.honest {
				l.writes = append(l.writes, o)
			}
		case step.NoteDurable:
			if l.truth.host(e.Host).speaks(3, e.Life) {
				first(l.acked, n.Op, e.Key.At)
			}
		}
	case sim.OnReply:
		out := e.Effect.(*step.Reply)
		if r := l.asked[asking{e.Host, out.Request}]; r != nil && r.do == "view_quorum" && out.Status == step.Shown {
			l.shown(r, out.Body)
		}
	case sim.OnCrash:
		if l.truth.host(e.Host).Beacon {
			l.outages = append(l.outages, outage{e.Host, e.Key.At, forever})
		}
	case sim.OnBoot:
		for i := range l.outages {
			if x := &l.outages[i]; x.beacon == e.Host {
				x.end = min(x.end, e.Key.At)
			}
		}
	}
}

func (l *linearizability) shown(r *request, body []byte) {
	var a remoteAnswer
	if l.wide.Unmarshal(body, &a) != nil {
		l.fail(r.replied, r.event, "host %d answers the quorum read %d with %s", r.host, r.id, diagnosed(body))
	} else if at := l.locusOf(r); !a.Unknown {
		if l.reads[at] == nil {
			l.loci = append(l.loci, at)
		}
		l.reads[at] = append(l.reads[at], quorumRead{r, a.Ops})
	}
}

// locusOf is the element that a request names; zero if none.
func (b *book) locusOf(r *request) locus {
	at := locus{space: r.space}
	if w := new(wish); b.cbor.Unmarshal(r.body, w) == nil {
		copy(at.element[:], w.Element)
	}
	return at
}

// byLocus lists for each element those of some operations that make or change it.
func (b *book) byLocus(ops []*operation) map[locus][]*operation {
	all := map[locus][]*operation{}
	for _, o := range ops {
		for _, m := range b.mutations(o) {
			at := locus{array(o.head.Space), elementIn(m.parts[1])}
			if m.code == createNode || m.code == createRelation {
				at.element = elementOf(o, m.index)
			}
			if list := all[at]; at.element != (element{}) && (list == nil || list[len(list)-1] != o) {
				all[at] = append(list, o)
			}
		}
	}
	return all
}

// Sample implements sim.Checker.
func (l *linearizability) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (l *linearizability) Verdict(end sim.End) sim.Verdict {
	l.look(end.At, end.View, true) // which finds what liars wrote
	writes := l.byLocus(l.writes)
	var reads, overlaps, returned, bereft int
	for _, at := range l.loci {
		history, ids := l.history(writes[at], l.reads[at])
		n, of := overlapping(history)
		reads, overlaps, returned, bereft = reads+len(l.reads[at]), overlaps+n, returned+of, bereft+l.bereft(at.space, history)
		l.checked += len(history)
		switch result, info := linearize(history, maxSteps); result {
		case porcupine.Unknown:
			l.unknown = fmt.Sprintf("the history of element %.6x, of %d operations, is over the cap of %d operations or %d steps", at.element, len(history), maxAccesses, maxSteps)
		case porcupine.Illegal:
			l.refuse(at, history, ids, info)
		}
	}
	l.metric("quorum reads", float64(reads), "")
	l.metric("operations that overlap another on their element", share(overlaps, max(returned, 1)), "%")
	l.metric("reads after a beacon died mid-write", float64(bereft), "")
	return l.verdict(end, counts(reads, "quorum reads", l.checked-reads, "writes", len(l.loci), "elements", overlaps, fmt.Sprintf("of %d overlap", returned), bereft, "reads after a beacon died mid-write"))
}

// history numbers the operations on one element, and lists all accesses in the order of their calls. When liars wrote is not known, so
// that theirs are left out.
func (l *linearizability) history(writes []*operation, reads []quorumRead) (history []*access, ids []key) {
	numbers := map[key]int{}
	number := func(id key) int {
		if first(numbers, id, len(ids)); len(numbers) > len(ids) {
			ids = append(ids, id)
		}
		return numbers[id]
	}
	for _, o := range writes {
		history = append(history, &access{host: o.host, call: o.at, returned: cmp.Or(l.acked[o.id], forever), added: number(o.id)})
	}
	for _, r := range reads {
		a := &access{host: r.host, call: r.at, returned: r.replied, event: r.event, read: true}
		for _, id := range r.ops {
			if o := l.ops[id]; o == nil || o.honest {
				a.seen.add(number(id))
			}
		}
		history = append(history, a)
	}
	slices.SortStableFunc(history, func(a, b *access) int { return cmp.Compare(a.call, b.call) })
	return history, ids
}

// bereft counts the reads that returned while a beacon was down that had died amid a write to their element.
func (l *linearizability) bereft(space key, history []*access) int {
	var reads bitset
	for _, x := range l.outages {
		amid := func(a *access) bool {
			return !a.read && a.call < x.begin && x.begin < a.returned && a.returned != forever
		}
		if !slices.Contains(l.truth.host(x.beacon).Spaces, space) || !slices.ContainsFunc(history, amid) {
			continue
		}
		for i, a := range history {
			if a.read && x.begin < a.returned && a.returned < x.end {
				reads.add(i)
			}
		}
	}
	return reads.count()
}

// refuse tells of the first access to return that the longest linearization leaves out, and keeps the first history that was refused.
func (l *linearizability) refuse(at locus, history []*access, ids []key, info porcupine.LinearizationInfo) {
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
	l.fail(stuck.returned, stuck.event, "porcupine refuses the history of element %.6x: %d of its %d operations have an order, and none fits what host %d did from %v to %v (%v); see %s",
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
func (l *linearizability) Evidence() map[string][]byte { return l.evidence }
