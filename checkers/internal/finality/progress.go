package finality

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// votingTime is what voters that have an operation are allowed for certifying it: the period of checkpoints, and the rounds
// of proposers that are silent.
const votingTime = 20 * time.Second

// checkProgress checks what the voters of a space owe by the end.
func (c *Checker) checkProgress(s *model.Space, last *model.Snapshot, end sim.End) {
	core := c.CoreUnion(last)[s.Number]
	chain := s.ChainIn(core)
	tip := chain.Last()
	excuse := c.stallExcuse(s, tip, core, end)
	booted := time.Duration(0)
	for _, m := range tip.Voters.Members {
		if c.Truth.InCore(hostOf(m)) {
			booted = max(booted, c.bootedAt[hostOf(m)])
		}
	}
	isDue := func(at time.Duration) bool {
		for _, upgrade := range s.Upgrades() {
			at = max(at, firstHeldAt(upgrade))
		}
		return c.Truth.Due(at, booted) <= end.At && at+c.Truth.Spread()+votingTime <= end.At
	}
	p := c.props.progress
	for _, i := range core.Members() {
		o := s.Ops[i]
		switch {
		case i == 0 || o.Certificate != nil && !o.IsUpgrade():
		case tip.Cut.Has(i):
			p.Check()
		case excuse != "":
			p.Skip(excuse)
		case !isDue(firstHeldAt(o)):
			p.Skip(skipNotDue)
		default:
			p.Check()
			p.Fail(report.At(end.At).Space(s.ID).Ops(o.ID).Missing(end.At),
				"no checkpoint covered operation %s (%s) of %v, although %d of the voters could vote; the last has height %d",
				o, o.Kind, firstHeldAt(o), tip.Voters.Quorum, tip.Height)
		}
	}
	if excuse == "" && !isDue(booted) {
		excuse = skipNotDue
	}
	c.checkReturns(s, tip, excuse, end)
	c.checkVotersFollow(s, tip, excuse, isDue, end)
}

// firstHeldAt returns a time by which an honest host had an operation.
func firstHeldAt(o *model.Operation) time.Duration {
	if o.Honest {
		return o.At
	}
	return o.AdmittedAt
}

// stallExcuse returns why a checkpoint may have no successor, or "".
func (c *Checker) stallExcuse(s *model.Space, tip *model.Checkpoint, core container.Bitset, end sim.End) string {
	canVote := func(m model.Voter) bool {
		storedAt := c.voter(hostOf(m), s).storedAt
		return storedAt > 0 && c.CanVote(hostOf(m), s.ID, storedAt, end.View)
	}
	isProven := func(x *model.Checkpoint) bool {
		return slices.ContainsFunc(x.Certificates, func(o *model.Operation) bool { return core.Has(o.Index) })
	}
	switch {
	case end.Cut != "":
		return skipCut
	case len(tip.Voters.Members) == 0:
		return "no upgrade counts in the core"
	case container.CountFunc(tip.Voters.Members, canVote) < tip.Voters.Quorum:
		return skipNoQuorum
	case c.canBeSplit(tip.Voters) && slices.ContainsFunc(tip.Children, isProven):
		return skipByzantine
	}
	return ""
}

// checkReturns checks that each voter that has lost its disk has stored a record since.
func (c *Checker) checkReturns(s *model.Space, tip *model.Checkpoint, excuse string, end sim.End) {
	p := c.props.voterReturns
	for _, m := range tip.Voters.Members {
		h := hostOf(m)
		lostAt, lost := c.DiskLostAt[h]
		switch {
		case !lost || !c.Truth.Host(h).Honest:
		case c.voter(h, s).storedAt > lostAt:
			p.Check()
		case excuse != "":
			p.Skip(excuse)
		case !c.Truth.ServesNow(h, end.View):
			p.Skip(truth.SkipOutsideCore)
		default:
			p.Check()
			p.Fail(report.At(end.At, h).Space(s.ID).Missing(end.At), "host %d lost its disk at %v, and could not vote again by the end", h, lostAt)
		}
	}
}

// checkVotersFollow checks that the well beacons of a placement that an owner has made are voters, if no other is in force.
func (c *Checker) checkVotersFollow(s *model.Space, tip *model.Checkpoint, excuse string, isDue func(time.Duration) bool, end sim.End) {
	isWell := func(m model.Voter) bool { return c.Truth.ServesNow(hostOf(m), end.View) }
	witness := slices.IndexFunc(tip.Voters.Members, isWell)
	if witness < 0 {
		return
	}
	placements := c.PlacementsInForce(hostOf(tip.Voters.Members[witness]), s.ID)
	if len(placements) != 1 || placements[0].Op.Kind != model.PlaceKind {
		return
	}
	p, placement := c.props.votersFollow, placements[0]
	var well []sim.HostID
	for _, h := range placement.Beacons {
		if c.Truth.ServesNow(h, end.View) && c.Truth.Due(0, c.bootedAt[h]) <= end.At {
			well = append(well, h)
		}
	}
	isLeftOut := func(h sim.HostID) bool {
		return !slices.ContainsFunc(tip.Voters.Members, func(m model.Voter) bool { return hostOf(m) == h })
	}
	switch {
	case excuse != "":
		p.Skip(excuse)
	case len(well) < placement.Acks:
		p.Skip("too few of the new beacons are well")
	case !isDue(placement.Op.At):
		p.Skip(skipNotDue)
	default:
		p.Check()
		if slices.ContainsFunc(well, isLeftOut) || tip.Voters.Quorum != placement.Acks {
			p.Fail(report.At(end.At).Space(s.ID).Ops(placement.Op.ID).Missing(end.At),
				"the space moved to %d of the beacons %v at %v, but they were not its voters at the end", placement.Acks, placement.Beacons, placement.Op.At)
		}
	}
}
