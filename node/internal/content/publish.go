package content

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Publish makes data, which CheckFile allows or which has at most MaxSize bytes, the content of a draft. The data reaches the disk in the commit of the
// operation, and the reply "durable" waits for both. The error is a denial.
//
// The content belongs to the vertex that the draft's first mutation creates. It is released when that vertex is deleted,
// or one to which the draft relates it.
func (s *Store) Publish(log *journal.Log, d *op.Draft, data []byte) error {
	user := s.Host.Identity()
	byUser := func(it *item) bool { // a rewrite comes before the purge of the copy that it replaces
		return it.log == log && it.Author == user && !s.isErased(it)
	}
	if !s.withinQuota(len(data), s.allowsUser, byUser, s.yieldsToAuthor) {
		return step.DenyLimit.Errorf("your files in this space would exceed %.4g MiB: %s", float64(s.perUser())/(1<<20), adviceOnRoom(log))
	}
	if !s.makeRoom(len(data), true) {
		return errNoRoom(log, len(data))
	}
	s.keysMade++
	s.Host.Effects().Cost += op.HashCost(len(data))
	purpose := fmt.Sprintf("content key %d %x", s.keysMade, sha256.Sum256(data)) // a repeated entropy must not repeat a key stream
	ref := Ref{Key: s.Host.BootSecret(purpose), Size: len(data), Hints: s.hints(log)}
	p := s.encrypt(log, ref, data)
	p.head.Pins = own
	p.head.Claim.Steward = stewardOf(log, containers(op.ID{}, d.Mutations))
	ref.Hash = p.head.Claim.Hash
	d.Args = ref.args()
	d.Enclosure = p
	return nil
}

// Remember is Publish for a release that has no persistent store: once the draft is saved, the data is a copy in memory.
func (s *Store) Remember(log *journal.Log, d *op.Draft, ref Ref, data []byte) {
	d.Enclosure = s.encrypt(log, ref, data)
}

func errNoRoom(log *journal.Log, size int) error {
	return step.DenyStorage.Errorf("the file's %d bytes do not fit in this node's storage budget: %s, or free disk space", size, adviceOnRoom(log))
}

// hints returns where readers should look first for new content. They know the beacons anyway.
func (s *Store) hints(log *journal.Log) (hints []step.Addr) {
	if s.Host.Address() != 0 {
		hints = append(hints, s.Host.Address())
	}
	if len(s.Host.Placements(log)) == 0 {
		hints = append(hints, s.Host.ContentNeighbours(log)...)
	}
	return hints[:min(len(hints), maxHints)]
}

// publication is new content until its operation is saved. It implements op.Enclosure.
type publication struct {
	store   *Store
	log     *journal.Log
	head    head
	blocks  blocks
	written []step.Record
}

func (s *Store) encrypt(log *journal.Log, ref Ref, data []byte) *publication {
	s.Host.Effects().Cost += 2 * op.HashCost(len(data))
	p := &publication{store: s, log: log, blocks: split(ref.crypt(0, data))}
	p.head = head{Space: log.ID, Author: s.Host.Identity(), Claim: claim{Hash: sha256.Sum256(p.blocks.list), Size: uint32(len(data))}}
	return p
}

func (p *publication) Records(id op.ID) []step.Record {
	if p.head.Pins == 0 {
		return nil
	}
	host := p.store.Host
	host.Effects().Cost += op.CostSign
	copy(p.head.Claim.Signature[:], host.SignAsDevice(p.head.Claim.message(id)))
	p.written = p.blocks.records(id)
	return append(slices.Clone(p.written), p.head.record(id))
}

func (p *publication) Saved(id op.ID) {
	s := p.store
	it := s.open(p.log, id)
	it.head = p.head
	it.blocks = p.blocks
	s.uses++
	it.usedAt = s.uses
	if it.Pins == 0 {
		s.trimCache()
		return
	}
	s.onStored(it, p.written)
	s.spread(it)
}

// Keep pins the complete copy of an operation's content, in the commit of a draft that announces this. The pin ends when a
// vertex is deleted to which the draft relates its first one. The error is a denial.
func (s *Store) Keep(log *journal.Log, d *op.Draft, id op.ID, ref Ref) error {
	it := s.find(log, id)
	if it != nil {
		s.load(it, ref)
	}
	if it == nil || !it.complete() || it.unchecked {
		return step.DenyUnsupported.Errorf("this node does not have the file: get it with fetch_file")
	}
	if !s.persistent() {
		return nil
	}
	if !it.stored && !s.makeRoom(it.Claim.size(), true) {
		return errNoRoom(log, it.Claim.size())
	}
	d.Enclosure = &announcement{store: s, item: it, blocks: it.blocks}
	return nil
}

// Held returns an operation's content, if this node has all of it.
func (s *Store) Held(log *journal.Log, id op.ID, ref Ref) (_ File, held bool) {
	it := s.find(log, id)
	if it == nil {
		return File{}, false
	}
	s.load(it, ref)
	return File{ref, it.chunks, s.Host.Effects()}, it.complete() && !it.unchecked
}

// announcement is a pin until its operation is saved. It implements op.Enclosure.
type announcement struct {
	store   *Store
	item    *item
	blocks  blocks // the cache may drop the item's meanwhile
	written []step.Record
}

func (a *announcement) pin(h *head, id op.ID) {
	entry, _ := a.item.log.Get(a.item.op)
	h.Space = a.item.log.ID
	h.Author = *a.item.log.Author(entry)
	h.Pins |= announced
	h.Announcement = id
}

func (a *announcement) Records(id op.ID) []step.Record {
	h := a.item.head
	a.pin(&h, id)
	if !a.item.stored {
		a.written = a.blocks.records(a.item.op)
	}
	return append(slices.Clone(a.written), h.record(a.item.op))
}

func (a *announcement) Saved(id op.ID) {
	s := a.store
	it := s.open(a.item.log, a.item.op)
	if it != a.item {
		it.head = a.item.head
	}
	a.pin(&it.head, id)
	it.blocks = a.blocks
	it.dirty = true // another commit of the head may have come in between
	if len(a.written) > 0 {
		s.onStored(it, a.written)
	}
	s.flush(it)
}

// WhenDurable calls a function once the content that an own operation published is durable, or now if there is none. It
// passes false instead if the content is purged first, since a restoration could not bring that back.
func (s *Store) WhenDurable(id op.ID, then func(durable bool)) {
	if slices.Contains(s.abandoned, id) {
		then(false)
		return
	}
	it := s.items[id]
	if it == nil || it.Pins&own == 0 || s.durable(it) {
		then(true)
		return
	}
	it.whenDurable = append(it.whenDurable, then)
}

// endWaiting calls the functions that were given to WhenDurable.
func (it *item) endWaiting(durable bool) {
	waiting := it.whenDurable
	it.whenDurable = nil
	for _, then := range waiting {
		then(durable)
	}
}
