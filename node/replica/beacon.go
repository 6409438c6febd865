package replica

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Beacon stores whole spaces for other nodes (REP-1). Everything that it admits is committed strictly and never
// evicted. It answers with a snapshot of its state, and only once all of that is on disk, so its answers only grow,
// even across crashes.
//
// A beacon that finds its disk empty or damaged may have lost what it acknowledged. It counts in no quorum until the
// rounds in which it answered have timed out and it has caught up with a majority (for the hazard, see Michael et al.,
// "Recovering shared objects without stable storage", DISC 2017).
type Beacon struct {
	quorums *Quorums
	journal *journal.Journal
	spaces  []*beaconSpace
	waiting []pendingAsk
	load    map[step.Conn]int // waiting requests per connection
}

// beaconSpace is the state of one space on a beacon.
type beaconSpace struct {
	*space
	submitted int // entries submitted for a strict commit
	persisted int // length of the prefix of the log that is strictly on disk
	elements  map[op.Element]wire.IDs

	recoverAt      time.Duration // if not intact: when it may query the other beacons
	recoveryTarget int           // the log size that covers their answers; 0 until they have answered
}

// pendingAsk is an Ask that waits, first for the parents of the operations that it supplied and then for the disk.
type pendingAsk struct {
	space          *beaconSpace
	conn           step.Conn
	topic          wire.Topic
	element        op.Element
	from           uint32
	supplied       []op.ID
	since          time.Duration
	answer         wire.Answer
	needsPersisted int // entries that must be on disk; 0 until the answer is computed
}

const (
	maxPendingAsks = limits.BeaconQuestions // per connection
	intactRecord   = "beacon/"              // plus a space id: this disk has everything that the beacon acknowledged in it
	intactCommit   = uint64('B') << 56
	parentsTimeout = 4 * Pace // for which a request waits for the parents of its operations
)

// NewBeacon returns a beacon for the spaces of q. Call it in the step in which the journal was recovered. first is the
// operator's statement that the beacon has never served before, which an empty disk does not prove.
func NewBeacon(q *Quorums, j *journal.Journal, first bool, disk []step.Record, out *step.Effects) *Beacon {
	b := &Beacon{quorums: q, journal: j, load: map[step.Conn]int{}}
	for _, s := range q.spaces {
		k := &beaconSpace{space: s, elements: map[op.Element]wire.IDs{}, recoverAt: roundTimeout + roundTimeout/8} // clocks drift
		switch b.spaces = append(b.spaces, k); {
		case first:
			k.markIntact(out)
		case j.Damaged() > 0 || s.log.Waits():
			k.clearIntact(out)
		default:
			k.intact = IsMarkedIntact(disk, k.log.ID)
		}
	}
	return b
}

// IsMarkedIntact reports whether a beacon's disk says that it has all that the beacon acknowledged in a space.
func IsMarkedIntact(disk []step.Record, space op.SpaceID) bool {
	key := intactRecord + space.String()
	return slices.ContainsFunc(disk, func(r step.Record) bool { return r.Key == key })
}

func (k *beaconSpace) intactKey() string { return intactRecord + k.log.ID.String() }

func (k *beaconSpace) markIntact(out *step.Effects) {
	k.intact = true
	out.Commit(intactCommit, true, []step.Record{{Key: k.intactKey()}}, nil)
}

// clearIntact deletes the intact record ahead of all other effects of this step. The journal has just issued the commit
// that removes the damage, and if that came first, a crash between the two would leave a disk that looks intact.
func (k *beaconSpace) clearIntact(out *step.Effects) {
	last := len(out.List)
	out.Commit(intactCommit, true, nil, []string{k.intactKey()})
	out.List = slices.Insert(out.List[:last], 0, out.List[last])
}

// Stored returns how many entries of one of its spaces are strictly on disk, without a gap.
func (b *Beacon) Stored(space op.SpaceID) int {
	i := slices.IndexFunc(b.spaces, func(k *beaconSpace) bool { return k.log.ID == space })
	return b.spaces[i].persisted
}

// Ask queues a request. Call it after offering the journal the operations that the request carried.
func (b *Beacon) Ask(l *overlay.Link, f *wire.Ask, supplied []op.ID, now time.Duration) {
	i := slices.IndexFunc(b.spaces, func(k *beaconSpace) bool { return k.log.ID == f.Space })
	if i >= 0 && (b.spaces[i].intact || f.Topic == wire.TopicHeads) && b.load[l.Conn] < maxPendingAsks {
		b.load[l.Conn]++
		b.waiting = append(b.waiting, pendingAsk{space: b.spaces[i], conn: l.Conn, topic: f.Topic, element: f.Element, from: f.From, supplied: supplied, since: now, answer: wire.Answer{Number: f.Number, Partial: !b.spaces[i].intact}})
	}
}

// Advance does any work that has become possible; call it after every input. It reports whether it must be called again
// within Pace.
func (b *Beacon) Advance(now time.Duration, out *step.Effects) (waits bool) {
	for _, k := range b.spaces {
		if b.persist(k, out); !k.intact {
			b.recoverFromPeers(k, now, out)
			waits = true
		}
	}
	rest := b.waiting[:0]
	for _, x := range b.waiting {
		if !b.tryAnswer(&x, now, out) {
			rest = append(rest, x)
		} else if b.load[x.conn]--; b.load[x.conn] == 0 {
			delete(b.load, x.conn)
		}
	}
	b.waiting = rest
	return waits || len(rest) > 0
}

// persist commits and indexes new entries, and updates how much of the log is on disk.
func (b *Beacon) persist(k *beaconSpace, out *step.Effects) {
	k.update(&b.quorums.host)
	fresh := k.log.Entries[k.submitted:]
	for _, e := range fresh {
		b.journal.Keep(k.log, e)
		for _, m := range e.Op.Mutations {
			if ids := k.elements[m.Element]; len(ids) == 0 || ids.At(ids.Len()-1) != e.Op.ID {
				k.elements[m.Element] = ids.Add(e.Op.ID)
			}
		}
	}
	if k.submitted += len(fresh); len(fresh) > 0 {
		b.journal.Sync(out)
	}
	for k.persisted < k.submitted && k.log.Entries[k.persisted].Strict() {
		k.persisted++
	}
}

// recoverFromPeers makes a space intact again by catching up with the other beacons.
//
// An answer to any request since recoverAt first came is good, however late. So a round still takes answers while the next ones ask.
// Otherwise a beacon whose round trip to one of the majority outlasts a round would never recover.
func (b *Beacon) recoverFromPeers(k *beaconSpace, now time.Duration, out *step.Effects) {
	switch {
	case k.recoveryTarget == 0 && now >= k.recoverAt:
		k.recoverAt = now + roundTimeout
		done := func([]step.Addr, *step.Effects) { k.recoveryTarget = cmp.Or(k.recoveryTarget, k.log.Count()) }
		b.quorums.begin(&round{space: k.space, topic: wire.TopicHeads, grace: timing.LongestWait, done: done, failed: func() {}}, now)
	case k.recoveryTarget > 0 && k.persisted >= k.recoveryTarget:
		k.markIntact(out)
	}
}

// tryAnswer answers a request if it can, and reports whether the request is finished: answered or dropped.
func (b *Beacon) tryAnswer(x *pendingAsk, now time.Duration, out *step.Effects) bool {
	k, l := x.space, b.quorums.host.Links.Link(x.conn)
	if l == nil || now >= x.since+roundTimeout {
		return true
	}
	if x.needsPersisted == 0 {
		if now < x.since+parentsTimeout && slices.ContainsFunc(x.supplied, k.log.Waiting) {
			return false
		}
		x.supplied = slices.DeleteFunc(x.supplied, func(id op.ID) bool {
			e, held := k.log.Get(id)
			return held && b.quorums.host.Withheld != nil && b.quorums.host.Withheld(e.Op)
		})
		x.answer.Epoch, x.answer.IDs, x.needsPersisted = k.epoch, x.answerIDs(), k.submitted
	}
	if x.answer.IDs.Len() > wire.MaxAnswer { // too many heads
		return true
	}
	if k.persisted < x.needsPersisted || !l.Roomy() || slices.ContainsFunc(x.supplied, k.isRewriting) {
		return false
	}
	if x.topic == wire.TopicOps {
		for id := range x.answer.IDs.All() {
			n := out.Note(step.NoteReceipt)
			n.Op, n.Peer = id, l.Peer
		}
	}
	b.quorums.host.Links.Send(l, step.Reliable, &x.answer, out)
	return true
}

// isRewriting reports whether an operation has got payloads that the copy on the disk lacks.
func (k *beaconSpace) isRewriting(id op.ID) bool {
	e, held := k.log.Get(id)
	return held && int(e.Index) < k.persisted && len(e.Op.Payloads) > 0 && !e.Strict()
}

func (x *pendingAsk) answerIDs() wire.IDs {
	log := x.space.log
	switch x.topic {
	case wire.TopicElement:
		ids := x.space.elements[x.element]
		creator, held := log.Get(x.element.Op())
		if held && creator.Op.Kind == op.Private {
			ids = wire.IDsOf(creator.Op.ID) // the reader fetches it, and so learns that no beacon can read the element
		}
		ids = ids[32*min(x.from, uint32(ids.Len())):]
		return ids[:32*min(ids.Len(), wire.MaxAnswer)]
	case wire.TopicHeads:
		return wire.IDsOf(log.Heads()...)
	}
	return wire.IDsOf(slices.DeleteFunc(x.supplied, func(id op.ID) bool { return !log.Holds([]op.ID{id}) })...)
}
