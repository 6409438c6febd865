package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// ignoresDomainRules reports whether the honest author of an operation ran a released build without domain rules.
func (c *Checker) ignoresDomainRules(o *model.Operation) bool {
	return truth.ReleaseIn(c.History.Truth.Host(o.Host), o.Life).Has(truth.NoDomainRules)
}

// ignoresDeletedChannels reports whether a replica runs a released build that shows a deleted channel like any other.
func ignoresDeletedChannels(k model.Replica) bool { return k.Release.Has(truth.NoDeletedView) }

// isUnreadableAfterRollback reports whether an operation, which may be nil, has payloads, and its host has since run a released
// build that cannot read those. The model then counts the disk as lost, although it is intact.
func (c *Checker) isUnreadableAfterRollback(o *model.Operation) bool {
	return c.History.DiscardedByRollback(o) != nil
}
