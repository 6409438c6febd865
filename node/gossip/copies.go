package gossip

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// The broadcast, pulls, wants and requests for receipts share one ordered connection. During a backlog its queue lasts for seconds,
// so the peer asks for operations that are under way, and each sender would add its own copy. All of them therefore record what they
// send. A pull then omits those operations, and the broadcast only names them. Requests for receipts do not rely on the record, and
// a peer wants an operation by id only once, so neither omits anything.
//
// An operation that was sent is under way, or waits for its parents at the peer, or was dropped there. The sender cannot tell which.
// So only one pull omits it: a peer that asks again has dropped it. A peer that cannot resolve a name requests the operation.

// copies records which entries of a log a connection has carried to its peer. It takes at most three bits for each entry. The nil
// record is empty, and stays so.
type copies struct {
	sent    entrySet
	packed  entrySet // those of sent that a pull has supplied; they follow their parents, so they need no room in the peer's buffer
	omitted entrySet // those of sent that a pull has left out

	mayDrop       bool          // the peer's causal buffer has been too small, so pulls omit only what is packed
	suppliesUntil time.Duration // more packs are expected to follow until then
}

// copyRecords holds the records of the links that have carried more than small frames.
type copyRecords map[linkLog]*copies

type linkLog struct {
	link *overlay.Link
	log  *journal.Log
}

// of returns the record of a link, which may be nil.
func (r copyRecords) of(l *overlay.Link, log *journal.Log) *copies { return r[linkLog{l, log}] }

// forFrame returns the record to which the operations of a frame are added, given their size. It is nil for a small frame, whose
// repetition costs less than the further pull after a wrong omission.
func (r copyRecords) forFrame(l *overlay.Link, log *journal.Log, bytes int) *copies {
	if bytes <= smallBytes {
		return nil
	}
	key := linkLog{l, log}
	if r[key] == nil {
		r[key] = &copies{}
	}
	return r[key]
}

// sweep drops the records of closed links and removed spaces.
func (r copyRecords) sweep(o *overlay.Overlay, j *journal.Journal) {
	maps.DeleteFunc(r, func(k linkLog, _ *copies) bool {
		return o.Link(k.link.Conn) != k.link || j.Log(k.log.ID) != k.log
	})
}

// add records that an entry is being sent outside a pull.
func (c *copies) add(entry uint32) {
	if c != nil {
		c.sent.add(entry)
		c.omitted.remove(entry)
	}
}

// addPack records that entries are being sent for a pull.
func (c *copies) addPack(entries []uint32) {
	if c == nil {
		return
	}
	for _, i := range entries {
		c.add(i)
		c.packed.add(i)
	}
}

// has reports whether the connection has carried an entry.
func (c *copies) has(entry uint32) bool { return c != nil && c.sent.has(entry) }

// notePull takes the entries that the peer lacks at the start of a pull, and how many its causal buffer can hold. After a wrong
// omission it forgets all of them, since the peer may also have dropped the packs that followed the gap.
func (c *copies) notePull(lacks []uint32, bufferSize int) {
	if c == nil {
		return
	}
	buffered := 0
	for _, i := range lacks {
		if c.sent.has(i) && !c.packed.has(i) {
			buffered++
		}
	}
	hasDropped := slices.ContainsFunc(lacks, c.omitted.has)
	c.mayDrop = c.mayDrop || hasDropped || buffered > bufferSize
	if !hasDropped {
		return
	}
	for _, i := range lacks {
		c.sent.remove(i)
		c.packed.remove(i)
		c.omitted.remove(i)
	}
}

// omit reports whether a pull leaves out an entry, and records that it does.
func (c *copies) omit(entry uint32) bool {
	if !c.has(entry) || c.mayDrop && !c.packed.has(entry) {
		return false
	}
	c.omitted.add(entry)
	return true
}

// anyTo reports whether the record of any link to a peer meets a condition. Two nodes that have dialled each other have two links, and
// a pull may take the one that the broadcast does not.
func (b *Broadcast) anyTo(p *Peer, meets func(*copies) bool) bool {
	return len(b.copies) > 0 && slices.ContainsFunc(b.overlay.Links(), func(l *overlay.Link) bool {
		if l.Peer != p.Link.Peer {
			return false
		}
		c := b.copies.of(l, p.topic.log)
		return c != nil && meets(c)
	})
}

// mayName reports whether the broadcast sends a peer a reference in place of an operation. On another link only a pack counts. A
// reference that overtakes its copy stops the broadcast at that peer, which is what happens to a pulled operation anyway.
func (b *Broadcast) mayName(p *Peer, x queuedOp) bool {
	if !p.Link.TakesReferences || x.isRequested {
		return false
	}
	return b.copies.of(p.Link, p.topic.log).has(x.entry) || b.anyTo(p, func(c *copies) bool { return c.packed.has(x.entry) })
}

// isSupplying reports whether a peer is in the middle of a pull from this node.
func (b *Broadcast) isSupplying(p *Peer) bool {
	return b.anyTo(p, func(c *copies) bool { return b.now < c.suppliesUntil })
}
