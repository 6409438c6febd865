package gossip

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// agreeable accepts whatever protocol its peer speaks.
type agreeable struct{ newest }

func (agreeable) Agree(h *wire.Hello) (uint8, bool) { return h.Max, true }

// newMember returns a caster with membership, some contacts and no neighbours.
func newMember(s Strategy, contacts ...step.Addr) *caster {
	c := newCaster(s, 0)
	cfg := overlay.Config{
		Versions: agreeable{}, Spaces: []op.SpaceID{c.log.ID}, Degree: 80, Membership: overlay.Membership{Active: 20, Passive: 30, Cycle: 10 * time.Second},
		Random: c.random, Changed: c.Changed, Closed: func(*step.ConnDown) {},
	}
	for _, p := range contacts {
		cfg.Contacts = append(cfg.Contacts, overlay.Contact{Peer: p, Spaces: cfg.Spaces})
	}
	o := overlay.New(cfg)
	c.side.overlay, c.side.Gossip.overlay, c.Broadcast.overlay = o, o, o
	return c
}

// meet opens a connection. The peer sends Hello and, if it speaks protocol 3, a frame that makes it a neighbour.
func (c *caster) meet(conn step.Conn, p step.Addr, protocol uint8, word wire.Frame) *overlay.Link {
	o, out := c.side.overlay, &c.side.out
	c.Begin(c.side.now, out)
	o.ConnUp(&step.ConnUp{Conn: conn, Peer: p}, c.side.now, out)
	l := o.Link(conn)
	if o.Hello(l, &wire.Hello{Max: protocol, Spaces: wire.IDsOf(c.log.ID)}, out); protocol >= wire.V3 {
		o.Take(l, word, out)
	}
	c.sent()
	return l
}

// TestWishesHaveAQuota checks that a peer's requests by id are limited to a burst and then a rate, across all frame
// types and links, without affecting other peers.
func TestWishesHaveAQuota(t *testing.T) {
	for _, way := range []string{"want", "older want", "iwant"} {
		c := newMember(Flood{})
		c.do("push 0 L1")
		r, large, conn := NewReconciler(c.side.Gossip, c.random, c.Awaited), c.ops["L1"], step.Conn(0)
		draws := func(p step.Addr) (bytes int) {
			for range 200 {
				conn++
				join, want := &wire.Neighbour{Space: c.log.ID}, &wire.Want{Space: c.log.ID, IDs: wire.IDsOf(large.ID)}
				switch way {
				case "want":
					r.Take(c.meet(conn, p, wire.V3, join), want, c.side.now, &c.side.out)
				case "older want":
					c.Want(c.meet(conn, p, wire.V2, nil), want, &c.side.out)
				default:
					c.Control(c.meet(conn, p, wire.V3, join), &wire.IWant{Space: c.log.ID, Ops: []wire.Mention{{ID: shortID(large.ID)}}})
					c.Flush()
				}
				_, frames := c.sent()
				for _, f := range frames {
					if len(f) > len(large.Bytes) { // not a probe
						bytes += len(large.Bytes)
					}
				}
				c.side.overlay.Down(&step.ConnDown{Conn: conn}, &c.side.out)
			}
			return bytes
		}
		burst, other := draws(1), draws(2)
		c.side.overlay.At(time.Second)
		if second := draws(1); burst/100_000 != 39 || other != burst || (burst+second)/100_000 != 49 {
			t.Errorf("%s: %d bytes at once and %d a second later; another peer drew %d", way, burst, second, other)
		}
	}
}

// TestExchangeFillsNoView checks that most of the passive view survives endless suggestions from well-scored peers.
func TestExchangeFillsNoView(t *testing.T) {
	c := newMember(new(GossipSub))
	o := c.side.overlay
	for p := range step.Addr(30) {
		o.Learn(c.log.ID, 50+p)
	}
	l := c.meet(1, 1, wire.V3, &wire.Neighbour{Space: c.log.ID})
	c.do("gossip 1 a b c d e f")
	c.do("beat 1")
	c.Begin(0, &c.side.out)
	for p := step.Addr(100); p < 1000; p += 3 {
		c.Control(l, &wire.Prune{Space: c.log.ID, Peers: []step.Addr{p, p + 1, p + 2}})
	}
	named := slices.DeleteFunc(slices.Clone(o.Holders(c.log.ID)), func(p step.Addr) bool { return p < 100 })
	if len(named) != 3 || len(o.Holders(c.log.ID)) != 30 {
		t.Errorf("of %d holders it has %d by one peer's word", len(o.Holders(c.log.ID)), len(named))
	}
}

// TestOutboundQuota checks that the two neighbours that a node chose itself enter its mesh and survive pruning, however
// many inbound peers graft and however well they score.
func TestOutboundQuota(t *testing.T) {
	for _, ownGraft := range []bool{false, true} {
		c := newMember(new(GossipSub), 1, 2)
		c.side.overlay.Maintain(&c.side.out)
		for _, l := range c.side.overlay.Links() {
			c.meet(l.Conn, l.Peer, wire.V3, &wire.Welcome{Space: c.log.ID})
		}
		meshed := func() (own, others int) {
			for _, p := range c.topics[0].Peers {
				if p.Eager && p.Link.Peer <= 2 {
					own++
				} else if p.Eager {
					others++
				}
			}
			return own, others
		}
		graft := func(l *overlay.Link) { c.do(fmt.Sprint("graft ", l.Conn)) }
		for p := step.Addr(11); p <= 25; p++ {
			graft(c.meet(step.Conn(p), p, wire.V3, &wire.Neighbour{Space: c.log.ID}))
		}
		for _, line := range []string{"gossip 11 a", "gossip 12 b", "gossip 13 c", "gossip 14 d"} {
			c.do(line)
		}
		want := Mesh{}.WithDefaults().High
		if ownGraft {
			graft(c.topics[0].Peers[0].Link)
			graft(c.topics[0].Peers[1].Link)
			want = meshDegree - 2
		}
		c.do("beat 1")
		if slices.ContainsFunc(c.topics[0].Peers[2:6], func(p *Peer) bool { return !p.Eager }) {
			t.Error("one who delivered has left the mesh")
		}
		if own, others := meshed(); own != 2 || others != want {
			t.Errorf("the mesh has %d whom it chose and %d others, want 2 and %d", own, others, want)
		}
	}
}
