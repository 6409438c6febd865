package enforce

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// An operation that arrives later could change the verdict of one that refers to it. So a final operation is forbidden if it
// refers to one that its checkpoint does not cover. An honest node refers only to its causal past, which that covers.

// finalState follows the checkpoints of a space that has them.
type finalState struct {
	latest    *finality.Point // at the last certificate
	unsettled []uint32        // operations without a checkpoint that refer to others without one, ascending
}

// refersBeyondCheckpoint reports whether an operation is final, and refers to one that was not by then.
func (f *Enforcer) refersBeyondCheckpoint(index uint32) bool {
	checkpoints := f.space.Rights.Checkpoints(f.space.Log)
	if checkpoints == nil {
		return false
	}
	own := checkpoints.Covering(index)
	limit := own
	if own == nil {
		limit = checkpoints.Now().Latest
	}
	o := f.space.Plain.Op(index)
	isBeyond := func(id op.ID) bool {
		if id == o.ID {
			return false
		}
		entry, stored := f.space.Log.Number(id)
		return !stored || checkpoints.CoveringUnder(limit, entry) == nil
	}
	if !slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return refersTo(&m, isBeyond) }) {
		return false
	}
	if own == nil {
		f.final.unsettled = insert(f.final.unsettled, index)
	}
	return own != nil
}

// refersTo reports whether one of the operations that the rules may look up for a mutation matches.
func refersTo(m *op.Mutation, matches func(op.ID) bool) bool {
	switch m.Code {
	case op.CreateNode:
		return false
	case op.CreateRelation:
		return matches(m.From.Op()) || matches(m.To.Op())
	case op.Move:
		return matches(m.Element.Op()) || matches(m.From.Op()) || matches(m.To.Op())
	case op.SetRemove:
		return matches(m.Element.Op()) || slices.ContainsFunc(m.Dots, func(d op.Dot) bool { return matches(d.Op()) })
	}
	return matches(m.Element.Op())
}

// dueAtCertificate returns the operations, up to a certificate, whose verdict it may change by what they refer to.
func (f *Enforcer) dueAtCertificate(certificate uint32) (due []uint32) {
	checkpoints := f.space.Rights.Checkpoints(f.space.Log)
	was, unsettled := f.final.latest, f.final.unsettled
	f.final = finalState{latest: checkpoints.Now().Latest}
	isUpgrade := f.space.Log.Op(certificate).IsUpgrade()
	if !isUpgrade && (was == nil || f.final.latest.Extends(was)) {
		return slices.DeleteFunc(unsettled, func(i uint32) bool { return !f.refersBeyondCheckpoint(i) })
	}
	for i := range certificate { // checkpoints begin, or earlier ones have ceased to count
		_, applies := f.write(i)
		if applies {
			due = append(due, i)
		}
	}
	return due
}
