// Package rights says who may do what in a space. It gives two verdicts: whether an operation is admitted, a function of
// its bytes and its causal past, and whether it takes effect, a function of the set of admitted operations. Neither looks
// at a clock, at the order of arrival, or at who sent it.
//
// Admission asks only the rights operations in the past (genesis, grants, revokes), by the verdict over just these. An
// operation is void if its chain forked, if a revoke of its author binds that is concurrent with it, or if its author had
// the right only by void grants. That holds of revokes too, forks apart, so that who was removed cannot strike back by
// back-dating; and so what was void may take effect again as the set grows. Revokes that would void each other are
// left to the space's resolver (resolver.go). A fork voids, but it does not keep from admission. Rights that are narrowed,
// lent or bound to lapse rest on all this (pass.go). A quota has a part in both verdicts (quota.go).
package rights

import (
	"iter"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Rights judges the operations of all spaces of one node.
type Rights struct {
	books map[*journal.Log]*book
	last  *book
}

// New gives the judge of a node that holds no space yet.
func New() *Rights { return &Rights{books: map[*journal.Log]*book{}} }

var (
	_ journal.Judge  = (*Rights)(nil)
	_ journal.Bursar = (*Rights)(nil)
)

// Judge implements journal.Judge: it gives "" or the reason of a refusal.
func (r *Rights) Judge(l *journal.Log, e *journal.Entry) string {
	b := r.book(l)
	b.catchUp()
	o := e.Op
	if o.Kind == op.SpaceCreate {
		return step.RefuseBody // a space begins once, and its genesis is not judged
	}
	if strings.HasPrefix(o.Kind, "rights.") && !o.IsRights() {
		return step.RefuseRights // a later kind of right, which nobody has yet
	}
	b.try()
	s := b.state(e)
	if len(b.people[s.author].passes) > 0 && !o.IsRights() {
		s.write = func() *op.Deed { return o.Deed(b.among(s.causes...)) }
	}
	switch {
	case !b.read(s, o.Kind, o.Args):
		b.forget()
		return step.RefuseBody
	case !b.allowed(s):
		b.forget()
		return step.RefuseRights
	}
	b.judged = o
	return ""
}

// Admitted takes an admitted entry, and those before it, into account. It returns the indices of the entries that thereby
// became void or take effect again, ascending; e's own is among them if it is void.
func (r *Rights) Admitted(l *journal.Log, e *journal.Entry) (changed []uint32) {
	b := r.book(l)
	b.catchUp()
	return b.settle(e.Index, l.Before)
}

// IsVoid tells whether an entry takes no effect by all that was taken into account.
func (r *Rights) IsVoid(l *journal.Log, index uint32) bool { return r.book(l).effect.struck.has(index) }

// Void gives the ids of the admitted operations that take no effect, ascending.
func (r *Rights) Void(l *journal.Log) []op.ID {
	b := r.book(l)
	var ids []op.ID
	b.effect.struck.each(func(i uint32) { ids = append(ids, l.Op(i).ID) })
	slices.SortFunc(ids, op.ID.Compare)
	return ids
}

// Role is an identity's role by the operations that take effect.
func (r *Rights) Role(l *journal.Log, identity op.Key) Role {
	b := r.book(l)
	x, ok := b.numbers[identity]
	if !ok {
		return b.founder(identity)
	}
	return b.roleNow(x)
}

// Writers are the identities that may write, in no order that may leave the node.
func (r *Rights) Writers(l *journal.Log) (people []op.Key) {
	b := r.book(l)
	for k, role := range b.all(b.claimNow()) {
		if role >= Member {
			people = append(people, k)
		}
	}
	return people
}

// all gives the identities that have a role, in the order in which this node met them.
func (b *book) all(c claim) iter.Seq2[op.Key, Role] {
	return func(yield func(op.Key, Role) bool) {
		for x := range b.people {
			if role := b.roleBy(uint32(x), c); role != None && !yield(b.people[x].key, role) {
				return
			}
		}
		for _, m := range b.members {
			if _, ok := b.numbers[m.Identity]; !ok && !yield(m.Identity, m.Role) {
				return
			}
		}
	}
}

// Inspect is the answer to step.InspectRights: the canonical form of Roles. Where no rights operation was taken into account
// since it was last asked for, the same bytes are returned. They must not be altered.
func (r *Rights) Inspect(l *journal.Log) []byte {
	b := r.book(l)
	if b.effect.roles != nil {
		return b.effect.roles
	}
	var people []op.Membership
	for k, role := range b.all(b.claimNow()) {
		people = append(people, op.Membership{Identity: k, Role: role})
	}
	slices.SortFunc(people, func(a, b op.Membership) int { return a.Identity.Compare(b.Identity) })
	out := crdt.AppendHead([]byte{step.InspectLayout}, crdt.MajorMap, uint64(len(people)))
	for i := range people {
		out = append(crdt.AppendHead(out, crdt.MajorBytes, 32), people[i].Identity[:]...)
		out = crdt.AppendHead(out, crdt.MajorUint, uint64(people[i].Role))
	}
	b.effect.roles = op.Intern(out)
	return b.effect.roles
}

// May tells whether an operation by an identity would be admitted if it came after all that the node holds, so that a
// person hears of it before anything is signed.
func (r *Rights) May(l *journal.Log, identity op.Key, d *op.Draft) bool {
	b := r.book(l)
	b.catchUp()
	b.try()
	defer b.forget()
	s := &statement{author: b.number(identity)}
	if !b.read(s, d.Kind, d.Args) || s.deed == writes && b.exhausted(s.author) {
		return false
	}
	if s.deed == writes {
		s.write = func() *op.Deed {
			return &op.Deed{Kind: d.Kind, Mutations: d.Mutations, Past: func(id op.ID) *op.Operation {
				if e, held := l.Get(id); held {
					return e.Op
				}
				return nil
			}}
		}
	}
	now := b.claimNow()
	now.deed = s.write
	return b.may(b.known, s) && (s.deed >= delegates || b.roleBy(s.author, now) >= b.needs(s.deed, s.highest()))
}
