package lastwriter

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Law is an invariant of the register. The ids in parentheses are the project's invariants that it stands for.
type Law uint8

const (
	// OwnWrites (I6): at the end no write has lost to an earlier write of the same user.
	OwnWrites Law = iota
	// Causes (I5): at the end no write has lost to one that had reached its host before it was made.
	Causes
	// Loss (I3, I8): no authorized write is denied. At the end a host that received writes shows one of them, and a
	// host that restarted shows the same as one that received the same writes and did not.
	Loss
	// Sets (I1): hosts that received the same writes show the same value at all times.
	Sets
	// Delay: soon after a write or a fault all hosts that are up show the same value, unless one is offline.
	Delay
	// Expiry (I21): a write counts if it was made while its user had the right, and not if it was made later. One that
	// had not reached Truth.Keeper when the right ended may count or not, but alike at all hosts.
	Expiry

	numLaws
)

// Laws lists all invariants.
func Laws() (all []Law) {
	for l := range numLaws {
		all = append(all, l)
	}
	return all
}

// String returns the invariant's name.
func (l Law) String() string {
	return [...]string{"own writes", "causes", "loss", "sets", "delay", "expiry"}[l]
}

// violation is the first violation of an invariant, and how many there were.
type violation struct {
	why string
	n   int
}

func (j *Judge) fail(l Law, format string, args ...any) {
	b := &j.violations[l]
	if b.n++; b.n == 1 {
		b.why = fmt.Sprintf(format, args...)
	}
}

// compareHosts compares every pair of hosts that are up.
func (j *Judge) compareHosts(at time.Duration) {
	for x := range j.hosts {
		for y := x + 1; y < len(j.hosts); y++ {
			a, b := &j.hosts[x], &j.hosts[y]
			if !a.up || !b.up || a.shows == b.shows {
				continue
			}
			difference := fmt.Sprintf("host %d showed %s and host %d showed %s",
				x, describeWrite(a.shows), y, describeWrite(b.shows))
			if since := at - j.last; j.offline == 0 && since >= j.truth.Patience && since > j.longestDivergence {
				j.longestDivergence, j.difference = since, difference
			}
			if !slices.Equal(j.effective(a), j.effective(b)) {
				continue
			}
			if !a.restarted && !b.restarted { // otherwise it may be a violation of Loss
				j.fail(Sets, "%s, although both had received the same writes", difference)
			}
		}
	}
}

// checkFinal checks the last sample, by which every write that had to wait for a clock is in effect.
func (j *Judge) checkFinal() {
	if j.longestDivergence > 0 {
		j.fail(Delay, "%s, %v after the last write or fault", j.difference, j.longestDivergence)
	}
	for x := range j.hosts {
		h := &j.hosts[x]
		if !h.up {
			continue
		}
		j.checkWinner(x, h)
		for y := range j.hosts {
			o := &j.hosts[y]
			if h.restarted && o.up && !o.restarted && h.shows != o.shows && slices.Equal(j.effective(h), j.effective(o)) {
				j.fail(Loss,
					"at the end host %d showed %s, but host %d, which received the same writes and did not restart, showed %s",
					x, describeWrite(h.shows), y, describeWrite(o.shows))
			}
		}
	}
}

// checkWinner checks the write that a host shows against the others that it received.
func (j *Judge) checkWinner(x int, h *host) {
	s := j.writes[h.shows]
	if s == nil {
		j.checkEmpty(x, h)
		return
	}
	if j.afterExpiry(s) {
		j.fail(Expiry, "at the end host %d showed %s, made %v after its user's right had ended",
			x, describeWrite(h.shows), s.at-j.truth.Ends[s.host])
	}
	for _, n := range j.effective(h) {
		w := j.writes[n]
		if !slices.Contains(w.known, h.shows) || !j.mustCount(w) {
			continue
		}
		if w.host == s.host {
			j.fail(OwnWrites, "at the end host %d showed %s instead of %s, which the same user made %v later",
				x, describeWrite(h.shows), describeWrite(n), w.at-s.at)
		} else {
			j.fail(Causes, "at the end host %d showed %s instead of %s, made %v later at a host that knew the former",
				x, describeWrite(h.shows), describeWrite(n), w.at-s.at)
		}
	}
}

// checkEmpty checks a host that shows no write.
func (j *Judge) checkEmpty(x int, h *host) {
	for _, n := range j.effective(h) {
		w := j.writes[n]
		end, ends := j.truth.Ends[w.host]
		switch {
		case !ends:
			j.fail(Loss, "at the end host %d showed nothing, although it had received %s", x, describeWrite(n))
		case j.mustCount(w):
			j.fail(Expiry,
				"at the end host %d showed nothing, although it had received %s, made %v before its user's right ended",
				x, describeWrite(n), end-w.at)
		}
	}
}

// afterExpiry reports whether a write was made after its user's right had ended.
func (j *Judge) afterExpiry(w *write) bool {
	end, ends := j.truth.Ends[w.host]
	return ends && w.at > end
}

// mustCount reports whether every host must treat a write as valid.
func (j *Judge) mustCount(w *write) bool {
	end, ends := j.truth.Ends[w.host]
	return !ends || w.atKeeperAt > 0 && w.atKeeperAt < end
}

// effective returns the writes that reached a host, except those that were denied to their client.
func (j *Judge) effective(h *host) (list []int) {
	for _, n := range h.received {
		if !j.writes[n].denied {
			list = append(list, n)
		}
	}
	return list
}

func describeWrite(n int) string {
	if n == 0 {
		return "nothing"
	}
	return fmt.Sprintf("write %d", n)
}

var _ sim.Checker = (*Judge)(nil)
