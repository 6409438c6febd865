package voting

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Each forced checkpoint begins a term, within which a voter's record only moves on. If the checkpoint ceases to count, the voter
// returns to an earlier term. Its disk has only the votes of one, so after a restart it has forgotten those of the others.

// terms is what a voter knows of the terms that it has left since it booted.
type terms struct {
	left       map[op.CheckpointID]record // by their forced checkpoints
	returnedAt int                        // the length of the log at the last return, which the disk must have before the record
}

// changeTerm takes up the record of a checkpoint's term, if that is not the present one.
func (v *Voter) changeTerm(tip *finality.Point) {
	next := recordAbove(tip)
	returns := next.compare(v.stored) < 0
	logIsBehind := returns && v.cfg.Index.Point(v.stored.Votes.Previous) == nil
	if next.Forced == v.stored.Forced || logIsBehind {
		return
	}
	if !v.forgotten {
		v.terms.left[v.stored.Forced] = v.stored
	}
	if returns {
		v.terms.returnedAt = v.seen.admitted
	}
	earlier, remembers := v.terms.left[next.Forced]
	switch {
	case remembers:
		v.stored, v.forgotten, v.mustStore = earlier, false, true
	case returns:
		v.stored, v.forgotten, v.mustStore = next, true, false
	}
}

// isBoundToForce reports whether the voter stays with a forced checkpoint that was overtaken after it locked on a successor. That
// may have a certificate, which would undo whatever it voted for instead. It is free once a quorum has gone on without it.
func (v *Voter) isBoundToForce(known *finality.Known) bool {
	if v.ballot == nil || v.ballot.own.Lock == nil || v.tip.Term == 0 {
		return false
	}
	isOvertaken := recordAbove(known.Latest).compare(v.stored) < 0
	return isOvertaken && slices.Contains(known.Tips, v.tip) && v.cfg.Index.Covering(v.tip.Entry) == nil
}
