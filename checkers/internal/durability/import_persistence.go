package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// filed are the operations that a file brought a host and that it has not begun to write. Its person may close the tab at any
// time, and the file may be all that there is of them: they are written as soon as what a neighbour brings (VM-7, NODE-4).
type filed struct {
	step sim.Key // of the last request that read a file
	at   time.Duration
	ops  []*promise

	first *promise // of what neighbours brought, the one that has waited longest
	since time.Duration
}

// opens takes a request that a host is about to carry out.
func (d *Checker) opens(e *sim.Event, in *step.Request) {
	if r := d.RequestByID[model.RequestID{Host: e.Host, ID: in.ID}]; r != nil && r.Kind == "import_space" && d.Truth.Host(e.Host).Honest {
		d.debtors[e.Host].filed.step = e.Key
	}
}

// files takes an operation that a host admits.
func (d *Checker) files(e *sim.Event, id decode.Key) {
	k := &d.debtors[e.Host].filed
	if k.first == nil && e.Key.Src != e.Host && e.Key.Src != 0 && d.Truth.Host(e.Host).Honest {
		if p := d.tracks[id]; p != nil && !d.debtors[e.Host].found.Has(p.number) {
			k.first, k.since = p, e.Key.At
		}
	}
	if k.step != e.Key || d.tracks[id] == nil {
		return
	}
	k.at, k.ops = e.Key.At, append(k.ops, d.tracks[id])
}

// writes takes operations of which a host begins to write some.
func (d *Checker) writes(e *sim.Event, ops []*promise) {
	k := &d.debtors[e.Host].filed
	if k.first != nil && slices.Contains(ops, k.first) {
		d.flushed(e, k)
	}
	if slices.ContainsFunc(k.ops, func(p *promise) bool { return slices.Contains(ops, p) }) {
		d.idled(e.Host, e.Key.At, e.ID())
		k.ops = k.ops[:0]
	}
}

// flushed judges that what a neighbour brought was not put off for what came after it: under steady traffic nothing would be written.
// A timer may wait behind other work, or be slowed; and what follows a refusal of the disk is for again to judge.
func (d *Checker) flushed(e *sim.Event, k *filed) {
	n, now := &d.Truth.Node, e.Key.At
	if now > k.since+n.BatchFlush+truth.TimerSlack && !d.Truth.Backgrounded(e.Host, k.since, now) && (d.CommitRefusedAt[e.Host].At == 0 || d.CommitRefusedAt[e.Host].At+n.Retry < k.since) {
		d.Fail(now, e.ID(), "host %d admitted operation %s at %v, and only now begins to write it; it is to within %v", e.Host, k.first.op, k.since, n.BatchFlush)
	}
	k.first = nil
}

// idled judges how long a host kept what a file brought in its memory alone, until it wrote it, went down, or the run ended.
func (d *Checker) idled(h sim.HostID, now time.Duration, event string) {
	k, n := &d.debtors[h].filed, &d.Truth.Node
	if due := k.at + n.BatchFlush + n.StepCPU; len(k.ops) == 0 || now <= due || d.Truth.Backgrounded(h, k.at, now) || d.CommitRefusedAt[h].At+n.Retry >= k.at && d.CommitRefusedAt[h].At > 0 {
		return
	}
	d.Fail(now, event, "host %d has had %d operations of a file since %v, first %s, and had not begun to write them", h, len(k.ops), k.at, k.ops[0].op)
}
