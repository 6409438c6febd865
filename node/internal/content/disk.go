package content

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Pinned content has these records, in which OP is the id of its operation and HASH a SHA-256, both in hexadecimal:
//
//	content/OP       the head, as CBOR, and the CRC-32 of the key and that
//	content/OP/HASH  the block with that hash
//
// All of them are written in one strict commit. Older releases ignore these keys.
const recordPrefix = "content/"

// head is what the disk holds of an item besides its blocks.
type head struct {
	Space        op.SpaceID    `cbor:"0,keyasint"`
	Author       op.Key        `cbor:"1,keyasint"` // of the operation
	Claim        claim         `cbor:"2,keyasint"` // without a signature unless the content is own or promised
	Pins         pins          `cbor:"3,keyasint"`
	Holders      []step.Addr   `cbor:"4,keyasint,omitempty"` // of own content: the hosts that gave receipts
	Announcement op.ID         `cbor:"5,keyasint"`           // of announced content: the operation that says so
	Notice       *notice       `cbor:"6,keyasint,omitempty"`
	ReleasedAt   time.Duration `cbor:"7,keyasint,omitempty"` // by the wall clock

	// With feature.FileRepair.
	Origin   step.Addr   `cbor:"8,keyasint,omitempty"` // the host on which it was added, if that is known
	Partners []step.Addr `cbor:"9,keyasint,omitempty"` // without beacons: other holders, by their own word or another's

	Final *finalRelease `cbor:"10,keyasint,omitempty"` // only in a space with checkpoints

	Recipient step.Addr `cbor:"11,keyasint,omitempty"` // of own content: the last sole recipient that took chunks (upload.go)
}

func headKey(id op.ID) string { return recordPrefix + hex.EncodeToString(id[:]) }

func blockKey(id op.ID, hash digest) string { return headKey(id) + "/" + hex.EncodeToString(hash[:]) }

func checksum(key string, value []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE([]byte(key)), crc32.IEEETable, value)
}

func (h *head) record(id op.ID) step.Record {
	key, value := headKey(id), codec.Encode(h)
	return step.Record{Key: key, Value: binary.BigEndian.AppendUint32(value, checksum(key, value))}
}

// decodeHead decodes the record of a head. ok is false if it is damaged.
func decodeHead(r step.Record) (h head, ok bool) {
	n := len(r.Value) - crc32.Size
	if n < 0 || binary.BigEndian.Uint32(r.Value[n:]) != checksum(r.Key, r.Value[:n]) {
		return h, false
	}
	err := cbor.Unmarshal(r.Value[:n], &h)
	return h, err == nil && h.Claim.Size <= MaxLargeSize
}

// records returns the records of complete content.
func (b *blocks) records(id op.ID) []step.Record {
	all := []step.Record{{Key: blockKey(id, sha256.Sum256(b.list)), Value: b.list}}
	for i, chunk := range b.chunks {
		all = append(all, step.Record{Key: blockKey(id, b.hashOf(i)), Value: chunk})
	}
	return all
}

// diskBytes returns at least the space that the records of content take.
func diskBytes(size int) int {
	const keyBytes, headBytes = len(recordPrefix) + 4*sha256.Size + 1, 512
	return size + (chunksIn(size)+2)*(keyBytes+sha256.Size) + headBytes
}

// parseID decodes the id of an operation in a key.
func parseID(text string) (id op.ID, ok bool) {
	raw, err := hex.DecodeString(text)
	if err != nil || len(raw) != len(id) {
		return id, false
	}
	return op.ID(raw), true
}

// Restore takes the content that a boot found on the disk. Chunks are verified when they are first used.
func (s *Store) Restore(disk []step.Record) {
	if !s.persistent() {
		return
	}
	found := map[string][]byte{}
	for _, r := range disk {
		if strings.HasPrefix(r.Key, recordPrefix) {
			found[r.Key] = r.Value
		}
	}
	var it *item // of the last head; its blocks follow it
	var garbage []string
	for _, key := range slices.Sorted(maps.Keys(found)) {
		name, _, isBlock := strings.Cut(key[len(recordPrefix):], "/")
		id, _ := parseID(name)
		if !isBlock {
			it = s.restoreHead(id, step.Record{Key: key, Value: found[key]})
		}
		switch {
		case it == nil || it.op != id:
			garbage = append(garbage, key)
		case it.log != nil && isBlock:
			it.keys = append(it.keys, key)
		}
	}
	for _, it := range s.all {
		it.restoreBlocks(found)
	}
	if len(garbage) > 0 {
		s.Host.Journal().WriteContent(nil, garbage, false, s.Host.Effects())
	}
	s.restoreCaches(disk)
	s.Changed()
}

// restoreHead returns the item of a head, or nil if that is damaged. The records of a space that this boot does not
// replicate stay as they are: their item has no log, and is not in the store.
func (s *Store) restoreHead(id op.ID, r step.Record) *item {
	h, ok := decodeHead(r)
	if !ok {
		return nil
	}
	log := s.Host.Journal().Log(h.Space)
	if log == nil {
		return &item{op: id}
	}
	it := s.open(log, id)
	it.head = h
	it.hasHead = true
	return it
}

func (it *item) restoreBlocks(found map[string][]byte) {
	if len(it.keys) == 0 { // they were deleted, and only the notice was kept
		it.Pins = 0
	}
	list := found[blockKey(it.op, it.Claim.Hash)]
	if it.Pins == 0 || !it.isList(list) {
		return
	}
	it.blocks = blocks{list: list, chunks: make([][]byte, chunksIn(it.Claim.size())), unchecked: true}
	for i := range it.chunks {
		it.chunks[i] = found[blockKey(it.op, it.hashOf(i))]
		if it.chunks[i] != nil {
			it.held++
		}
	}
	it.stored = it.complete()
}

// write is a commit of an item's records.
type write struct {
	item            *item
	blocks          []step.Record // that it puts
	deletesBlocks   bool
	hasHead, strict bool
}

// flush issues the commit that brings the disk nearer to an item, unless one is in flight. Deletions have a commit of
// their own, which no quota refuses.
func (s *Store) flush(it *item) {
	if !s.persistent() || it.committing {
		return
	}
	now := s.Host.Now()
	if now < it.retryAt {
		s.wakeIn(it.retryAt - now)
		return
	}
	w := write{item: it, hasHead: it.Pins != 0 || it.hasHead && it.Notice != nil}
	var put []step.Record
	var deletes []string
	switch {
	case it.Pins == 0 && (len(it.keys) > 0 || it.hasHead && !w.hasHead):
		w.deletesBlocks = true
		deletes = slices.Clone(it.keys)
		if !w.hasHead {
			deletes = append(deletes, headKey(it.op))
		}
	case it.Pins != 0 && !it.stored && it.complete() && !it.unchecked:
		w.blocks = it.records(it.op)
		put = append(slices.Clone(w.blocks), it.record(it.op))
	case it.hasHead && it.dirty:
		put = []step.Record{it.record(it.op)}
	default:
		s.issueReceipts(it)
		return
	}
	w.strict = len(w.blocks) > 0 || len(put) > 0 && it.Pins&promised != 0
	it.dirty = it.dirty && len(put) == 0
	it.committing = true
	if s.commits == nil {
		s.commits = map[uint64]write{}
	}
	s.commits[s.Host.Journal().WriteContent(put, deletes, w.strict, s.Host.Effects())] = w
}

// Committed takes the result of any of the node's commits.
func (s *Store) Committed(in *step.Committed) {
	if in.Err == step.QuotaExceeded {
		s.Changed() // released content has to go now
	}
	s.onOperandCommitted(in)
	w, ours := s.commits[in.ID]
	if !ours {
		return
	}
	delete(s.commits, in.ID)
	it := w.item
	it.committing = false
	switch {
	case in.Err != 0:
		it.dirty = true
		it.retryAt = s.Host.Now() + timing.Retry
		s.stopKeeping(it)
	case w.deletesBlocks:
		it.keys = nil
		it.stored = false
		it.hasHead = w.hasHead
	case len(w.blocks) > 0:
		s.onStored(it, w.blocks)
		s.spread(it)
	}
	if in.Err == 0 && w.strict && !in.Strict { // a later strict commit will cover it
		it.dirty = true
		it.retryAt = s.Host.Now() + timing.Retry
	}
	s.flush(it)
}

// onStored records that a commit has written an item's head and blocks.
func (s *Store) onStored(it *item, blocks []step.Record) {
	for _, r := range blocks {
		it.keys = append(it.keys, r.Key)
	}
	slices.Sort(it.keys)
	it.keys = slices.Compact(it.keys)
	it.hasHead = true
	it.stored = it.complete()
	s.dropCache(it)
}

// makeRoom reports whether the storage budget has room for content, if need be at the cost of released content and of caches.
func (s *Store) makeRoom(size int, isOwn bool) bool {
	j, out := s.Host.Journal(), s.Host.Effects()
	if j.AdmitsContent(diskBytes(size), isOwn, out) {
		return true
	}
	freed := s.purgeReleased(s.isSpare)
	return freed > 0 && j.AdmitsContent(diskBytes(size)-freed, isOwn, out)
}

// withinQuota reports whether content fits in a quota beside the items that count against it, if need be at the cost of
// the released ones that yield.
func (s *Store) withinQuota(size int, allows func(total int) bool, counts, yields func(*item) bool) bool {
	live, released := max(size, ChunkSize), 0
	for _, it := range s.all {
		switch {
		case it.Pins == 0 || !counts(it):
		case yields(it):
			released += it.weight()
		default:
			live += it.weight()
		}
	}
	if !allows(live) {
		return false
	}
	if !allows(live + released) {
		s.purgeReleased(func(it *item) bool { return counts(it) && yields(it) })
	}
	return true
}
