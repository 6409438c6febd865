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
	return h != nil && (h.Nonce == nil || v.current(peer) != nil)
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
