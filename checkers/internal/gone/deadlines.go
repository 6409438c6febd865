package gone

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The times of node/internal/apps/trash/doc.go, with allowances for the commits and the voting.
const (
	listingTime    = 15 * time.Second // for the node of a text's author or of an admin, to ask for its erasure
	certifyingTime = 30 * time.Second // for the beacons, to erase what is due
	maxBatching    = time.Hour        // by which they may wait for more; at most a sixteenth of the retention
)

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

// operationWith returns the operation that has a token's text, or nil.
func (a *audit) operationWith(token *prose.Token) *model.Operation {
	return a.history.Ops[token.TextOp()]
}

// arrivedAt returns the time by which the beacons must have had an honest host's operation. No other node can ask to erase it sooner.
func (a *audit) arrivedAt(o *model.Operation) time.Duration {
	if r := a.history.RequestOf(o); r != nil && r.DurableAt != 0 {
		return r.DurableAt
	}
	return a.afterCalm(o.Host, o.At, a.history.Truth.Spread())
}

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
		for _, s := range a.history.Sessions(h) {
			isAuthor := s.Identity == o.Signer && authorReads && a.ledger.MayAlwaysWrite(s.Identity)
			isAdmin := a.ledger.IsAlwaysAdmin(s.Identity) && (!o.Private() || a.unauthorized[o.ID])
			if !isAuthor && !isAdmin || s.SignIn == nil || !truth.Speaks(a.history.Truth.Host(h), feature.Erasure.Release(), s.Life) {
				continue
			}
			from := max(deletedAt, s.From, a.connectedAt(boot{h, s.Life}))
			if done := a.afterCalm(h, from, a.history.Truth.Spread()+listingTime); done <= s.Until {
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
	dueAt := listedAt + retention + min(retention/16, maxBatching)
	erasedAt := a.afterCalm(0, dueAt, certifyingTime)
	if a.space.MayDoubtClock(erasedAt) {
		return a.afterCalm(0, dueAt, model.MaxClockDoubt+certifyingTime)
	}
	return erasedAt
}

// caughtUpAt returns the time by which a host must have what the beacons had at a given time.
func (a *audit) caughtUpAt(b boot, at time.Duration) time.Duration {
	return a.afterCalm(b.host, max(at, a.connectedAt(b)), a.history.Truth.Spread())
}
