package explain

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addEffectsOfWrites fills the room that a shrunk plan's story has left with the steps in which its writes take effect. The failure
// needs each of these writes, but a request only signs an operation: a host acts on it when it applies it, and when it becomes durable.
// The steps at the violation's hosts come first, and of each kind those of the latest writes.
func (w *storyBuilder) addEffectsOfWrites() {
	var writes []*clientRequest
	for _, l := range w.lines {
		if l.request != nil && l.request.accepted > 0 {
			writes = append(writes, l.request)
		}
	}
	slices.SortFunc(writes, func(a, b *clientRequest) int { return cmp.Compare(b.step, a.step) })
	for _, h := range w.s.hosts[:min(2, len(w.s.hosts))] {
		for _, r := range writes {
			w.addEffect(r, h, step.NoteApplied)
		}
	}
	for _, kind := range []step.NoteKind{step.NoteApplied, step.NoteDurable} {
		for _, r := range writes {
			w.addEffect(r, r.host, kind)
		}
	}
	w.addOwnOperations()
}

// addOwnOperations adds the last operations that the failing host signed without a client's request, in reaction to what it applied.
func (w *storyBuilder) addOwnOperations() {
	room := 2
	for _, id := range slices.Backward(w.t.order) {
		a := w.t.authored[id]
		if room == 0 || a.host != w.failingHost() || w.t.request(a.host, a.request) != nil || !w.hasRoomFor(a.step) {
			continue
		}
		if o := w.t.operation(id, w.x.view); o != nil {
			text := "signs " + nameOf(o) + " by itself, while handling " + w.describeInput(a.step)
			w.addCause(Line{At: a.at, Host: a.host, Text: text, step: a.step, order: 1, context: true})
			room--
		}
	}
}

// hasRoomFor reports whether the story is short enough for another step, which must precede the failure and not be shown yet.
func (w *storyBuilder) hasRoomFor(i int32) bool {
	isLater := w.t.timeOf(i) > w.s.at || w.wrong >= 0 && !w.missing && i > w.wrong
	isShown := slices.ContainsFunc(w.lines, func(l Line) bool { return l.step == i })
	return len(w.lines) < maxLines && !isLater && !isShown
}

// addEffect adds the step in which a host first applied a write or reported it durable.
func (w *storyBuilder) addEffect(r *clientRequest, h sim.HostID, kind step.NoteKind) {
	i, o := w.t.historiesAt(h)[r.op].first(kind), w.t.operation(r.op, w.x.view)
	if i < 0 || o == nil || !w.hasRoomFor(i) {
		return
	}
	l := Line{At: w.t.timeOf(i), Host: h, Text: "applies " + nameOf(o), step: i, order: 1, context: true}
	if kind == step.NoteDurable {
		l.Text = "reports " + nameOf(o) + " durable"
	}
	w.involve(h)
	w.addCause(l)
}
