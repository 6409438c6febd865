package tests

import (
	"fmt"
	"math"
	"runtime"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// runCounts are measurements of a run that do not depend on the machine.
type runCounts struct{ events, bytes, live float64 }

// chatting returns a chat scenario without faults on one node release.
func chatting(kernel uint8, operations int, d time.Duration) Scenario {
	s := builtin("calm-day")
	s.Node.Kernel, s.Duration = kernel, d
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: operations, Channels: 2}}}
	return s
}

func measure(t *testing.T, s Scenario, nodes int) runCounts {
	t.Helper()
	var before, after runtime.MemStats
	runtime.GC()
	runtime.GC() // pools take two
	runtime.ReadMemStats(&before)
	o, err := Run(s, Settings{Seed: 1, Nodes: nodes, NoHashes: true})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(o); !ok {
		t.Fatal(why)
	}
	runtime.GC()
	runtime.GC() // pools take two
	runtime.ReadMemStats(&after)
	f := runCounts{events: float64(o.Result.Events), live: float64(after.HeapAlloc) - float64(before.HeapAlloc)}
	for _, k := range o.Record.Traffic {
		f.bytes += float64(k.Bytes)
	}
	runtime.KeepAlive(o)
	return f
}

// TestDoubling checks linear scaling: twice the hosts, operations or virtual time cost at most 2.2 times the events, the
// bytes on the wire and the live memory at the end.
func TestDoubling(t *testing.T) {
	slow.Skip(t)
	// A process keeps some things from its last run. Those of another test would count as memory that the first run has freed.
	measure(t, chatting(2, 150, time.Minute), 40)
	for _, kernel := range []uint8{2, 3} {
		t.Run(fmt.Sprint("kernel ", kernel), func(t *testing.T) {
			once := measure(t, chatting(kernel, 150, time.Minute), 40)
			once.doubled(t, "hosts", measure(t, chatting(kernel, 150, time.Minute), 80))
			once.doubled(t, "operations", measure(t, chatting(kernel, 300, time.Minute), 40))
			once.doubled(t, "virtual time", measure(t, chatting(kernel, 150, 2*time.Minute), 40))
		})
	}
}

// TestDoublingIdleHosts looks for quadratic costs that operations would hide: many hosts, all with a role, under churn and
// with almost no data. It also logs the memory of an idle node and of a connection, including the simulator's and the
// checkers' share.
func TestDoublingIdleHosts(t *testing.T) {
	slow.Skip(t)
	const hosts, view = 250, 5
	s := chatting(3, 20, 20*time.Second)
	s.Work[0].Spec.(*workload.Chat).Authors = 1 // with more, the size of each frontier is a matter of chance
	s.Node.Membership.Active, s.Sample = view, time.Minute
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.2}, When: between(10*time.Second, s.Duration), Restart: restart(time.Second, 2*time.Second)}}}
	// Average two doublings: with so few operations, a run's bytes vary by a tenth by chance.
	once, fourfold := measure(t, s, hosts), measure(t, s, 4*hosts)
	once.doubled(t, "hosts", runCounts{math.Sqrt(once.events * fourfold.events), math.Sqrt(once.bytes * fourfold.bytes), math.Sqrt(once.live * fourfold.live)})
	s.Node.Membership.Active = 2 * view
	node, conn := (fourfold.live-once.live)/(3*hosts), (measure(t, s, hosts).live-once.live)/(hosts*view/2)
	t.Logf("a node with %d neighbours and 20 operations takes %.1f kB, both ends of a further connection %.1f kB", view, node/1e3, conn/1e3)
}

func (once runCounts) doubled(t *testing.T, what string, twice runCounts) {
	t.Helper()
	const most = 2.2
	events, bytes, live := twice.events/once.events, twice.bytes/once.bytes, twice.live/once.live
	t.Logf("twice the %s: events ×%.2f, bytes ×%.2f, live memory ×%.2f", what, events, bytes, live)
	if max(events, bytes, live) > most {
		t.Errorf("twice the %s cost over ×%.1f", what, most)
	}
}
