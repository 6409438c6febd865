package journal

import "github.com/lifegraph-os/lgos-sim/node/step"

// batch holds the local operations that are signed within Together.
type batch struct {
	open bool
	ops  []*pendingOp
}

// Together calls sign, which may author several operations in one log, and commits them in one transaction. If sign fails, none
// of them leaves the journal, and the local chain continues from where it was.
func (j *Journal) Together(l *Log, out *step.Effects, sign func() error) error {
	before := l.local
	j.batch.open = true
	err := sign()
	signed := j.batch.ops
	j.batch = batch{}
	if err != nil || len(signed) == 0 {
		l.local = before
		return err
	}
	for i, p := range signed[1:] {
		signed[i].next = p
	}
	j.commitLocal(signed[0], out)
	return nil
}
