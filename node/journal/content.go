package journal

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// AdmitsContent reports whether the budget has room for some bytes of files, which cannot be evicted. The user's own may
// fill the budget, and those that the node keeps for others may fill it to fillMark. Caches do not count, and are deleted
// if they are in the way.
func (j *Journal) AdmitsContent(size int, own bool, out *step.Effects) bool {
	b := &j.budget
	if !b.known() {
		return true
	}
	limit := b.mark(budgetMark)
	if !own {
		limit = b.mark(fillMark)
	}
	var cached int64
	for _, key := range slices.Sorted(maps.Keys(j.caches.sizes)) {
		cached += int64(j.caches.sizes[key])
	}
	needed := b.live + b.unconfirmed(out) + int64(size)
	if needed-cached > limit {
		return false
	}
	if needed > limit && !j.droppingCaches() {
		j.deleteCaches(out)
	}
	return own || int64(size) <= b.sharedRoom(out)
}

// ShortOfRoom reports whether the node's records exceed its budget, or the disk has been full since boot.
func (j *Journal) ShortOfRoom() bool {
	b := &j.budget
	return j.caches.full || b.known() && b.live > b.mark(budgetMark)
}

// WriteContent commits records of files, and returns the commit's id. As with WriteHints, the local writes that its failure
// aborts are retried.
func (j *Journal) WriteContent(put []step.Record, deletes []string, strict bool, out *step.Effects) (id uint64) {
	j.disk.commit(commit{hint: true}, strict, put, deletes, out)
	return commitTag | j.disk.commits
}
