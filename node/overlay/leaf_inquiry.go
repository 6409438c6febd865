package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Shuffles pass only between neighbours, so a node that is a leaf from its first boot knows just the contacts of its invitation. If
// those are fewer than a write needs receipts, its writes would never become durable. So a leaf that has tried all the peers it
// knows, and still has too few bridges, asks one of them for more.
//
// The protocol has no frame for this. An inquiry is an empty Shuffle from a peer that is no neighbour, and the answer is its reply.
// Older releases ignore it.

// inquiry is the state of a leaf's questions for further peers in one space.
type inquiry struct {
	isDue  bool  // a round of turns has ended since the last tick
	asked  *Link // the bridge whose answer is awaited, or nil
	nextAt time.Duration
}

// inquireIfShort looks for further peers, at most once per cycle, if a round has left too few bridges for the receipts of a write.
func (v *view) inquireIfShort(out *step.Effects) {
	isDue := v.inquiry.isDue && v.now >= v.inquiry.nextAt
	v.inquiry.isDue = false
	if !isDue || len(v.bridges) >= v.cfg.Least || v.hasBeacons() {
		return
	}
	for _, l := range v.links { // they may be leaves that have this node as their only contact
		if l.usesViews && l.Open(v.space) {
			v.learn([]step.Addr{l.Peer}, nil)
		}
	}
	if len(v.bridges) == 0 {
		return
	}
	bridge := v.bridges[v.cfg.Random.IntN(len(v.bridges))]
	v.inquiry = inquiry{asked: bridge, nextAt: v.now + v.cfg.Membership.Cycle}
	v.Send(bridge, step.Reliable, &wire.Shuffle{Space: v.space}, out)
}

// onInquiry takes a Shuffle that is no part of a walk. It answers an inquiry within the peer's rate limit for walks, and accepts one
// answer to its own. The asker becomes known, so that leaves with the same contact find each other.
func (v *view) onInquiry(l *Link, f *wire.Shuffle, out *step.Effects) {
	switch {
	case l.First(v.space) || len(f.Path) > 0:
	case f.Reply && l == v.inquiry.asked:
		v.inquiry.asked = nil
		v.learn(f.Peers[:min(len(f.Peers), sampleActive+samplePassive)], nil)
	case !f.Reply && len(f.Peers) == 0 && l.Roomy() && v.allowsWalk(l):
		v.Send(l, step.Reliable, &wire.Shuffle{Space: v.space, Reply: true, Peers: v.sample(l.Peer)}, out)
		v.learn([]step.Addr{l.Peer}, nil)
	}
}
