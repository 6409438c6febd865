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

// addLoss adds the step in which the failing host gave up an operation. It names that as the cause, unless the host could have got
// the operation again: then the cause is whatever kept it from that.
func (w *storyBuilder) addLoss(l *loss) {
	var what string
	if l.event != nil {
		what = w.describeLoss(l, w.opName(w.s.index(l.id)))
		w.lines = slices.DeleteFunc(w.lines, func(other Line) bool { return other.Host == l.host && other.Text == what })
		w.addCause(Line{At: w.t.timeOf(l.event.step), Host: l.host, Text: what, step: l.event.step, order: 2})
	}
	if !w.isFinal(l) {
		return
	}
	var cause string
	if l.restart == 0 {
		cause = fmt.Sprintf("%s at %s", w.describeLoss(l, w.nameAwaited(l.id)), clock(w.t.timeOf(l.event.step)))
	} else {
		others, _ := w.describeOtherCopies(l)
		cause = fmt.Sprintf("loses %s in its restart at %s", w.nameAwaited(l.id), clock(w.t.timeOf(l.restart)))
		if l.event != nil {
			cause = fmt.Sprintf("%s at %s%s, and so loses it in its restart at %s",
				w.describeLoss(l, w.nameAwaited(l.id)), clock(w.t.timeOf(l.event.step)), w.describeDiskFault(l), clock(w.t.timeOf(l.restart)))
		}
		cause += "; " + others
	}
	w.cause = w.peer(l.host) + " " + cause
	if l.event != nil {
		w.markRoot(func(line *Line) bool { return line.Text == what }, "the loss")
	}
}

// isFinal reports whether a loss is a cause by itself. See addLoss.
func (w *storyBuilder) isFinal(l *loss) bool {
	_, isOutOfReach := w.describeOtherCopies(l)
	return l.restart == 0 || isOutOfReach
}

// nameAwaited names the violation's operation, or the ancestor for which it waits.
func (w *storyBuilder) nameAwaited(id op.ID) string {
	if id == w.s.ops[0].id {
		return w.opName(0)
	}
	return fmt.Sprintf("operation %s, an ancestor of %s,", w.introduce(id), shortID(w.s.ops[0].id))
}

// describeLoss words the event of a loss.
func (w *storyBuilder) describeLoss(l *loss, operation string) string {
	switch l.event.kind {
	case step.NoteEvicted:
		return "evicts " + operation + " from its disk"
	case step.NoteWithheld:
		return "keeps " + operation + " in memory only, for lack of room on its disk"
	case step.NoteForgotten:
		return "evicts " + operation + " from its buffer"
	}
	return fmt.Sprintf("refuses %s: %s", strings.TrimSuffix(operation, ","), l.event.text)
}

// describeDiskFault names the latest fault that limits the host's disk at the event of a loss, or returns "".
func (w *storyBuilder) describeDiskFault(l *loss) string {
	at := results.Seconds(w.t.timeOf(l.event.step))
	var latest *results.Fault
	for i := range w.x.rec.Faults {
		f := &w.x.rec.Faults[i]
		isActive := f.Kind == "full-disk" && f.Begin <= at && at <= f.End
		if isActive && affects(f, l.host) && (latest == nil || f.Begin > latest.Begin) {
			latest = f
		}
	}
	if latest == nil {
		return ""
	}
	return ", under the fault full-disk of " + clock(time.Duration(latest.Begin))
}

// describeOtherCopies says what became of the other copies of a lost operation, and reports whether all are out of the host's reach
// from its restart to the violation.
func (w *storyBuilder) describeOtherCopies(l *loss) (text string, isFinal bool) {
	copies := w.t.findHolders(l.id, w.s.at)
	since := intervals{{w.t.timeOf(l.restart), w.s.at}}
	var kinds []string
	for _, holder := range copies.keeping {
		reachable := since
		for _, stop := range w.findStops(wait{kind: waitLacking, from: holder, to: l.host}) {
			rest := reachable.without(stop.times)
			if rest.length() < reachable.length() && !slices.Contains(kinds, stop.text) {
				kinds = append(kinds, stop.text)
			}
			reachable = rest
		}
		if reachable.length() > 0 {
			return "", false
		}
	}
	var parts []string
	if lost := slices.DeleteFunc(copies.lost, func(h sim.HostID) bool { return h == l.host }); len(lost) > 0 {
		parts = append(parts, listed(lost)+" lost it in a restart too")
	}
	if len(copies.keeping) > 0 {
		parts = append(parts, fmt.Sprintf("its only other copies, on %s, are out of reach (%s)", listed(copies.keeping), strings.Join(kinds, ", ")))
	}
	if len(parts) == 0 {
		return "no other host ever applied it", true
	}
	return strings.Join(parts, ", and "), true
}
