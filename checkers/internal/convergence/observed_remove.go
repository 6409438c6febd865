package convergence

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// addition is a mutation that added a value to a set, a multi-value register or a map.
type addition struct {
	op *model.Operation
	id decode.ElementID
}

// additionLog records the additions and removals of one space, in causal order.
type additionLog struct {
	byTarget  map[model.RemovalTarget][]addition
	targetOf  map[decode.ElementID]model.RemovalTarget
	removedBy map[decode.ElementID][]*model.Operation
	forbidden map[*model.Operation]bool // by domain rules
}

// checkRemovals checks that removing a value from a set cancels every addition of it that the host knew, and no other
// (VM-4). The same holds for multi-value registers and for the keys of maps. No other check would notice, because all
// replicas agree on what a removal leaves.
func (c *Checker) checkRemovals() {
	for _, s := range c.History.Spaces {
		log := &additionLog{
			byTarget:  map[model.RemovalTarget][]addition{},
			targetOf:  map[decode.ElementID]model.RemovalTarget{},
			removedBy: map[decode.ElementID][]*model.Operation{}, forbidden: map[*model.Operation]bool{},
		}
		for _, o := range s.Ops {
			if o.ToSpec().Reading.Idle() {
				continue
			}
			if (!o.Honest || c.ignoresDomainRules(o)) && s.AlwaysForbidden(o) {
				log.forbidden[o] = true
			}
			for _, change := range c.History.PropertyChanges(o) {
				target, adds, removes, dots := change.RemovalTarget()
				if removes {
					var named [][]byte
					if c.History.CBOR.Unmarshal(dots, &named) != nil {
						continue
					}
					var ids []decode.ElementID
					for _, id := range named {
						if len(id) == len(decode.ElementID{}) {
							ids = append(ids, decode.ElementID(id))
						}
					}
					if o.Honest {
						c.checkRemoval(o, target, ids, log)
					}
					for _, id := range ids {
						log.removedBy[id] = append(log.removedBy[id], o)
					}
				}
				if adds {
					a := addition{o, model.ElementOf(o, change.Index)}
					log.byTarget[target], log.targetOf[a.id] = append(log.byTarget[target], a), target
				}
			}
		}
	}
}

// checkRemoval checks the additions that one removal cancels.
func (c *Checker) checkRemoval(o *model.Operation, target model.RemovalTarget, cancelled []decode.ElementID, log *additionLog) {
	p := c.props.observedRemove
	c.count.removals++
	for _, id := range cancelled {
		if other, known := log.targetOf[id]; known && other != target {
			p.Check()
			p.Fail(report.At(o.At, o.Host).Ops(o.ID, apps.CreatorOf(id[:])),
				"operation %s (%s) of host %d cancelled addition %.6x of another value", o, o.Kind, o.Host, id)
			return
		}
	}
	past := c.closure(o.Space, o.Parents)
	observed := func(x *model.Operation) bool { return past.Has(x.Index) }
	applied := func(x *model.Operation) bool { return !log.forbidden[x] || c.ignoresDomainRules(o) }
	removed := func(x *model.Operation) bool { return applied(x) && observed(x) }
	var left *addition // the first that nothing excuses, or else the last
	var excuse *report.Excuse
	for _, a := range log.byTarget[target] {
		if slices.Contains(cancelled, a.id) || !applied(a.op) || !c.History.Vocabulary.Projects(a.op, truth.SchemaIn(c.History.Truth.Host(o.Host), o.Life)) {
			continue
		}
		if !observed(a.op) || slices.ContainsFunc(log.removedBy[a.id], removed) {
			continue
		}
		left, excuse = &a, c.excuseForLeaving(o, a.op, past)
		if excuse == nil {
			break
		}
	}
	if left == nil {
		p.Check()
		return
	}
	p.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID, left.op.ID),
		"operation %s (%s) of host %d did not cancel addition %.6x, which the host had seen", o, o.Kind, o.Host, left.id)
}

// excuseForLeaving returns why a removal need not cancel an addition in its causal past.
func (c *Checker) excuseForLeaving(removal, added *model.Operation, past container.Bitset) *report.Excuse {
	if c.History.IsValid(added, removal.Host, removal.At) != model.Yes {
		return c.excuses.invalidated
	}
	return c.excuses.noKey.If(!c.History.CanRead(past, removal.Author, added))
}
