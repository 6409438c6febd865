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

	pushes map[time.Duration]time.Duration // how long each push was in transit, by when it arrived
}

func (*stalledPulls) Name() string                   { return "stalled pulls" }
func (*stalledPulls) Wants() sim.Kinds               { return sim.OnSend | sim.OnPacket }
func (*stalledPulls) Sample(time.Duration, sim.View) {}
func (*stalledPulls) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

func (p *stalledPulls) Observe(e *sim.Event) {
	if send, ok := e.Effect.(*step.Send); ok && e.Key.At > p.healed && isPullOrPush(send.Bytes) {
		p.sent[fmt.Sprint(e.Host)+string(send.Bytes)] = e.Key.At
	}
	packet, ok := e.Input.(*step.Packet)
	if !ok || e.Kind != sim.OnPacket || !isPullOrPush(packet.Bytes) {
		return
	}
	at, ok := p.sent[fmt.Sprint(e.Key.Src)+string(packet.Bytes)]
	switch {
	case !ok:
	case wire.KindName(packet.Bytes) == "push":
		p.pushes[e.Key.At.Round(time.Microsecond)] = e.Key.At - at
	case e.Key.At-at > time.Second:
		p.longest = max(p.longest, e.Key.At-at)
	}
}

func isPullOrPush(message []byte) bool {
	kind := wire.KindName(message)
	return kind == "pull" || kind == "push"
}

// delay returns the time that the network added to a healing that took some time: the longest stall of a pull, or else what
// the push that completed the healing took beyond a second.
func (p *stalledPulls) delay(took time.Duration) time.Duration {
	last := p.pushes[(p.healed + took).Round(time.Microsecond)]
	return max(p.longest, last-time.Second)
}

func TestOnlyTheLastPushDelaysHealing(t *testing.T) {
	p := stalledPulls{healed: time.Minute, pushes: map[time.Duration]time.Duration{
		63 * time.Second: 1500 * time.Millisecond,
		64 * time.Second: time.Second,
	}}
	if got := p.delay(3 * time.Second); got != 500*time.Millisecond {
		t.Errorf("a last push of 1.5 s excuses %v", got)
	}
	if got := p.delay(4 * time.Second); got != 0 {
		t.Errorf("a last push of 1 s, after a slower one, excuses %v", got)
	}
}

// TestHealing checks the cost of reconciliation: at most three periods after the partition ends, apart from the time for
// which the network still stalls a pull or the last answer, and 40 B per missing operation.
func TestHealing(t *testing.T) {
	slow.Skip(t)
	s := builtin("long-partition")
	for seed := uint64(1); seed <= 3; seed++ {
		stall := &stalledPulls{healed: s.Faults[0].Spec.(*fault.PartitionSpec).End, sent: map[string]time.Duration{}}
		stall.pushes = map[time.Duration]time.Duration{}
		o, err := Run(s, Settings{Seed: seed, Nodes: 30, Observe: stall, Until: &sim.Key{At: s.Duration}})
		if err != nil {
			t.Fatal(err)
		}
		took := metric(o, "heal to first crossing") + metric(o, "first crossing to convergence")
		delay := stall.delay(time.Duration(took * float64(time.Second)))
		took -= delay.Seconds()
		t.Logf("seed %d: %.2f s, and the network added %v", seed, took, delay)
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
