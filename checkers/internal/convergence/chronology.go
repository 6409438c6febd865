package convergence

import (
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A write counts as later than another from laterBy on. Users are promised a minute, but few runs have such a gap. A clock
// counts as right within clockError, which accurate-timestamps also allows.
const (
	laterBy    = 2 * clockError
	clockError = time.Second
)

// never is later than any time of a run, with room to add to it.
const never = time.Duration(math.MaxInt64 / 2)

// chronology says which of two writes a user may expect to win. It knows when each was truly made and which clocks were
// wrong, but not how nodes order writes. All its times are virtual.
type chronology struct {
	space       *model.Space
	wall0       time.Duration
	readings    []reading // ascending in both fields
	votersRight bool      // every checkpoint has its time from honest hosts with right clocks
}

// reading is the most that the clock of any author had shown by some time.
type reading struct{ at, shown time.Duration }

func newChronology(h *model.History, space *model.Space) *chronology {
	t := &chronology{space: space, wall0: h.Truth.Wall0, votersRight: votersRight(h, space)}
	var all []reading
	for _, o := range space.Ops {
		switch {
		case len(o.Parents) == 0:
		case o.Honest:
			all = append(all, reading{o.At, t.clockOf(o)})
		default: // nobody knows when it was made
			all = append(all, reading{0, t.clockOf(o)})
		}
	}
	sort.SliceStable(all, func(i, k int) bool { return all[i].at < all[k].at })
	for _, r := range all {
		if len(t.readings) == 0 || r.shown > t.readings[len(t.readings)-1].shown {
			t.readings = append(t.readings, r)
		}
	}
	return t
}

func votersRight(h *model.History, space *model.Space) bool {
	isWrong := func(host sim.HostID) bool {
		isHost := host >= 1 && int(host) <= len(h.Truth.Hosts)
		return !isHost || !h.Truth.Host(host).Honest || !h.Truth.Works(host, truth.WallClock, 0, truth.Forever)
	}
	return !slices.ContainsFunc(space.Checkpoints, func(c *model.Checkpoint) bool {
		byVoters := slices.ContainsFunc(c.Voters.Members, func(v model.Voter) bool { return isWrong(sim.HostID(v.Addr)) })
		byOwner := c.Term > 0 && slices.ContainsFunc(c.Certificates, func(o *model.Operation) bool { return !o.Honest || isWrong(o.Host) })
		return byVoters || byOwner
	})
}

// clockOf returns the virtual time that an author's clock showed.
func (t *chronology) clockOf(o *model.Operation) time.Duration {
	wallMS := min(max(o.Header.Wall, 0), never.Milliseconds())
	return time.Duration(wallMS)*time.Millisecond - t.wall0
}

// latestClaim returns the latest time for which a write may pass at a replica with some checkpoints. A fast clock carries
// over to whoever sees its writes, so that is the most that any clock had shown by then, until a checkpoint bounds it.
func (t *chronology) latestClaim(o *model.Operation, chain model.Chain) time.Duration {
	n := len(t.readings)
	if o.Honest {
		n = sort.Search(n, func(i int) bool { return t.readings[i].at > o.At })
	}
	claim := t.readings[n-1].shown
	covering := chain.Covering(o)
	if covering == nil {
		return claim
	}
	for _, certificate := range covering.Certificates {
		if certificate.Honest {
			claim = min(claim, certificate.At+model.ClockTolerance)
		}
	}
	return claim
}

// rival is a write that has lost to others, at a replica with some checkpoints.
type rival struct {
	*chronology
	op    *model.Operation
	chain model.Chain
	past  container.Bitset // nil until needed
}

func (t *chronology) rival(o *model.Operation, chain model.Chain) *rival {
	return &rival{chronology: t, op: o, chain: chain}
}

// mustBeat returns why the rival must win against another write, or "". isClockWrong says that a wrong clock may make it lose.
func (r *rival) mustBeat(winner *model.Operation) (why string, isClockWrong bool) {
	const isLater = "the former may have been written later"
	lost := r.op
	switch {
	case r.hadSeen(winner):
		return "the author of the former had seen the latter", false
	case winner.BeforeUpgrade() && !lost.BeforeUpgrade() && lost.Header.Wall > 0:
		return "only the former follows the upgrade of the charter", false
	case lost.BeforeUpgrade(), !lost.Honest, winner.Honest && lost.At < winner.At+laterBy:
		return "", false
	case (r.clockOf(lost) - lost.At).Abs() > clockError, !r.votersRight:
		return isLater, true
	}
	claim := r.latestClaim(winner, r.chain)
	if lost.At < claim+laterBy {
		return isLater, true
	}
	return fmt.Sprintf("the former was written at %v with a right clock, and the latter counts as written by %v", lost.At, claim), false
}

// upset is the loss of a write against one that it had to beat.
type upset struct {
	lost, winner *model.Operation
	why          string
	isClockWrong bool
}

// upsetBy returns the rival's loss against a write, or nil if it may lose.
func (r *rival) upsetBy(winner *model.Operation) *upset {
	why, isClockWrong := r.mustBeat(winner)
	if why == "" {
		return nil
	}
	return &upset{r.op, winner, why, isClockWrong}
}

// graver returns the first of two upsets, unless it is nil or a wrong clock explains only that one.
func graver(a, b *upset) *upset {
	if a == nil || b != nil && a.isClockWrong && !b.isClockWrong {
		return b
	}
	return a
}

func (r *rival) hadSeen(o *model.Operation) bool {
	if o.Header.Clock >= r.op.Header.Clock {
		return false
	}
	if r.past == nil {
		r.past = r.space.PastOf(r.op)
	}
	return r.past.Has(o.Index)
}
