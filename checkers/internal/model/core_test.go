package model

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestByzantineBeaconExcusesOnlyWithoutAnIntactMajority(t *testing.T) {
	for _, c := range []struct {
		byzantine, diskLost int // of five beacons
		want                bool
	}{{0, 5, false}, {1, 0, false}, {1, 1, false}, {1, 2, true}, {1, 4, true}} {
		hosts := make([]truth.Host, 5)
		for i := range hosts {
			hosts[i].Honest = i < len(hosts)-c.byzantine
		}
		b := newTestHistory(&truth.Truth{Hosts: hosts})
		for i := range c.diskLost {
			b.DiskLostAt[sim.HostID(i+1)] = time.Second
		}
		p := &PlacementProposal{Placement: truth.Placement{Beacons: []sim.HostID{1, 2, 3, 4, 5}, Acks: 3}}
		if got := b.coreLacksBeacons(p); got != c.want {
			t.Errorf("%d Byzantine beacons and %d lost disks: got %v, want %v", c.byzantine, c.diskLost, got, c.want)
		}
	}
}

func TestFarReplicasExcuseOnlyIfTheirReceiptsAreNeeded(t *testing.T) {
	for _, c := range []struct {
		replicas, far int // the author is the first, and the far ones are the last
		want          bool
	}{{3, 0, false}, {3, 1, true}, {4, 1, false}, {4, 2, true}, {2, 0, false}} {
		hosts := make([]truth.Host, c.replicas)
		for i := range hosts {
			hosts[i] = truth.Host{Honest: true, Spaces: [][32]byte{{}}}
		}
		isFar := func(_, peer sim.HostID) bool { return int(peer) > c.replicas-c.far }
		b := newTestHistory(&truth.Truth{Hosts: hosts, Receipts: 2, Net: truth.NetFigures{DialsTimeOut: isFar}})
		if got := b.TooFarFromReplicas(1, [32]byte{}); got != c.want {
			t.Errorf("%d of %d replicas are too far: got %v, want %v", c.far, c.replicas, got, c.want)
		}
	}
}
