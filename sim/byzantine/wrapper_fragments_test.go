package byzantine

import (
	"bytes"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// echo is a process that answers each frame of connection 1 with the same frame, as a node of protocol 4 would send it.
type echo struct{ wire.Reassembler }

func (*echo) Inspect(string) []byte { return nil }

func (p *echo) Step(_ step.Now, in step.Input, out *step.Effects) {
	if frame, _, _ := p.Add(in.(*step.Packet).Bytes); frame != nil {
		for _, b := range wire.Fragments(frame) {
			out.Send(1, step.Reliable, b)
		}
	}
}

// renumberer changes the number of the pages that its node receives and sends.
type renumberer struct{ honest }

func (renumberer) input(l *wrapper, in step.Input) step.Input {
	f := l.decode(in.(*step.Packet).Bytes).(*wire.Supply)
	f.Number++
	return &step.Packet{Conn: 1, Bytes: wire.Append(nil, wire.V4, f)}
}

func (renumberer) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	f := l.decode(e.(*step.Send).Bytes).(*wire.Supply)
	f.Number *= 10
	sendByzantine(1, "rewritten", f, out)
	sendByzantine(2, "on an old link", f, out)
	return true
}

func TestStrategiesSeeWholeFrames(t *testing.T) {
	page := func(number uint64) []byte {
		return wire.Append(nil, wire.V4, &wire.Supply{Number: number, Ops: [][]byte{make([]byte, 150_000)}})
	}
	l := &wrapper{Process: new(echo), strategy: renumberer{}, framing: framing{incoming: map[step.Conn]*wire.Reassembler{1: {}}}}
	var out step.Effects
	for _, b := range wire.Fragments(page(1)) {
		l.Step(step.Now{}, &step.Packet{Conn: 1, Bytes: b}, &out)
	}
	want := append(wire.Fragments(page(20)), nil, page(20), nil) // nil stands for the note about the effect before it
	if len(out.List) != len(want) {
		t.Fatalf("%d effects, want %d", len(out.List), len(want))
	}
	for i, e := range out.List {
		if want[i] == nil && e.(*step.Note).N != int64(i-1) || want[i] != nil && !bytes.Equal(e.(*step.Send).Bytes, want[i]) {
			t.Errorf("effect %d is wrong", i)
		}
	}
}
