package compute

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// entry returns an entry of the log, with its plaintext body if it is sealed and the signed-in user can read it.
func (p *spaceState) entry(index uint32) *journal.Entry {
	e := p.log.Entries[index]
	if e.Op.Kind != op.Sealed || p.read == nil {
		return e
	}
	o := p.read(p.log, e)
	if o == nil {
		return e
	}
	plain := *e
	plain.Op = o
	return &plain
}

// locked reports whether a task was decrypted for another user, and the present one cannot read it. Nothing is then
// computed, signed or shown for it.
func (t *task) locked() bool { return t.space.entry(t.entry).Op.Kind == op.Sealed }

// LacksTask reports whether an operation is about a sealed task that the user cannot read. It must then not be applied
// yet, since the task has to come first.
func (c *Compute) LacksTask(l *journal.Log, o *op.Operation) bool {
	id, named := op.TaskNamedBy(o)
	index, known := l.Number(id)
	return named && known && c.spaceOf(l).entry(index).Op.Kind == op.Sealed
}
