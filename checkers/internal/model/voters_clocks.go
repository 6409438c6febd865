package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// jumpProbation is for how long a sole voter must resist a jump of its clock.
const jumpProbation = time.Hour

// KeepsTime reports whether no checkpoint up to a time may be ahead of true time, or backdate a user's write. All voters must be
// honest. A minority of their clocks may be wrong, or the only one may jump, if the authors' clocks can settle the doubt.
func (s *Space) KeepsTime(by time.Duration) bool {
	b, needsAuthors := s.history, s.MayDoubtClock(by)
	isByzantine := func(m Voter) bool { return !b.Identities[m.Key] }
	hasWrongClock := func(m Voter) bool { return !b.Truth.Works(sim.HostID(m.Addr), truth.Clocks, 0, by) }
	for _, c := range s.Checkpoints {
		voters, isForced := c.Voters.Members, c.Term != 0
		if slices.ContainsFunc(voters, isByzantine) || isForced && !c.Certificates[0].Honest {
			return false
		}
		wrong := container.CountFunc(voters, hasWrongClock)
		if wrong == 0 {
			continue
		}
		needsAuthors = true
		isOutvoted := 2*wrong < len(voters) && b.exchangePromptly(voters, by)
		isNoticed := len(voters) == 1 && !isForced && s.noticesJumps(sim.HostID(voters[0].Addr), by)
		if !isOutvoted && !isNoticed {
			return false
		}
	}
	mayMislead := func(o *Operation) bool {
		return o.Certificate == nil && (!o.Honest || !b.Truth.Works(o.Host, truth.WallClock, 0, by))
	}
	return !needsAuthors || !slices.ContainsFunc(s.Ops[1:], mayMislead)
}

// MaxClockDoubt is for how long a sole voter may doubt its clock after a start: the probation, and the wait for its next look.
const MaxClockDoubt = jumpProbation + 10*time.Minute

// MayDoubtClock reports whether, by some time, a sole voter may have started long after the latest checkpoint. It then takes
// even a right clock for one that has jumped.
func (s *Space) MayDoubtClock(by time.Duration) bool {
	for _, c := range s.Checkpoints {
		voters := c.Voters.Members
		if c.TimeMS == 0 || len(voters) != 1 || s.history.Lives[sim.HostID(voters[0].Addr)] <= 1 {
			continue
		}
		doubtsFrom := s.history.Truth.FromUnixMS(uint64(c.TimeMS)) + jumpProbation
		followsInTime := func(next *Checkpoint) bool {
			return next.Parent == c && next.Certificates[0].Honest && next.Certificates[0].At < doubtsFrom
		}
		if doubtsFrom <= by && !slices.ContainsFunc(s.Checkpoints, followsInTime) {
			return true
		}
	}
	return false
}

// exchangePromptly reports whether no fault delays a message between some voters, which makes a right clock seem slow.
func (b *History) exchangePromptly(voters []Voter, by time.Duration) bool {
	const prompt = truth.Scheduled | truth.Contact | truth.CleanLinks | truth.UsualLatency | truth.Flow
	for i, x := range voters {
		for _, y := range voters[:i] {
			if !b.Truth.PathWorks(sim.HostID(x.Addr), sim.HostID(y.Addr), prompt, 0, by) {
				return false
			}
		}
	}
	return true
}

// noticesJumps reports whether a voter has run since its clock was right, and one of its two clocks still is.
func (s *Space) noticesJumps(h sim.HostID, by time.Duration) bool {
	ground := s.history.Truth
	votesFromStart := s.history.Lives[h] <= 1 && len(s.Upgrades()) == 0
	wasRight := ground.Works(h, truth.WallClock, 0, max(by-jumpProbation, time.Second)) && ground.Works(h, truth.CPU, 0, time.Second)
	hasRightClock := ground.Works(h, truth.WallClock, 0, by) || ground.Works(h, truth.MonotonicClock, 0, by)
	return votesFromStart && wasRight && hasRightClock
}

// ClocksMayEndRetention reports whether wrong clocks may have ended a retention early by some time.
func (s *Space) ClocksMayEndRetention(by time.Duration) bool {
	return s.history.Truth.HasClockFaults() && !s.KeepsTime(by)
}
