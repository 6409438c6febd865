package finality

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// timeTolerance is how far a checkpoint's time may be off: what voters accept, and the error of a right clock.
const timeTolerance = 6 * time.Second

// checkTimes checks the times of a space's checkpoints, by which every retention runs.
func (c *Checker) checkTimes(s *model.Space, end time.Duration) {
	keepsTime := s.KeepsTime(end)
	for _, x := range s.Checkpoints[1:] {
		if x.IsUpgrade() {
			continue
		}
		c.checkTimeOrder(s, x)
		if x.Term == 0 {
			c.checkTime(s, x, keepsTime)
		}
	}
}

func (c *Checker) checkTimeOrder(s *model.Space, x *model.Checkpoint) {
	p := c.props.timeOrder
	if x.TimeMS >= x.Parent.TimeMS {
		p.Check()
		return
	}
	byByzantine := !x.Certificates[0].Honest
	if x.Term == 0 {
		byByzantine = c.byzantineAmong(x.Parent.Voters) > 0 && (c.hasTooManyFaulty(x.Parent.Voters) || c.isAhead(x.Parent))
	}
	violation := about(s, x).Want("at least %v", c.timeOf(x.Parent)).Got("%v", c.timeOf(x)).Known(c.clockDefect(x))
	p.FailUnless(c.props.excuses.byzantineProposer.If(byByzantine), violation,
		"the checkpoint at height %d is dated before its predecessor", x.Height)
}

// timeOf returns the time that a checkpoint states, since the start of the run.
func (c *Checker) timeOf(x *model.Checkpoint) time.Duration {
	return c.History.Truth.FromUnixMS(uint64(x.TimeMS))
}

func (c *Checker) isAhead(x *model.Checkpoint) bool {
	return x.TimeMS != 0 && c.timeOf(x)-timeTolerance > signedAt(x)
}

// hasTooManyFaulty reports whether more voters are Byzantine or have wrong clocks than may be Byzantine.
func (c *Checker) hasTooManyFaulty(voters model.Voters) bool {
	hasWrongClock := func(m model.Voter) bool { return !c.History.Truth.Works(hostOf(m), truth.Clocks, 0, truth.Forever) }
	tolerated := min(2*voters.Quorum-len(voters.Members)-1, len(voters.Members)-voters.Quorum)
	return c.byzantineAmong(voters)+container.CountFunc(voters.Members, hasWrongClock) > tolerated
}

// checkTime checks a checkpoint's time against true time. Where the voters' clocks leave a doubt, it may precede their own
// operations, but no user's.
func (c *Checker) checkTime(s *model.Space, x *model.Checkpoint, keepsTime bool) {
	p, voters := c.props.truthfulTime, x.Parent.Voters
	earliest, lastWrite := time.Duration(0), time.Duration(math.MinInt64)
	for _, o := range newlyCovered(s, x) {
		earliest = max(earliest, o.At)
		byVoter := slices.ContainsFunc(voters.Members, func(m model.Voter) bool { return m.Key == o.Author })
		if o.Certificate == nil && !byVoter {
			lastWrite = max(lastWrite, o.At)
		}
	}
	at, latest := c.timeOf(x), signedAt(x)
	runsOn := c.isAhead(x.Parent) && at-c.timeOf(x.Parent) <= latest // it cannot go back
	isEarly, isLate := at+timeTolerance < earliest, c.isAhead(x) && !runsOn
	if !isEarly && !isLate {
		p.Check()
		return
	}
	violation := about(s, x).Want("%v to %v", earliest, latest).Got("%v", at)
	inDoubt := c.hasTooManyFaulty(voters)
	if inDoubt {
		violation = violation.Known(c.clockDefect(x))
	}
	inDoubt = inDoubt || !isLate && s.MayDoubtClock(latest)
	shortensRetention := isLate || at+timeTolerance < lastWrite
	breaksPromise := keepsTime && shortensRetention
	p.FailUnless(c.props.excuses.wrongClocks.If(inDoubt && !breaksPromise), violation, "the checkpoint at height %d has a wrong time", x.Height)
}
