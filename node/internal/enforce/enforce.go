package enforce

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Space is one replica of a space.
type Space struct {
	Log    *journal.Log
	Plain  graph.Log // the same operations, with their bodies decrypted where the node has read them
	Rights *rights.Rights
	Known  func(*op.Operation) bool // whether this node release applies an operation
}

// Enforcer holds the verdicts for one space. Operations are identified by their index in its log.
type Enforcer struct {
	rules *module.RuleSet
	space Space

	forbidden map[uint32]bool
	byRole    []uint32           // operations whose verdict used their author's role, ascending
	waiting   map[op.ID][]uint32 // operations whose verdict lacked this one, ascending

	final   finalState
	rooms   roomState
	current uint32 // the operation being checked
}

// New returns an Enforcer that has seen no operations.
func New(rules *module.RuleSet, s Space) *Enforcer {
	return &Enforcer{rules: rules, space: s, forbidden: map[uint32]bool{}, waiting: map[op.ID][]uint32{}}
}

// Forbidden reports whether an operation breaks a rule, or its room does not allow it.
func (f *Enforcer) Forbidden(index uint32) bool { return f.forbidden[index] || f.rooms.refused[index] }

// AfterUpgrade returns a new Enforcer that has checked the entries up to an upgrade under the new charter, and the earlier entries
// whose verdict differs there.
func (f *Enforcer) AfterUpgrade(upgrade *journal.Entry) (next *Enforcer, changed []uint32) {
	next = New(f.rules, f.space)
	for _, e := range f.space.Log.Entries[:upgrade.Index+1] {
		next.Admitted(e)
	}
	for i := range upgrade.Index {
		if f.Forbidden(i) != next.Forbidden(i) {
			changed = append(changed, i)
		}
	}
	return next, changed
}

// Admitted checks an entry, and returns the entries whose verdict changed, which include e if it is forbidden. Call it for
// each entry in order, after the rights have evaluated it, and again when its body has been decrypted.
func (f *Enforcer) Admitted(e *journal.Entry) (changed []uint32) {
	var due []uint32
	changesRoles := e.Op.Kind == op.RightsGrant || e.Op.Kind == op.RightsRevoke || f.space.Rights.RevisedBy(f.space.Log, e)
	if e.Forked || changesRoles {
		due = slices.Clone(f.byRole)
	}
	due = append(due, f.dueByPolicies(e)...)
	if e.Op.Certified != nil {
		due = append(due, f.dueAtCertificate(e.Index)...)
	}
	if _, applies := f.write(e.Index); applies {
		due = append(due, f.waiting[e.Op.ID]...)
		delete(f.waiting, e.Op.ID)
		if f.check(e.Index) {
			changed = append(changed, e.Index)
		}
	}
	for _, i := range due {
		if f.check(i) {
			changed = append(changed, i)
		}
	}
	return append(changed, f.reviewRooms(e, due, len(changed) > 0)...)
}

// check computes an operation's verdict, and reports whether that changed.
func (f *Enforcer) check(index uint32) (changed bool) {
	f.current = index
	w, _ := f.write(index)
	forbidden := f.rules.Check(w, (*entryFacts)(f)) != nil
	forbidden = f.refersBeyondCheckpoint(index) || forbidden || f.exceedsPolicy()
	if changed = forbidden != f.forbidden[index]; changed {
		f.forbidden[index] = forbidden
	}
	return changed
}

// CheckDraft returns the violation in a draft, or nil, if a user signed it now.
func (f *Enforcer) CheckDraft(d *op.Draft, user op.Key) *module.Violation {
	actsFor := f.space.Rights.Roster(f.space.Log).User(user)
	return f.rules.Check(module.Write{Kind: d.Kind, Mutations: d.Mutations, Author: &actsFor}, draftFacts{f, user})
}

// write returns an operation of the log if the node applies it to the graph.
func (f *Enforcer) write(index uint32) (module.Write, bool) {
	o, log := f.space.Plain.Op(index), f.space.Log
	if len(o.Mutations) == 0 || !f.space.Known(o) {
		return module.Write{}, false
	}
	e := log.Entry(index)
	return module.Write{ID: o.ID, Kind: o.Kind, Mutations: o.Mutations, Author: log.User(e), Principal: log.Principal(e)}, true
}

// entryFacts implements module.Facts for the current operation, and records what its verdict depends on.
type entryFacts Enforcer

func (f *entryFacts) Lookup(id op.ID) (w module.Write, applies bool) {
	index, stored := f.space.Log.Number(id)
	if stored {
		w, applies = (*Enforcer)(f).write(index)
	}
	// A later entry may not have been decrypted yet, and the key of a private one may come at any time.
	if !applies && (!stored || index > f.current || f.space.Plain.Op(index).Kind == op.Private) {
		f.waiting[id] = insert(f.waiting[id], f.current)
	}
	return w, applies
}

func (f *entryFacts) AuthorRole() op.Role {
	f.byRole = insert(f.byRole, f.current)
	return f.space.Rights.AuthorRole(f.space.Log, f.current)
}

func (f *entryFacts) Charter() op.CharterVersion { return f.space.Log.VersionOf(f.current) }

// draftFacts implements module.Facts for an operation that will follow everything in the log.
type draftFacts struct {
	*Enforcer
	user op.Key
}

func (f draftFacts) Lookup(id op.ID) (module.Write, bool) {
	if index, stored := f.space.Log.Number(id); stored {
		return f.write(index)
	}
	return module.Write{}, false
}

func (f draftFacts) AuthorRole() op.Role { return f.space.Rights.Role(f.space.Log, f.user) }

func (f draftFacts) Charter() op.CharterVersion { return f.space.Log.Charter().Version }

// insert adds a number to a sorted set.
func insert(set []uint32, n uint32) []uint32 {
	if at, found := slices.BinarySearch(set, n); !found {
		return slices.Insert(set, at, n)
	}
	return set
}
