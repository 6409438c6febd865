package truth

import (
	"testing"
	"time"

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
