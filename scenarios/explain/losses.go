package explain

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// loss is how a host came to lack an operation that had reached it.
type loss struct {
	id      op.ID
	host    sim.HostID
	event   *opEvent // its refusal, its eviction from the buffer or the disk, or its omission from the disk; nil if none was reported
	restart int32    // the step of the restart that lost it from memory; 0 if the host never applied it
}

// findLoss returns why a host that lacks an operation at some time does so, or nil if the operation never reached it.
func (t *trace) findLoss(id op.ID, host sim.HostID, at time.Duration) *loss {
	history := t.historiesAt(host)[id].between(0, t.stepAfter(at))
	last := history.last(step.NoteApplied, step.NoteBuffered, step.NoteForgotten, step.NoteRefused)
	switch {
	case last == nil || last.kind == step.NoteBuffered:
		return nil
	case last.kind != step.NoteApplied:
		return &loss{id: id, host: host, event: last}
	}
	boot, restart := t.bootAround(host, last.step)
	if restart >= t.stepAfter(at) {
		return nil
	}
	return &loss{id, host, history.between(boot, restart).last(step.NoteEvicted, step.NoteWithheld), restart}
}

// holders divides the hosts that have ever applied an operation by whether they still have it at some time.
type holders struct{ keeping, lost []sim.HostID }

func (t *trace) findHolders(id op.ID, at time.Duration) (found holders) {
	histories, end := t.historiesOf(id), t.stepAfter(at)
	for _, h := range sortedHosts(histories) {
		switch applied := histories[h].between(0, end).last(step.NoteApplied); {
		case applied == nil:
		case applied.step < t.restartBefore(h, end):
			found.lost = append(found.lost, h)
		default:
			found.keeping = append(found.keeping, h)
		}
	}
	return found
}

func sortedHosts[V any](m map[sim.HostID]V) []sim.HostID { return slices.Sorted(maps.Keys(m)) }

// addLoss adds how the failing host came to lack an operation, and returns that as a clause.
func (w *storyBuilder) addLoss(l *loss) string {
	var clauses []string
	if l.event != nil {
		at, text := w.t.timeOf(l.event.step), w.describeLoss(l)
		w.lines = slices.DeleteFunc(w.lines, func(other Line) bool { return other.Host == l.host && other.Text == text })
		w.addCause(Line{At: at, Host: l.host, Text: text, step: l.event.step, order: 2})
		clauses = append(clauses, text+" at "+clock(at)+w.underFault(l.host, at, "full-disk"))
	}
	if l.restart > 0 {
		at := w.t.timeOf(l.restart)
		fault := w.underFault(l.host, at, "lost-disk", "restored-disk", "bad-disk")
		name := w.nameLost(l)
		if l.event != nil {
			name = "it"
		}
		clauses = append(clauses, fmt.Sprintf("loses %s in its restart at %s%s", name, clock(at), fault))
	}
	if l.restart > 0 && l.id == w.s.ops[0].id && !w.s.isMissing() { // addDelivery has the line otherwise
		w.addLossAtRestart(0, l.host)
	}
	return w.peer(l.host) + " " + strings.Join(clauses, ", and ")
}

// nameLost names the violation's operation, or the ancestor for which it waits.
func (w *storyBuilder) nameLost(l *loss) string {
	if l.id == w.s.ops[0].id {
		return w.opName(0)
	}
	return "the ancestor " + w.introduce(l.id)
}

// describeLoss words the event of a loss.
func (w *storyBuilder) describeLoss(l *loss) string {
	switch l.event.kind {
	case step.NoteEvicted:
		return "evicts " + w.nameLost(l) + " from its disk"
	case step.NoteWithheld:
		return "keeps " + w.nameLost(l) + " in memory only, for lack of room on its disk"
	case step.NoteForgotten:
		return "evicts " + w.nameLost(l) + " from its buffer"
	}
	return fmt.Sprintf("refuses %s: %s", w.nameLost(l), l.event.text)
}

// underFault names a fault of one of some kinds that is active on a host at a time, or returns "".
func (w *storyBuilder) underFault(h sim.HostID, at time.Duration, kinds ...string) string {
	if o := w.findFault(at, func(f *results.Fault) bool { return affects(f, h) }, kinds...); o.kind != byNothing {
		return ", under " + o.text
	}
	return ""
}

// addLostAncestor says how the delay's host lost the ancestor for which it buffers the operation at the end, if it did.
func (w *storyBuilder) addLostAncestor() {
	d := w.s.delay
	buffered := w.t.historiesAt(d.host)[d.ID].between(0, w.t.stepAfter(d.end)).last(step.NoteApplied, step.NoteBuffered)
	if buffered == nil || buffered.kind != step.NoteBuffered {
		return
	}
	ancestor, isKnown := w.t.awaitedAncestor(d.host, d.ID, buffered.step, w.x.view)
	if l := w.t.findLoss(ancestor, d.host, d.end); isKnown && l != nil {
		w.conclude("lost", "%s", w.addLoss(l))
	}
}
