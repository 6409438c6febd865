package enforce

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// isDecrypted reports whether the node reads an entry whose policies are left to its readers.
func (f *Enforcer) isDecrypted(index uint32) bool {
	log := f.space.Log
	return f.space.Plain.Op(index).Kind != log.Op(index).Kind && !log.BeforeUpgrade(index)
}

// exceedsPolicy reports whether no policy of its author permits the plaintext of the current operation.
func (f *Enforcer) exceedsPolicy() bool {
	if !f.isDecrypted(f.current) {
		return false
	}
	o := f.space.Plain.Op(f.current)
	read := func(index uint32) *op.Operation {
		(*entryFacts)(f).Lookup(f.space.Log.Op(index).ID) // so that a late key has the verdict revised
		return f.space.Plain.Op(index)
	}
	p := rights.Plaintext{Draft: op.Draft{Kind: o.Kind, Mutations: o.Mutations}, ID: o.ID, Scope: o.Scope, Read: read}
	return !f.space.Rights.PermitsPlaintext(f.space.Log, f.current, p)
}

// dueByPolicies returns the operations whose policies an entry may change.
func (f *Enforcer) dueByPolicies(e *journal.Entry) []uint32 {
	revises := f.space.Rights.RevisedBy(f.space.Log, e)
	if !revises && !e.Forked && !e.Op.IsRights() {
		return nil
	}
	return slices.DeleteFunc(f.space.Rights.WritesUnderPolicy(f.space.Log, e.Index, revises), func(i uint32) bool {
		_, applies := f.write(i)
		return !applies || !f.isDecrypted(i)
	})
}
