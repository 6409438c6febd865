package content

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A copy that was only fetched is one of the journal's caches, so it is the first to go when the disk fills up. It is named
// like the record of a head, and holds the ciphertext.
const cachePrefix = "cache/"

// restoreCaches takes note of the copies on a disk. It drops those of operations that the node no longer has.
func (s *Store) restoreCaches(disk []step.Record) {
	j := s.Host.Journal()
	for _, r := range disk {
		name, isCopy := strings.CutPrefix(r.Key, cachePrefix+recordPrefix)
		if !isCopy {
			continue
		}
		opName, _, isBatch := strings.Cut(name, "/")
		id, _ := parseID(opName)
		var it *item
		for _, log := range j.Logs() {
			_, has := log.Get(id)
			if has {
				it = s.open(log, id)
			}
		}
		if it == nil || it.Pins != 0 {
			j.DropCache(recordPrefix+name, s.Host.Effects())
			continue
		}
		size := max(len(r.Value)-sha256.Size, 1)
		if isBatch {
			it.batches = append(it.batches, batch{name: recordPrefix + name, size: size})
			continue
		}
		it.cached = true
		it.unreadCache = size
	}
	s.trimCache() // a download that a reload has interrupted never did
}

// load prepares an item for reading through a reference: it reads its cache, and verifies what came from the disk.
func (s *Store) load(it *item, ref Ref) {
	out := s.Host.Effects()
	s.uses++
	it.usedAt = s.uses
	it.expect(ref.Hash, ref.Size)
	if it.unreadCache > 0 {
		it.unreadCache = 0
		s.readCache(it, s.Host.Journal().Cached(headKey(it.op), out))
	}
	s.readBatches(it)
	it.verify(out)
}

func (s *Store) readCache(it *item, ciphertext []byte) {
	if it.held > 0 || len(ciphertext) != it.Claim.size() {
		return
	}
	s.Host.Effects().Cost += op.HashCost(len(ciphertext))
	b := split(ciphertext)
	if it.Claim.Hash == (digest{}) {
		it.Claim.Hash = sha256.Sum256(b.list)
	}
	if it.isList(b.list) {
		it.blocks = b
	}
}

// writeCache stores a complete copy for later boots, if the budget has room.
func (s *Store) writeCache(it *item) {
	if s.persistent() && it.Pins == 0 {
		it.cached = true
		s.Host.Journal().Cache(headKey(it.op), bytes.Join(it.chunks, nil), s.Host.Effects())
	}
}

func (s *Store) dropCache(it *item) {
	s.dropBatches(it)
	if it.cached {
		it.cached = false
		it.unreadCache = 0
		s.Host.Journal().DropCache(headKey(it.op), s.Host.Effects())
	}
}

// trimCache drops the least recently used copies beyond the quota. A partial copy counts with its full size.
func (s *Store) trimCache() {
	copies := slices.DeleteFunc(slices.Clone(s.all), func(it *item) bool {
		return it.Pins != 0 || it.download != nil || it.held == 0 && !it.cached && len(it.batches) == 0
	})
	slices.SortStableFunc(copies, func(a, b *item) int { return cmp.Compare(b.usedAt, a.usedAt) })
	total := 0
	for _, it := range copies {
		total += max(it.weight(), it.unreadCache, it.batchBytes())
		if total > s.Limits.cache() {
			it.blocks = blocks{}
			s.dropCache(it)
		}
	}
}
