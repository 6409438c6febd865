package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// insist sets aside what a full disk refused of the user's own, and what was issued behind it and fails too, to be tried once more:
// without others' operations and, if it was alone already and no cache is left, in place of some on which nobody rests. It tells
// whether there is any.
func (j *Journal) insist(c commit, at int) (any bool) {
	d := &j.disk
	behind := d.flying[at:]
	for _, x := range append([]commit{c}, behind...) {
		if p := x.own; p != nil && !p.failed {
			d.aside, d.evicts, any = append(d.aside, p), len(c.entries) == 0 && len(j.caches.sizes) == 0, true
		}
	}
	for i := range behind {
		behind[i].own = nil
	}
	return any
}

// resume makes room, and issues what was set aside. No commit must be left that is about to fail, for that would abort these. It gives
// the requests for which there is no hope.
func (j *Journal) resume(out *step.Effects) (failed []uint64) {
	d := &j.disk
	evicts := d.evicts && len(d.aside) > 0
	d.failing, d.evicts = false, false
	var gone []string
	if evicts {
		need, hope := len(markRecord)+8, false // which may go along
		for _, p := range d.aside {
			need += keyBytes + len(p.op.Bytes)
		}
		if gone, hope = j.evict(need, out); !hope {
			return d.abandon()
		}
	}
	for _, p := range d.aside {
		d.issue(commit{own: p, evicts: evicts}, gone, true, out)
		gone = nil
	}
	d.aside = nil
	return nil
}

// abandon gives up what was set aside, and gives its requests.
func (d *disk) abandon() (requests []uint64) {
	for _, p := range d.aside {
		requests = p.fail(requests)
	}
	d.aside = nil
	return requests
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
	for i, soft := range d.soft {
		d.soft[i] = slices.DeleteFunc(soft, func(e *Entry) bool { return e.saved == unsaved })
	}
	return gone, any
}
