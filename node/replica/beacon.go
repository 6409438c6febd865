package replica

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Beacon keeps whole spaces for others (REP-1): all that it admits goes strictly to its disk, and never gives way. It answers with what
// it had at one instant, once all that is safe: so what it says only grows, through any crash.
//
// One that finds its disk empty or damaged may have forgotten what it said. It counts in no quorum until the rounds in which it spoke are over, and
// it has what a majority has (the danger: Michael et al., "Recovering shared objects without stable storage", DISC 2017).
type Beacon struct {
	quorums *Quorums
	journal *journal.Journal
	stocks  []*stock
	waiting []question
	load    map[step.Conn]int // questions that wait
}

// stock is one space at a beacon.
type stock struct {
	*space
	secured  int // entries that are to be safe
	safe     int // entries that are, from the first on
	elements map[op.Element]wire.IDs

	whole    bool          // it has forgotten nothing that it said
	surveyAt time.Duration // else: when it may ask the others
	regained int           // and how many entries have all that they said; 0 before that
}

// question is an Ask that waits: for the causes of what it brought, then for the disk.
type question struct {
	stock   *stock
	conn    step.Conn
	topic   wire.Topic
	element op.Element
	from    uint32
	brought []op.ID
	since   time.Duration
	answer  wire.Answer
	needs   int // entries that must be safe; 0 while the answer is not made
}

const (
	maxQuestions = 256       // that wait, of one connection
	wholeRecord  = "beacon/" // with the digits of a space: this disk has all that the beacon ever said of it
	wholeCommit  = uint64('B') << 56
)

// NewBeacon serves the spaces of q, in the step in which the journal was read back. That it has never served before is its operator's
// word: an empty disk does not tell.
func NewBeacon(q *Quorums, j *journal.Journal, first bool, disk []step.Record, out *step.Effects) *Beacon {
	b := &Beacon{quorums: q, journal: j, load: map[step.Conn]int{}}
	for _, s := range q.spaces {
		k := &stock{space: s, elements: map[op.Element]wire.IDs{}, surveyAt: patience + patience/8} // clocks drift
		switch b.stocks = append(b.stocks, k); {
		case first:
			k.vouch(out)
		case j.Damaged() > 0 || s.log.Waits():
			k.recant(out)
		default:
			k.whole = slices.ContainsFunc(disk, func(r step.Record) bool { return r.Key == k.record() })
		}
	}
	return b
}

func (k *stock) record() string { return wholeRecord + k.log.ID.String() }

func (k *stock) vouch(out *step.Effects) {
	k.whole = true
	out.Commit(wholeCommit, true, []step.Record{{Key: k.record()}}, nil)
}

// recant takes the record away ahead of all else in this step: the journal has just issued the commit that clears the damage away, and
// after a crash between the two the disk would look whole.
func (k *stock) recant(out *step.Effects) {
	last := len(out.List)
	out.Commit(wholeCommit, true, nil, []string{k.record()})
	out.List = slices.Insert(out.List[:last], 0, out.List[last])
}

// Ask takes a question, after the journal was offered the operations that it brought.
func (b *Beacon) Ask(l *overlay.Link, f *wire.Ask, brought []op.ID, now time.Duration) {
	i := slices.IndexFunc(b.stocks, func(k *stock) bool { return k.log.ID == f.Space })
	if i >= 0 && (b.stocks[i].whole || f.Topic == wire.TopicHeads) && b.load[l.Conn] < maxQuestions {
		b.load[l.Conn]++
		b.waiting = append(b.waiting, question{stock: b.stocks[i], conn: l.Conn, topic: f.Topic, element: f.Element, from: f.From, brought: brought, since: now, answer: wire.Answer{Number: f.Number, Partial: !b.stocks[i].whole}})
	}
}

// Advance does what has become possible; call it after every input. It tells whether it is to be called within Pace.
func (b *Beacon) Advance(now time.Duration, out *step.Effects) (waits bool) {
	for _, k := range b.stocks {
		if b.keep(k, out); !k.whole {
			b.regain(k, now, out)
			waits = true
		}
	}
	rest := b.waiting[:0]
	for _, x := range b.waiting {
		if !b.answers(&x, now, out) {
			rest = append(rest, x)
		} else if b.load[x.conn]--; b.load[x.conn] == 0 {
			delete(b.load, x.conn)
		}
	}
	b.waiting = rest
	return waits || len(rest) > 0
}

// keep has what is new written, and finds how much is safe.
func (b *Beacon) keep(k *stock, out *step.Effects) {
	k.update(b.quorums.host.Owner)
	fresh := k.log.Entries[k.secured:]
	for _, e := range fresh {
		b.journal.Keep(k.log, e)
		for _, m := range e.Op.Mutations {
			if ids := k.elements[m.Element]; len(ids) == 0 || ids.At(ids.Len()-1) != e.Op.ID {
				k.elements[m.Element] = ids.Add(e.Op.ID)
			}
		}
	}
	if k.secured += len(fresh); len(fresh) > 0 {
		b.journal.Sync(out)
	}
	for k.safe < k.secured && k.log.Entries[k.safe].Strict() {
		k.safe++
	}
}

// regain makes a stock whole again from the other beacons.
func (b *Beacon) regain(k *stock, now time.Duration, out *step.Effects) {
	switch {
	case k.regained == 0 && now >= k.surveyAt:
		k.surveyAt = now + patience
		done := func([]step.Addr, *step.Effects) { k.regained = k.log.Count() }
		b.quorums.begin(&round{space: k.space, topic: wire.TopicHeads, done: done, failed: func() {}}, now)
	case k.regained > 0 && k.safe >= k.regained:
		k.vouch(out)
	}
}

// answers tells whether a question is done with.
func (b *Beacon) answers(x *question, now time.Duration, out *step.Effects) bool {
	k, l := x.stock, b.quorums.host.Links.Link(x.conn)
	if l == nil || now >= x.since+patience {
		return true
	}
	if x.needs == 0 {
		if now < x.since+4*Pace && slices.ContainsFunc(x.brought, k.log.Waiting) {
			return false
		}
		x.answer.Epoch, x.answer.IDs, x.needs = k.epoch, x.names(), k.secured
	}
	if x.answer.IDs.Len() > wire.MaxAnswer { // of heads
		return true
	}
	if k.safe < x.needs || !l.Roomy() {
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

func (x *question) names() wire.IDs {
	log := x.stock.log
	switch x.topic {
	case wire.TopicElement:
		ids := x.stock.elements[x.element]
		ids = ids[32*min(x.from, uint32(ids.Len())):]
		return ids[:32*min(ids.Len(), wire.MaxAnswer)]
	case wire.TopicHeads:
		return wire.IDsOf(log.Heads()...)
	}
	return wire.IDsOf(slices.DeleteFunc(x.brought, func(id op.ID) bool { return !log.Holds([]op.ID{id}) })...)
}
