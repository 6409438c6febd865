package explain

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A host applies an operation only after all its ancestors, and buffers it until then. So the reason for a buffered operation's
// delay is not its own way, but that of the ancestor which arrives last, or never.

// awaitedAncestor returns the ancestor for which a host waits with an operation that it buffered in some step: the one whose arrival
// ends the wait or, if it does not end in that boot, one that is still missing. It returns false if the parents are unknown.
func (t *trace) awaitedAncestor(h sim.HostID, id op.ID, buffered int32, view sim.View) (op.ID, bool) {
	boot, end := t.bootAround(h, buffered)
	inBoot := func(id op.ID) opHistory { return t.historiesAt(h)[id].between(boot, end) }
	released := inBoot(id).first(step.NoteApplied)
	awaited := id
	for {
		parent, found := firstMatch(t.parentsOf(awaited, view), func(p op.ID) bool { return inBoot(p).first(step.NoteApplied) == released })
		if !found {
			return awaited, awaited != id
		}
		awaited = parent
		if !inBoot(parent).waitsForParent(released) {
			return awaited, true
		}
	}
}

// waitsForParent reports whether a parent holds the operation back until some step, or to the end if that is -1.
func (h opHistory) waitsForParent(until int32) bool {
	if until >= 0 {
		h = h.between(0, until)
	}
	last := h.last(step.NoteBuffered, step.NoteForgotten, step.NoteRefused)
	return last != nil && (last.kind == step.NoteBuffered || last.text == step.RefuseCause)
}

func firstMatch[T any](list []T, matches func(T) bool) (first T, found bool) {
	for _, x := range list {
		if matches(x) {
			return x, true
		}
	}
	return first, false
}

// bootAround returns the first step of the boot in which a host made some step, and the first step after that boot.
func (t *trace) bootAround(h sim.HostID, in int32) (boot, end int32) {
	end = int32(len(t.steps))
	for _, i := range t.restarts[h] {
		if i > in {
			end = min(end, i)
		}
	}
	return t.restartBefore(h, in+1), end
}

// describeAwaited says until when a host buffers the i-th operation, which it began to do in some step.
func (w *storyBuilder) describeAwaited(i int, buffered int32) string {
	h := w.t.hostOf(buffered)
	ancestor, known := w.t.awaitedAncestor(h, w.s.ops[i].id, buffered, w.x.view)
	if !known {
		return "until a dependency arrives"
	}
	if applied := w.t.historiesAt(h)[ancestor].between(w.t.bootAround(h, buffered)).first(step.NoteApplied); applied >= 0 {
		return fmt.Sprintf("until its ancestor %s arrives at %s", shortID(ancestor), clock(w.t.timeOf(applied)))
	}
	return "for its ancestor " + shortID(ancestor) + ", which it never gets"
}

// introduce names an operation with its kind, size and author.
func (w *storyBuilder) introduce(id op.ID) string {
	o := w.t.operation(id, w.x.view)
	if o == nil {
		return shortID(id)
	}
	text := fmt.Sprintf("%s (%s, %s", shortID(id), o.Kind, results.Bytes(uint64(len(o.Bytes))))
	if author := w.t.sourceOf(id); author != 0 {
		text += ", from " + w.peer(author)
	}
	return text + ")"
}

// sourceOf returns the host that signed an operation. A Byzantine author may not report that, and is then taken to be the host that
// applied it first, or sent it there. The result is 0 if no host had it.
func (t *trace) sourceOf(id op.ID) sim.HostID {
	if a, known := t.authored[id]; known {
		return a.host
	}
	first, found := firstMatch(t.applied, func(a appliedOp) bool { return a.id == id })
	switch {
	case !found:
		return 0
	case t.steps[first.step].from >= 0:
		return t.hostOf(t.steps[first.step].from)
	}
	return t.hostOf(first.step)
}
