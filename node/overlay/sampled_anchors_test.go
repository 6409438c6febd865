package overlay

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestSampledAnchors introduces all peers to one, again and again.
func TestSampledAnchors(t *testing.T) {
	const peers, dials = 16, 4
	s, r := newSwarm(1, peers, 5), rand.New(rand.NewPCG(1, 2))
	ann := s.peers[0]
	ann.cfg.Dials = dials
	var others []step.Addr
	for p := range step.Addr(peers - 1) {
		others = append(others, p+2)
	}
	introduce := func() (anchors []step.Addr) {
		for range Ticks {
			s.drain(r)
			s.tick()
		}
		s.drain(r)
		ann.Introduce(theSpace, others, &ann.out)
		for _, l := range ann.Links() {
			if !ann.IsSampledAnchor(l) {
				continue
			}
			if l.First(theSpace) {
				t.Errorf("the neighbour %d is a sampled anchor", l.Peer)
			}
			anchors = append(anchors, l.Peer)
		}
		s.carry(1)
		return anchors
	}
	for range 3 {
		introduce()
	}
	first := introduce()
	if second := introduce(); len(first) != dials || !slices.Equal(first, second) {
		t.Fatalf("the anchors are %v and then %v, want %d that stay", first, second, dials)
	}

	v := ann.view(theSpace)
	oldest := v.sampled[0]
	v.rotatedAt -= anchorRotation
	introduce()
	if len(v.sampled) != dials || v.sampled[0] == oldest {
		t.Errorf("%d anchors after a rotation, want %d, and the oldest replaced", len(v.sampled), dials)
	}

	ann.anchors = []anchor{{peer: v.neighbours[0].Peer}}
	if got := introduce(); len(got) > 0 {
		t.Errorf("the anchors %v are kept beside one from an invitation", got)
	}
}
