package journal

import (
	"cmp"
	"crypto/sha256"
	"iter"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// When a tab opens, it puts what its former lives left in many records into packs of about a third of the bytes. Nothing is left out,
// however long ago it was overwritten: a late revocation or a proof of equivocation can make any operation void, and then what it had
// replaced counts again.
//
// Within one life packs do not change. Operations on which somebody rests have packs of their own; the others may give way on a full
// disk, a pack as a whole. What is written once more, as others come to rest on it, gets a record apart, and the next life no longer
// counts it to the pack. A pack that has lost half of what it may hold is packed again, and a record that nothing counts to is dropped.
// A wrong bit can cost all that follows in a pack, which comes again from others.
const (
	packOps     = 256       // in one pack
	packBytes   = 128 << 10 // of them, as they were signed; one operation alone may be longer
	packRecords = 16        // to begin with: fewer stay as they are
)

// stored is an operation on the disk, and the number of its record.
type stored struct {
	op     *op.Operation
	log    *Log
	record uint32
}

// moved is an operation that a pack takes in, and the number of that.
type moved struct {
	stored
	pack uint32
}

// shelf is what a life finds on the disk.
type shelf struct {
	found  []stored
	at     map[op.ID]int // in found
	spares []stored      // what is in a second record
}

// add takes an operation in. Of its records the one counts on which somebody rests.
func (s *shelf) add(x stored) {
	i, known := s.at[x.op.ID]
	if !known {
		s.at[x.op.ID] = len(s.found)
		s.found = append(s.found, x)
		return
	}
	if y := &s.found[i]; x.record&1 > y.record&1 {
		*y, x = x, *y
	}
	s.spares = append(s.spares, x)
}

// packfuls cuts operations into lists for one pack each.
func packfuls(ops []*op.Operation) iter.Seq[[]*op.Operation] {
	return func(yield func([]*op.Operation) bool) {
		for len(ops) > 0 {
			n, size := 1, len(ops[0].Bytes)
			for ; n < min(len(ops), packOps) && size+len(ops[n].Bytes) <= packBytes; n++ {
				size += len(ops[n].Bytes)
			}
			if !yield(ops[:n]) {
				return
			}
			ops = ops[n:]
		}
	}
}

// compact packs what is in many records, of one space at a time, and what nobody rests on apart, and drops records that no longer
// count. The user's own operations that may not be durable stay where they are, for their numbers tell. What else is to be put and
// gone goes along: a full disk has room for it then.
func (j *Journal) compact(s *shelf, put []step.Record, gone []string, out *step.Effects) {
	d, device := &j.disk, op.KeyOf(j.signer.Device())
	held, size, fixed := map[uint32]int{}, map[uint32]int{}, map[uint32]bool{}
	for _, x := range s.found {
		held[x.record]++
		size[x.record] += len(x.op.Bytes)
		fixed[x.record] = fixed[x.record] || x.op.Device == device && x.record/2 > d.mark
	}
	c := commit{packs: maps.Clone(d.packs)}
	stale := func(l *Log, record uint32) (key string) {
		key = recordKey(l.ID, record)
		put = slices.DeleteFunc(put, func(r step.Record) bool { return r.Key == key })
		return key
	}
	drop := func(l *Log, record uint32) {
		delete(d.packs, record/2)
		gone = append(gone, stale(l, record))
	}
	for _, x := range s.spares {
		if held[x.record] == 0 {
			held[x.record] = 1
			drop(x.log, x.record)
		}
	}
	slices.SortFunc(s.found, func(a, b stored) int {
		if a.log != b.log {
			return a.log.ID.Compare(b.log.ID)
		}
		if c := cmp.Or(cmp.Compare(a.record&1, b.record&1), cmp.Compare(a.op.Clock, b.op.Clock)); c != 0 {
			return c
		}
		return a.op.ID.Compare(b.op.ID)
	})
	for rest := s.found; len(rest) > 0; {
		l, parity := rest[0].log, rest[0].record&1
		n := slices.IndexFunc(rest, func(x stored) bool { return x.log != l || x.record&1 != parity })
		if n < 0 {
			n = len(rest)
		}
		var loose []*stored
		var ops []*op.Operation
		var records []uint32
		for i := range rest[:n] {
			if x := &rest[i]; !fixed[x.record] && (d.packs[x.record/2] == 0 || held[x.record] < packOps/2 && size[x.record] < packBytes/2) {
				loose, ops, records = append(loose, x), append(ops, x.op), append(records, x.record)
			}
		}
		rest = rest[n:]
		slices.Sort(records)
		records = slices.Compact(records)
		lists := slices.Collect(packfuls(ops))
		if len(records) < max(d.few, 2*len(lists)) { // few, or long ones, which packs do not make shorter
			continue
		}
		for _, r := range records[len(lists):] {
			drop(l, r)
		}
		for i, list := range lists {
			record := records[i] // the least, or what is durable would count as younger than it is
			for _, x := range loose[:len(list)] {
				c.moved = append(c.moved, moved{*x, record})
				x.record = record
			}
			loose = loose[len(list):]
			b := j.Pack(list, out)
			d.packs[record/2] = len(b)
			j.caches.vouch(sha256.Sum256(b), len(list), false)
			key := stale(l, record)
			put = append(put, step.Record{Key: key, Value: b})
		}
	}
	if len(put)+len(gone) > 0 {
		d.commit(c, false, put, gone, out)
	}
}

// restore says that the disk refused to compact: all is where it was.
func (d *disk) restore(c *commit) {
	if c.packs == nil {
		return
	}
	for _, x := range c.moved {
		if e, ok := x.log.Get(x.op.ID); ok && e.record/2 == x.pack/2 {
			e.record = x.record | e.record&1
		} else if !ok {
			x.log.places[x.op.ID] = x.record
		}
	}
	d.packs, c.packs = c.packs, nil
}

// unpack gives up a pack on which nobody rests, and gives the entries that it held.
func (d *disk) unpack(l *Log, record uint32) (held []late) {
	delete(d.packs, record/2)
	for _, e := range l.Entries {
		if e.record == record {
			e.saved, e.record = unsaved, 0
			held = append(held, late{log: l, entry: e})
		}
	}
	maps.DeleteFunc(l.places, func(_ op.ID, at uint32) bool { return at == record })
	return held
}
