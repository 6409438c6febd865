package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A node cannot see the queues of its own link, but every round trip passes both of them. So while it has traffic, it probes a
// neighbour now and then. If the answer is late, it probes all its peers. The queue is on its own link if none answers in time for
// a while, although packets keep arriving:
//
//   - One late peer proves nothing, since the queue may be at that peer. No set of peers can outweigh one prompt answer.
//   - Silence proves nothing, since the node may be offline.
//   - A short time proves nothing, since all connections pause after an outage until they retransmit.

const (
	watchGap    = time.Second     // the least time between two probes on a link
	proofPeriod = 4 * time.Second // outlasts a browser's longest retransmission timeout

	// The delay that a queue must add. The windows of files keep a queue of one second, which alone is no reason to leave.
	// While a backlog of operations shares the link with the mesh's upkeep, flow.PromptDelay is enough.
	longQueue = 2 * time.Second

	// A link can be full before the first probe is answered, and then even the fastest answer has waited. So no more than
	// this is taken for a peer's distance, until a probe has been answered while the link was quiet.
	longestPath = 1200 * time.Millisecond

	// Peers that answer late on purpose look like a queue. By this time, a leaf has replaced two of its bridges.
	longestJam = 2 * timing.LeafRotation

	meshRate = 250_000 // in bytes per second; a link that carries this much can afford the mesh, even if it is full
)

// watchState is what the probes have shown since the last prompt answer, which leads from any state back to calm.
type watchState uint8

const (
	calm     watchState = iota // no probe is awaited
	awaiting                   // one is, and may be overdue
	allLate                    // it was overdue when a packet arrived, so all peers are probed; a leaf has no need for this state
)

// queueWatch is the state with which a node looks for a standing queue on its own link.
type queueWatch struct {
	state        watchState
	dueAt        time.Duration // of the first awaited probe, unless the state is calm
	lateSince    time.Duration // when it last became allLate
	sent, gotten int           // bytes since then
	provenUntil  time.Duration // a queue that has made the node a leaf stands until then, unless an answer is prompt

	bytes     int // sent and received since countedAt; a link that carries little has room, and is not probed
	countedAt time.Duration
	probedAt  time.Duration // of the last probe; 0 if the next is due at once
	heardAt   time.Duration // of the last packet on a reliable channel
	largest   int           // the bytes of the largest recent one
	largestAt time.Duration
	reachedAt time.Duration // when the latest probe that has been answered was sent
	promptAt  time.Duration // of the last answer that met no queue
}

// enter changes the state of the watch, and with it perhaps the mode of the link.
func (o *Overlay) enter(s watchState) {
	o.queue.state = s
	o.access.up.SetMode(o.mode())
}

func (o *Overlay) mode() flow.Mode {
	switch {
	case o.isLeaf:
		return flow.Leaf
	case o.queue.state == allLate:
		return flow.Suspect
	}
	return flow.Mesh
}

// Pace returns what the layers must give up for the node's link.
func (o *Overlay) Pace() flow.Pace {
	return o.access.up.Pace(flow.Signs{IsDraining: o.isDraining(), IsChosen: o.cfg.Leaf == AlwaysLeaf}, o.now)
}

// NoteReliable must be called for every packet of a reliable channel. The length of a recent packet may explain the silence before
// it: the link also carries large packets that the node never sees, because it has closed their connection, or that wait for a lost one.
func (o *Overlay) NoteReliable(bytes int) {
	q := &o.queue
	if bytes >= q.largest || o.now >= q.largestAt+timing.LongestWait {
		q.largest, q.largestAt = bytes, o.now
	}
	if !o.isLeaf && o.now > q.heardAt+proofPeriod+flow.SlowestTransfer(q.largest) {
		o.enter(calm)
	}
	q.heardAt = o.now
	q.bytes += bytes + packetOverhead
	q.gotten += bytes
	o.traffic.noteReceived(bytes)
}

// NoteUnreliable must be called for every other packet.
func (o *Overlay) NoteUnreliable(bytes int) { o.traffic.noteReceived(bytes) }

func (o *Overlay) noteSent(bytes int) {
	o.queue.bytes += bytes + packetOverhead
	o.queue.sent += bytes
	o.traffic.noteSent(bytes, o.now)
}

// promptDelay returns the longest delay of an answer on a link that has met no queue.
func (o *Overlay) promptDelay(l *Link) time.Duration {
	distance := l.distance()
	switch {
	case o.hasBacklog() && o.queue.state == allLate: // the windows of a full link let its queue come and go
		return distance + flow.PromptDelay/2
	case o.hasBacklog():
		return distance + flow.PromptDelay
	}
	return distance + longQueue
}

// awaitProbe takes a probe that is under way on a link.
func (o *Overlay) awaitProbe(l *Link) {
	if o.queue.state == calm {
		o.enter(awaiting)
		o.queue.dueAt = o.now + o.promptDelay(l)
	}
}

// noteRoundTrip takes the answer to a probe.
func (o *Overlay) noteRoundTrip(l *Link) {
	q, delay := &o.queue, l.Upload().Delay()
	q.reachedAt = max(q.reachedAt, o.now-delay)
	o.noteIfQuiet(l, o.now-delay)
	if delay < o.promptDelay(l) {
		o.enter(calm)
		q.provenUntil, q.promptAt = 0, o.now
	}
}

// MayBeQueued reports whether the answer to a request that a leaf has sent at some time may still be in its queue.
func (o *Overlay) MayBeQueued(sentAt time.Duration) bool {
	return o.isLeaf && o.queue.reachedAt < sentAt+proofPeriod && o.now < sentAt+timing.LeafRotation
}

// ProbeBehind is for a caller that waits because of MayBeQueued. Only the answer to a later probe ends that wait, and a leaf whose
// link is quiet sends none by itself.
func (o *Overlay) ProbeBehind(sentAt time.Duration, out *step.Effects) {
	if o.MayBeQueued(sentAt) && o.now >= max(sentAt, o.queue.probedAt)+proofPeriod {
		o.probeForQueue(out)
	}
}

// IsJammed reports whether a link that may be slow has a queue now, so that whatever can wait must wait. One prompt answer ends that.
// So does the loss of all peers that could give one, and longestJam.
//
// Once a queue outlasts the retransmission timeout, every connection with data under way sends that data again and again. A few small
// frames on each then keep the link full of copies for good, and every further connection adds its keep-alive checks.
func (o *Overlay) IsJammed() bool { return o.JamWait().Reason != wait.None }

// JamWait returns the wait of whatever IsJammed holds back, or none.
func (o *Overlay) JamWait() wait.Wait {
	q := &o.queue
	switch isLate := q.isOverdue(o.now) && o.now < q.dueAt+longestJam; {
	case o.now < q.provenUntil: // a new leaf would otherwise dial the peers again that it has just dismissed
		return wait.Wait{Reason: wait.LeafJammed, Since: o.leafSince}
	case o.mode() == flow.Mesh || !isLate || !slices.ContainsFunc(o.links, o.isWatched):
		return wait.Wait{}
	case q.state == allLate:
		return wait.Wait{Reason: wait.Jammed, Since: q.lateSince}
	}
	return wait.Wait{Reason: wait.LeafJammed, Since: q.dueAt}
}

// isOverdue reports whether no probe has been answered in time.
func (q *queueWatch) isOverdue(now time.Duration) bool { return q.state != calm && now >= q.dueAt }

// watchQueue sends the probes that are due, and reports whether a queue stands on a link that is too slow for the mesh.
func (o *Overlay) watchQueue(out *step.Effects) bool {
	q := &o.queue
	isHeard := q.heardAt == o.now
	if q.state == awaiting && isHeard && q.isOverdue(o.now) {
		o.enter(allLate)
		q.lateSince, q.sent, q.gotten, q.probedAt = o.now, 0, 0, 0
	}
	needsProbe := q.state == allLate && isHeard || q.bytes >= flow.SlowWindow
	mayProbe := q.probedAt == 0 || o.now >= q.probedAt+watchGap
	if needsProbe && mayProbe {
		o.probeForQueue(out)
	}
	if o.now >= q.countedAt+proofPeriod {
		q.bytes, q.countedAt = 0, o.now
	}
	period := proofPeriod
	if o.isDraining() { // the backlog has been slow for as long already
		period = watchGap
	}
	if q.state != allLate || !isHeard || o.now < q.lateSince+period || o.awaitsDistantPeer() {
		return false
	}
	o.enter(awaiting)
	return max(q.sent, q.gotten) < int(meshRate*(o.now-q.lateSince)/time.Second)
}

// awaitsDistantPeer reports whether a peer has not had the time to refute a queue. Near peers may all be silent for other reasons.
func (o *Overlay) awaitsDistantPeer() bool {
	return slices.ContainsFunc(o.links, func(l *Link) bool {
		return l.paths.hadQuietProbe && o.isWatched(l) && o.now < o.queue.lateSince+l.distance()+flow.PromptDelay
	})
}

// isWatched reports whether probeForQueue may probe a link.
func (o *Overlay) isWatched(l *Link) bool {
	isUsed := len(l.active) > 0 || o.mode() != flow.Mesh && (len(l.bridged) > 0 || o.Pinned(l))
	return isUsed && l.AnswersProbes()
}

// probeForQueue probes the next neighbour. While the link may be slow, it probes every neighbour, bridge and pinned peer.
func (o *Overlay) probeForQueue(out *step.Effects) {
	o.queue.bytes, o.queue.countedAt, o.queue.probedAt = 0, o.now, o.now
	for i := range o.links {
		l := o.links[(o.ticks+i)%len(o.links)]
		if !o.isWatched(l) {
			continue
		}
		o.Probe(l, out)
		o.awaitProbe(l)
		if o.mode() == flow.Mesh {
			return
		}
	}
}
