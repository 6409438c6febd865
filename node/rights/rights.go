package rights

import (
	"iter"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Rights authorizes the operations of all spaces on one node.
type Rights struct {
	indexes map[*journal.Log]*index
	last    *index
}

// New returns the Rights of a node that has no spaces yet.
func New() *Rights { return &Rights{indexes: map[*journal.Log]*index{}} }

var (
	_ journal.Judge       = (*Rights)(nil)
	_ journal.Bursar      = (*Rights)(nil)
	_ journal.HeadChooser = (*Rights)(nil)
)

// Judge implements journal.Judge. It returns the reason for refusing the entry, or "" to admit it.
func (r *Rights) Judge(l *journal.Log, e *journal.Entry) string {
	b := r.indexOf(l)
	b.catchUp()
	o := e.Op
	if o.Kind == op.SpaceCreate {
		return step.RefuseBody // a space has one genesis, which does not pass through Judge
	}
	if len(o.Payloads) > 0 && l.BeforeUpgrade(e.Index) {
		return step.RefuseBody // older releases cannot decode it
	}
	if o.Kind == op.RightsCheckpoint {
		return b.judgeCertificate(e)
	}
	_, isList := op.ErasureOf(o)
	isList = isList && !l.BeforeUpgrade(e.Index)
	if strings.HasPrefix(o.Kind, "rights.") && !o.IsRights() && !isList {
		return step.RefuseRights // a future kind of right, which nobody holds yet
	}
	b.beginTrial()
	s := b.summarize(e)
	if b.identities[s.author].scoped() && !o.IsRights() {
		s.write = func() *op.Deed { return b.outerDeed(e, s.parents...) }
	}
	switch {
	case o.Kind == op.RightsAccept && !(s.underV3 && isAcceptance(o)):
		b.rollback()
		return step.RefuseRights // as in the releases that do not know the kind
	case !b.parseArgs(s, o.Kind, o.Args):
		b.rollback()
		return step.RefuseBody
	case !b.allowed(s):
		b.rollback()
		return step.RefuseRights
	}
	b.authorized = o
	return ""
}

// Admitted evaluates an admitted entry and those before it. It returns, in ascending order, the indices of the entries
// that became void or took effect again. They include e's own index if e is void.
func (r *Rights) Admitted(l *journal.Log, e *journal.Entry) (changed []uint32) {
	b := r.indexOf(l)
	b.catchUp()
	return b.evaluate(e.Index, l.Before)
}

// IsVoid reports whether an entry has no effect, given all evaluated operations.
func (r *Rights) IsVoid(l *journal.Log, index uint32) bool {
	return r.indexOf(l).effect.voided.has(index)
}

// Void returns the sorted ids of the admitted operations that have no effect.
func (r *Rights) Void(l *journal.Log) []op.ID {
	b := r.indexOf(l)
	var ids []op.ID
	b.effect.voided.each(func(i uint32) { ids = append(ids, l.Op(i).ID) })
	slices.SortFunc(ids, op.ID.Compare)
	return ids
}

// Role returns an identity's role according to the operations that take effect.
func (r *Rights) Role(l *journal.Log, identity op.Key) Role {
	return r.Roster(l).Role(identity)
}

// AuthorRole returns the role that an evaluated entry's author has by the grants in the entry's causal past. Only those
// count that take effect given all evaluated operations, and scoped grants do not. A concurrent demotion
// lowers the role.
func (r *Rights) AuthorRole(l *journal.Log, index uint32) Role { return r.Roster(l).AuthorRole(index) }

// AuthorRole is Rights.AuthorRole.
func (r Roster) AuthorRole(index uint32) Role {
	b := r.index
	o := b.opInfo(index)
	role, _ := b.role(o.author, b.sets.all[o.set], b.effect.resolution)
	demotion := b.concurrentDemotion(index)
	if demotion != nil {
		role = min(role, demotion.keeps)
	}
	return role
}

// Writers returns the identities that may write. Their order is specific to this node and must not leave it.
func (r *Rights) Writers(l *journal.Log) (identities []op.Key) {
	b := r.indexOf(l)
	for k, role := range b.allRoles(b.claimNow()) {
		if role >= Member {
			identities = append(identities, k)
		}
	}
	return identities
}

// allRoles yields the identities that have a role, in the order in which this node first saw them.
func (b *index) allRoles(c claim) iter.Seq2[op.Key, Role] {
	return func(yield func(op.Key, Role) bool) {
		for x := range b.identities {
			if role := b.roleBy(uint32(x), c); role != None && !yield(b.identities[x].key, role) {
				return
			}
		}
		for _, m := range b.founders {
			if _, ok := b.numberOf(m.Identity); !ok && !yield(m.Identity, m.Role) {
				return
			}
		}
	}
}

// Inspect answers step.InspectRights with the canonical encoding of all roles. It returns the same slice until the
// rights change, so the caller must not modify it.
func (r *Rights) Inspect(l *journal.Log) []byte {
	b := r.indexOf(l)
	if b.effect.roles != nil {
		return b.effect.roles
	}
	var identities []op.Membership
	for k, role := range b.allRoles(b.claimNow()) {
		identities = append(identities, op.Membership{Identity: k, Role: role})
	}
	slices.SortFunc(identities, func(a, b op.Membership) int { return a.Identity.Compare(b.Identity) })
	out := crdt.AppendHead([]byte{step.InspectLayout}, crdt.MajorMap, uint64(len(identities)))
	for i := range identities {
		out = append(crdt.AppendHead(out, crdt.MajorBytes, 32), identities[i].Identity[:]...)
		out = crdt.AppendHead(out, crdt.MajorUint, uint64(identities[i].Role))
	}
	b.effect.roles = op.Intern(out)
	return b.effect.roles
}

// May reports whether an identity's operation would be admitted if it followed everything that the node has. It lets
// the node deny a request before signing anything.
func (r *Rights) May(l *journal.Log, identity op.Key, d *op.Draft) bool {
	return r.mayAsDeviceOf(nil, l, identity, d)
}

// mayAsDeviceOf is May for an identity that has accepted a link to a user meanwhile, unless that is nil.
func (r *Rights) mayAsDeviceOf(user *op.Key, l *journal.Log, identity op.Key, d *op.Draft) bool {
	b := r.indexOf(l)
	if d.Kind == op.RightsCheckpoint {
		return true // the journal asks Judge before it commits one
	}
	b.catchUp()
	b.beginTrial()
	defer b.rollback()
	s := &opSummary{author: b.identityNumber(identity), v1: b.stillV1(), free: b.isFree(d.Kind, d.Mutations, b.stillV1())}
	s.underV3 = l.Charter().Version >= op.CharterV3
	if user != nil {
		b.trial.link = link{device: s.author, user: b.identityNumber(*user), accepted: &rightsOp{}}
	}
	if !b.parseArgs(s, d.Kind, d.Args) || s.kind == kindWrite && !s.free && b.exhausted(s.author) {
		return false
	}
	if s.kind == kindWrite {
		s.write = func() *op.Deed {
			opaque := isOpaque(d.Kind, d.Mutations) && feature.SealedPolicies.InCharter(l.Charter().Version)
			return &op.Deed{Kind: d.Kind, Mutations: d.Mutations, Opaque: opaque, Past: func(id op.ID) *op.Operation {
				if e, stored := l.Get(id); stored {
					return e.Op
				}
				return nil
			}}
		}
	}
	now := b.claimNow()
	now.deed = s.write
	return b.may(b.known, s) && (s.kind >= kindDelegate || s.departs() || b.roleBy(s.author, now) >= b.requiredRole(s.kind, s.highestRole()))
}
