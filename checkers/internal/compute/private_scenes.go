package compute

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// moment is what a user had of a space on one host at one time.
type moment struct {
	host    sim.HostID
	life    uint32
	user    decode.Key
	applied model.Applied
}

func (v *privateTasks) capture(host sim.HostID, space decode.Key) moment {
	return moment{host: host, life: v.hosts[host].life, user: v.History.SignedIn(host), applied: v.History.AppliedBy(host, space)}
}

// sceneBuilder rebuilds the scenes of moments at the end of a run, until it has folded graphFoldBudget operations.
type sceneBuilder struct {
	History *model.History
	last    *model.OpSet
	folded  int
}

// sceneOf returns the scene of a moment, or the reason why it cannot.
func (b *sceneBuilder) sceneOf(m moment) (_ *apps.Scene, skip string) {
	if b.folded >= graphFoldBudget {
		return nil, skipSampled
	}
	set := m.applied.OpSet()
	if set == nil {
		return nil, apps.SkipUnknownOps
	}
	if b.last == nil || b.last.Space != set.Space || !slices.Equal(b.last.Members, set.Members) {
		set.Authz = set.Space.AuthorizeSet(set.Members)
		b.last = set
		b.folded += len(set.Ops)
	}
	s := apps.SceneOf(b.History, b.last, truth.ReleaseIn(b.History.Truth.Host(m.host), m.life), m.user)
	if s == nil {
		return nil, skipNoReference
	}
	s.Limits = b.History.Truth.LimitsIn(m.host, m.life)
	return s, ""
}
