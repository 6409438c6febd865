package voting

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A beacon without a record, to which a space moves, must be able to vote as soon as it is a voter: the new voters may have no
// quorum without it. So the checkpoint that names it also has its nonce, and the nonce survives a restart.

// hasIntroduced reports whether the next checkpoint could make a beacon a voter, and would have any nonce that it needs.
func (v *Voter) hasIntroduced(peer step.Addr) bool {
	h := v.heard[peer]
	if h == nil {
		return false
	}
	return v.current(peer) != nil || h.Nonce == nil && v.isInTerm(h.Votes)
}

// isInTerm reports whether some votes belong to this voter's term. A beacon that has yet to enter the term may get there by way
// of a rival's forced checkpoint, and would then need a nonce: see changeTerm.
func (v *Voter) isInTerm(votes Votes) bool {
	previous := v.cfg.Index.Point(votes.Previous)
	if previous == nil {
		return v.known.Term() == 0
	}
	return previous.Forced() == v.tip.Forced()
}

// storesNonce reports whether a new beacon has yet to store its nonce before it introduces itself, and begins that.
func (v *Voter) storesNonce() bool {
	if !v.forgotten || v.hasRecord || v.tip.Voters.Has(op.KeyOf(v.cfg.Key)) {
		return false
	}
	if v.storing == nil && v.reached(v.retryAt) {
		v.storing = &record{Nonce: &v.cfg.Nonce}
		v.disk.begin(v.now.Mono)
		v.out.Commit(v.cfg.CommitID, true, []step.Record{v.storing.onDisk(v.cfg.Log.ID)}, nil)
	}
	return true
}

// HasRecord reports whether a disk has a beacon's record for a space.
func HasRecord(disk []step.Record, space op.SpaceID) bool {
	_, found := findRecord(disk, space)
	return found
}
