package tracepeer

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestStripUndoesSuffix(t *testing.T) {
	var table Table
	table.Learn(&sim.Event{Host: 5, Effect: &step.Dial{Conn: 5, Peer: sim.AddrOf(7)}})
	table.Learn(&sim.Event{Host: 7, Input: &step.ConnUp{Conn: 5, Peer: sim.AddrOf(5)}})
	for _, c := range []struct {
		event sim.Event
		want  string
	}{
		{sim.Event{Host: 5, Effect: &step.Send{Conn: 5}}, " (to host 7)"},
		{sim.Event{Host: 7, Input: &step.Packet{Conn: 5}}, " (from host 5)"},
		{sim.Event{Host: 7, Input: &step.Packet{Conn: 6}}, ""},
		{sim.Event{Host: 5, Effect: &step.Note{Text: "late (twice)"}}, ""},
	} {
		line, suffix := sim.FormatEvent(&c.event), table.Suffix(&c.event)
		if suffix != c.want || Strip(line+suffix) != line {
			t.Errorf("%s: want %q, got %q, and %q without it", line, c.want, suffix, Strip(line+suffix))
		}
	}
}
