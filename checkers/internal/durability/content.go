package durability

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// contentCommit is a strict commit in flight that writes the blocks of some content.
type contentCommit struct {
	id    uint64
	op    decode.Key
	bytes int
}

// contentCopy names the content of an operation on one host.
type contentCopy struct {
	op   decode.Key
	host sim.HostID
}

// contentSample is how much content a disk had at the last sample, under which quota.
type contentSample struct{ bytes, quota int64 }

func (d *Checker) onContentCommit(e *sim.Event, c *step.Commit) {
	x := contentCommit{id: c.ID}
	for i := range c.Put {
		op, isBlock, _ := decode.ContentKey(c.Put[i].Key)
		if isBlock {
			x.op = op
			x.bytes += len(c.Put[i].Value)
		}
	}
	for _, key := range c.Delete {
		op, isBlock, _ := decode.ContentKey(key)
		if isBlock {
			d.contentDeleted[contentCopy{op, e.Host}] = true
		}
	}
	if c.Strict && x.bytes > 0 {
		d.hosts[e.Host].content = append(d.hosts[e.Host].content, x)
	}
}

func (d *Checker) onContentCommitted(e *sim.Event, in *step.Committed) {
	k := &d.hosts[e.Host]
	if len(k.content) == 0 || k.content[0].id != in.ID {
		return
	}
	x := k.content[0]
	k.content = k.content[1:]
	if in.Err == 0 {
		d.contentBytes[contentCopy{x.op, e.Host}] = x.bytes
	}
}

// checkContentReply checks a reply to a write that gives content against what the disks have committed.
func (d *Checker) checkContentReply(e *sim.Event, out *step.Reply) {
	r := d.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r == nil || r.ContentBytes == 0 {
		return
	}
	has := func(h sim.HostID) bool { return d.contentBytes[contentCopy{r.Op, h}] >= r.ContentBytes }
	where := report.On(e, e.Host).Request(r.ID)
	switch out.Status {
	case step.Accepted:
		d.props.contentOnDisk.Check()
		if !has(r.Host) {
			d.props.contentOnDisk.Fail(where.Ops(r.Op), "host %d accepted request %d (%s) before a strict commit covered its content", r.Host, r.ID, r.Kind)
		}
	case step.Durable:
		switch {
		case d.History.HasQuorum(r.Host, r.Space, has):
			d.props.contentOnDisk.Check()
		case d.History.HasUndecidedForce(r.Host, r.Space):
			d.props.contentOnDisk.Skip(model.SkipUndecidedForce)
		default:
			excuse := d.props.excuses.contentDeleted.If(d.contentDeleted[contentCopy{r.Op, r.Host}])
			d.props.contentOnDisk.FailUnless(excuse, where.Ops(r.Op),
				"host %d reported request %d (%s) as durable before enough other hosts had committed its content", r.Host, r.ID, r.Kind)
		}
	case step.Denied:
		d.checkContentDenial(where, r)
	}
}

// checkContentDenial checks that content which the disk has not refused is denied for storage only if it exceeds the budget.
// It allows a tenth for keys and hashes, and 4 KiB for the rest of the commit.
func (d *Checker) checkContentDenial(where report.Violation, r *model.Request) {
	if r.DenialCode != step.DenyStorage || r.CommitRefused || r.FromExcerpt {
		return
	}
	q := &d.quotas[r.Host]
	need := q.Usage + int64(r.ContentBytes+r.ContentBytes/10+4<<10)
	for _, x := range d.hosts[r.Host].budget.pending {
		need += x.bytes
	}
	d.props.contentBudget.Check()
	if q.Quota == 0 || need <= q.Quota*5/8 {
		d.props.contentBudget.Fail(where, "host %d denied request %d (%s) for its %d bytes, although it used only %d of a quota of %d",
			r.Host, r.ID, r.Kind, r.ContentBytes, q.Usage, q.Quota)
	}
}

// sampleContent checks that the content on a disk has not grown beyond the budget under an unchanged quota.
func (d *Checker) sampleContent(at time.Duration, h sim.HostID, disk []step.Record) {
	now, k := contentSample{quota: d.quotas[h].Quota}, &d.hosts[h]
	for _, r := range disk {
		_, isBlock, _ := decode.ContentKey(r.Key)
		if isBlock {
			now.bytes += int64(len(r.Value))
		}
	}
	before := k.contentSample
	k.contentSample = now
	if now.quota != before.quota || now.bytes <= before.bytes {
		return
	}
	d.props.contentBudget.Check()
	budget := now.quota * 5 / 8
	if now.bytes > budget {
		d.props.contentBudget.Fail(report.At(at, h).Want("at most %d bytes", budget).Got("%d", now.bytes),
			"host %d stored files beyond its storage budget", h)
	}
}
