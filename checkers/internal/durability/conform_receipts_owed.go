package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// debt is a receipt that one honest host wished for and another owes: it is to be given in the step in which the operation is
// strictly on the other's disk; if it is there already, at once, or when it was written as one that must not give way (REP-3). An
// author whom nobody pays asks others a while later: so nothing but the time shows that a receipt was forgotten.
type debt struct {
	promise *promise
	to      sim.HostID
	conn    step.Conn
	event   string  // of the wish
	due     sim.Key // of the step in which it is to be given; zero before that
}

// debtor is what one host owes in its life.
type debtor struct {
	other  time.Duration // when it last committed its key, or its user's word about computing
	caches caches
	debts  []debt
	ripe   int              // those that are due
	found  container.Bitset // on its disk at boot: when it is admitted again is not seen here
	early  container.Bitset // of those, what waited for its causes
	unread bool             // it has not said that it read them
	soft   []debt           // what it was asked for in the step at due, and had written
	filed  filed
}

// owe takes a wish for a receipt in.
func (d *Checker) owe(e *sim.Event) {
	k := &d.debtors[e.Host]
	if k.ripe > 0 {
		d.unpaid(k, e)
	}
	if len(k.soft) > 0 {
		d.unsecured(e)
	}
	in := e.Input.(*step.Packet)
	if in.Channel != step.Reliable || decode.FrameKind(in.Bytes) != decode.PushFrame || !d.Truth.Host(e.Host).Honest || !d.Truth.Host(e.Key.Src).Honest {
		return
	}
	f, _ := decode.OpenFrame(in.Bytes)
	receipt, ops := f.Push()
	if !receipt {
		return
	}
	for raw := range ops {
		p := d.record(raw)
		if p != nil && p.op.Host == e.Key.Src {
			p.wished(e.Host, e.Key.At)
		}
		if p == nil || k.found.Has(p.number) || slices.ContainsFunc(k.debts, func(x debt) bool { return x.promise == p && x.conn == in.Conn }) {
			continue
		}
		if over(k.debts, in.Conn) >= d.Truth.Node.Debts {
			continue // honest hosts may forget it, and are asked again
		}
		x := debt{promise: p, to: e.Key.Src, conn: in.Conn, event: e.ID()}
		k.debts = append(k.debts, x)
		disk := d.disks[e.Host]
		// What a former life had, its disk may have damaged; and what lies there as a spare copy is written once more.
		strictly := p.safe.Has(int(e.Host)) && e.Life == 1 && (disk == nil || !disk.writes(p))
		grouped := truth.Speaks(d.Truth.Host(e.Host), 3, e.Life) && disk.syncs() // it shares the next strict commit
		if strictly && !grouped || disk.softly(p) {
			x.due = e.Key
			k.soft = append(k.soft, x)
			d.secured++
		}
		d.owed++
	}
}

// softly tells whether an operation was written, and neither it nor anything after it strictly.
func (k *commits) softly(p *promise) bool {
	if k == nil || k.syncs() {
		return false
	}
	return slices.Contains(k.relaxed, p) || k.writes(p)
}

// syncs tells whether a strict commit is on its way.
func (k *commits) syncs() bool {
	return k != nil && slices.ContainsFunc(k.pending, func(t transaction) bool { return t.strict })
}

// regrouped takes a strict commit of kernel 3, which waited for the one that this step took: what it writes once more is due after it.
func (d *Checker) regrouped(e *sim.Event, ops []*promise) {
	k := &d.debtors[e.Host]
	for i := range k.debts {
		if x := &k.debts[i]; x.due == e.Key && slices.Contains(ops, x.promise) {
			x.due = sim.Key{}
			k.ripe--
		}
	}
}

// writes tells whether an operation is on its way to the disk, or was refused and is to be written again.
func (k *commits) writes(p *promise) bool {
	return slices.ContainsFunc(k.pending, func(t transaction) bool { return slices.Contains(t.ops, p) }) ||
		slices.ContainsFunc(k.refused, func(r unwritten) bool { return r.promise == p })
}

// unsecured judges what was asked for in steps before this event and had been written: a receipt was due in that step, or a strict
// commit. Else the receipt waits until its host happens to write something else.
func (d *Checker) unsecured(e *sim.Event) {
	k := &d.debtors[e.Host]
	for i := range k.soft {
		if x := &k.soft[i]; x.due != e.Key && slices.ContainsFunc(k.debts, func(y debt) bool { return y.promise == x.promise && y.conn == x.conn }) {
			d.Fail(x.due.At, x.event, "host %d was asked by host %d for a receipt for operation %s, which it had written, and neither gave it nor wrote it strictly at once", e.Host, x.to, x.promise.op)
		}
	}
	k.soft = slices.DeleteFunc(k.soft, func(x debt) bool { return x.due != e.Key })
}

// over counts what is owed over one connection.
func over(debts []debt, c step.Conn) (n int) {
	for i := range debts {
		if debts[i].conn == c {
			n++
		}
	}
	return n
}

// ripen says that operations of a transaction survive power loss now. Those that are being written once more may wait for that.
func (d *Checker) ripen(e *sim.Event, disk *commits, ops []*promise) {
	k := &d.debtors[e.Host]
	for i := range k.debts {
		if x := &k.debts[i]; x.due == (sim.Key{}) && slices.Contains(ops, x.promise) && !disk.writes(x.promise) {
			x.due = e.Key
			k.ripe++
		}
	}
}

// paid ends a debt.
func (d *Checker) paid(e *sim.Event, p *promise, to sim.HostID) {
	k := &d.debtors[e.Host]
	i := slices.IndexFunc(k.debts, func(x debt) bool { return x.promise == p && x.to == to })
	if i < 0 {
		return
	}
	if k.debts[i].due != (sim.Key{}) {
		k.ripe--
	}
	k.debts = slices.Delete(k.debts, i, i+1)
	d.given++
}

// excused takes back debts that a host no longer has, over a connection that is gone or for an operation that it forgot.
func (d *Checker) excused(h sim.HostID, gone func(x *debt) bool) {
	k := &d.debtors[h]
	k.debts = slices.DeleteFunc(k.debts, func(x debt) bool {
		if gone(&x) && x.due != (sim.Key{}) {
			k.ripe--
		}
		return gone(&x)
	})
}

// unpaid judges what was due in steps before this event: the host went on, so that all of them were carried out.
func (d *Checker) unpaid(k *debtor, e *sim.Event) {
	for i := range k.debts {
		x := &k.debts[i]
		if x.due == (sim.Key{}) || x.due == e.Key {
			continue
		}
		d.Fail(x.due.At, x.event, "host %d was asked by host %d for a receipt for operation %s, had it strictly on its disk at %v, and gave none", e.Host, x.to, x.promise.op, x.due.At)
	}
	d.excused(e.Host, func(x *debt) bool { return x.due != (sim.Key{}) && x.due != e.Key })
}
