package voting

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// This file decides a checkpoint's time. An error in either direction ends a retention early: a late time ends those that
// run, and an early one backdates the deletions that it covers. So where the voters' clocks leave a doubt, as when two of
// three are heard and disagree, neither the slower nor the faster is safe, and the clocks of the work's authors decide.

const (
	clockTolerance = 5 * time.Second // between a proposal's time and the voters' clocks
	jumpProbation  = time.Hour       // for which a sole voter doubts a jump of its clock that no author confirms
)

// timeRange is an interval of Unix milliseconds, with both ends.
type timeRange struct{ earliest, latest int64 }

// trimmed returns the range of some ascending clocks without as many at each end. It keeps at least the middle.
func trimmed(clocks []int64, drop int) timeRange {
	last := len(clocks) - 1
	drop = min(drop, last/2)
	return timeRange{clocks[drop], clocks[last-drop]}
}

func (r timeRange) isInDoubt() bool { return r.latest-r.earliest > clockTolerance.Milliseconds() }

// choose returns the earliest time of the range that backdates no open work, or else the latest.
func (r timeRange) choose(log *journal.Log, index *finality.Index) int64 {
	ms := r.earliest
	if !r.isInDoubt() {
		return ms
	}
	voters := index.Now().Latest.Voters
	for e := range index.Open() {
		if isWitness(log, e, voters) {
			ms = max(ms, e.Op.WallMS)
		}
	}
	return min(ms, r.latest)
}

// isWitness reports whether an entry shows another clock than the voters'.
func isWitness(log *journal.Log, e *journal.Entry, voters op.Voters) bool {
	return e.Op.Certified == nil && !voters.Has(*log.Author(e))
}

// steadyClock is the wall clock without its recent jumps. It runs with the monotonic clock, to which sleep is a jump too.
type steadyClock struct {
	isSet     bool
	offset    time.Duration // from the monotonic clock
	hasJumped bool          // the wall clock differs by more than the tolerance
	since     time.Duration // when it was set, or hasJumped last changed
}

func (c *steadyClock) read(now step.Now) time.Duration { return now.Mono + c.offset }

func (c *steadyClock) set(now step.Now) {
	*c = steadyClock{isSet: true, offset: now.Wall - now.Mono, since: now.Mono}
}

// observe follows the wall clock's drift, and a jump that has lasted.
func (c *steadyClock) observe(now step.Now) {
	hasJumped := (now.Wall - c.read(now)).Abs() > clockTolerance
	if hasJumped != c.hasJumped {
		c.hasJumped = hasJumped
		c.since = now.Mono
	}
	if !c.isSet || now.Mono >= c.since+jumpProbation {
		c.set(now)
	}
}

// resume doubts a long gap since the last checkpoint, as if the clock had jumped. A beacon that has just started cannot tell
// an idle space from a clock that is ahead.
func (c *steadyClock) resume(now step.Now, checkpointMS int64) {
	isDated := checkpointMS > 0
	if !isDated || checkpointMS >= (c.read(now)-jumpProbation).Milliseconds() {
		return
	}
	c.offset = time.Duration(checkpointMS)*time.Millisecond - now.Mono
	c.hasJumped = true
	c.since = now.Mono
}

// confirm follows a forward jump at once if another clock has shown the same time. An old operation could seem to confirm
// a backward one.
func (c *steadyClock) confirm(now step.Now, witnessMS int64) {
	agrees := (now.Wall-clockTolerance).Milliseconds() <= witnessMS && witnessMS <= (now.Wall+clockTolerance).Milliseconds()
	if c.hasJumped && now.Wall > c.read(now) && agrees {
		c.set(now)
	}
}

// clocks returns the present time by the clocks of the voters that this one has heard, itself too, ascending. Nobody can
// outvote a sole voter's clock, so after a jump its steady clock counts as a second one.
func (v *Voter) clocks() []int64 {
	clocks := []int64{v.now.Wall.Milliseconds()}
	if len(v.tip.Voters.Members) == 1 && v.steady.hasJumped {
		clocks = append(clocks, v.steady.read(v.now).Milliseconds())
	}
	for _, m := range v.tip.Voters.Members {
		h := v.heard[m.Addr]
		if h != nil && m.Addr != v.cfg.Self {
			clocks = append(clocks, h.ClockMS+(v.now.Mono-h.at).Milliseconds())
		}
	}
	slices.Sort(clocks)
	return clocks
}

// present returns a range that contains the true time if most voters' clocks are right. It narrows to their median as
// they are heard.
func (v *Voter) present() timeRange {
	clocks, minority := v.clocks(), (len(v.tip.Voters.Members)-1)/2
	return trimmed(clocks, max(len(clocks)-1-minority, tolerated(v.tip.Voters)))
}

// awaitsClocks reports whether the voters that have not been heard could settle a doubt about the time.
func (v *Voter) awaitsClocks() bool {
	return len(v.clocks()) < len(v.tip.Voters.Members) && v.present().isInDoubt()
}

// afterTip returns the time of the latest checkpoint plus a duration, unless that overflows.
func (v *Voter) afterTip(d time.Duration) int64 {
	return max(v.tip.TimeMS, v.tip.TimeMS+d.Milliseconds())
}

// leastTime returns the earliest time that this voter proposes. If the latest checkpoint is ahead of the clocks, time runs
// on at half speed: retentions still end, and the clocks catch up.
func (v *Voter) leastTime() int64 {
	return max(v.present().earliest, v.afterTip((v.now.Mono-v.enteredAt)/2))
}

func (v *Voter) proposedTime() int64 {
	return max(v.leastTime(), v.present().choose(v.cfg.Log, v.cfg.Index))
}

// isPlausibleTime reports whether a time lies between the clocks of two honest voters, within a tolerance, or runs on from
// the latest checkpoint's. The latter has no tolerance, which a Byzantine proposer could add up.
func (v *Voter) isPlausibleTime(ms int64) bool {
	clocks, byzantine := v.clocks(), tolerated(v.tip.Voters)
	goesBack := ms < v.tip.TimeMS
	if len(clocks) <= 2*byzantine || goesBack && !v.mustYield() {
		return false
	}
	honest := trimmed(clocks, byzantine)
	tolerance := clockTolerance.Milliseconds()
	age := commitsPerProposal * v.disk.latency()
	earliest := honest.earliest - tolerance - age.Milliseconds()
	latest := max(honest.latest+tolerance, v.afterTip(v.now.Mono-v.enteredAt))
	return earliest <= ms && ms <= latest
}

// mustYield reports whether the latest checkpoint is ahead of the clocks, and every voter has had its turn in vain. Voters
// of v0.4 then approve only a time that goes back, and a quorum may need them. No later voter proposes such a time.
func (v *Voter) mustYield() bool {
	return v.tip.TimeMS > v.present().earliest && v.ballot.own.Round >= uint64(len(v.tip.Voters.Members))
}

// forcedTime returns the time of a forced checkpoint, from the clocks of its voters.
func forcedTime(log *journal.Log, index *finality.Index, clocks []int64) int64 {
	middle := trimmed(slices.Sorted(slices.Values(clocks)), len(clocks))
	return max(middle.choose(log, index), index.Now().Latest.TimeMS)
}
