package explain

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// repeater follows each of its node's packets with the same unreliable one.
type repeater struct{ sim.Process }

func (p repeater) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	for _, e := range slices.Clone(out.List) {
		if s, sends := e.(*step.Send); sends {
			out.List = append(out.List, &step.Send{Conn: s.Conn, Channel: step.Unreliable, Bytes: []byte("again")})
		}
	}
}

// TestEqualPacketsKeepTheirSends has many equal packets on their way at once. None can arrive sooner than the latency allows.
func TestEqualPacketsKeepTheirSends(t *testing.T) {
	const latency = 400 * time.Millisecond
	p := planOf(t, `
duration: 6s
network: {latency: 400ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}]
work: [{kind: broadcasts, groups: [ann], operations: 20, begin: 3s, every: 50ms}]`)
	set := scenarios.Settings{Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
		start := seat.New
		seat.New = func(life uint32) sim.Process { return repeater{start(life)} }
		return seat
	}}
	tr := newTrace(&subject{})
	x := &explainer{opts: Options{Set: set}, plan: p}
	_, err := x.rerun(tr, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	repeats := 0
	for _, s := range tr.steps {
		if s.kind != kindBit(sim.OnPacket) {
			continue
		}
		if transit := time.Duration(s.at - s.sent); s.from < 0 || transit < latency/2 {
			t.Fatalf("the packet that arrives at %v is matched with step %d, %v before", time.Duration(s.at), s.from, transit)
		}
		if tr.names[s.name] == "unknown" {
			repeats++
		}
	}
	if repeats < 20 {
		t.Errorf("only %d of the equal packets arrived", repeats)
	}
}
