package overlay

import (
	"encoding/binary"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// access is the node's own link to the network.
type access struct{ up, down flow.Access }

// paths are the two directions of a link. Most links carry no transfer, so each is nil until it is used.
type paths struct {
	access   *access
	up, down *flow.Path
	probe    *flow.Request // the last one
	grant    *flow.Request // the probe that granted a slot, until the peer has reacted to it

	numbered numberedProbes

	hasRefused bool // the node has refused the peer a slot in the space of its grants, and has not asked for one since
	hasLeft    bool // the node has given up its slot in that space, and has not asked for one since

	probeMark     trafficMark // of one probe at a time
	hadQuietProbe bool        // one has been answered that cannot have met a queue on the node's own link
}

// Upload returns the path for requests that carry data to the peer.
func (l *Link) Upload() *flow.Path {
	if l.paths.up == nil {
		l.paths.up = flow.NewPath(&l.paths.access.up, l.Peer)
	}
	return l.paths.up
}

// Download returns the path for requests whose answers carry data from the peer.
func (l *Link) Download() *flow.Path {
	if l.paths.down == nil {
		l.paths.down = flow.NewPath(&l.paths.access.down, l.Peer)
	}
	return l.paths.down
}

// HeardAt returns when the last packet arrived on the link.
func (l *Link) HeardAt() time.Duration { return l.lastHeard }

// Uplink returns the direction of the node's own link that all uploads share.
func (o *Overlay) Uplink() *flow.Access { return &o.access.up }

// Downlink returns the direction that all downloads share.
func (o *Overlay) Downlink() *flow.Access { return &o.access.down }

// Now returns the time that was last given to At.
func (o *Overlay) Now() time.Duration { return o.now }

// Probe sends a peer a request that it answers at once, unless one is under way. The answer shows that the earlier uploads
// on the link have arrived, and how long the queue is. Unlike a liveness probe, it never closes the link.
func (o *Overlay) Probe(l *Link, out *step.Effects) {
	last := l.paths.probe
	isUnderWay := last != nil && last.IsCarried() && o.now < last.SentAt()+timing.LongestWait
	if l.AnswersProbes() && !isUnderWay {
		o.sendProbe(l, out)
	}
}

// SendData sends a reliable frame with data that the peer does not answer, and measures the uplink with it if there is much.
func (o *Overlay) SendData(l *Link, f wire.Frame, bytes int, out *step.Effects) {
	o.Send(l, step.Reliable, f, out)
	o.MeasureData(l, bytes, out)
}

// MeasureData is the second half of SendData, for frames that have been sent already.
func (o *Overlay) MeasureData(l *Link, bytes int, out *step.Effects) {
	if len(l.active) == 0 && !(o.isLeaf && l.AnswersProbes()) {
		o.access.up.PushBlind(bytes, o.now)
	} else if l.Upload().Push(bytes, o.now) {
		o.sendProbe(l, out)
	}
}

// AnswersProbes reports whether the link's peer can be probed.
func (l *Link) AnswersProbes() bool { return l.usesViews && len(l.Shared) > 0 }

// grantsIn reports whether both ends of the link probe with grants in a space.
func (l *Link) grantsIn(space op.SpaceID) bool { return len(l.Shared) > 0 && space == l.Shared[0] }

// sendProbe asks a neighbour to confirm that it is one. Any other peer gets a numbered probe or, if it may not know those, is granted a
// slot that it has not asked for, which every release declines at once.
//
// Only one grant is under way. A peer whose request crosses it believes that it is a neighbour until the refusal arrives, and would take
// each further grant for the answer to a probe of its own.
func (o *Overlay) sendProbe(l *Link, out *step.Effects) {
	if len(l.active) > 0 {
		o.sendNeighbour(l, &wire.Neighbour{Space: l.active[0]}, out)
		return
	}
	if n := &l.paths.numbered; n.areKnown {
		if n.echoed == n.last { // further ones would only add to a queue
			o.sendNumberedProbe(l, out)
		}
		return
	}
	if l.paths.grant != nil {
		return
	}
	o.registerProbe(l, grantKey(l.Shared[0]))
	l.paths.grant = l.paths.probe
	o.Send(l, step.Reliable, &wire.Welcome{Space: l.Shared[0]}, out)
	o.offerNumberedProbes(l, out)
}

// sendNeighbour sends any neighbour request, and measures the link with it. Without numbered probes each counts as a probe itself,
// since an answer does not say to which it belongs.
func (o *Overlay) sendNeighbour(l *Link, f *wire.Neighbour, out *step.Effects) {
	l.paths.hasRefused, l.paths.hasLeft = false, false
	if l.paths.numbered.areKnown {
		o.Send(l, step.Reliable, f, out)
		o.sendNumberedProbe(l, out)
		return
	}
	o.registerProbe(l, requestKey(f.Space))
	o.Send(l, step.Reliable, f, out)
}

func (o *Overlay) registerProbe(l *Link, key flow.Key) {
	probe := l.Upload().Send(key, 0, o.now)
	l.paths.probe = &probe
	o.markProbe(l)
	if o.hasBacklog() {
		o.awaitProbe(l)
	}
}

// requestKey identifies the probes that are neighbour requests, and grantKey those that are grants.
func requestKey(space op.SpaceID) flow.Key {
	return flow.Key{Kind: flow.Probe, ID: binary.LittleEndian.Uint64(space[:])}
}

func grantKey(space op.SpaceID) flow.Key {
	return flow.Key{Kind: flow.Probe, ID: ^requestKey(space).ID}
}

// withdrawCrossedProbe handles a peer's request to become a neighbour. The peer takes a probe that has crossed it for the grant, and
// does not answer. Each later answer would then count for an earlier probe.
func (o *Overlay) withdrawCrossedProbe(l *Link, space op.SpaceID) {
	if l.paths.grant == nil || !l.grantsIn(space) {
		return
	}
	l.Upload().Withdraw(l.paths.grant)
	if l.paths.probe == l.paths.grant {
		l.paths.probe = nil
	}
	l.paths.grant = nil
}

// noteRefusal is withdrawCrossedProbe for a request that the node refuses.
//
// A peer that believes that it is a neighbour sends probes, which have no lot, until the first refusal arrives. A grant behind that
// refusal is declined as usual. If it were withdrawn, its answer would count for a later grant, and for all the data before that.
func (o *Overlay) noteRefusal(l *Link, f *wire.Neighbour) {
	if !l.grantsIn(f.Space) {
		return
	}
	if isProbe := f.Lot == 0; !isProbe || !l.paths.hasRefused {
		o.withdrawCrossedProbe(l, f.Space)
	}
	l.paths.hasRefused = true
}

// Peers also send both kinds of answer unasked, so each counts only for the probes that it can answer. A wrong match would make
// requests seem to have passed that are still on their way.

// noteWelcome takes a Welcome, which answers only a request. From a peer that is no neighbour yet, it may be a probe that has crossed
// the request.
//
// It reports whether the node has left the slot since that request. Such a Welcome must not be declined: the Disconnect is already
// under way, and the peer would take a second one for the answer to a grant, and then each answer for that of the next grant.
func (o *Overlay) noteWelcome(l *Link, space op.SpaceID) (isObsolete bool) {
	path := l.paths.up
	if path == nil {
		return false
	}
	answer := path.AnswerInDoubt
	if l.First(space) {
		answer = path.Answer
	}
	if !answer(requestKey(space), o.now) {
		return false
	}
	o.noteRoundTrip(l)
	return l.paths.hasLeft && l.grantsIn(space)
}

// noteDisconnect takes a Disconnect, which refuses a request or declines a grant. From a neighbour it is an eviction, and a probe
// that has crossed it is still answered. Only a refusal names peers. It must not count for a grant even if the request is no longer
// pending, since a probe of the peer may have been taken for its answer.
func (o *Overlay) noteDisconnect(l *Link, f *wire.Disconnect) {
	path := l.paths.up
	if path == nil || l.First(f.Space) {
		return
	}
	key := requestKey(f.Space)
	if len(f.Peers) == 0 {
		key = path.Older(grantKey(f.Space), key)
	}
	if l.paths.grant != nil && key == grantKey(l.Shared[0]) {
		l.paths.grant = nil
	}
	if path.Answer(key, o.now) {
		o.noteRoundTrip(l)
	}
}
