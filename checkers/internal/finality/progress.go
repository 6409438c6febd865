package finality

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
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
	core := c.History.CoreUnion(last)[s.Number]
	chain := s.ChainIn(core)
	tip := chain.Last()
	excuse := c.stallExcuse(s, tip, core, end)
	booted := time.Duration(0)
	for _, m := range tip.Voters.Members {
		if c.History.Truth.InCore(hostOf(m)) {
			booted = max(booted, c.bootedAt[hostOf(m)])
		}
	}
	isDue := func(at time.Duration) bool {
		for _, upgrade := range s.Upgrades() {
			at = max(at, firstHeldAt(upgrade))
		}
		return c.History.Truth.Due(at, booted) <= end.At && at+c.History.Truth.Spread()+votingTime <= end.At
	}
	p := c.props.progress
	for _, i := range core.Members() {
		o := s.Ops[i]
		switch {
		case i == 0 || o.Certificate != nil && !o.IsUpgrade() && !o.IsForce():
		case tip.Cut.Has(i):
			p.Check()
		case end.Cut != "":
			p.Skip(skipCut)
		case !isDue(firstHeldAt(o)):
			p.Skip(skipNotDue)
		default:
			p.FailUnless(excuse, report.At(end.At).Space(s.ID).Ops(o.ID).Missing(end.At).Known(c.stallDefect(o, tip)),
				"no checkpoint covered operation %s (%s) of %v, which takes %d of the voters; the last has height %d",
				o, o.Kind, firstHeldAt(o), tip.Voters.Quorum, tip.Height)
		}
	}
	c.checkReturns(s, tip, excuse, isDue(booted), end)
	c.checkVotersFollow(s, tip, excuse, func(at time.Duration) bool { return isDue(booted) && isDue(at) }, end)
}

// firstHeldAt returns a time by which an honest host had an operation.
func firstHeldAt(o *model.Operation) time.Duration {
	if o.Honest {
		return o.At
	}
	return o.AdmittedAt
}

// stallExcuse returns why a checkpoint may have no successor, or nil.
func (c *Checker) stallExcuse(s *model.Space, tip *model.Checkpoint, core container.Bitset, end sim.End) *report.Excuse {
	canVote := func(m model.Voter) bool {
		h := hostOf(m)
		storedAt := c.voter(h, s).storedAt
		hasVotes := storedAt > 0 && c.History.CanVote(h, s.ID, storedAt, end.View)
		return hasVotes && !c.forgotTerm(h, s, tip) && !c.lostCertificate(h, s, tip)
	}
	isProven := func(x *model.Checkpoint) bool {
		return slices.ContainsFunc(x.Certificates, func(o *model.Operation) bool { return core.Has(o.Index) })
	}
	isFree := func(m model.Voter) bool { return canVote(m) && !c.isLockedOnLost(hostOf(m), s, tip, core) }
	switch {
	case len(tip.Voters.Members) == 0:
		return c.props.excuses.noUpgrade
	case container.CountFunc(tip.Voters.Members, canVote) < tip.Voters.Quorum:
		return c.props.excuses.noQuorum
	case container.CountFunc(tip.Voters.Members, isFree) < tip.Voters.Quorum:
		return c.props.excuses.lockedOnLost
	case c.canBeSplit(tip.Voters) && slices.ContainsFunc(tip.Children, isProven):
		return c.props.excuses.byzantine
	}
	return nil
}

// forgotTerm reports whether a voter that has restarted has only the votes of a forced checkpoint that no longer counts. It may
// have voted above the tip before, and must abstain.
func (c *Checker) forgotTerm(h sim.HostID, s *model.Space, tip *model.Checkpoint) bool {
	var record struct {
		Forced decode.Key `cbor:"1,keyasint"`
	}
	_, err := c.History.CBOR.UnmarshalFirst(c.voter(h, s).record, &record)
	forced := s.CheckpointByID(record.Forced)
	return err == nil && c.bootedAt[h] > 0 && forced != nil && forced.Term > tip.CurrentTerm()
}

// lostCertificate reports whether a voter has voted above the tip's successor, whose certificate its damaged disk may have lost.
// Others might have that certificate, so it must not vote for another.
func (c *Checker) lostCertificate(h sim.HostID, s *model.Space, tip *model.Checkpoint) bool {
	var record struct {
		Votes struct {
			Height uint64 `cbor:"1,keyasint"`
		} `cbor:"2,keyasint"`
	}
	_, err := c.History.CBOR.UnmarshalFirst(c.voter(h, s).record, &record)
	return err == nil && record.Votes.Height > tip.Height+1 && c.History.Truth.DiskDamaged(h, 0, truth.Forever)
}

// isLockedOnLost reports whether a voter has precommitted to a successor of the tip that covers an operation which its damaged disk
// has lost, and which the core lacks. That checkpoint may have a certificate somewhere, so the voter must not vote for another, and
// nobody can admit it without the operation. A voter that has only learned of the lock has promised nothing, and is not excused.
func (c *Checker) isLockedOnLost(h sim.HostID, s *model.Space, tip *model.Checkpoint, core container.Bitset) bool {
	promised := c.voter(h, s).promised
	if promised == nil || promised.Previous != tip.ElectionIn(s.ID) || !c.History.Truth.DiskDamaged(h, 0, truth.Forever) {
		return false
	}
	var proposal model.CheckpointValue
	err := c.History.CBOR.Unmarshal(promised.Lock.Proposal, &proposal)
	isLost := func(o *model.Operation) bool { return !core.Has(o.Index) && slices.Contains(proposal.Heads, o.ID) }
	return err == nil && slices.ContainsFunc(s.Ops, isLost)
}

// checkReturns checks that each voter that has lost its disk has stored a record since.
func (c *Checker) checkReturns(s *model.Space, tip *model.Checkpoint, stall *report.Excuse, isDue bool, end sim.End) {
	p := c.props.voterReturns
	for _, m := range tip.Voters.Members {
		h := hostOf(m)
		lostAt, lost := c.History.DiskLostAt[h]
		switch {
		case !lost || !c.History.Truth.Host(h).Honest:
		case c.voter(h, s).storedAt > lostAt:
			p.Check()
		case end.Cut != "":
			p.Skip(skipCut)
		case !isDue:
			p.Skip(skipNotDue)
		default:
			excuse := cmp.Or(stall, c.props.excuses.outsideCore.If(!c.History.Truth.ServesNow(h, end.View)))
			p.FailUnless(excuse, report.At(end.At, h).Space(s.ID).Missing(end.At),
				"host %d lost its disk at %v, and could not vote again by the end", h, lostAt)
		}
	}
}

// checkVotersFollow checks that the well beacons of a placement that an owner has made are voters, if no other is in force.
func (c *Checker) checkVotersFollow(s *model.Space, tip *model.Checkpoint, stall *report.Excuse, isDue func(time.Duration) bool, end sim.End) {
	isWell := func(m model.Voter) bool { return c.History.Truth.ServesNow(hostOf(m), end.View) }
	witness := slices.IndexFunc(tip.Voters.Members, isWell)
	if witness < 0 {
		return
	}
	placements := c.History.PlacementsInForce(hostOf(tip.Voters.Members[witness]), s.ID)
	if len(placements) != 1 || placements[0].Op.Kind != model.PlaceKind {
		return
	}
	p, placement := c.props.votersFollow, placements[0]
	var well []sim.HostID
	for _, h := range placement.Beacons {
		if c.History.Truth.ServesNow(h, end.View) && c.History.Truth.Due(0, c.bootedAt[h]) <= end.At {
			well = append(well, h)
		}
	}
	isLeftOut := func(h sim.HostID) bool {
		return !slices.ContainsFunc(tip.Voters.Members, func(m model.Voter) bool { return hostOf(m) == h })
	}
	switch {
	case len(well) > 0 && !slices.ContainsFunc(well, isLeftOut) && tip.Voters.Quorum == placement.Acks:
		p.Check()
	case end.Cut != "":
		p.Skip(skipCut)
	case !isDue(placement.Op.At):
		p.Skip(skipNotDue)
	default:
		excuse := cmp.Or(stall, c.props.excuses.newBeacons.If(len(well) < placement.Acks))
		p.FailUnless(excuse, report.At(end.At).Space(s.ID).Ops(placement.Op.ID).Missing(end.At),
			"the space moved to %d of the beacons %v at %v, but they were not its voters at the end", placement.Acks, placement.Beacons, placement.Op.At)
	}
}
