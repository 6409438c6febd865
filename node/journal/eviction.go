package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// insist tries once more what a full disk refused of the user's own, and what was issued behind it and fails too: without others'
// operations and, if it was alone already and no cache is left, in place of some on which nobody rests. It tells whether
// there is any hope.
func (j *Journal) insist(c commit, at int, out *step.Effects) bool {
	behind := j.disk.flying[at:]
	var own []*pending
	need := len(markRecord) + 8 // which may go along
	for _, c := range append([]commit{c}, behind...) {
		if p := c.own; p != nil && !p.failed {
			own = append(own, p)
			need += keyBytes + len(p.op.Bytes)
		}
	}
	if len(own) == 0 {
		return false
	}
	var gone []string
	evicts := len(c.entries) == 0 && len(j.caches.sizes) == 0
	if evicts {
		var hope bool
		if gone, hope = j.evict(need, out); !hope {
			return false
		}
	}
	for i := range behind {
		behind[i].own = nil
	}
	for _, p := range own {
		j.disk.issue(commit{own: p, evicts: evicts}, gone, true, out)
		gone = nil
	}
	return true
}

// evict gives up so many bytes of records on which nobody rests, or all, the newest first. It names them, but for packs, which every
// transaction names until one is done, and tells whether there were any.
func (j *Journal) evict(need int, out *step.Effects) (gone []string, any bool) {
	d := &j.disk
	flying := map[*Entry]bool{}
	for _, c := range d.flying {
		for _, x := range c.entries {
			flying[x.entry] = true
		}
	}
	left := make([]int, len(j.logs)) // entries of each log that were not looked at
	for i, l := range j.logs {
		left[i] = len(l.Entries)
	}
	for need > 0 {
		var newest late
		from := 0
		for i, l := range j.logs {
			for ; left[i] > 0; left[i]-- {
				if e := l.Entries[left[i]-1]; e.record > 1 && e.record&1 == 0 && e.saved != unsaved && !flying[e] {
					if newest.entry == nil || e.record > newest.entry.record {
						newest, from = late{log: l, entry: e}, i
					}
					break
				}
			}
		}
		e := newest.entry
		if e == nil {
			break
		}
		left[from]--
		key, size, held := recordKey(newest.log.ID, e.record), d.packs[e.record/2], []late{newest}
		if size > 0 {
			d.given, held = append(d.given, key), d.unpack(newest.log, e.record)
		} else {
			gone, size = append(gone, key), len(e.Op.Bytes)
		}
		need, any = need-len(key)-size, true
		for _, x := range held {
			x.entry.saved = unsaved
			out.Note(step.NoteEvicted).Op = x.entry.Op.ID
		}
		d.todo = append(d.todo, held...)
	}
	d.soft = slices.DeleteFunc(d.soft, func(x late) bool { return x.entry.saved == unsaved })
	return gone, any
}
