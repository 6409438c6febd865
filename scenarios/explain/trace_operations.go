package explain

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// opEvent is what a host reported about an operation. Unlike marks, these exist for all operations, because it is not known
// beforehand which ones the violation's operation waits for.
type opEvent struct {
	step int32
	kind step.NoteKind
	id   op.ID
	text string
}

// opHistory holds the events of one operation at one host, in the order of their steps.
type opHistory []opEvent

// onOperationNote records what became of an operation. Applications are in trace.applied.
func (t *trace) onOperationNote(h *hostState, n *step.Note) {
	staysInMemory := n.Kind == step.NoteWithheld && n.N == step.WithheldWrite
	kept := []step.NoteKind{step.NoteBuffered, step.NoteForgotten, step.NoteRefused, step.NoteEvicted, step.NoteDurable}
	if staysInMemory || slices.Contains(kept, n.Kind) {
		t.opEvents = append(t.opEvents, opEvent{h.last, n.Kind, n.Op, n.Text})
	}
}

func (t *trace) hostOf(step int32) sim.HostID { return sim.HostID(t.steps[step].host) }

// selectOpEvents returns the events that pass a test, in the order of their steps. Within a step, applications come last.
func (t *trace) selectOpEvents(passes func(step int32, id op.ID) bool) (events []opEvent) {
	for _, e := range t.opEvents {
		if passes(e.step, e.id) {
			events = append(events, e)
		}
	}
	for _, a := range t.applied {
		if passes(a.step, a.id) {
			events = append(events, opEvent{step: a.step, kind: step.NoteApplied, id: a.id})
		}
	}
	slices.SortStableFunc(events, func(a, b opEvent) int { return cmp.Compare(a.step, b.step) })
	return events
}

// historiesAt returns the history of every operation at a host.
func (t *trace) historiesAt(h sim.HostID) map[op.ID]opHistory {
	if t.histories[h] == nil {
		t.histories[h] = map[op.ID]opHistory{}
		for _, e := range t.selectOpEvents(func(step int32, _ op.ID) bool { return t.hostOf(step) == h }) {
			t.histories[h][e.id] = append(t.histories[h][e.id], e)
		}
	}
	return t.histories[h]
}

// historiesOf returns the history of an operation at every host.
func (t *trace) historiesOf(id op.ID) map[sim.HostID]opHistory {
	if t.ofOperation[id] == nil {
		t.ofOperation[id] = map[sim.HostID]opHistory{}
		for _, e := range t.selectOpEvents(func(_ int32, other op.ID) bool { return other == id }) {
			t.ofOperation[id][t.hostOf(e.step)] = append(t.ofOperation[id][t.hostOf(e.step)], e)
		}
	}
	return t.ofOperation[id]
}

// between returns the events from one step up to another, which is left out.
func (h opHistory) between(from, to int32) opHistory {
	return slices.DeleteFunc(slices.Clone(h), func(e opEvent) bool { return e.step < from || e.step >= to })
}

// first returns the step of the first event of a kind, or -1.
func (h opHistory) first(kind step.NoteKind) int32 {
	for _, e := range h {
		if e.kind == kind {
			return e.step
		}
	}
	return -1
}

// last returns the last event of one of some kinds, or nil.
func (h opHistory) last(kinds ...step.NoteKind) *opEvent {
	for i := len(h) - 1; i >= 0; i-- {
		if slices.Contains(kinds, h[i].kind) {
			return &h[i]
		}
	}
	return nil
}

// stepAfter returns the first step that begins after a time, or else the number of steps.
func (t *trace) stepAfter(at time.Duration) int32 {
	i, _ := slices.BinarySearchFunc(t.steps, int64(at)+1, func(p stepRecord, at int64) int { return cmp.Compare(p.at, at) })
	return int32(i)
}

// restartBefore returns the step of a host's last restart before another step, or 0 if it is still in its first boot.
func (t *trace) restartBefore(h sim.HostID, before int32) (restart int32) {
	for _, i := range t.restarts[h] {
		if i < before {
			restart = i
		}
	}
	return restart
}

// operation returns a decoded operation, or nil if no host revealed it.
func (t *trace) operation(id op.ID, view sim.View) *op.Operation {
	o, tried := t.decoded[id]
	if tried {
		return o
	}
	if t.store == nil {
		t.store = op.NewStore(16 << 20)
	}
	o, err := t.store.Open(t.bytesOf(id, view))
	if err != nil {
		o = nil
	}
	t.decoded[id] = o
	return o
}

// parentsOf returns the causal parents of an operation, as far as they are known.
func (t *trace) parentsOf(id op.ID, view sim.View) []op.ID {
	switch o := t.operation(id, view); {
	case o == nil:
		return nil
	case o.Seq == 1:
		return o.Deps
	default:
		return append([]op.ID{o.Prev}, o.Deps...)
	}
}
