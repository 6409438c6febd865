package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// lasting reports whether later members may read an operation under `sealed: joined`: it is about shared work, or it is a
// direct edit or a restoration that only changes elements of such work.
func (c *Checker) lasting(o *model.Operation) bool {
	if o.IsCoursework() { // a new owner takes it over
		return true
	}
	if o.Kind != "graph.edit" && o.Kind != model.RestoreKind {
		return traits.Lasting(o.Kind)
	}
	return !slices.ContainsFunc(o.Changes(), func(x model.Change) bool {
		origin := c.History.Ops[decode.Key(x.Element[:32])]
		return origin == nil || !traits.Lasting(origin.Kind)
	})
}

// checkNewcomer checks that a member who joined after a lasting operation has its key at the end. available says whether a
// member who could pass the key on is up.
func (c *Checker) checkNewcomer(o *model.Operation, k model.Replica, union container.Bitset, last *model.Snapshot, available bool) {
	prop, reader := c.props.newcomersTakePart, c.History.Truth.Host(k.Host).Identity
	switch {
	case c.History.HasEpochKey(union, reader, o.Sealed.Epoch):
		prop.Check()
	case !apps.Promised(c.History.Truth.Host(o.Host), o.Life):
		prop.Skip(apps.SkipNotPromised)
	case hasBadEnvelope(o.Sealed.Epoch, reader):
		prop.Skip(skipBadEnvelope)
	case !available:
		prop.Skip(skipNoKeyHolder)
	default:
		prop.Check()
		prop.Fail(report.At(last.At, k.Host, o.Host).Ops(o.ID).Known(c.newcomerDefect(o)),
			"%s at host %d joined after operation %s (%s), and at the end still cannot read it", decode.ShortID(reader), k.Host, o, o.Kind)
	}
}

// Reasons to skip the delivery of a key.
const (
	skipBadEnvelope = "bad envelope from a Byzantine host"
	skipNoKeyHolder = "no member with the key is up"
)

// hasBadEnvelope reports whether a Byzantine host claims to have given a key to a reader, who lacks it.
func hasBadEnvelope(epoch *model.KeyEpoch, reader decode.Key) bool {
	return slices.ContainsFunc(epoch.Shares, func(x *model.Operation) bool {
		return !x.Honest && x.Index >= 0 && x.KeyShare.Envelopes[reader] != nil
	})
}
