package overlay

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// keeps ends the handling of a packet, and reports whether its link stays open.
func (r *rig) keeps(l *Link) bool {
	r.BanIfWasteful(l, &r.out)
	return r.Link(l.Conn) != nil
}

func TestWastefulPeerIsBannedOnlyAtALeaf(t *testing.T) {
	for _, r := range []*probedRig{newProbedRig(LeafWhenSlow), newLeaf()} {
		isLeaf, wasteful, frugal := r.IsLeaf(), r.Links()[0], r.Links()[1]
		r.NoteWaste(wasteful, 60_000)
		r.NoteWaste(frugal, 20_000)
		if isKept := r.keeps(wasteful); isKept == isLeaf || !r.keeps(frugal) {
			t.Fatalf("leaf: %v; the wasteful peer is kept: %v", isLeaf, isKept)
		}
		if isBanned := r.accept(20, wasteful.Peer, false) == nil; isBanned != isLeaf || r.avoids(wasteful.Peer) != isLeaf {
			t.Errorf("leaf: %v; the wasteful peer is banned: %v", isLeaf, isBanned)
		}
		r.At(r.Now() + banPeriod)
		if r.avoids(wasteful.Peer) {
			t.Error("the ban does not end")
		}
	}
}

func TestFormerNeighbourMayPushToALeafForAWhile(t *testing.T) {
	r := newLeaf()
	former := r.Links()[0]
	r.run(rigStep)
	newcomer := r.accept(20, 20, false)
	r.NoteBroadcast(former, 60_000)
	r.NoteBroadcast(newcomer, 60_000)
	if !r.keeps(former) || r.keeps(newcomer) {
		t.Fatalf("the former neighbour is kept: %v; the newcomer: %v", r.keeps(former), r.keeps(newcomer))
	}
	r.run(timing.LongestWait)
	r.NoteBroadcast(former, 60_000)
	if r.keeps(former) {
		t.Error("a former neighbour may push for ever")
	}
}

func TestMalformedFramesAndALateProbeEndALink(t *testing.T) {
	r := newProbedRig(LeafWhenSlow)
	flooder := r.Links()[0]
	flood := func() {
		for range 1000 {
			r.NoteMalformed(flooder, 2)
		}
	}
	flood()
	if !r.keeps(flooder) {
		t.Fatal("the link is closed although no answer is late")
	}
	r.delay = everyPeer(late)
	r.run(longQueue + 2*watchGap)
	flood()
	if r.IsLeaf() || r.keeps(flooder) {
		t.Errorf("while a probe is late, the link is kept: %v; leaf: %v", r.keeps(flooder), r.IsLeaf())
	}
}
