package rights

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Checkpoints returns the index of a space's checkpoints, or nil if its charter names no voters. The genesis must have
// been evaluated.
func (r *Rights) Checkpoints(l *journal.Log) *finality.Index { return r.indexOf(l).checkpoints }

// judgeCertificate is Judge for a rights.checkpoint.
func (b *index) judgeCertificate(e *journal.Entry) string {
	if b.checkpoints == nil || e.Op.Certified == nil {
		return step.RefuseRights
	}
	author := *b.log.Author(e)
	if !b.checkpoints.Admits(e.Op.Certified, b.log.AppendCauses(nil, e), author, b.founderRole(author) == op.Owner) {
		return step.RefuseRights
	}
	return ""
}

// indexCheckpoints passes the next admitted entry to the index of checkpoints.
func (b *index) indexCheckpoints(e *journal.Entry, parents []uint32) {
	switch {
	case e.Index == 0:
		b.checkpoints = finality.New(b.log)
	case b.checkpoints != nil:
		b.checkpoints.Add(e, parents)
	}
}

// isCertificate reports whether an operation is a rights.checkpoint. That is in no set of rights operations, and is
// never void.
func (s *space) isCertificate(i uint32) bool {
	return s.checkpoints != nil && s.source.operation(i).Certified != nil
}
