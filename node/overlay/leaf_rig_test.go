package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	rigStep = 100 * time.Millisecond
	prompt  = rigStep
	late    = 20 * time.Second
)

// probedRig is an overlay among scripted peers, which accept every connection and neighbour request.
type probedRig struct {
	*rig
	delay   func(step.Addr) time.Duration // of a peer's answers
	rate    int                           // bytes per second that arrive besides those; 0 means none
	answers []scriptedAnswer
}

type scriptedAnswer struct {
	link  *Link
	frame wire.Frame
	at    time.Duration
}

func everyPeer(delay time.Duration) func(step.Addr) time.Duration {
	return func(step.Addr) time.Duration { return delay }
}

// newProbedRig returns a node that has run for a while on a busy link of 128 kbit/s without a queue. Peers 11 to 14 have asked
// to be its neighbours.
func newProbedRig(mode LeafMode, contacts ...step.Addr) *probedRig {
	r := &probedRig{rig: newMember(1, 8, contacts...), delay: everyPeer(prompt), rate: 16_000}
	r.cfg.Leaf, r.cfg.Dials, r.out.NextConn = mode, 2, 100
	r.At(time.Second)
	r.Advance(&r.out)
	for c := step.Conn(11); c <= 14; c++ {
		r.Take(r.accept(c, step.Addr(c), false), &wire.Neighbour{Space: theSpace}, &r.out)
	}
	r.run(20 * time.Second)
	return r
}

// newLeaf returns a node whose late answers have just made it a leaf.
func newLeaf(contacts ...step.Addr) *probedRig {
	r := newProbedRig(LeafWhenSlow, contacts...)
	r.delay = everyPeer(late)
	if _, changed := r.runUntilChange(late); !changed {
		panic("late answers have not made the node a leaf")
	}
	return r
}

// accept opens a connection, and returns its link or nil.
func (r *probedRig) accept(c step.Conn, p step.Addr, dialed bool) *Link {
	r.ConnUp(&step.ConnUp{Conn: c, Peer: p, Dialed: dialed}, r.Now(), &r.out)
	if l := r.Link(c); l != nil {
		r.Hello(l, hello(1, 3, "a"), &r.out)
	}
	return r.Link(c)
}

func (r *probedRig) run(d time.Duration) {
	for range d / rigStep {
		r.step()
	}
}

// runUntilChange runs until the node leaves or rejoins the mesh, or until a limit.
func (r *probedRig) runUntilChange(limit time.Duration) (took time.Duration, changed bool) {
	wasLeaf := r.IsLeaf()
	for ; took < limit && r.IsLeaf() == wasLeaf; took += rigStep {
		r.step()
	}
	return took, r.IsLeaf() != wasLeaf
}

func (r *probedRig) step() {
	r.At(r.Now() + rigStep)
	if r.rate > 0 {
		r.NoteReliable(r.rate / int(time.Second/rigStep))
		for _, l := range r.Links() {
			r.Heard(l, &r.out)
		}
	}
	r.answers = slices.DeleteFunc(r.answers, r.deliver)
	if r.Now()%(r.cfg.Membership.Cycle/Ticks) == 0 {
		r.Tick(&r.out)
		r.Maintain(&r.out)
	}
	r.Advance(&r.out)
	for i := 0; i < len(r.out.List); i++ { // a handshake adds effects
		r.react(r.out.List[i])
	}
	r.out.List = r.out.List[:0]
}

// deliver hands the node an answer, and reports whether it was due.
func (r *probedRig) deliver(a scriptedAnswer) bool {
	if a.at > r.Now() {
		return false
	}
	if r.Link(a.link.Conn) == a.link {
		r.Heard(a.link, &r.out)
		r.NoteReliable(40)
		r.Take(a.link, a.frame, &r.out)
	}
	return true
}

// react plays the peer at which an effect of the node is aimed.
func (r *probedRig) react(e step.Effect) {
	switch e := e.(type) {
	case *step.Dial:
		r.accept(e.Conn, e.Peer, true)
	case *step.Send:
		l := r.Link(e.Conn)
		if l == nil {
			return
		}
		at := r.Now() + r.delay(l.Peer)
		f, _ := wire.Decode(wire.V3, e.Bytes, new(wire.Holder))
		switch f.(type) {
		case *wire.Neighbour:
			r.answers = append(r.answers, scriptedAnswer{l, &wire.Welcome{Space: theSpace}, at})
		case *wire.Welcome:
			if !l.First(theSpace) {
				r.answers = append(r.answers, scriptedAnswer{l, &wire.Disconnect{Space: theSpace}, at})
			}
		}
	}
}

// bridges returns the peers that are bridges, oldest first.
func (r *probedRig) bridges() (peers []step.Addr) {
	for _, l := range r.views[0].bridges {
		peers = append(peers, l.Peer)
	}
	return peers
}
