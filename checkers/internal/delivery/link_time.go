package delivery

import (
	"crypto/sha256"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// No node can move a backlog faster than its link's rate. So an operation's deadline grows by the time that first copies of other
// operations have needed on the slow links of its author and its receiver. Repeats and all other traffic get no allowance.
// A host's link also counts as slow if loss limits all of its connections together to such a rate.
//
// The author's downlink counts only for large operations, and only if acknowledgements wait in its queue. A node can keep that queue
// short by asking for little at a time, but it cannot ask for less than one operation. While a large one arrives, each round trip of
// the node's own connections takes seconds.

// largeOpBytes is the size above which one operation queues for more than a second at 128 kbit/s.
const largeOpBytes = 16 << 10

// firstCopies lists when an operation has crossed one direction of a slow link for the first time.
type firstCopies struct {
	at    []time.Duration
	bytes []int // in all, up to and including each
}

func (c *firstCopies) add(at time.Duration, bytes int) {
	c.bytes = append(c.bytes, c.before(len(c.at))+bytes)
	c.at = append(c.at, at)
}

func (c *firstCopies) before(i int) int {
	if i == 0 {
		return 0
	}
	return c.bytes[i-1]
}

// since returns the bytes of the copies from a time on.
func (c *firstCopies) since(from time.Duration) int {
	i := sort.Search(len(c.at), func(i int) bool { return c.at[i] >= from })
	return c.before(len(c.at)) - c.before(i)
}

// linkUse is what the slow link of one host has carried.
type linkUse struct {
	up, down      firstCopies
	largeDown     firstCopies // those of down that exceed largeOpBytes
	rateUnderLoss float64     // in bit/s; 0 if loss does not make the link slow
	counted       map[decode.Key]bool
	foreign       map[decode.Key]int // the sizes of the operations that it has received, and that no honest host has written
}

// slowLinkUse returns the empty records of the hosts that have a slow link.
func slowLinkUse(t *truth.Truth) map[sim.HostID]*linkUse {
	use := map[sim.HostID]*linkUse{}
	for i := range t.Hosts {
		h := sim.HostID(i + 1)
		if rate := model.RateUnderLoss(t, h); rate > 0 || model.HasSlowLink(t, h) {
			use[h] = &linkUse{rateUnderLoss: rate, counted: map[decode.Key]bool{}, foreign: map[decode.Key]int{}}
		}
	}
	return use
}

// noteForeignOps takes a frame that a host has received. The history does not know the operations that Byzantine hosts make up.
func (d *Checker) noteForeignOps(h sim.HostID, frame []byte) {
	use := d.linkUse[h]
	if use == nil {
		return
	}
	for raw := range d.History.PushedOps(decode.OpsIn(frame)) {
		var parts [][]byte
		if d.index.find(raw) == nil && d.History.CBOR.Unmarshal(raw, &parts) == nil && len(parts) > 0 {
			use.foreign[sha256.Sum256(parts[0])] = len(raw)
		}
	}
}

// countFirstCopy takes an operation that a host has applied.
func (d *Checker) countFirstCopy(e *sim.Event, id decode.Key) {
	t, receiver := d.tracked[id], d.linkUse[e.Host]
	switch {
	case t == nil && receiver != nil:
		receiver.count(&receiver.down, id, receiver.foreign[id], e.Key.At)
	case t != nil && t.op.Host != e.Host:
		if receiver != nil {
			receiver.count(&receiver.down, id, len(t.op.Bytes), e.Key.At)
		}
		if author := d.linkUse[t.op.Host]; author != nil {
			author.count(&author.up, id, len(t.op.Bytes), e.Key.At)
		}
	}
}

func (u *linkUse) count(direction *firstCopies, id decode.Key, bytes int, at time.Duration) {
	if !u.counted[id] {
		u.counted[id] = true
		direction.add(at, bytes)
		if direction == &u.down && bytes > largeOpBytes {
			u.largeDown.add(at, bytes)
		}
	}
}

// linkTime returns for how long first copies have used an author's slow link and a receiver's slow downlink since a time. Loss
// limits whole connections, and both hosts may share one, so its times do not add to the others.
func (d *Checker) linkTime(author, receiver sim.HostID, from time.Duration) time.Duration {
	t := d.History.Truth.Truth
	var up, down, underLoss time.Duration
	if use := d.linkUse[author]; use != nil {
		bytes := use.up.since(from)
		if model.HasSlowLink(t, author) {
			up, _ = model.TimesOnLink(t, author, bytes)
			up += d.timeBehindLargeOps(author, from)
		}
		underLoss = model.TimeAtRate(bytes, use.rateUnderLoss)
	}
	if use := d.linkUse[receiver]; use != nil {
		bytes := use.down.since(from)
		if model.HasSlowLink(t, receiver) {
			_, down = model.TimesOnLink(t, receiver, bytes)
		}
		underLoss = max(underLoss, model.TimeAtRate(bytes, use.rateUnderLoss))
	}
	return max(up+down, underLoss)
}

// timeBehindLargeOps returns for how long large operations have held up the acknowledgements for a host's uploads since a time.
func (d *Checker) timeBehindLargeOps(author sim.HostID, from time.Duration) time.Duration {
	t := d.History.Truth.Truth
	if !t.Net.QueuesAcks {
		return 0
	}
	_, down := model.TimesOnLink(t, author, d.linkUse[author].largeDown.since(from))
	return down
}
