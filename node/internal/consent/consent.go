// Package consent records on disk in which spaces the user has withdrawn consent to compute for others.
//
// The log alone cannot be trusted for this. Operations that a damaged disk has lost come back from peers, and an old
// consent may then be ordered after a later withdrawal.
package consent

import (
	"encoding/hex"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// recordPrefix, followed by a space's id in hex, is the key of a record that exists while this host must not compute in
// that space: the user's last decision was to refuse, or a damaged record may have held such a decision.
const recordPrefix = "refusal/"

// commitID identifies the commits of these records.
const commitID = uint64('R') << 56

func recordKey(l *journal.Log) string { return recordPrefix + hex.EncodeToString(l.ID[:]) }

// Records tracks which refusal records are on the disk. The zero value is ready for Restore.
type Records struct {
	stored []*journal.Log // the spaces that have a record
	failed bool           // a commit failed, so stored may be wrong and all records must be written again
}

// Restore passes the recorded refusals to the compute layer at boot, after the journal is loaded. If the journal is
// damaged, every space counts as refused. So does one whose withdrawal a full disk took without its record or its parents.
func (r *Records) Restore(disk []step.Record, j *journal.Journal, c *compute.Compute, out *step.Effects) {
	*r = Records{}
	for _, l := range j.Logs() {
		key := recordKey(l)
		stored := slices.ContainsFunc(disk, func(r step.Record) bool { return r.Key == key })
		if stored {
			r.stored = append(r.stored, l)
		}
		if stored || j.Damaged() > 0 || c.WithdrawalWaits(l, j.Early()) {
			c.Refuse(l, out)
		}
	}
	r.Persist(j, c, out)
}

// Persist writes and deletes records so that the disk agrees with the compute layer.
//
// The commit of a new offer answers the user's request, so the deletion of a refusal goes ahead of this step's other effects. Otherwise
// a power loss just after that reply would bring the refusal back, while the log tells all requesters that the host computes.
func (r *Records) Persist(j *journal.Journal, c *compute.Compute, out *step.Effects) {
	var refusals []*journal.Log
	var puts []step.Record
	var deletes []string
	for _, l := range j.Logs() {
		refused, stored := c.Refused(l), slices.Contains(r.stored, l)
		if refused {
			refusals = append(refusals, l)
		}
		switch {
		case refused == stored && !r.failed:
		case refused:
			puts = append(puts, step.Record{Key: recordKey(l)})
		default:
			deletes = append(deletes, recordKey(l))
		}
	}
	r.stored, r.failed = refusals, false
	if len(puts)+len(deletes) > 0 {
		last := len(out.List)
		out.Commit(commitID, true, puts, deletes)
		if len(deletes) > 0 {
			out.List = slices.Insert(out.List[:last], 0, out.List[last])
		}
	}
}

// CommitFailed notes that a commit failed. If it was one of Persist's, the next Persist repeats it.
func (r *Records) CommitFailed(id uint64) { r.failed = r.failed || id == commitID }
