package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Replicas that cannot decrypt an operation must agree with its readers on its admission. So from op.CharterV3 on, policies
// have no say in whether an encrypted operation or a key share is admitted or void. Its readers apply them to the plaintext, and
// treat what they do not permit like a breach of a domain rule (package enforce).

// isOpaque reports whether an operation with these contents is encrypted or a key share.
func isOpaque(kind string, mutations []op.Mutation) bool {
	return len(mutations) == 0 && slices.Contains([]string{op.Sealed, op.Private, op.KeysShare, op.KeysPrivate}, kind)
}

// outerDeed returns the policies' view of an entry as it is signed, given the heads of its causal past.
func (b *index) outerDeed(e *journal.Entry, heads ...uint32) *op.Deed {
	d := e.Op.Deed(b.lookupInPast(heads...))
	d.Opaque = isOpaque(d.Kind, d.Mutations) && !b.log.BeforeUpgrade(e.Index)
	return d
}

// Plaintext is the body of an encrypted write.
type Plaintext struct {
	op.Draft
	ID    op.ID // zero unless it is signed
	Scope op.Scope
	Read  func(index uint32) *op.Operation // returns an entry of the log, decrypted if the node can

	Pending []*op.Operation // for a draft: the node's uncommitted operations, decrypted, whose elements it may name
}

// deedOf returns the policies' view of a plaintext. It includes no operation of another private scope, since only some of the
// write's readers could read that.
func (b *index) deedOf(p Plaintext, inPast func(op.ID) *op.Operation) *op.Deed {
	past := func(id op.ID) *op.Operation {
		o := inPast(id)
		if o == nil {
			return p.pending(id)
		}
		box, _ := op.BoxOf(o)
		if !box.Scope.IsZero() && box.Scope != p.Scope {
			return nil
		}
		index, _ := b.log.Number(id)
		return p.Read(index)
	}
	return &op.Deed{ID: p.ID, Kind: p.Kind, Mutations: p.Mutations, Past: past, Sealed: b.charter.Secrecy != op.Plain}
}

func (p Plaintext) pending(id op.ID) *op.Operation {
	i := slices.IndexFunc(p.Pending, func(o *op.Operation) bool { return o.ID == id && o.Scope.IsZero() })
	if i < 0 {
		return nil
	}
	return p.Pending[i]
}

// MayBeUnderPolicy reports whether a policy may restrict what an identity writes.
func (r *Rights) MayBeUnderPolicy(l *journal.Log, identity op.Key) bool {
	b := r.indexOf(l)
	x, numbered := b.numberOf(identity)
	return b.hasPolicies && numbered && b.identities[x].scoped()
}

// PermitsDraft reports whether the policies would permit an identity's plaintext if it followed everything that the node has.
func (r *Rights) PermitsDraft(l *journal.Log, identity op.Key, p Plaintext) bool {
	if !r.MayBeUnderPolicy(l, identity) {
		return true
	}
	b := r.indexOf(l)
	stored := func(id op.ID) *op.Operation {
		e, found := l.Get(id)
		if !found {
			return nil
		}
		return e.Op
	}
	c := b.claimNow()
	c.role = Member
	c.link = b.linkNow(identity)
	c.deed = func() *op.Deed { return b.deedOf(p, stored) }
	x, _ := b.numberOf(identity)
	return b.holds(x, &c)
}

// PermitsPlaintext reports whether the policies permit the plaintext of an evaluated entry that is not void.
func (r *Rights) PermitsPlaintext(l *journal.Log, index uint32, p Plaintext) bool {
	b := r.indexOf(l)
	o := b.opInfo(index)
	if !b.hasPolicies || !b.identities[o.author].scoped() {
		return true
	}
	c := b.claimFor(index, &o, l.Before)
	c.deed = func() *op.Deed { return b.deedOf(p, b.lookupInPast(index)) }
	return b.holds(o.author, &c) || b.renewed(o.author, &c)
}

// WritesUnderPolicy returns, ascending, the entries before some index for which PermitsPlaintext may have changed with a rights
// operation. It includes those that a checkpoint covers only if final is set.
func (r *Rights) WritesUnderPolicy(l *journal.Log, before uint32, final bool) (writes []uint32) {
	b := r.indexOf(l)
	if !b.hasPolicies {
		return nil
	}
	for x := range b.identities {
		if !b.identities[x].scoped() {
			continue
		}
		for _, n := range b.chainsOf(uint32(x)) {
			chain := b.chain(n)
			writes = append(writes, chain.extra...)
			for _, i := range slices.Backward(chain.line) {
				if !final && b.isFinal(i) {
					break
				}
				writes = append(writes, i)
			}
		}
	}
	slices.Sort(writes)
	end, _ := slices.BinarySearch(writes, before)
	return writes[:end]
}
