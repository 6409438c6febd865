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

// A cache is what can be made or fetched again (NODE-4): key "cache/" and its name, value its bytes and then SHA-256 of the key, a zero
// and the bytes. When the disk is full all caches give way, before any operation does, and that life writes no more of them.
//
// The journal's own is "verified": SHA-256 of each pack of which a former life verified all signatures. These are most of
// what it costs to open a tab. Whoever can forge it can read the device key beside it.
const (
	cachePrefix   = "cache/"
	verifiedCache = "verified"
)

type checksum = [sha256.Size]byte

// caches are those of one disk.
type caches struct {
	found map[string][]byte // at boot, by key, until they are asked for
	sizes map[string]int    // of the records that may be on the disk, by key
	full  bool              // the disk was, in this life

	verified   []byte // checksums of the packs that this life found whole, or made
	unverified int    // operations in those of them that the cache did not name
}

// find takes in the caches among the records of a disk.
func (c *caches) find(records []step.Record) {
	c.found, c.sizes = map[string][]byte{}, map[string]int{}
	for _, r := range records {
		if strings.HasPrefix(r.Key, cachePrefix) {
			c.found[r.Key], c.sizes[r.Key] = r.Value, len(r.Key)+len(r.Value)
		}
	}
}

// Cached gives what a former life kept under a name, once; nil if nothing, or if it is damaged. It must not be altered.
func (j *Journal) Cached(name string, out *step.Effects) []byte {
	key := cachePrefix + name
	record, ok := j.caches.found[key]
	if !ok {
		return nil
	}
	delete(j.caches.found, key)
	n := max(0, len(record)-sha256.Size)
	if !bytes.Equal(record[n:], seal(key, record[:n], out)) {
		out.Note(step.NoteCache).Text = step.CacheDamaged
		return nil
	}
	return record[:n:n]
}

// Cache keeps bytes for later lives, if there is room, in the place of those that had the name.
func (j *Journal) Cache(name string, value []byte, out *step.Effects) {
	if j.caches.full {
		return
	}
	key := cachePrefix + name
	record := slices.Concat(value, seal(key, value, out))
	j.caches.sizes[key] = len(key) + len(record)
	j.disk.commit(commit{}, false, []step.Record{{Key: key, Value: record}}, nil, out)
}

func seal(key string, value []byte, out *step.Effects) []byte {
	out.Cost += op.HashCost(len(value))
	h := sha256.New()
	h.Write(append([]byte(key), 0))
	h.Write(value)
	return h.Sum(nil)
}

// shed has all caches deleted, if the disk was full and any are left.
func (j *Journal) shed(out *step.Effects) {
	c, d := &j.caches, &j.disk
	if c.full && len(c.sizes) > 0 && !slices.ContainsFunc(d.flying, func(c commit) bool { return c.sheds }) {
		d.commit(commit{sheds: true}, false, nil, slices.Sorted(maps.Keys(c.sizes)), out)
	}
}

// vouch remembers a pack of so many operations, which all verify.
func (c *caches) vouch(pack checksum, ops int, cached bool) {
	if c.verified = append(c.verified, pack[:]...); !cached {
		c.unverified += ops
	}
}

// Unverified tells whether the next life would verify a packful of operations or more in vain, unless KeepVerified is called.
func (j *Journal) Unverified() bool { return j.caches.unverified >= packOps }

// KeepVerified caches which packs were verified.
func (j *Journal) KeepVerified(out *step.Effects) {
	j.Cache(verifiedCache, j.caches.verified, out)
	j.caches.unverified = 0
}

// verifiedBefore reads what KeepVerified wrote.
func (j *Journal) verifiedBefore(out *step.Effects) map[checksum]bool {
	sums := map[checksum]bool{}
	for all := j.Cached(verifiedCache, out); len(all) >= sha256.Size; all = all[sha256.Size:] {
		sums[checksum(all)] = true
	}
	if len(sums) > 0 {
		out.Note(step.NoteCache).Text = step.CacheVerified
	}
	return sums
}

// Usage is what a node takes of its quota, in bytes of keys and values.
type Usage struct {
	Journal int  // the records of the admitted operations of one space
	Caches  int  // of all spaces
	Full    bool // something did not fit since the tab opened, if only a cache
}

// Usage costs a pass over the log.
func (j *Journal) Usage(l *Log) Usage {
	u, seen := Usage{Full: j.caches.full}, map[uint32]bool{}
	for _, key := range slices.Sorted(maps.Keys(j.caches.sizes)) {
		u.Caches += j.caches.sizes[key]
	}
	for i := range uint32(l.Count()) {
		e := l.Entry(i)
		switch place := e.record / 2; {
		case place == 0 || e.saved == unsaved || seen[place]:
		case j.disk.packs[place] > 0:
			u.Journal += keyBytes + j.disk.packs[place]
			seen[place] = true
		default:
			u.Journal += keyBytes + len(e.Op.Bytes)
		}
	}
	return u
}
