package replication

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A holder whose release lacks upgrades cannot know whether it has missed one. So a host that knows upgrades calls a whole copy
// fresh only if an updated holder has answered, or every holder has.

// mayVouch returns those of some holders whose answer is enough for the host of a request.
func (a *Availability) mayVouch(x *attempt, holders []sim.HostID) []sim.HostID {
	if a.History.Truth.LacksUpgrades(x.Host, x.Life) {
		return holders
	}
	return slices.DeleteFunc(slices.Clone(holders), func(h sim.HostID) bool {
		return !truth.AlwaysSpeaks(a.History.Truth.Host(h), feature.Upgrades.Release())
	})
}

// allServeInTime reports whether every holder is reachable, and the last is asked early enough.
func (a *Availability) allServeInTime(x *attempt, s *model.Space, near, all []sim.HostID) bool {
	lastAskedAfter := time.Duration(len(all)-1) * a.History.Truth.Node.Hedge
	return len(near) == len(all) && a.servesInTime(x, near, all, pages(s), lastAskedAfter)
}

// mustDoubtOldHolders reports whether the host of a request can tell that only retired holders have answered, and that there
// are others. A Byzantine holder may claim any release.
func (a *Availability) mustDoubtOldHolders(x *attempt, s *model.Space) bool {
	holders := a.holders(s.ID)
	knowsUpgrades := !a.History.Truth.LacksUpgrades(x.Host, x.Life)
	hasUpdated := a.History.Truth.CountRetired(s.ID, x.At, x.RepliedAt) < len(holders)
	return knowsUpgrades && hasUpdated && a.countByzantine(holders) == 0
}
