package truth

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestOnlyACrashBeforeItsFirstCommitsMakesABeaconRecover(t *testing.T) {
	const strict = 8 * time.Millisecond
	for begin, want := range map[time.Duration]bool{1: false, 2 * strict: false, 2*strict + 1: true} {
		x := Index{&Truth{
			Hosts:  []Host{{Honest: true, Protocol: 3}, {Honest: true, Protocol: 3}},
			Node:   NodeFigures{DiskStrict: strict, Round: 8 * time.Second},
			Faults: []sim.Window{{Kind: "tab-crash", Begin: begin, End: time.Second}},
			Reach:  []Cut{{Parts: func(a, b sim.HostID) bool { return a == 1 || b == 1 }}},
		}}
		got := x.Reachable(1, 2, 5*time.Second, 6*time.Second)
		if got != want {
			t.Errorf("after a crash at %v: want reachable %v, got %v", begin, want, got)
		}
	}
}

func TestBeaconsAreTooFarOnlyIfAQuorumNeedsOneThatIs(t *testing.T) {
	const round = 8 * time.Second
	latencies := map[sim.HostID]time.Duration{1: time.Second, 2: round/2 - 1, 3: round / 2}
	x := Index{&Truth{
		Node: NodeFigures{Round: round},
		Net:  NetFigures{Between: func(beacon, _ sim.HostID) time.Duration { return latencies[beacon] }},
	}}
	for acks, want := range map[int]bool{2: false, 3: true} {
		got := x.TooFarFrom(&Placement{Beacons: []sim.HostID{1, 2, 3}, Acks: acks}, 4)
		if got != want {
			t.Errorf("with a quorum of %d: want %v, got %v", acks, want, got)
		}
	}
}

func TestQueueingCountsOnlyLoadsThatOverlapTheInterval(t *testing.T) {
	const s, credit = time.Second, step.SendCredit
	for _, c := range []struct {
		backlog time.Duration
		loads   []Load
		want    time.Duration
	}{
		{0, []Load{{10 * s, credit}}, 0},
		{2 * s, []Load{{8 * s, credit}, {18 * s, credit}}, 0},
		{2 * s, []Load{{7 * s, credit}, {7 * s, credit}}, s},
		{2 * s, []Load{{12 * s, credit / 2}}, s},
	} {
		index := Index{Truth: &Truth{Net: NetFigures{Backlog: c.backlog}}}
		if got := index.Queueing(c.loads, 10*s, 18*s); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
