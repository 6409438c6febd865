package rights

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An upgrade is the first checkpoint of its space, and so fixes the verdicts of its past, with or without voters. Each operation
// stays under the version in its own causal past, which matters here only in a space that was founded with op.CharterV1.

// judgeUpgrade is Judge for an upgrade.
func (b *index) judgeUpgrade(e *journal.Entry) string {
	switch {
	case !b.log.MayUpgrade(e):
	case b.founderRole(*b.log.Author(e)) != op.Owner:
	case !finality.InPast(b.log, e.Op.Certified.Heads, b.log.AppendCauses(nil, e)):
	default:
		return ""
	}
	return step.RefuseRights
}

// indexUpgrade prepares the index of checkpoints for the first upgrade, and notes the entries that follow any.
func (b *index) indexUpgrade(e *journal.Entry) {
	if b.checkpoints == nil && e.Op.IsUpgrade() {
		b.useCheckpoints(finality.AtUpgrade(b.log, e.Index))
	}
	if b.charter.Version == op.CharterV1 && !b.log.BeforeUpgrade(e.Index) {
		b.upgraded.set(e.Index)
	}
}

// underV1 reports whether an indexed operation was written under op.CharterV1.
func (s *space) underV1(i uint32) bool {
	return s.stillV1() || s.charter.Version == op.CharterV1 && !s.upgraded.has(i)
}

// stillV1 reports whether all indexed operations were.
func (s *space) stillV1() bool { return s.charter.Version == op.CharterV1 && len(s.upgraded) == 0 }
