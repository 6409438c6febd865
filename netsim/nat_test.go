package netsim

import (
	"math"
	"strings"
	"testing"
	"time"
)

// TestUsualNATs checks that NAT types follow their shares, and that 19% of host pairs need a relay. scenarios/realism
// checks which pairs, against real ICE.
func TestUsualNATs(t *testing.T) {
	const hosts = 40_000
	n, err := New(Config{Seed: 1, Hosts: hosts, Sites: Regions(), NAT: UsualNATs()})
	if err != nil {
		t.Fatal(err)
	}
	var shares [NATs]float64
	relayed := 0.0
	for h := HostID(1); h <= hosts; h++ {
		shares[n.NAT(h)] += 1.0 / hosts
		if !Direct(n.NAT(h), n.NAT(h%hosts+1)) {
			relayed += 1.0 / hosts
		}
	}
	for class, want := range []float64{0.09, 0.15, 0.15, 0.45, 0.13, 0.03} {
		if math.Abs(shares[class]-want) > 0.008 {
			t.Errorf("%v: %.3f of the hosts, want %v", NAT(class), shares[class], want)
		}
	}
	if math.Abs(relayed-0.19) > 0.01 {
		t.Errorf("%.3f of the pairs need a relay", relayed)
	}
}

func TestBadNATShares(t *testing.T) {
	for _, s := range []NATShares{{Symmetric: -0.1}, {Symmetric: math.NaN()}, {FullCone: 0.6, Symmetric: 0.6}} {
		if _, err := New(Config{Hosts: 2, Sites: Regions(), NAT: s}); err == nil || !strings.Contains(err.Error(), "nat.symmetric") {
			t.Errorf("%+v: %v", s, err)
		}
	}
}

// TestDepartVia checks that a relayed packet is subject to the latency and loss of both relay links, but not to the
// direct link or the relay's uplink.
func TestDepartVia(t *testing.T) {
	n, err := New(Config{Seed: 1, Hosts: 3, Sites: Fixed(10 * time.Millisecond), Loss: 0.1, Up: 8e6})
	if err != nil {
		t.Fatal(err)
	}
	n.Add(1, Rule{From: Hosts(1), To: Hosts(2), Cut: true})
	n.Add(2, Rule{From: Hosts(1), To: Hosts(3), Extra: 5 * time.Millisecond})
	kept := 0
	for i := range uint32(10_000) {
		now := time.Duration(i) * time.Second
		got := n.DepartVia(now, Packet{From: 1, To: 2, N: i, Size: 1000}, 3, nil)
		if a := got[0]; len(got) != 1 || a.Lost != Loss && (a.At != now+26*time.Millisecond || a.Cause != 2 || a.Bent != Delayed) {
			t.Fatalf("at %v: %+v", now, got)
		} else if a.Lost == Kept {
			kept++
		}
	}
	if kept < 7980 || kept > 8220 || n.UplinkFree(3) != 0 {
		t.Errorf("%d kept, want 8,100; the relay's uplink is busy until %v", kept, n.UplinkFree(3))
	}
}
