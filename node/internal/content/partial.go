package content

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A fetch that lasts writes its chunks to the disk in batches, so that it resumes after a reload. Each batch is one of the journal's
// caches, and so counts against the storage budget and is evicted first:
//
//	cache/content/OP/N  the hash of the content, and for each chunk its index in 2 bytes and its ciphertext; N is the first index
//
// Older releases take OP/N for the name of an operation that they lack, and delete the record when they boot. A rollback therefore
// leaves nothing behind that a later deletion would miss.
//
// A download that only keeps content for others writes no batches. Its node may be unable to read the deletion, and is sent no notice
// of content for which it has given no receipt.

const (
	batchInterval = 3 * time.Second // a faster download writes only the whole copy
	maxBatches    = 32              // of one item, since each takes a commit to delete
)

// batch is a record of chunks that may be on the disk.
type batch struct {
	name   string // of its cache
	size   int
	isRead bool // or was written in this boot
}

// saveBatch writes the chunks that are only in memory, if they are enough for a batch.
func (s *Store) saveBatch(d *download) {
	it := d.item
	isWanted := s.persistent() && len(d.fetches) > 0 && len(it.keys) == 0 && !it.complete() && !it.released
	it.unsaved = slices.DeleteFunc(it.unsaved, func(index int) bool { return it.chunks[index] == nil })
	if !isWanted || len(it.unsaved) == 0 || len(it.unsaved)*maxBatches < len(it.chunks) {
		return
	}
	value := slices.Clone(it.Claim.Hash[:])
	for _, index := range it.unsaved {
		value = binary.BigEndian.AppendUint16(value, uint16(index))
		value = append(value, it.chunks[index]...)
	}
	name := fmt.Sprintf("%s/%d", headKey(it.op), it.unsaved[0])
	it.batches = slices.DeleteFunc(it.batches, func(b batch) bool { return b.name == name })
	it.batches = append(it.batches, batch{name: name, size: len(value), isRead: true})
	it.unsaved = nil
	d.saveAt = s.Host.Now() + batchInterval
	s.Host.Journal().Cache(name, value, s.Host.Effects())
}

// readBatches takes the chunks that earlier boots have saved.
func (s *Store) readBatches(it *item) {
	for i, b := range it.batches {
		if !b.isRead {
			it.batches[i].isRead = true
			s.Host.Effects().Cost += op.HashCost(b.size)
			it.putBatch(s.Host.Journal().Cached(b.name, s.Host.Effects()))
		}
	}
}

// putBatch adds the chunks of a batch of this content, up to the first that does not fit.
func (it *item) putBatch(value []byte) {
	rest, isOurs := bytes.CutPrefix(value, it.Claim.Hash[:])
	for isOurs && len(rest) > 2 {
		index := int(binary.BigEndian.Uint16(rest))
		if index >= len(it.chunks) {
			return
		}
		end := min(2+it.blockSize(index+1), len(rest))
		if !it.put(index, rest[2:end:end]) {
			return
		}
		rest = rest[end:]
	}
}

func (s *Store) dropBatches(it *item) {
	for _, b := range it.batches {
		s.Host.Journal().DropCache(b.name, s.Host.Effects())
	}
	it.batches, it.unsaved = nil, nil
}

// batchBytes returns the size of an item's batches.
func (it *item) batchBytes() (size int) {
	for _, b := range it.batches {
		size += b.size
	}
	return size
}
