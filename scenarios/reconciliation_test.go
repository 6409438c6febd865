package scenarios

import (
	"fmt"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// stalledPulls finds the longest time for which the network held back a pull after a partition ended. A connection that
// survived the partition may still be in its retransmission back-off, which the sender cannot see.
type stalledPulls struct {
	healed  time.Duration
	sent    map[string]time.Duration // by sender and bytes
	longest time.Duration            // 0 unless one took over a second
}

func (*stalledPulls) Name() string                   { return "stalled pulls" }
func (*stalledPulls) Wants() sim.Kinds               { return sim.OnSend | sim.OnPacket }
func (*stalledPulls) Sample(time.Duration, sim.View) {}
func (*stalledPulls) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

func (p *stalledPulls) Observe(e *sim.Event) {
	if send, ok := e.Effect.(*step.Send); ok && e.Key.At > p.healed && wire.KindName(send.Bytes) == "pull" {
		p.sent[fmt.Sprint(e.Host, send.Bytes)] = e.Key.At
	} else if packet, ok := e.Input.(*step.Packet); ok && e.Kind == sim.OnPacket && wire.KindName(packet.Bytes) == "pull" {
		if at, ok := p.sent[fmt.Sprint(e.Key.Src, packet.Bytes)]; ok && e.Key.At-at > time.Second {
			p.longest = max(p.longest, e.Key.At-at)
		}
	}
}

// TestHealing checks the cost of reconciliation: at most three periods after the partition ends, apart from the time for
// which the network still stalls a pull, and 40 B per missing operation.
func TestHealing(t *testing.T) {
	slow.Skip(t)
	s := builtin("long-partition")
	for seed := uint64(1); seed <= 3; seed++ {
		stall := &stalledPulls{healed: s.Faults[0].Spec.(*fault.PartitionSpec).End, sent: map[string]time.Duration{}}
		o, err := Run(s, Settings{Seed: seed, Nodes: 30, Observe: stall, Until: &sim.Key{At: s.Duration}})
		if err != nil {
			t.Fatal(err)
		}
		took := metric(o, "heal to first crossing") + metric(o, "first crossing to convergence") - stall.longest.Seconds()
		t.Logf("seed %d: a pull was stalled for %v", seed, stall.longest)
		if came, bytes := metric(o, "missing operations that came"), metric(o, "reconciliation per missing operation"); came < 30*1000 || took > 3 || bytes > 40 {
			t.Errorf("seed %d: %v operations took %v s, and %v B each", seed, came, took, bytes)
		}
	}
}

func TestEachTierIsMet(t *testing.T) {
	o, err := Run(builtin("late-joiner"), Settings{Seed: 1, Nodes: 30})
	if err != nil {
		t.Fatal(err)
	}
	for _, tier := range []string{"heads", "a sketch", "ranges"} {
		if metric(o, "exact pulls by "+tier) == 0 {
			t.Errorf("no pull by %s", tier)
		}
	}
}
