package journal

import (
	"bytes"
	"crypto/sha256"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A cache is a record that can be recomputed or downloaded again (NODE-4). Its key is "cache/" and its name. Its value
// is the data, followed by the SHA-256 of the key, a zero byte and the data. When the disk is full, all caches are
// deleted before any operation is evicted, and none is written until the next boot.
//
// The journal's own cache is "verified": the SHA-256 of each pack whose signatures an earlier boot verified.
// Verification is most of the cost of opening a tab. An attacker who can forge this cache can also read the device key
// next to it.
const (
	cachePrefix   = "cache/"
	verifiedCache = "verified"
)

type checksum = [sha256.Size]byte

// caches tracks the caches on one disk.
type caches struct {
	found map[string][]byte // records found at boot, by key, until Cached returns them
	sizes map[string]int    // sizes of the records that may be on disk, by key
	full  bool              // the disk has been full since boot

	verified   []byte // checksums of the packs that this boot found intact or created
	unverified int    // operations in those packs that the "verified" cache does not cover
}

// load picks out the caches among a page of records.
func (c *caches) load(records []step.Record) {
	for _, r := range records {
		if strings.HasPrefix(r.Key, cachePrefix) {
			c.found[r.Key], c.sizes[r.Key] = r.Value, len(r.Key)+len(r.Value)
		}
	}
}

// Cached returns the data that an earlier boot cached under a name, or nil if it is absent or damaged. It returns each
// cache only once. The result must not be modified.
func (j *Journal) Cached(name string, out *step.Effects) []byte {
	key := cachePrefix + name
	record, ok := j.caches.found[key]
	if !ok {
		return nil
	}
	delete(j.caches.found, key)
	n := max(0, len(record)-sha256.Size)
	if !bytes.Equal(record[n:], cacheChecksum(key, record[:n], out)) {
		out.Note(step.NoteCache).Text = step.CacheDamaged
		return nil
	}
	return record[:n:n]
}

// Cache stores data for later boots if there is room, replacing any cache of the same name.
func (j *Journal) Cache(name string, value []byte, out *step.Effects) {
	if j.caches.full {
		return
	}
	key := cachePrefix + name
	if !j.budget.admitsCache(len(key)+len(value)+sha256.Size, out) {
		return
	}
	record := slices.Concat(value, cacheChecksum(key, value, out))
	j.putCaches([]step.Record{{Key: key, Value: record}}, out)
}

// CacheBlocks is Cache for several values that their reader verifies by their hashes, under the names in their keys. They get no
// checksum, so the disk shares their memory. The reader finds them among the records of a boot, and not through Cached. It reports
// whether there was room.
func (j *Journal) CacheBlocks(blocks []step.Record, out *step.Effects) bool {
	records := make([]step.Record, len(blocks))
	size := 0
	for i, b := range blocks {
		records[i] = step.Record{Key: cachePrefix + b.Key, Value: b.Value}
		size += len(records[i].Key) + len(b.Value)
	}
	if j.caches.full || !j.budget.admitsCache(size, out) {
		return false
	}
	j.putCaches(records, out)
	return true
}

func (j *Journal) putCaches(records []step.Record, out *step.Effects) {
	isPut := map[string]bool{}
	for _, r := range records {
		j.caches.sizes[r.Key] = len(r.Key) + len(r.Value)
		isPut[r.Key] = true
	}
	for i := range j.disk.inFlight { // the new records will outlive these deletions
		c := &j.disk.inFlight[i]
		c.dropsCache = slices.DeleteFunc(c.dropsCache, func(key string) bool { return isPut[key] })
	}
	j.disk.commit(commit{}, false, records, nil, out)
}

// DropCache deletes the cache of a name, if there is one.
func (j *Journal) DropCache(name string, out *step.Effects) { j.DropCaches([]string{name}, out) }

// DropCaches is DropCache for many names, in one commit.
func (j *Journal) DropCaches(names []string, out *step.Effects) {
	var keys []string
	for _, name := range names {
		key := cachePrefix + name
		delete(j.caches.found, key)
		if j.caches.sizes[key] > 0 {
			keys = append(keys, key)
		}
	}
	if len(keys) > 0 {
		j.disk.commit(commit{hint: true, dropsCache: slices.Clone(keys)}, false, nil, keys, out)
	}
}

func cacheChecksum(key string, value []byte, out *step.Effects) []byte {
	out.Cost += op.HashCost(len(value))
	h := sha256.New()
	h.Write(append([]byte(key), 0))
	h.Write(value)
	return h.Sum(nil)
}

// dropCaches deletes all remaining caches if the disk has been full.
func (j *Journal) dropCaches(out *step.Effects) {
	if c := &j.caches; c.full && len(c.sizes) > 0 && !j.droppingCaches() {
		j.deleteCaches(out)
	}
}

func (j *Journal) droppingCaches() bool {
	return slices.ContainsFunc(j.disk.inFlight, func(c commit) bool { return c.dropsCaches })
}

func (j *Journal) deleteCaches(out *step.Effects) {
	j.disk.commit(commit{dropsCaches: true}, false, nil, slices.Sorted(maps.Keys(j.caches.sizes)), out)
}

// markVerified records a pack of ops operations whose signatures are all valid.
func (c *caches) markVerified(pack checksum, ops int, cached bool) {
	if c.verified = append(c.verified, pack[:]...); !cached {
		c.unverified += ops
	}
}

// Unverified reports whether the next boot would needlessly verify at least a full pack of operations unless
// KeepVerified is called.
func (j *Journal) Unverified() bool { return j.caches.unverified >= packOps }

// KeepVerified writes the cache of verified packs.
func (j *Journal) KeepVerified(out *step.Effects) {
	j.Cache(verifiedCache, j.caches.verified, out)
	j.caches.unverified = 0
}

// loadVerified reads the cache that KeepVerified wrote.
func (j *Journal) loadVerified(out *step.Effects) map[checksum]bool {
	sums := map[checksum]bool{}
	for all := j.Cached(verifiedCache, out); len(all) >= sha256.Size; all = all[sha256.Size:] {
		sums[checksum(all)] = true
	}
	if len(sums) > 0 {
		out.Note(step.NoteCache).Text = step.CacheVerified
	}
	return sums
}

// Usage is a node's use of its storage quota, in bytes of keys and values.
type Usage struct {
	Journal int  // records of the admitted operations of one space
	Caches  int  // caches of all spaces
	Full    bool // some write, if only of a cache, has exceeded the quota since boot
}

// Usage returns the storage use for a log. It scans the whole log.
func (j *Journal) Usage(l *Log) Usage {
	u, seen := Usage{Full: j.caches.full}, map[uint32]bool{}
	for _, key := range slices.Sorted(maps.Keys(j.caches.sizes)) {
		u.Caches += j.caches.sizes[key]
	}
	for i := range uint32(l.Count()) {
		e := l.Entry(i)
		switch slot := e.record / 2; {
		case slot == 0 || e.persistence == unsaved || seen[slot]:
		case j.disk.packs[slot] > 0:
			u.Journal += j.disk.storedBytes(l.ID, e.record, j.disk.packs[slot])
			seen[slot] = true
		default:
			u.Journal += j.disk.storedBytes(l.ID, e.record, len(e.Op.Bytes))
		}
	}
	return u
}
