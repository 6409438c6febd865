package durability

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// trackedOp follows one operation of an honest author on its way to durability.
type trackedOp struct {
	op             *model.Operation
	number         int                          // index in Checker.authored
	safe           container.Bitset             // hosts on which a strict commit covers it
	receipts       []receipt                    // given while it is not durable
	earlyReceipts  []receipt                    // those given before it was durable, counted or not; a beacon's also vouches for ancestors
	counted        []sim.HostID                 // hosts whose receipts reached the author
	saved          time.Duration                // when the author reported it as saved; 0 until then
	receiptSources []receiptSource              // at that time
	laterDeclines  []receipt                    // the requests for which other hosts had no room, as those that became neighbours later
	asked          map[sim.HostID]time.Duration // when each host last received the author's request for a receipt
	at             time.Duration                // when the author reported it as durable; -1 until then
	holders        []receipt                    // the author and the hosts whose receipts it counted
	needed         int                          // w, the number of receipts required
	event          string                       // in which it was reported as durable

	askedToKeep container.Bitset // the hosts that any peer asked for a receipt, which pins their copies

	lostAt map[sim.HostID]time.Duration // the last boot of each host that found its safe copy taken by a fault
	safeAt map[sim.HostID]time.Duration // when each host first had a safe copy; kept only in runs with spare beacons
}

// markSafe records that a strict commit covers some operations on a host.
func (d *Checker) markSafe(h sim.HostID, ops []*trackedOp, at time.Duration) {
	hasSpares := slices.ContainsFunc(d.History.Truth.Spaces, func(s truth.Space) bool { return len(s.Reserve.Owners) > 0 })
	for _, p := range ops {
		p.safe.Add(int(h))
		if _, isKnown := p.safeAt[h]; isKnown || !hasSpares {
			continue
		}
		if p.safeAt == nil {
			p.safeAt = map[sim.HostID]time.Duration{}
		}
		p.safeAt[h] = at
	}
}

// loseCopy records that a host has booted without its safe copy.
func (p *trackedOp) loseCopy(h sim.HostID, boot time.Duration) {
	if p.lostAt == nil {
		p.lostAt = map[sim.HostID]time.Duration{}
	}
	p.safe.Remove(int(h))
	p.lostAt[h] = boot
}

// wasSafeSince reports whether a host has had a safe copy since a time. An author rightly counts a receipt whose copy a fault
// took while it waited for the others.
func (p *trackedOp) wasSafeSince(h sim.HostID, since time.Duration) bool {
	return p.safe.Has(int(h)) || p.lostAt[h] > since
}

// receipt records that a host told another that it has strictly committed an operation.
type receipt struct {
	host, to sim.HostID
	at       time.Duration
}

// checkDurable checks the receipts on which an author reports its operation as durable.
func (d *Checker) checkDurable(e *sim.Event, n *step.Note, p *trackedOp) {
	d.Checked++
	d.props.savedOnDisk.Check()
	p.at, p.event = e.Key.At, e.ID()
	p.holders = []receipt{{host: e.Host, at: e.Key.At}}
	if !p.safe.Has(int(e.Host)) {
		d.props.savedOnDisk.Fail(report.On(e, e.Host).Ops(p.op.ID),
			"host %d reported operation %s as durable before a strict commit on its own disk covered it", e.Host, p.op)
	}
	for i := 0; i+4 <= len(n.Data); i += 4 {
		h := sim.HostID(binary.BigEndian.Uint32(n.Data[i:]))
		if slices.ContainsFunc(p.holders, func(r receipt) bool { return r.host == h }) {
			d.props.genuineReceipts.Check()
			d.props.genuineReceipts.Fail(report.On(e, e.Host, h).Ops(p.op.ID),
				"host %d counted host %d twice among the holders of operation %s", e.Host, h, p.op)
			continue
		}
		given := slices.IndexFunc(p.receipts, func(r receipt) bool { return r.host == h && r.to == e.Host })
		switch implied, isImplied := d.impliedReceipt(p, h, given); {
		case isImplied:
			d.props.genuineReceipts.Check()
			p.holders = append(p.holders, implied)
		case !d.History.Truth.Host(h).Honest:
			d.props.genuineReceipts.Skip("receipt of a Byzantine host")
			p.holders = append(p.holders, receipt{host: h})
		case given < 0 && p.wasSafeSince(h, p.op.At) && d.crashedAt[h] >= p.op.At: // it crashed between sending the receipt and noting it
			d.props.genuineReceipts.Skip(skipHostDown)
			p.holders = append(p.holders, receipt{host: h, at: e.Key.At})
		case given < 0:
			d.props.genuineReceipts.Check()
			d.props.genuineReceipts.Fail(report.On(e, e.Host, h).Ops(p.op.ID),
				"host %d counted a receipt for operation %s that host %d never gave", e.Host, p.op, h)
		default:
			d.props.genuineReceipts.Check()
			p.holders = append(p.holders, p.receipts[given])
		}
	}
	p.needed = d.checkBeaconQuorum(e.Key.At, p)
	d.props.receiptQuorum.Check()
	if got := len(p.holders) - 1; got < p.needed {
		d.props.receiptQuorum.Fail(report.On(e, e.Host).Ops(p.op.ID).Want("%d", p.needed).Got("%d", got),
			"host %d reported operation %s as durable with too few receipts", e.Host, p.op)
	}
	peers := &d.peers[e.Host]
	if e.Key.At > p.saved+d.History.Truth.Promise(2) && slices.Contains(peers.awaiting, p) {
		// The peers that it asked first may have answered at last, which would hide that it asked no others.
		d.checkReceiptRequestsFor(e.Host, []*trackedOp{p}, e.Key.At)
	}
	p.receipts, p.earlyReceipts = nil, p.receipts
	peers.awaiting = slices.DeleteFunc(peers.awaiting, func(q *trackedOp) bool { return q == p })
}

// checkPendingCount checks the number of non-durable operations in the storage view. It is never too low, and is exact
// until the host first restarts.
func (d *Checker) checkPendingCount(e *sim.Event, out *step.Reply) {
	r := d.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	var answer struct {
		Undurable int `cbor:"undurable"`
	}
	if r == nil || r.Kind != "view_storage" || out.Status != step.Shown || d.History.CBOR.Unmarshal(out.Body, &answer) != nil {
		return
	}
	awaiting := 0
	for _, p := range d.peers[e.Host].awaiting {
		if decode.ToKey(p.op.Header.Space) == r.Space {
			awaiting++
		}
	}
	d.props.pendingCount.Check()
	if d.Checked++; answer.Undurable < awaiting || answer.Undurable > awaiting && e.Life == 1 {
		d.props.pendingCount.Fail(report.At(e.Key.At, e.Host).Event(r.Event).Request(r.ID).Want("%d", awaiting).Got("%d", answer.Undurable),
			"host %d answered request %d with the wrong number of operations that are not yet durable", e.Host, r.ID)
	}
}

// excuseForLoss returns the excuse for the loss of a durable operation, or nil if enough of its holders are sound.
func (d *Checker) excuseForLoss(p *trackedOp, v sim.View) *report.Excuse {
	return d.props.excuses.faultyHolders.If(d.faultyHolders(p, v) >= max(1, p.needed)) // a sole beacon needs no receipt
}

// faultyHolders counts the holders that are Byzantine or lost their disk after they stored the operation.
func (d *Checker) faultyHolders(p *trackedOp, v sim.View) (n int) {
	for _, r := range p.holders {
		wiped := d.History.HasStrictCommits[r.host] && len(v.Disk(r.host)) == 0
		if !d.History.Truth.Host(r.host).Honest || d.History.MayHaveLostWrite(r.host, r.at) || wiped {
			n++
		}
	}
	return n
}

// checkSurvival checks that a durable operation still exists, at an honest host that is up or on the disk of one that
// is down, and that each holder with an intact disk still has it there.
func (d *Checker) checkSurvival(p *trackedOp, excuse *report.Excuse, union []container.Bitset, disks map[sim.HostID]container.Bitset, end sim.End) {
	found := false
	var gone []sim.HostID
	if p.op.Index >= 0 {
		found = union[p.op.Space.Number].Has(p.op.Index)
	}
	for _, r := range p.holders {
		if !d.History.Truth.Host(r.host).Honest || d.History.MayHaveLostWrite(r.host, r.at) || d.History.HasStrictCommits[r.host] && len(end.View.Disk(r.host)) == 0 {
			continue
		}
		if d.opsOnDisk(r.host, disks, end).Has(p.number) {
			found = true
		} else {
			gone = append(gone, r.host)
		}
	}
	switch {
	case !found:
		d.props.noLoss.FailUnless(excuse, report.At(end.At, p.op.Host).Event(p.event).Ops(p.op.ID),
			"operation %s (%s) of host %d, durable since %v, was lost from every honest host", p.op, p.op.Kind, p.op.Host, p.at)
		d.props.holderRetention.Skip("lost everywhere, which no-loss reports")
	case len(gone) == 0:
		d.props.noLoss.Check()
		d.props.holderRetention.Check()
	default:
		d.props.noLoss.Check()
		d.props.holderRetention.FailUnless(excuse, report.At(end.At, gone[0]).Event(p.event).Ops(p.op.ID),
			"operation %s, durable since %v, disappeared from the intact disk of host %d", p.op, p.at, gone[0])
	}
}

// opsOnDisk returns the tracked operations on a host's disk, which it scans only once.
func (d *Checker) opsOnDisk(h sim.HostID, disks map[sim.HostID]container.Bitset, end sim.End) container.Bitset {
	on, read := disks[h]
	if !read {
		on = d.scanDisk(end.View.Disk(h))
		disks[h] = on
	}
	return on
}

// checkPersisted checks that what a host holds is on its disk, provided that it had time to write and the disk accepted
// the write. The next boot depends on that (NODE-1, NODE-4).
func (d *Checker) checkPersisted(s *model.Snapshot, disks map[sim.HostID]container.Bitset, end sim.End) {
	n := &d.History.Truth.Node
	held := map[*model.OpSet]container.Bitset{}
	for _, k := range s.Replicas {
		var excuse *report.Excuse
		isDue := max(d.appliedAt[k.Host], d.History.CommitRefusedAt[k.Host].At)+n.Retry+n.BatchFlush+2*n.DiskStrict <= end.At
		switch {
		case k.Set == nil:
			continue
		case d.History.MayHaveLostDisk(k.Host, d.appliedAt[k.Host]):
			excuse = d.props.excuses.diskLost
		case !d.History.Truth.InCore(k.Host) && !d.History.Truth.Works(k.Host, truth.DiskSpace, end.At, end.At):
			excuse = d.props.excuses.outsideCore
		case isDue:
			d.replicasOnDisk++
		}
		all, known := held[k.Set]
		if !known {
			all = make(container.Bitset, (len(d.authored)+63)/64)
			for _, p := range d.authored {
				if k.Set.Has(p.op.ID) {
					all.Add(p.number)
				}
			}
			held[k.Set] = all
		}
		switch on := d.opsOnDisk(k.Host, disks, end); {
		case on.Covers(all):
			d.props.eventualPersistence.Check()
		case !isDue:
			d.props.eventualPersistence.Skip(skipNotDue)
		default:
			i := slices.IndexFunc(d.authored, func(p *trackedOp) bool { return all.Has(p.number) && !on.Has(p.number) })
			d.props.eventualPersistence.FailUnless(excuse, report.At(end.At, k.Host).Event(d.authored[i].event).Ops(d.authored[i].op.ID),
				"host %d never wrote operation %s to its disk, although it applied nothing after %v",
				k.Host, d.authored[i].op, d.appliedAt[k.Host])
		}
	}
}
