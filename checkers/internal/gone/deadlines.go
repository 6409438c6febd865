package gone

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The times of docs/lgos/erasure.md, with allowances for the commits and the voting.
const (
	listingTime    = 15 * time.Second // for the node of a text's author or of an admin, to ask for its erasure
	certifyingTime = 30 * time.Second // for the beacons, to erase what is due
	maxBatching    = time.Hour        // by which they may wait for more; at most a sixteenth of the retention
)

// session is the time for which a user was signed in at a host.
type session struct {
	user        decode.Key
	life        uint32
	from, until time.Duration
}

func (c *Checker) beginSession(e *sim.Event) {
	user, all := c.history.SignedIn(e.Host), c.sessions[e.Host]
	if len(all) > 0 && all[len(all)-1].until == truth.Forever && all[len(all)-1].user == user {
		return
	}
	c.endSession(e)
	c.sessions[e.Host] = append(all, session{user, e.Life, e.Key.At, truth.Forever})
}

func (c *Checker) endSession(e *sim.Event) {
	delete(c.documents.shown, e.Host)
	if all := c.sessions[e.Host]; len(all) > 0 {
		all[len(all)-1].until = min(all[len(all)-1].until, e.Key.At)
	}
}

// omitSpareBeacon takes a beacon off the servers if it is the only one that ever fails, and the others are a quorum.
func (a *audit) omitSpareBeacon() {
	ground := a.history.Truth
	if slices.ContainsFunc(a.servers, func(h sim.HostID) bool { return ground.Host(h).Beacon && !ground.Host(h).Honest }) {
		return
	}
	fails := func(h sim.HostID) bool { return !ground.Works(h, truth.Up, 0, truth.Forever) }
	sound := slices.DeleteFunc(slices.Clone(a.servers), fails)
	isSound := func(h sim.HostID) bool { return slices.Contains(sound, h) }
	beacons := ground.Spaces[a.space.Number].Placement
	isOnlyBeacon := len(sound) == len(a.servers)-1 && slices.ContainsFunc(beacons.Beacons, fails)
	if isOnlyBeacon && truth.QuorumMet(&beacons, isSound) {
		a.servers = sound
	}
}

// afterCalm returns when a host and the servers have first had some time without a fault, from a given time on. Host 0 stands
// for none.
func (a *audit) afterCalm(h sim.HostID, from, length time.Duration) time.Duration {
	if _, known := a.clocks[h]; !known {
		hosts := slices.Clone(a.servers)
		if h != 0 {
			hosts = append(hosts, h)
		}
		a.clocks[h] = a.history.Truth.GroupClock(hosts)
	}
	return a.clocks[h].Uninterrupted(from, length)
}

// connectedAt returns the time by which a host that has booted has its connections.
func (a *audit) connectedAt(b boot) time.Duration {
	if a.bootedAt[b] == 0 {
		return 0
	}
	return a.bootedAt[b] + a.history.Truth.Settle()
}

// listing is listedAt or listedAtBest.
type listing func(o *model.Operation, deletedAt time.Duration, authorReads bool) time.Duration

// listedAtBest is listedAt as if a node that may ask for the erasure had been connected throughout.
func (a *audit) listedAtBest(_ *model.Operation, deletedAt time.Duration, _ bool) time.Duration {
	return a.afterCalm(0, deletedAt, a.history.Truth.Spread()+listingTime)
}

// listedAt returns the time by which some node must have asked to erase an operation's text, if the beacons had its deletion at
// a given time. It is truth.Forever if no such node ran for long enough.
func (a *audit) listedAt(o *model.Operation, deletedAt time.Duration, authorReads bool) time.Duration {
	if o == nil {
		return truth.Forever
	}
	earliest := truth.Forever
	for _, h := range a.members {
		for _, s := range a.sessions[h] {
			isAuthor := s.user == o.Signer && authorReads && a.mayAlwaysWrite(s.user)
			isAdmin := a.isAlwaysAdmin(s.user) && !o.Private()
			if !isAuthor && !isAdmin || !truth.Speaks(a.history.Truth.Host(h), feature.Erasure.Release(), s.life) {
				continue
			}
			from := max(deletedAt, s.from, a.connectedAt(boot{h, s.life}))
			if done := a.afterCalm(h, from, a.history.Truth.Spread()+listingTime); done <= s.until {
				earliest = min(earliest, done)
			}
		}
	}
	return earliest
}

// erasedAt returns the time by which the beacons must have erased what was listed at a given time.
func (a *audit) erasedAt(listedAt time.Duration) time.Duration {
	if listedAt == truth.Forever {
		return truth.Forever
	}
	retention := retentionOf(a.space)
	return a.afterCalm(0, listedAt+retention+min(retention/16, maxBatching), certifyingTime)
}

// caughtUpAt returns the time by which a host must have what the beacons had at a given time.
func (a *audit) caughtUpAt(b boot, at time.Duration) time.Duration {
	return a.afterCalm(b.host, max(at, a.connectedAt(b)), a.history.Truth.Spread())
}

func (a *audit) isAlwaysAdmin(user decode.Key) bool {
	return a.ledger.IsOwner(user) || a.space.RightsOps[0].Roles[user] >= model.RoleAdmin && a.mayAlwaysWrite(user)
}

// mayAlwaysWrite reports whether a user is a founder or was granted a role, and nobody asked to limit or end that.
func (a *audit) mayAlwaysWrite(user decode.Key) bool {
	switch {
	case a.ledger.IsOwner(user):
		return true
	case a.hasByzantineAdmin:
		return false
	}
	hasRole := a.space.RightsOps[0].Roles[user] >= model.RoleMember
	for _, r := range a.rightsChanges[user] {
		isPlainGrant := r.Kind == "grant" && r.Terms.Until == 0 && r.Terms.Epoch == 0 && r.Terms.Policy == nil
		if !isPlainGrant {
			return false
		}
		hasRole = hasRole || r.Role >= model.RoleMember && r.DurableAt > 0 && a.ledger.IsOwner(r.Identity)
	}
	return hasRole
}
