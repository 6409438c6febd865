package journal

import "github.com/lifegraph-os/lgos-sim/node/step"

// WriteHints commits small records that the node can do without, and returns the commit's id. Unlike caches, they are
// kept when the disk is full. The commit goes through the journal so that local writes which its failure aborts are
// retried, not denied.
func (j *Journal) WriteHints(records []step.Record, out *step.Effects) (id uint64) {
	j.disk.commit(commit{hint: true}, false, records, nil, out)
	return commitTag | j.disk.commits
}

// Track must follow a commit of another layer on which no operation depends. The journal then treats it like a commit of
// hints: it retries the local writes that its failure aborts, and not before it has failed.
func (j *Journal) Track(id uint64) {
	j.disk.inFlight = append(j.disk.inFlight, commit{id: id, hint: true})
}
