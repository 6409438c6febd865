package convergence

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkEqualSets checks convergence proper: at the end, all honest replicas have the operations of those in the core.
func (c *Checker) checkEqualSets(s *model.Snapshot, end sim.End) {
	p, union := c.props.equalFinalSets, c.History.CoreUnion(s)
	for i := range s.Replicas {
		k := &s.Replicas[i]
		if boot := c.bootedAt[k.Host]; boot > c.History.Truth.Calm && c.History.Truth.Due(0, boot) > end.At {
			p.Skip("not yet due, since its host booted late")
			continue
		}
		if k.Set == nil {
			p.Skip(skipNoAnswer)
			c.props.inspectableReplicas.Check()
			c.props.inspectableReplicas.Fail(report.At(s.At, k.Host).Space(k.Space.ID),
				"host %d did not report its operations of space %s at the end", k.Host, decode.ShortID(k.Space.ID))
			continue
		}
		if k.Set.Missing == nil {
			k.Set.Missing = c.overdueOps(union[k.Space.Number], k.Set, end.At)
		}
		if len(k.Set.Missing) == 0 {
			p.Check()
			continue
		}
		o, excuse := k.Set.Missing[0], c.excuses.outsideCore.If(!c.History.Truth.InCore(k.Host))
		p.FailUnless(excuse, report.At(s.At, k.Host, o.Host).Ops(o.ID).Space(k.Space.ID).Missing(0).Known(c.History.DefectWhileEclipsed(k.Host)),
			"at the end host %d lacks %d of %d operations of space %s, first %s (%s, authored at %v by host %d)",
			k.Host, len(k.Set.Missing), union[k.Space.Number].Count(), decode.ShortID(k.Space.ID), o, o.Kind, o.At, o.Host)
	}
}

// overdueOps returns the operations that a set is missing and that were due by the end. An operation that a node signed
// for a task just before the end is not due yet, nor is a Byzantine one that was first admitted that late.
func (c *Checker) overdueOps(all container.Bitset, set *model.OpSet, end time.Duration) []*model.Operation {
	overdue, onRelays := []*model.Operation{}, c.History.RelayTime(set.Space.ID)
	for _, i := range all.Members() {
		o := set.Space.Ops[i]
		since := o.AdmittedAt
		if o.Honest {
			since = o.At + c.History.Truth.Node.DiskStrict
		}
		if !set.Members.Has(i) && c.History.Truth.Due(since, 0)+onRelays <= end {
			overdue = append(overdue, o)
		}
	}
	return overdue
}

// checkAcknowledged checks that every operation that an honest host acknowledged still exists. If no running replica has the
// operation, its host must have it on disk, and be down or outside the core.
func (c *Checker) checkAcknowledged(s *model.Snapshot, end sim.End) {
	p, union := c.props.acknowledgedWrites, c.History.HonestUnion(s)
	stranded := c.History.StrandedAt(end.View, c.History.CoreUnion(s))
	exists := func(o *model.Operation, h sim.HostID) bool {
		isReplicated := o.Index >= 0 && union[o.Space.Number].Has(o.Index)
		cannotCatchUp := !end.View.Up(h) || !c.History.Truth.InCore(h)
		return isReplicated || cannotCatchUp && c.History.OnDisk(end.View.Disk(h), o)
	}
	lost := sim.Series{Name: "acknowledged writes lost"}
	for _, r := range c.History.Requests {
		if r.Op == (decode.Key{}) {
			continue
		}
		o := c.History.Ops[r.Op]
		if o != nil && exists(o, r.Host) {
			p.Check()
			continue
		}
		loss, how := c.lossOf(r, o, s)
		lost.At, lost.Y = append(lost.At, loss.at), append(lost.Y, float64(len(lost.Y)+1))
		v := report.At(loss.at, r.Host, loss.host).Event(loss.event).Request(r.ID).Ops(r.Op).Missing(0)
		p.FailUnless(c.excuseForLostWrite(r, o, stranded), v.Known(c.defectOfLostWrite(o, stranded)),
			"operation %s, acknowledged by host %d at %v for request %d (%s), is missing at the end%s",
			decode.ShortID(r.Op), r.Host, r.RepliedAt, r.ID, r.Kind, how)
	}
	slices.Sort(lost.At)
	if len(lost.At) > 0 {
		c.Series = append(c.Series, lost)
	}
}

// crash is a moment at which an honest host went down, with the operations of one space that it had applied.
type crash struct {
	at      time.Duration
	host    sim.HostID
	event   string
	applied container.Bitset
}

// lossOf returns the last crash of a host that had a lost operation. If there is none, or a running host has dropped the
// operation without one, it returns the acknowledgement.
func (c *Checker) lossOf(r *model.Request, o *model.Operation, s *model.Snapshot) (_ crash, clause string) {
	isExplained := o != nil && !slices.ContainsFunc(s.Replicas, func(k model.Replica) bool { return c.History.HasApplied(k.Host, o) })
	for _, x := range slices.Backward(c.crashes) {
		if isExplained && x.applied.Has(o.Number) {
			return x, fmt.Sprintf("; host %d was the last to have it, and went down at %v", x.host, x.at)
		}
	}
	return crash{at: r.RepliedAt, host: r.Host, event: r.Event}, ""
}

// excuseForLostWrite returns why the acknowledged operation of a request, which may be unknown, need not exist any more.
func (c *Checker) excuseForLostWrite(r *model.Request, o *model.Operation, stranded *model.Stranded) *report.Excuse {
	if c.History.MayHaveLostWrite(r.Host, r.RepliedAt) && !c.isUnreadableAfterRollback(o) {
		return c.excuses.lostDisk
	}
	return c.excuses.stranded.If(o != nil && stranded.Has(o))
}

// checkUnknownKinds compares the bytes of each operation at a few of the hosts whose release does not know its kind.
func (c *Checker) checkUnknownKinds(s *model.Snapshot, end sim.End) {
	p := c.props.unknownKindsPreserved
	for i := range s.Replicas {
		k := &s.Replicas[i]
		if k.Set == nil {
			continue
		}
		for j, o := range k.Set.Ops {
			if c.History.Vocabulary.Projects(o, k.Schema) {
				continue
			}
			if (j+i)%(len(s.Replicas)/8+1) != 0 {
				p.Skip(skipSampled)
				continue
			}
			p.Check()
			c.count.unknownKindsCompared++
			b := end.View.Inspect(k.Host, model.InspectQuery(step.InspectOp, o.ID))
			if len(b) == 0 || !o.Is(b[1:]) {
				p.Fail(report.At(s.At, k.Host).Ops(o.ID),
					"host %d, whose release does not know %s, stored different bytes for operation %s", k.Host, o.Kind, o)
			}
		}
	}
}

// skipFinalChecks counts the cases that are decided only at the end of a complete run, when the run was cut short.
func (c *Checker) skipFinalChecks(s *model.Snapshot) {
	c.props.equalFinalSets.SkipN(skipRunCut, len(s.Replicas))
	for _, r := range c.History.Requests {
		if r.Op != (decode.Key{}) {
			c.props.acknowledgedWrites.Skip(skipRunCut)
		}
	}
	subscriptions := c.activeSubscriptions()
	for _, k := range s.Replicas {
		c.skipViews(subscriptions[replicaID{k.Host, k.Space.ID}], skipRunCut)
		if k.Set == nil {
			continue
		}
		for _, o := range k.Set.Ops {
			if !c.History.Vocabulary.Projects(o, k.Schema) {
				c.props.unknownKindsPreserved.Skip(skipRunCut)
			}
		}
		for i := range c.History.Truth.Texts {
			if c.History.Truth.Texts[i].Space == k.Space.ID {
				c.props.traceText.Skip(skipRunCut)
			}
		}
	}
}
