package truth

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An honest host is retired while its release does not know the upgrade of one of its spaces, or is still below the minimum
// version after Rollout.RetiredAt. It goes on running, and every safety property applies to it. But it refuses new operations,
// or its peers refuse its links, so it is outside the core.
//
// A host is also retired for a boot in which its launcher starts no node, since it then serves nobody although no fault is open.
// The rollout checker verifies that the launcher had no release to start, and that it goes on looking for one.

// SkipRetired is the reason to skip a check that needs a retired host to take part.
const SkipRetired = "host below the minimum version or that of an upgrade, or with no release to run"

// retirements is the part of the ground truth that follows from the events so far.
type retirements struct {
	lives        map[sim.HostID]uint32
	periods      map[sim.HostID][]Pause // the last one ends at Forever while the host is retired
	upgraded     [][32]byte
	minimumHolds bool
}

// Advance follows the time and the boots of a run.
func (t Index) Advance(e *sim.Event) {
	r := &t.retirements
	if r.lives == nil {
		r.lives, r.periods = map[sim.HostID]uint32{}, map[sim.HostID][]Pause{}
	}
	if !r.minimumHolds && t.Rollout.Minimum != 0 && e.Key.At > t.Rollout.RetiredAt {
		r.minimumHolds = true
		t.reviewAll(t.Rollout.RetiredAt)
	}
	if e.Kind == sim.OnBoot {
		r.lives[e.Host] = e.Life
		t.review(e.Host, e.Key.At)
	}
}

// NoteUpgrade records that the upgrade of a space was signed.
func (t Index) NoteUpgrade(space [32]byte, at time.Duration) {
	if r := &t.retirements; !t.IsUpgraded(space) {
		r.upgraded = append(r.upgraded, space)
		t.reviewAll(at)
	}
}

// IsUpgraded reports whether the upgrade of a space has been signed, even if some of its ancestors are not known yet.
func (t Index) IsUpgraded(space [32]byte) bool { return slices.Contains(t.retirements.upgraded, space) }

func (t Index) reviewAll(at time.Duration) {
	for i := range t.Hosts {
		t.review(sim.HostID(i+1), at)
	}
}

// review begins or ends the retirement of a host.
func (t Index) review(h sim.HostID, at time.Duration) {
	r, host := &t.retirements, t.Host(h)
	if !host.Honest || r.lives[h] == 0 {
		return
	}
	leftBehind := slices.ContainsFunc(host.Spaces, t.IsUpgraded) && t.LacksUpgrades(h, r.lives[h])
	belowMinimum := r.minimumHolds && !Speaks(host, t.Rollout.Minimum, r.lives[h])
	switch retired := leftBehind || belowMinimum || IsBlockedIn(host, r.lives[h]); {
	case retired == t.IsRetired(h):
	case retired:
		r.periods[h] = append(r.periods[h], Pause{at, Forever})
	default:
		r.periods[h][len(r.periods[h])-1].End = at
	}
}

// LacksUpgrades reports whether the release of a boot does not know upgrades of charters.
func (t Index) LacksUpgrades(h sim.HostID, life uint32) bool {
	return !Speaks(t.Host(h), feature.Upgrades.Release(), life)
}

// IsRetired reports whether a host is retired now.
func (t Index) IsRetired(h sim.HostID) bool { return t.WasRetired(h, Forever, Forever) }

// WasRetired reports whether a host was retired at some time in [from, to].
func (t Index) WasRetired(h sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(t.retirements.periods[h], func(p Pause) bool { return p.Begin <= to && p.End >= from })
}

// CountRetired returns how many hosts of a space were retired at some time in [from, to].
func (t Index) CountRetired(space [32]byte, from, to time.Duration) (n int) {
	for i := 0; len(t.retirements.periods) > 0 && i < len(t.Hosts); i++ {
		if t.WasRetired(sim.HostID(i+1), from, to) && slices.Contains(t.Hosts[i].Spaces, space) {
			n++
		}
	}
	return n
}
