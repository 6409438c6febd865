package durability

import (
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// commits are a host's transactions with tracked operations.
type commits struct {
	pending []transaction
	relaxed []*promise  // completed, but not yet covered by a strict commit
	refused []unwritten // and not written again
}

// unwritten is an operation of another host that the disk refused to take.
type unwritten struct {
	*promise
	at     time.Duration
	strict bool
}

type transaction struct {
	id     uint64
	strict bool
	ops    []*promise
	stale  int // of them, that the disk had refused before
}

// booted takes in what a host finds on its disk: what a former life committed relaxed outlives a crash of the tab, and the
// next strict commit makes it safe like any other.
func (d *Checker) booted(h sim.HostID, in *step.Boot) {
	k := &commits{}
	d.debtors[h].caches.keys = cacheKeys(in.Disk)
	var found container.Bitset
	for i := range in.Disk {
		for p := range d.records(&in.Disk[i]) {
			if !found.Has(p.number) && !p.safe.Has(int(h)) {
				k.relaxed = append(k.relaxed, p)
			}
			found.Add(p.number)
		}
	}
	d.debtors[h].found, d.debtors[h].unread = found, len(found) > 0
	if len(k.relaxed) > 0 {
		d.disks[h] = k
	}
}

// recovered judges that a host reads back all that is whole on its disk, whatever lies damaged beside it (NODE-4).
func (d *Checker) recovered(e *sim.Event, n *step.Note) {
	k := &d.debtors[e.Host]
	if k.unread = false; int(n.N) < k.found.Count() {
		d.Fail(e.Key.At, e.ID(), "host %d read %d operations back from its disk, which holds %d that are whole", e.Host, n.N, k.found.Count())
	}
}

// commit notes which tracked operations a transaction writes. What it packs was written before.
func (d *Checker) commit(e *sim.Event, c *step.Commit) {
	d.debtors[e.Host].caches.commit(c)
	if soft := &d.debtors[e.Host].soft; c.Strict && len(*soft) > 0 {
		d.unsecured(e)
		*soft = (*soft)[:0]
	}
	k := d.disks[e.Host]
	if k == nil {
		k = &commits{}
		d.disks[e.Host] = k
	}
	t := transaction{id: c.ID, strict: c.Strict, ops: make([]*promise, 0, len(c.Put))}
	for i := range c.Put {
		if v := c.Put[i].Value; strings.HasPrefix(c.Put[i].Key, "op/") && len(v) > 0 && v[0] == model.PackMarker {
			d.packs++
		}
		if p := d.record(c.Put[i].Value); p != nil {
			t.ops = append(t.ops, p)
		}
	}
	other := func(key string) bool { return key == "device" || strings.HasPrefix(key, "refusal/") }
	if len(c.Put) > 0 && other(c.Put[0].Key) || len(c.Delete) > 0 && other(c.Delete[0]) {
		d.debtors[e.Host].other = e.Key.At
	}
	if t.strict && truth.Speaks(d.Truth.Host(e.Host), 3, e.Life) {
		d.regrouped(e, t.ops)
	}
	d.again(e, k, &t)
	d.writes(e, t.ops)
	if len(t.ops) > 0 || t.strict {
		k.pending = append(k.pending, t)
	}
}

// again judges that what a disk refused is written again soon, and as strictly if somebody waits for a receipt.
func (d *Checker) again(e *sim.Event, k *commits, t *transaction) {
	n := &d.Truth.Node
	k.refused = slices.DeleteFunc(k.refused, func(r unwritten) bool {
		if !slices.Contains(t.ops, r.promise) {
			return false
		}
		t.stale++
		if d.rewritten++; e.Key.At > r.at+n.Retry+n.BatchFlush+n.StepCPU {
			d.Fail(e.Key.At, e.ID(), "host %d wrote operation %s, which its disk had refused at %v, only then again", e.Host, r.op, r.at)
		}
		if r.strict && !t.strict && len(k.pending) == 0 && slices.ContainsFunc(d.debtors[e.Host].debts, func(x debt) bool { return x.promise == r.promise }) {
			d.Fail(e.Key.At, e.ID(), "host %d owes a receipt for operation %s, which its disk had refused at %v, and did not write it strictly again", e.Host, r.op, r.at)
		}
		return true
	})
}

// denied judges that a user is not told of a full disk while it holds operations of others on which nobody rests: such that the
// host was never asked to keep (NODE-4, VM-7).
func (d *Checker) denied(e *sim.Event, out *step.Reply) {
	r := d.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r == nil || out.Status != step.Denied || !r.CommitRefused {
		return
	}
	// What is aborted behind a refused commit counts too, but not behind the device key or a word of the user, on which it may rest.
	full, ever := d.DiskFullAt[e.Host]
	if soon := e.Key.At - time.Second; full != e.Key && (!ever || full.At < soon || d.debtors[e.Host].other >= soon) {
		return
	}
	d.hoards(e, "denies a request")
	damaged, k := d.Truth.DiskDamaged(e.Host, 0, e.Key.At), &d.debtors[e.Host]
	for _, p := range d.order {
		_, wished := p.asked[e.Host]
		if old := k.found.Has(p.number); p.safe.Has(int(e.Host)) && p.op.Host != e.Host && !wished && (old && !k.early.Has(p.number) || !old && !damaged) {
			d.Fail(e.Key.At, r.Event, "host %d denied request %d (%s) for want of room on its disk, where operation %s is, on which nobody rests", e.Host, r.ID, r.Kind, p.op)
			return
		}
	}
}

// evicted judges what gives way on a full disk to what a host's user says: nothing on which anybody rests (REP-3, NODE-4).
func (d *Checker) evicted(e *sim.Event, p *promise) {
	if p == nil || !d.Truth.Host(e.Host).Honest {
		return
	}
	d.gaveWay++
	d.hoards(e, "gives up an operation")
	rests := func(r receipt) bool { return r.host == e.Host && !d.MayHaveLostDisk(r.host, r.at) }
	if rests(receipt{host: p.op.Host, at: p.op.At}) || slices.ContainsFunc(p.receipts, rests) || slices.ContainsFunc(p.holders, rests) {
		d.Fail(e.Key.At, e.ID(), "host %d gave up the record of operation %s on its full disk, and somebody rests on that", e.Host, p.op)
	}
	p.safe.Remove(int(e.Host))
	if k := d.disks[e.Host]; k != nil {
		k.relaxed = slices.DeleteFunc(k.relaxed, func(q *promise) bool { return q == p })
		k.refused = append(k.refused, unwritten{p, e.Key.At, false})
	}
}

// records finds the tracked operations that a record holds, unless it is a copy of a damaged one, which nobody reads.
func (d *Checker) records(r *step.Record) iter.Seq[*promise] {
	return func(yield func(*promise) bool) {
		if strings.HasPrefix(r.Key, "bad/") {
			return
		}
		if len(r.Value) > 0 && r.Value[0] == model.PackMarker {
			slices.Values(d.inPack(r.Value))(yield)
		} else if p := d.record(r.Value); p != nil {
			yield(p)
		}
	}
}

// inPack finds the tracked operations in a pack, once for all disks and boots that have these bytes.
func (d *Checker) inPack(pack []byte) []*promise {
	sum := sha256.Sum256(pack)
	held, known := d.packed[sum]
	if !known {
		d.PackReader.Read(pack, func(raw []byte) bool {
			if p := d.record(raw); p != nil {
				held = append(held, p)
			}
			return true
		})
		d.packed[sum] = held
	}
	return held
}

// record finds the tracked operation that a record holds: its bytes end the value, or a checksum of 4 or 8 bytes does.
func (d *Checker) record(value []byte) *promise {
	for _, sum := range [...]int{0, 4, 8, 32} {
		n := len(value) - sum
		if n < 8 {
			return nil
		}
		p := d.tails[binary.LittleEndian.Uint64(value[n-8:n])]
		if p != nil && n >= len(p.op.Bytes) && string(value[n-len(p.op.Bytes):n]) == string(p.op.Bytes) {
			return p
		}
	}
	return nil
}

// committed ends a transaction. A strict one makes safe what was relaxed before it, since commits complete in order.
func (d *Checker) committed(e *sim.Event, in *step.Committed) {
	h := e.Host
	d.debtors[h].caches.committed(in)
	if debtor := &d.debtors[h]; debtor.ripe > 0 {
		d.unpaid(debtor, e)
	}
	k := d.disks[h]
	if k == nil {
		return
	}
	i := slices.IndexFunc(k.pending, func(t transaction) bool { return t.id == in.ID })
	if i < 0 {
		return
	}
	t := k.pending[i]
	k.pending = slices.Delete(k.pending, i, i+1)
	switch {
	case in.Err != 0:
		for _, p := range t.ops {
			if p.op.Host != h || p.saved > 0 {
				k.refused = append(k.refused, unwritten{p, e.Key.At, t.strict})
			} else if t.stale > 0 { // what its user says may need less room than is left (NODE-4)
				d.Fail(e.Key.At, e.ID(), "host %d wrote its user's operation %s together with %d that its disk had refused, and it refused them all", h, p.op, t.stale)
			}
		}
	case t.strict:
		for _, p := range k.relaxed {
			p.safe.Add(int(h))
		}
		for _, p := range t.ops {
			p.safe.Add(int(h))
		}
		d.ripen(e, k, k.relaxed)
		d.ripen(e, k, t.ops)
		k.relaxed = nil
	default:
		k.relaxed = append(k.relaxed, t.ops...)
	}
}

// read finds the tracked operations on a disk.
func (d *Checker) read(disk []step.Record) container.Bitset {
	on := make(container.Bitset, (len(d.order)+63)/64)
	for i := range disk {
		for p := range d.records(&disk[i]) {
			on.Add(p.number)
		}
	}
	return on
}
