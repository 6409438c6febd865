package durability

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// promise follows one operation of an honest author.
type promise struct {
	op        *model.Operation
	number    int
	safe      container.Bitset // hosts on which a strict commit covers it
	receipts  []receipt
	counted   []sim.HostID                 // whose receipts its author was brought
	saved     time.Duration                // strictly, on its author's disk; 0 while it was not
	witnesses []witness                    // who could give a receipt then
	asked     map[sim.HostID]time.Duration // who heard last when that its author wishes for a receipt
	at        time.Duration                // when its author called it durable; -1 while it has not
	holders   []receipt                    // author and receipters then
	needed    int                          // receipts: w
	event     string
}

// receipt is a host that said it holds an operation strictly, and when.
type receipt struct {
	host, to sim.HostID
	at       time.Duration
}

// durable judges the receipts on which an author calls its operation durable.
func (d *Checker) durable(e *sim.Event, n *step.Note, p *promise) {
	d.Checked++
	p.at, p.event = e.Key.At, e.ID()
	p.holders = []receipt{{host: e.Host, at: e.Key.At}}
	if !p.safe.Has(int(e.Host)) {
		d.Fail(e.Key.At, p.event, "host %d calls operation %s durable; no strict commit on its own disk covers it", e.Host, p.op)
	}
	for i := 0; i+4 <= len(n.Data); i += 4 {
		h := sim.HostID(binary.BigEndian.Uint32(n.Data[i:]))
		if slices.ContainsFunc(p.holders, func(r receipt) bool { return r.host == h }) {
			d.Fail(e.Key.At, p.event, "host %d counts host %d twice for operation %s, or itself", e.Host, h, p.op)
			continue
		}
		given := slices.IndexFunc(p.receipts, func(r receipt) bool { return r.host == h && r.to == e.Host })
		switch {
		case !d.Truth.Host(h).Honest:
			p.holders = append(p.holders, receipt{host: h})
		case given < 0 && p.safe.Has(int(h)) && d.downs[h] >= p.op.At:
			p.holders = append(p.holders, receipt{host: h, at: e.Key.At}) // torn between the receipt and the note of it
		case given < 0:
			d.Fail(e.Key.At, p.event, "host %d counts a receipt of host %d for operation %s, which it never gave", e.Host, h, p.op)
		default:
			p.holders = append(p.holders, p.receipts[given])
		}
	}
	p.needed = d.acknowledged(e.Key.At, p)
	if got := len(p.holders) - 1; got < p.needed {
		d.Fail(e.Key.At, p.event, "host %d calls operation %s durable with %d receipts of others; the space asks for %d", e.Host, p.op, got, p.needed)
	}
	near := &d.near[e.Host]
	if e.Key.At > p.saved+d.Truth.Promise(2) && slices.Contains(near.waits, p) { // those whom it asked first may have come round at last
		d.unaskedFor(e.Host, []*promise{p}, e.Key.At)
	}
	p.receipts = nil
	near.waits = slices.DeleteFunc(near.waits, func(q *promise) bool { return q == p })
}

// stored judges what a host tells its person of operations that are not durable: none is left out, and in a host's first life no
// other is counted.
func (d *Checker) stored(e *sim.Event, out *step.Reply) {
	r := d.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	var answer struct {
		Undurable int `cbor:"undurable"`
	}
	if r == nil || r.Kind != "view_storage" || out.Status != step.Shown || d.CBOR.Unmarshal(out.Body, &answer) != nil {
		return
	}
	waits := 0
	for _, p := range d.near[e.Host].waits {
		if decode.ToKey(p.op.Header.Space) == r.Space {
			waits++
		}
	}
	if d.Checked++; answer.Undurable < waits || answer.Undurable > waits && e.Life == 1 {
		d.Fail(e.Key.At, r.Event, "host %d says for request %d that %d of its person's operations are not durable, and %d are not", e.Host, r.ID, answer.Undurable, waits)
	}
}

// broken counts the holders that lie, or lost their disk after they had the operation.
func (d *Checker) broken(p *promise, v sim.View) (n int) {
	for _, r := range p.holders {
		wiped := d.HasStrictCommits[r.host] && len(v.Disk(r.host)) == 0
		if !d.Truth.Host(r.host).Honest || d.MayHaveLostDisk(r.host, r.at) || wiped {
			n++
		}
	}
	return n
}

// survives judges that a durable operation is still there: at an honest host that is up, or on the disk of one that is
// down; and that each holder which lost nothing still has it on its disk.
func (d *Checker) survives(p *promise, union []container.Bitset, disks map[sim.HostID]container.Bitset, end sim.End) {
	d.Checked++
	found := false
	var gone []sim.HostID
	if p.op.Index >= 0 {
		found = union[p.op.Space.Number].Has(p.op.Index)
	}
	for _, r := range p.holders {
		if !d.Truth.Host(r.host).Honest || d.MayHaveLostDisk(r.host, r.at) || d.HasStrictCommits[r.host] && len(end.View.Disk(r.host)) == 0 {
			continue
		}
		if d.on(r.host, disks, end).Has(p.number) {
			found = true
		} else {
			gone = append(gone, r.host)
		}
	}
	switch {
	case !found:
		d.Fail(end.At, p.event, "operation %s (%s) of host %d, durable since %v, is at no honest host any more", p.op, p.op.Kind, p.op.Host, p.at)
	case len(gone) > 0:
		d.Fail(end.At, p.event, "operation %s, durable since %v, is no more on the disk of host %d, which lost nothing", p.op, p.at, gone[0])
	}
}

// on finds the tracked operations on a host's disk, once for each host.
func (d *Checker) on(h sim.HostID, disks map[sim.HostID]container.Bitset, end sim.End) container.Bitset {
	on, read := disks[h]
	if !read {
		on = d.read(end.View.Disk(h))
		disks[h] = on
	}
	return on
}

// unwritten judges that what a host holds is on its disk, once it had the time to write it and its disk took it: the next life
// stands on that (NODE-1, NODE-4).
func (d *Checker) unwritten(s *model.Snapshot, disks map[sim.HostID]container.Bitset, end sim.End) {
	n := &d.Truth.Node
	held := map[*model.OpSet]container.Bitset{}
	for _, k := range s.Replicas {
		if k.Set == nil || d.MayHaveLostDisk(k.Host, d.applied[k.Host]) || max(d.applied[k.Host], d.CommitRefusedAt[k.Host].At)+n.Retry+n.BatchFlush+2*n.DiskStrict > end.At {
			continue
		}
		all, known := held[k.Set]
		if !known {
			all = make(container.Bitset, (len(d.order)+63)/64)
			for _, p := range d.order {
				if k.Set.Has(p.op.ID) {
					all.Add(p.number)
				}
			}
			held[k.Set] = all
		}
		if on := d.on(k.Host, disks, end); !on.Covers(all) {
			i := slices.IndexFunc(d.order, func(p *promise) bool { return all.Has(p.number) && !on.Has(p.number) })
			d.Fail(end.At, d.order[i].event, "host %d holds operation %s, took nothing in since %v, and has not written it to its disk by the end", k.Host, d.order[i].op, d.applied[k.Host])
		}
		d.written++
	}
}
