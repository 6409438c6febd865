package model

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// HasDomainRules reports whether the hosts of a release enforce the applications' rules on generic graph operations.
func HasDomainRules(r truth.Release) bool { return !r.Has(truth.NoDomainRules) }

// sendsDenialCodes reports whether a host's denials have a code in a boot.
func (b *History) sendsDenialCodes(h sim.HostID, life uint32) bool {
	return truth.GapIn(b.Truth.Host(h), life, truth.NoDenialCodes) == nil
}

// fetchesBeforeLeaving reports whether a host asks a quorum before it decides a final departure. Otherwise it answers at once.
func (b *History) fetchesBeforeLeaving(h sim.HostID, life uint32) bool {
	return truth.GapIn(b.Truth.Host(h), life, truth.LeavesUnsynced) == nil
}

// recoversPayloads reports whether a boot reads the operations with payloads on its disk. Otherwise it takes them for damage.
func (b *History) recoversPayloads(h sim.HostID, life uint32) bool {
	return truth.GapIn(b.Truth.Host(h), life, truth.DiscardsPayloads) == nil
}

// LacksStrategy reports whether a host's release in some boot does not know a verification strategy. It refuses such a task, and
// leaves a stored one alone.
func (b *History) LacksStrategy(h sim.HostID, life uint32, verify string) bool {
	return verify == VerifyFreivalds && truth.GapIn(b.Truth.Host(h), life, truth.NoFreivalds) != nil
}

// RunsLargeTasks reports whether a host knows operands and sides above 1,024 in one of its boots.
func (b *History) RunsLargeTasks(h sim.HostID, life uint32) bool {
	release := truth.ReleaseIn(b.Truth.Host(h), life)
	return feature.Operands.InSchema(release.Schema) && !release.Has(truth.NoOperands)
}
