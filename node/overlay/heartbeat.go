package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// One lost packet holds up the whole reliable channel for two round trips. For a very distant peer, even the earliest probe leaves
// no time for that. A longer timeout would delay noticing every crash at that distance, even on a network that loses nothing.
// So such a peer also gets heartbeats, and echoes them. Both use the unreliable channel, where a lost packet is not waited for.
// They would still wait behind a chunk for several round trips, so they count as flow.Voice, which chunks keep away from.
//
// The protocol has no frame for this. A heartbeat is a Shuffle without peers, whose path is too long for a walk. Older releases
// ignore it. The path's first entry is the time of sending, and the echo is the same frame as a reply.

const heartbeatGap = time.Second // the least time between two heartbeats on a link; probeTimeout spans several

// heartbeats is the state of a link's heartbeats.
type heartbeats struct {
	nextAt    time.Duration
	roundTrip time.Duration // of the last one that was echoed; 0 if there is none
}

func isHeartbeat(f *wire.Shuffle) bool { return len(f.Path) == passiveWalk && len(f.Peers) == 0 }

// heartbeatStamp returns the link's age in milliseconds. It may wrap around, since only differences count.
func (o *Overlay) heartbeatStamp(l *Link) step.Addr {
	return step.Addr((o.now - l.since) / time.Millisecond)
}

// recentRoundTrip returns the round trip that decides whether a link needs heartbeats.
//
// A slow handshake alone may have met a frozen tab, and a slow answer alone a queue, so both must be slow. The fastest answer is no
// guide: answers do not say to which probe they belong, so around a leaf one may seem much faster than the link is. An echo cannot
// be mistaken, so a slow one always counts.
func (l *Link) recentRoundTrip() time.Duration {
	if l.paths.up == nil {
		return 0
	}
	return max(min(l.firstFrameDelay, l.paths.up.Delay()), l.heartbeats.roundTrip)
}

// sendHeartbeatIfDistant sends a heartbeat to a neighbour or bridge that probeIfQuiet cannot probe early enough.
func (o *Overlay) sendHeartbeatIfDistant(l *Link, out *step.Effects) {
	if o.probeShortfall(l.recentRoundTrip()) <= o.quietPeriod() || o.now < l.heartbeats.nextAt {
		return
	}
	l.heartbeats.nextAt = o.now + heartbeatGap
	path := make([]step.Addr, passiveWalk)
	path[0] = o.heartbeatStamp(l)
	o.sendHeartbeat(l, &wire.Shuffle{Space: l.Shared[0], Path: path}, out)
}

func (o *Overlay) sendHeartbeat(l *Link, f *wire.Shuffle, out *step.Effects) {
	l.Upload().NoteVoice(o.now)
	o.Send(l, step.Unreliable, f, out)
}

// onHeartbeat echoes a heartbeat, or measures an echo. The sender need not be a neighbour, since it may be a leaf. Heartbeats
// count towards its rate limit for walks.
func (o *Overlay) onHeartbeat(l *Link, f *wire.Shuffle, out *step.Effects) {
	switch {
	case o.sharedView(l, f.Space) == nil:
	case !f.Reply:
		if o.allowsWalk(l) {
			o.sendHeartbeat(l, &wire.Shuffle{Space: f.Space, Reply: true, Path: f.Path}, out)
		}
	case l.heartbeats.nextAt != 0:
		l.heartbeats.roundTrip = time.Duration(o.heartbeatStamp(l)-f.Path[0]) * time.Millisecond
	}
}
