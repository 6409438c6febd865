package rights

import (
	"cmp"
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Roster reads who has which rights in a space, and why, according to the operations that take effect.
type Roster struct{ index *index }

// Roster returns the roster of a space. It follows later changes.
func (r *Rights) Roster(l *journal.Log) Roster { return Roster{r.indexOf(l)} }

// Holding is a grant or a delegation that gives an identity a role now. The genesis counts as a grant to each founder.
type Holding struct {
	Op     *op.Operation
	Issuer op.Key
	Role   Role     // of a delegation: at most its issuer's
	Terms  op.Terms // after demotions or narrowings: the earliest ends, and the newest policy

	ToDevice bool // a delegation by which its holder may become a linked device
}

// Revision returns a number that changes whenever an answer of the roster may have changed.
func (r Roster) Revision() uint64 { return r.index.effect.revision }

// Charter returns the space's charter.
func (r Roster) Charter() op.Charter { return *r.index.log.Charter() }

// Checkpoints returns the index of the space's checkpoints, or nil. Revision does not follow it.
func (r Roster) Checkpoints() *finality.Index { return r.index.checkpoints }

// Members yields the identities that have a role. Their order is specific to this node and must not leave it.
func (r Roster) Members() iter.Seq2[op.Key, Role] { return r.index.allRoles(r.index.claimNow()) }

// Role returns the role of an identity. It is None for a user who has left or was removed.
func (r Roster) Role(identity op.Key) Role {
	x, numbered := r.index.numberOf(identity)
	if !numbered {
		return r.index.founderRole(identity)
	}
	return r.index.roleNow(x)
}

// NamedSince reports whether a grant or a revoke outside the causal past of an evaluated operation names an identity.
func (r Roster) NamedSince(identity op.Key, since op.ID) bool {
	b := r.index
	x, numbered := b.numberOf(identity)
	entry, stored := b.log.Number(since)
	if !numbered || !stored {
		return false
	}
	all, past := b.sets.all[b.effect.all], b.sets.all[b.runs.of(entry).set]
	isLater := func(k uint32) bool { return all.has(k) && !past.has(k) && b.rightsOps[k].kind != kindDelegate }
	p := &b.identities[x]
	return slices.ContainsFunc(p.revokes, isLater) || slices.ContainsFunc(p.scopedGrants, isLater) ||
		slices.ContainsFunc(p.grants, func(g roleGrant) bool { return isLater(g.op) })
}

// Manages returns the highest role that a user with a given role may grant and revoke.
func (r Roster) Manages(own Role) Role { return r.index.maxManagedRole(own) }

// Epoch returns the highest epoch that an owner has begun, or 0.
func (r Roster) Epoch() (epoch uint64) {
	b := r.index
	now := b.claimNow()
	for _, k := range b.ticks {
		if tick := &b.rightsOps[k]; tick.kind == kindEpoch && now.all.has(k) && now.valid(k) {
			epoch = max(epoch, uint64(tick.tick))
		}
	}
	return epoch
}

// Holdings returns all that gives an identity a role, newest first by logical clock and id. The highest of their roles is
// the identity's.
func (r Roster) Holdings(identity op.Key) (all []Holding) {
	b := r.index
	now := b.claimNow()
	x, numbered := b.numberOf(identity)
	if !numbered {
		genesis := &b.rightsOps[0]
		role := b.founderRole(identity)
		if role == None {
			return nil
		}
		return []Holding{{Op: b.log.Op(genesis.at), Issuer: b.identities[genesis.author].key, Role: role}}
	}
	add := func(k uint32, granted Role) {
		p := &b.rightsOps[k]
		if !now.all.has(k) || now.resolution.valid(k) != yes {
			return
		}
		role, terms := b.remainder(x, k, granted)
		if role != None && !b.expired(&terms, &now) {
			all = append(all, Holding{b.log.Op(p.at), b.identities[p.author].key, role, terms, p.toDevice})
		}
	}
	add(0, b.founderRole(identity))
	for _, g := range b.identities[x].grants {
		add(g.op, g.role)
	}
	link := b.linkNow(identity)
	for _, k := range b.identities[x].scopedGrants {
		p := &b.rightsOps[k]
		switch {
		case link.excludes(x, p):
		case p.kind == kindGrant:
			add(k, p.roles[0])
		default:
			add(k, min(p.roles[0], b.roleNow(p.author)))
		}
	}
	slices.SortFunc(all, func(p, q Holding) int { return cmp.Or(cmp.Compare(q.Op.Clock, p.Op.Clock), q.Op.ID.Compare(p.Op.ID)) })
	return all
}
