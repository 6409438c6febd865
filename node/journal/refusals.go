package journal

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// refusals remembers, by id, the opened operations that were refused. Their signatures and hashes are valid, so the id
// determines everything that the decision depended on. Bytes that fail to open are remembered only by op.Store, in
// full: otherwise a corrupt copy sent first would block the valid one. A forgotten operation is validated again.
type refusals struct {
	reasons map[op.ID]string
	ring    []op.ID
	at      int
	limits  *limits.Lowered
}

func newRefusals(lowered *limits.Lowered) refusals {
	return refusals{reasons: map[op.ID]string{}, limits: lowered}
}

func (r *refusals) add(id op.ID, reason string) {
	if _, ok := r.reasons[id]; ok {
		return
	}
	if r.limits.Allows(limits.RefusedOpsLimit, len(r.ring)+1) {
		r.ring = append(r.ring, id)
	} else {
		delete(r.reasons, r.ring[r.at])
		r.ring[r.at] = id
		r.at = (r.at + 1) % len(r.ring)
	}
	r.reasons[id] = reason
}
