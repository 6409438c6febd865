package model

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// FollowRetirements passes to the ground truth what an event says about retired hosts. Passing it twice changes nothing.
func FollowRetirements(t truth.Index, e *sim.Event) {
	t.Advance(e)
	if n, is := e.Effect.(*step.Note); is && n.Kind == step.NoteAuthored && t.Rollout.UpgradesCharters {
		if space, isUpgrade := IsUpgradeBytes(n.Data); isUpgrade {
			t.NoteUpgrade(space, e.Key.At)
		}
	}
}

// MayRefuse reports whether a host may refuse an admissible operation in one of its boots, so that it need not be sent it
// either. A release without upgrades refuses an upgrade and all that follows it.
func (b *History) MayRefuse(h sim.HostID, life uint32, o *Operation) bool {
	if !b.Truth.Rollout.UpgradesCharters || !b.Truth.LacksUpgrades(h, life) {
		return false
	}
	mayFollow := b.Truth.IsUpgraded(decode.ToKey(o.Header.Space)) && (o.Index < 0 || !o.BeforeUpgrade())
	return o.IsUpgrade() || mayFollow
}
