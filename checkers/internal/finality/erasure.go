package finality

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// refetchTime is what a host is allowed for fetching a withheld payload, beyond the delivery of its operation.
const refetchTime = 40 * time.Second

// checkDropped checks that the replicas of a snapshot lack every payload that their own operations prove erased.
func (c *Checker) checkDropped(s *model.Snapshot) {
	seen := map[*model.OpSet]bool{}
	for _, k := range s.Replicas {
		if k.Set == nil || seen[k.Set] || len(k.Set.Invalid) > 0 {
			continue
		}
		seen[k.Set] = true
		for _, erased := range k.Set.Erasures().Lacks() {
			kept := firstNotIn(erased.Payloads, k.Set.Lacks.Of(erased.Op))
			c.props.erasedDropped.Check()
			if kept >= 0 {
				c.props.erasedDropped.Fail(report.At(s.At, k.Host).Space(k.Space.ID).Ops(erased.Op),
					"host %d kept payload %d of operation %s, which one of its checkpoints has erased", k.Host, kept, c.History.Ops[erased.Op])
			}
		}
	}
}

// firstNotIn returns the first of some indexes that is not among others, or -1.
func firstNotIn(indexes, others string) int {
	for _, i := range []byte(indexes) {
		if strings.IndexByte(others, i) < 0 {
			return int(i)
		}
	}
	return -1
}

// checkProven checks that at the end each replica has the proof for every payload that it lacks.
func (c *Checker) checkProven(last *model.Snapshot, end sim.End) {
	p, core := c.props.erasureProven, c.History.CoreUnion(last)
	for _, k := range last.Replicas {
		if k.Set == nil || len(k.Set.Invalid) > 0 {
			continue
		}
		erased := k.Set.Erasures().Lacks()
		for _, lack := range k.Set.Lacks {
			o, unproven := c.History.Ops[lack.Op], firstNotIn(lack.Payloads, erased.Of(lack.Op))
			switch {
			case unproven < 0:
				p.Check()
			case end.Cut != "":
				p.Skip(skipCut)
			case c.History.Truth.Due(firstHeldAt(o), c.bootedAt[k.Host]) > end.At || firstHeldAt(o)+refetchTime > end.At:
				p.Skip(skipNotDue)
			default:
				excuse := c.lackExcuse(k, o, core[k.Space.Number], c.isHeldInCore(last, o, unproven))
				p.FailUnless(excuse, report.At(end.At, k.Host).Space(k.Space.ID).Ops(o.ID).Missing(end.At),
					"host %d lacked payload %d of operation %s (%s) at the end, which no checkpoint has erased", k.Host, unproven, o, o.Kind)
			}
		}
	}
}

// lackExcuse returns why a replica may lack a payload of an operation without the proof of its erasure, or nil.
func (c *Checker) lackExcuse(k model.Replica, o *model.Operation, core container.Bitset, isHeldInCore bool) *report.Excuse {
	switch {
	case !c.History.Truth.InCore(k.Host):
		return c.props.excuses.outsideCore
	case isHeldInCore:
		return nil
	case len(k.Space.ChainIn(core)) < len(k.Space.Checkpoints):
		return c.props.excuses.checkpointLost
	case c.History.HasByzantine && (!o.Honest || !c.History.Truth.InCore(o.Host) || c.History.MayHaveLostDisk(o.Host, o.At)):
		return c.props.excuses.withheld
	}
	return nil
}

// isHeldInCore reports whether a replica in the core has a payload.
func (c *Checker) isHeldInCore(s *model.Snapshot, o *model.Operation, payload int) bool {
	return slices.ContainsFunc(s.Replicas, func(k model.Replica) bool {
		return k.Set != nil && c.History.Truth.InCore(k.Host) && k.Set.Has(o.ID) && strings.IndexByte(k.Set.Lacks.Of(o.ID), byte(payload)) < 0
	})
}

// erases reports whether a checkpoint erases a payload. erasures has those of the ends of the branches that were examined so far.
func erases(s *model.Space, x *model.Checkpoint, erasures map[*model.Checkpoint]*model.Erasures) bool {
	tip := x
	for len(tip.Children) == 1 {
		tip = tip.Children[0]
	}
	if erasures[tip] == nil {
		erasures[tip] = s.ErasuresUpTo(tip)
	}
	return erasures[tip].Erases(x)
}
