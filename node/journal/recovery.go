package journal

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Undurable returns the local operations from earlier boots that may lack receipts, in the order saved. If there are
// any, it issues a strict commit: recovered records may not survive power loss yet, and must not be reported as durable
// until they do.
func (j *Journal) Undurable(out *step.Effects) (own []*Entry) {
	d := &j.disk
	device := op.KeyOf(j.signer.Device())
	own = j.storeReclaimed(out)
	for _, e := range slices.Concat(d.unsynced[:]...) {
		if j.ownsDevice(e.Op.Device, device) && e.record/2 > d.durableMark && !d.foundDurable(e) {
			own = append(own, e)
		}
	}
	if len(own) > 0 {
		slices.SortFunc(own, func(a, b *Entry) int { return int(a.record) - int(b.record) })
		d.issue(commit{}, nil, true, out)
	}
	return own
}

// Regained returns this device's operations among entries that were just admitted from a peer. An earlier boot wrote
// them, and they or their ancestors were lost here. They may lack receipts, so Regained pins them and commits them
// strictly.
func (j *Journal) Regained(l *Log, fresh []*Entry, out *step.Effects) (own []*Entry) {
	device := op.KeyOf(j.signer.Device())
	for _, e := range fresh {
		if j.ownsDevice(e.Op.Device, device) {
			j.Secure(l, e)
			own = append(own, e)
		}
	}
	if len(own) > 0 {
		j.Flush(true, out)
	}
	return own
}

// Early returns this device's operations that were found on disk with ancestors missing, because the disk had rejected
// or damaged those.
func (j *Journal) Early() []*op.Operation { return j.disk.orphans }

// recovery is the state of a boot, which has three stages: Scan for each page of the disk, Settle, and Advance until it
// is done.
type recovery struct {
	diskScan
	previous    uint32            // number of the last record read
	verified    map[checksum]bool // packs that an earlier boot verified
	bad         []step.Record     // damaged records
	quarantined int               // damaged records that earlier boots set aside
	intact      []intactRecord    // the others that they set aside
	held        map[uint32]bool   // records that disk format 2 keeps out of the compaction

	// The commit that repairs and compacts the disk.
	compaction *commit // nil once it is issued
	put        []step.Record
	deletes    []string
	packs      []plannedPack // still to be encoded and added to put

	offered int // operations of found
}

// Scan decodes and verifies one page of the disk at boot. Pages must come in the order of their keys. It commits nothing,
// and does not need the device key.
func (j *Journal) Scan(records []step.Record, out *step.Effects) {
	d, s := &j.disk, j.recovery
	if s == nil {
		s = &recovery{diskScan: diskScan{index: make(map[op.ID]int, len(records))}, verified: map[checksum]bool{}}
		j.recovery, d.packs = s, map[uint32]int{}
		j.caches.found, j.caches.sizes = map[string][]byte{}, map[string]int{}
	}
	j.caches.load(records)
	maps.Copy(s.verified, j.loadVerified(out)) // its key sorts before those of the packs
	records = d.readPage(records)
	j.preload(records)
	for _, r := range records {
		if r.Key == markKey && len(r.Value) == 8 {
			if m := binary.BigEndian.Uint64(r.Value); m == encodeMark(uint32(m)) { // otherwise all receipts are requested again
				d.writtenMark = uint32(m)
			}
		}
		key, isBad := strings.CutPrefix(r.Key, badPrefix)
		rest, isOp := strings.CutPrefix(key, recordPrefix)
		if !isOp {
			continue
		}
		number, ok := parseRecordNumber(rest)
		if ok {
			d.lastSlot = max(d.lastSlot, number/2)
		}
		if isBad {
			j.scanQuarantined(r, rest, out)
			continue
		}
		var ops []*op.Operation
		if ok {
			ops, ok = j.read(r.Value, rest[:8], s.verified, out)
		}
		if !ok {
			s.bad = append(s.bad, r)
		}
		if len(ops) == 0 {
			continue
		}
		l := j.Log(ops[0].Space)
		if l == nil { // this node no longer replicates the space
			continue
		}
		if !ok { // keep the intact part of a damaged pack
			r.Value = j.Pack(ops, out)
			s.put = append(s.put, r)
		}
		if op.IsPack(r.Value) {
			d.packs[number/2] = len(r.Value)
		}
		if number == s.previous^1 { // the two records of a slot have adjacent keys
			d.sharedSlots = append(d.sharedSlots, number/2)
		}
		s.previous = number
		for _, o := range ops {
			if o.Space == l.ID && o.ID != l.Genesis {
				s.add(stored{o, l, number})
			}
		}
	}
}

// preload announces a page's single operations to the store. read announces those of each pack.
func (j *Journal) preload(records []step.Record) {
	if !j.store.Preloads() {
		return
	}
	var single [][]byte
	for _, r := range records {
		if strings.HasPrefix(r.Key, recordPrefix) && !op.IsPack(r.Value) {
			single = append(single, r.Value)
		}
	}
	j.store.Preload(single)
}

// Settle follows the last Scan. It admits the genesis operations, and plans the commit that sets damaged records aside
// and compacts the others.
func (j *Journal) Settle(entropy [32]byte, out *step.Effects) {
	d, s := &j.disk, j.recovery
	j.admitted = j.admitted[:0]
	j.seedFrom(entropy)
	for _, l := range j.logs {
		j.offer(l, l.genesis, 0, out)
	}
	for i, r := range s.bad {
		if !slices.ContainsFunc(s.put, func(p step.Record) bool { return p.Key == r.Key }) {
			s.deletes = append(s.deletes, r.Key)
		}
		if i < s.quarantineRoom() {
			s.put = append(s.put, step.Record{Key: badPrefix + r.Key, Value: r.Value})
			d.scrub.damaged = append(d.scrub.damaged, badPrefix+r.Key)
		}
	}
	d.scrub.addDuplicates(&s.diskScan)
	d.settleLayout(s, entropy)
	d.durableMark = min(d.writtenMark, d.lastSlot) // higher slots are unused, whatever a damaged record claims
	j.planCompaction(s)
	d.reclaim(s)
	slices.SortStableFunc(s.found, func(a, b stored) int { return cmp.Compare(a.op.Clock, b.op.Clock) })
}

// Advance continues a boot after Settle: it packs or admits about limit operations. When it is done, it returns all
// admitted entries, parents first.
func (j *Journal) Advance(limit int, out *step.Effects) (entries []*Entry, done bool) {
	d, s, device := &j.disk, j.recovery, op.KeyOf(j.signer.Device())
	if limit = j.compact(s, limit, out); limit <= 0 {
		return nil, false
	}
	slice := s.found[s.offered:]
	slice = slice[:min(limit, len(slice))]
	for _, x := range slice {
		if x.record != 0 { // otherwise it is reclaimed
			x.log.records[x.op.ID] = x.record
		}
		if j.offer(x.log, x.op, 0, out); j.ownsDevice(x.op.Device, device) {
			d.orphans = append(d.orphans, x.op)
		}
	}
	if s.offered += len(slice); s.offered < len(s.found) {
		return nil, false
	}
	j.endRecovery(s, out)
	entries, j.admitted = j.admitted, nil // no later step needs this much capacity
	return entries, true
}

// endRecovery reports what a boot found, and releases its state.
func (j *Journal) endRecovery(s *recovery, out *step.Effects) {
	d := &j.disk
	j.recovery = nil
	for _, l := range j.logs {
		if len(l.records) == 0 {
			l.records = map[op.ID]uint32{} // a Go map never shrinks
		}
	}
	j.recallPromises()
	d.refusedSlot = j.firstRefusedSlot(s.found)
	d.orphans = slices.DeleteFunc(d.orphans, func(o *op.Operation) bool { return !j.Log(o.Space).Waiting(o.ID) })
	if d.damaged = len(s.bad); len(s.found)+len(s.bad) == 0 {
		return
	}
	n := out.Note(step.NoteRecovered)
	if n.N = int64(len(s.found)); len(s.bad) > 0 {
		n.Text = fmt.Sprintf("%d damaged, the first %q", len(s.bad), s.bad[0].Key)
	}
}

// firstRefusedSlot returns the first slot with a local operation that may lack receipts and was refused, or 0. After a rollback,
// the release that signed it must still ask for them when it returns.
func (j *Journal) firstRefusedSlot(found []stored) (first uint32) {
	device := op.KeyOf(j.signer.Device())
	for _, x := range found {
		slot := x.record / 2
		if slot <= j.disk.durableMark || !j.ownsDevice(x.op.Device, device) {
			continue
		}
		_, isAdmitted := x.log.Number(x.op.ID)
		if !isAdmitted && !x.log.Waiting(x.op.ID) {
			first = min(cmp.Or(first, slot), slot)
		}
	}
	return first
}

// read opens the operations of a record, whose space id must begin with the given digits. ok is false if any is
// damaged.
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
	if !verified[sum] && len(loose) > 1 {
		j.store.Preload(loose)
	}
	for _, b := range loose {
		out.Cost += cost + op.HashCost(len(b))
		if o, err := open(b); err == nil && hex.EncodeToString(o.Space[:4]) == space {
			ops = append(ops, o)
		}
	}
	if ok = damaged == 0 && len(ops) == len(loose); ok && op.IsPack(value) {
		j.caches.markVerified(sum, len(ops), verified[sum])
	}
	return ops, ok
}

// encodeMark returns the complement of a durable mark followed by the mark, so that damage is detected: no signature
// protects this record.
func encodeMark(mark uint32) uint64 { return uint64(^mark)<<32 | uint64(mark) }

// parseRecordNumber parses the part of a key after "op/".
func parseRecordNumber(rest string) (number uint32, ok bool) {
	if len(rest) != 8+1+10 || rest[8] != '/' {
		return 0, false
	}
	n, err := strconv.ParseUint(rest[9:], 10, 32)
	return uint32(n), err == nil && n > 1 && n < 1<<31
}
