package journal

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Undurable are the own operations that a former life saved and may not have found receipts for, in the order in which it saved
// them. A strict commit is on its way then: what a former life left may not survive power loss, and must not be called durable
// before it does.
func (j *Journal) Undurable(out *step.Effects) (own []*Entry) {
	d := &j.disk
	device := op.KeyOf(j.signer.Device())
	for _, e := range slices.Concat(d.soft[:]...) {
		if e.Op.Device == device && e.record/2 > d.mark {
			own = append(own, e)
		}
	}
	if len(own) > 0 {
		slices.SortFunc(own, func(a, b *Entry) int { return int(a.record) - int(b.record) })
		d.issue(commit{}, nil, true, out)
	}
	return own
}

// Regained picks the operations of this device out of what a peer's bytes set free: a former life wrote them, and they, or what they
// follow, were lost here. They may lack receipts, and a strict commit of them is on its way.
func (j *Journal) Regained(l *Log, fresh []*Entry, out *step.Effects) (own []*Entry) {
	device := op.KeyOf(j.signer.Device())
	for _, e := range fresh {
		if e.Op.Device == device {
			j.Secure(l, e)
			own = append(own, e)
		}
	}
	if len(own) > 0 {
		j.Flush(true, out)
	}
	return own
}

// Early are the operations of this device that a former life left on the disk without all that they follow: the disk had refused that,
// or damaged it.
func (j *Journal) Early() []*op.Operation { return j.disk.early }

// recover reads the disk back: all whole operations are offered, causes first.
func (j *Journal) recover(records []step.Record, out *step.Effects) {
	d, device := &j.disk, op.KeyOf(j.signer.Device())
	d.packs = map[uint32]int{}
	j.caches.find(records)
	verified := j.verifiedBefore(out)
	s := shelf{at: make(map[op.ID]int, len(records))}
	var bad, put []step.Record
	var gone []string
	kept := 0
	for _, r := range records {
		if r.Key == markRecord && len(r.Value) == 8 {
			if m := binary.BigEndian.Uint64(r.Value); m == twice(uint32(m)) { // else all are asked for again
				d.marked = uint32(m)
			}
		}
		key, isBad := strings.CutPrefix(r.Key, badPrefix)
		rest, isOp := strings.CutPrefix(key, recordPrefix)
		if !isOp {
			continue
		}
		number, ok := numberOf(rest)
		if ok {
			d.record = max(d.record, number/2)
		}
		if isBad {
			if kept++; kept > maxBad/2 {
				gone = append(gone, r.Key)
			}
			continue
		}
		var ops []*op.Operation
		if ok {
			ops, ok = j.read(r.Value, rest[:8], verified, out)
		}
		if !ok {
			bad = append(bad, r)
		}
		if len(ops) == 0 {
			continue
		}
		l := j.Log(ops[0].Space)
		if l == nil { // of a space that this node no longer holds
			continue
		}
		if !ok { // what is whole of a pack stays
			r.Value = j.Pack(ops, out)
			put = append(put, r)
		}
		if op.IsPack(r.Value) {
			d.packs[number/2] = len(r.Value)
		}
		for _, o := range ops {
			if o.Space == l.ID && !l.Has(o) {
				s.add(stored{o, l, number})
			}
		}
	}
	for i, r := range bad {
		if !slices.ContainsFunc(put, func(p step.Record) bool { return p.Key == r.Key }) {
			gone = append(gone, r.Key)
		}
		if i < maxBad/2 {
			put = append(put, step.Record{Key: badPrefix + r.Key, Value: r.Value})
		}
	}
	d.mark = min(d.marked, d.record) // places above are not used yet, whatever a damaged record says
	j.compact(&s, put, gone, out)
	slices.SortStableFunc(s.found, func(a, b stored) int { return cmp.Compare(a.op.Clock, b.op.Clock) })
	for _, x := range s.found {
		x.log.places[x.op.ID] = x.record
	}
	for _, x := range s.found {
		if j.offer(x.log, x.op, 0, out); x.op.Device == device {
			d.early = append(d.early, x.op)
		}
	}
	for _, l := range j.logs {
		if len(l.places) == 0 {
			l.places = map[op.ID]uint32{} // a map never shrinks
		}
	}
	d.early = slices.DeleteFunc(d.early, func(o *op.Operation) bool { return !j.Log(o.Space).Waiting(o.ID) })
	if d.damaged = len(bad); len(s.found)+len(bad) == 0 {
		return
	}
	n := out.Note(step.NoteRecovered)
	if n.N = int64(len(s.found)); len(bad) > 0 {
		n.Text = fmt.Sprintf("%d damaged, the first %q", len(bad), bad[0].Key)
	}
}

// read opens the operations of a record, of a space with these first digits. It is not ok if any is damaged.
func (j *Journal) read(value []byte, space string, verified map[checksum]bool, out *step.Effects) (ops []*op.Operation, ok bool) {
	var sum checksum
	if op.IsPack(value) {
		sum = sha256.Sum256(value)
	}
	open, cost := j.store.Open, op.CostRecover+op.CostVerify
	if verified[sum] {
		open, cost = j.store.Reopen, op.CostRecover
	}
	loose, damaged := op.Loose([][]byte{value})
	for _, b := range loose {
		out.Cost += cost + op.HashCost(len(b))
		if o, err := open(b); err == nil && hex.EncodeToString(o.Space[:4]) == space {
			ops = append(ops, o)
		}
	}
	if ok = damaged == 0 && len(ops) == len(loose); ok && op.IsPack(value) {
		j.caches.vouch(sum, len(ops), verified[sum])
	}
	return ops, ok
}

// twice is a mark and its complement, so that a damaged one is seen: no signature guards it.
func twice(mark uint32) uint64 { return uint64(^mark)<<32 | uint64(mark) }

// numberOf reads what follows "op/" in a key.
func numberOf(rest string) (number uint32, ok bool) {
	if len(rest) != 8+1+10 || rest[8] != '/' {
		return 0, false
	}
	n, err := strconv.ParseUint(rest[9:], 10, 32)
	return uint32(n), err == nil && n > 1 && n < 1<<31
}
