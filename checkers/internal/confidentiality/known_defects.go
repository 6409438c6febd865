package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// pendingGrantDefect returns the known defect that explains a share for an outsider whose grant its host was still saving, or nil.
func (c *Checker) pendingGrantDefect(share *model.Operation, outsider decode.Key) *truth.KnownGap {
	if !share.Honest || pendingGrantTo(share, outsider) == nil {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(share.Host), share.Life, truth.KeysForVoidGrants)
}

// delegateDefect returns the known defect that explains why a write was not sealed for a delegate, or nil.
func (c *Checker) delegateDefect(o *model.Operation, reader decode.Key) *truth.KnownGap {
	givesRole := func(x *model.Operation) bool { return x.Kind == "rights.grant" || x.Kind == model.DelegateKind }
	r := c.History.RequestOf(o)
	if r == nil || !o.Space.HasScopedGrant(reader) || !slices.ContainsFunc(r.Pending, givesRole) {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(o.Host), o.Life, truth.OmitsRevivedDelegates)
}

// newcomerDefect returns the known defect that explains why a later member cannot read a lasting operation, or nil.
func (c *Checker) newcomerDefect(o *model.Operation) *truth.KnownGap {
	return truth.GapIn(c.History.Truth.Host(o.Host), o.Life, truth.NewcomersLockedOut)
}

// plaintextDefect returns the known defect that explains why outsiders can read a write in a closed room, or nil.
func (c *Checker) plaintextDefect(w *roomWrite) *truth.KnownGap {
	return truth.GapIn(c.History.Truth.Host(w.Host), w.Life, truth.RoomsInPlaintext)
}
