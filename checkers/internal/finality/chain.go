package finality

import (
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

func hostOf(v model.Voter) sim.HostID { return sim.HostOf(step.Addr(v.Addr)) }

// byzantineAmong returns how many voters are not honest.
func (c *Checker) byzantineAmong(v model.Voters) int {
	return container.CountFunc(v.Members, func(m model.Voter) bool { return !c.History.Identities[m.Key] })
}

// canBeSplit reports whether two quorums may have no honest voter in common.
func (c *Checker) canBeSplit(v model.Voters) bool {
	return c.byzantineAmong(v) >= 2*v.Quorum-len(v.Members)
}

// checkChain checks every checkpoint that voters have certified in a space.
func (c *Checker) checkChain(s *model.Space) {
	erasures := map[*model.Checkpoint]*model.Erasures{}
	for _, x := range s.Checkpoints[1:] {
		if x.Term != 0 || x.IsUpgrade() {
			continue
		}
		c.checkOnlySuccessor(s, x)
		c.checkNeeded(s, x, erasures)
	}
}

// signedAt returns when an honest host first signed a certificate of a checkpoint, or else when a sample first showed one.
func signedAt(x *model.Checkpoint) time.Duration {
	at := truth.Forever
	for _, o := range x.Certificates {
		switch {
		case o.Honest:
			at = min(at, o.At)
		case o.Admitted:
			at = min(at, o.AdmittedAt)
		}
	}
	return at
}

func about(s *model.Space, x *model.Checkpoint) report.Violation {
	first := x.Certificates[0]
	return report.At(max(first.At, first.AdmittedAt)).Space(s.ID).Ops(first.ID)
}

func (c *Checker) checkOnlySuccessor(s *model.Space, x *model.Checkpoint) {
	p, siblings := c.props.oneChain, x.Parent.Children
	first := siblings[slices.IndexFunc(siblings, func(y *model.Checkpoint) bool { return y.Term == 0 })]
	if first == x {
		p.Check()
		return
	}
	p.FailUnless(c.splitExcuse(x), about(s, x),
		"the voters certified both %s and %s at height %d", decode.ShortID(first.ID), decode.ShortID(x.ID), x.Height)
}

// splitExcuse returns why a checkpoint may have a rival, or nil.
func (c *Checker) splitExcuse(x *model.Checkpoint) *report.Excuse {
	return c.props.excuses.byzantine.If(c.canBeSplit(x.Parent.Voters))
}

// newlyCovered returns the operations that a checkpoint covers and its parent does not.
func newlyCovered(s *model.Space, x *model.Checkpoint) (ops []*model.Operation) {
	for _, i := range x.Cut.MembersNotIn(x.Parent.Cut) {
		ops = append(ops, s.Ops[i])
	}
	return ops
}

func (c *Checker) checkNeeded(s *model.Space, x *model.Checkpoint, erasures map[*model.Checkpoint]*model.Erasures) {
	p := c.props.idle
	isWork := func(o *model.Operation) bool { return o.Certificate == nil || o.IsUpgrade() || o.IsForce() }
	coversWork := slices.ContainsFunc(newlyCovered(s, x), isWork)
	if coversWork || len(x.Next.Members) > 0 || len(x.Nonces) > 0 || erases(s, x, erasures) {
		p.Check()
		return
	}
	excuse := c.props.excuses.byzantineProposer.If(c.byzantineAmong(x.Parent.Voters) > 0)
	p.FailUnless(excuse, about(s, x), "the checkpoint at height %d covers no new work", x.Height)
}
