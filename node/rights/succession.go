package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// From op.CharterV3 on, owners change. An appointment is a grant of the role Owner. A departure is a revoke that names only
// its author, and leaves it nothing or, if it is an owner who resigns, the role Admin.
//
// These operations are decided before all others, one at a time by clock and id, so that a space always has an owner:
//   - An appointment is valid if its author is an owner at that point.
//   - A departure is valid if somebody else is. Of concurrent resignations, the last therefore fails.
//
// Neither depends on forks, or on other revokes that are not final. Those cannot remove whoever ends up as an owner, or an
// admin could back-date one to before the appointment.

func (o *opSummary) appoints() bool { return o.succession && o.kind == kindGrant }
func (o *opSummary) departs() bool  { return o.succession && o.kind == kindRevoke }

// parseSuccession marks an appointment or a departure.
func (o *opSummary) parseSuccession(args []byte) {
	switch {
	case o.kind == kindGrant:
		o.succession = o.highestRole() == Owner
	case o.kind == kindRevoke && o.keeps == None && slices.Equal(o.targets, []uint32{o.author}):
		o.succession = true
		if op.Resigns(args) {
			o.keeps = Admin
		}
	}
}

// mayAppoint reports whether a causal past allows an appointment. Only a user with a role can be appointed, so that a
// space is not handed to a mistyped key.
func (s *space) mayAppoint(o *opSummary, past uint32) bool {
	isIneligible := func(x uint32) bool {
		role := s.roleAt(x, past)
		return role == None || role == Owner
	}
	return s.roleAt(o.author, past) == Owner && !slices.ContainsFunc(o.targets, isIneligible)
}

// mayDepart reports whether a causal past allows the departure of an author who has a role in it.
func (s *space) mayDepart(o *opSummary, past uint32) bool {
	if s.roleAt(o.author, past) != Owner {
		return o.keeps == None
	}
	return s.hasOtherOwner(o.author, s.resolutionOf(past))
}

// decideSuccession decides the appointments and departures that a resolution has left undecided, and overrides the other
// undecided revokes that would remove an owner.
func (s *space) decideSuccession(v *resolution) {
	fresh := slices.DeleteFunc(slices.Clone(s.successions), func(k uint32) bool { return !v.undecided.has(k) })
	slices.SortFunc(fresh, func(a, b uint32) int { return s.rightsOps[a].compare(&s.rightsOps[b]) })
	for _, k := range fresh {
		r := &s.rightsOps[k]
		valid := r.appoints() && s.titles(r.author, v) != nil || r.departs() && s.hasOtherOwner(r.author, v)
		v.undecided.unset(k)
		if !valid {
			v.void.set(k)
		}
	}
	for _, k := range s.successions {
		for _, x := range s.rightsOps[k].targets {
			s.protectOwner(x, v)
		}
	}
}

// protectOwner overrides the undecided revokes of x that would end one of its titles.
func (s *space) protectOwner(x uint32, v *resolution) {
	for _, title := range s.titles(x, v) {
		for _, r := range s.identities[x].revokes {
			if !v.undecided.has(r) || s.sets.all[s.rightsOps[title].past].has(r) {
				continue
			}
			if v.overrides == nil {
				v.overrides = map[removal]ternary{}
			}
			v.overrides[removal{r, x}] = no
		}
	}
}

// titles returns the genesis or the appointments that make x an owner, by what a resolution has decided so far.
func (s *space) titles(x uint32, v *resolution) (titles []uint32) {
	consider := func(k uint32, role Role) {
		granted := role == Owner && v.set.has(k) && v.valid(k) == yes
		if granted && s.survives(x, Owner, v.set, s.sets.all[s.rightsOps[k].past], v) != no {
			titles = append(titles, k)
		}
	}
	consider(0, s.identities[x].founder)
	for _, g := range s.identities[x].grants {
		consider(g.op, g.role)
	}
	return titles
}

// hasOtherOwner reports whether somebody besides x is an owner, by what a resolution has decided so far.
func (s *space) hasOtherOwner(x uint32, v *resolution) bool {
	unnumbered := s.foundingOwners // these have done nothing, and so have not resigned
	for y := range s.identities {
		if uint32(y) != x && s.titles(uint32(y), v) != nil {
			return true
		}
		if s.identities[y].founder == Owner {
			unnumbered--
		}
	}
	return unnumbered > 0
}

// ownsAt reports whether x is an owner according to a set of rights operations alone.
func (s *space) ownsAt(x, set uint32) bool {
	if len(s.successions) == 0 {
		return s.identities[x].founder == Owner
	}
	return s.roleAt(x, set) == Owner
}

// ByOwner reports whether the author of an admitted write is an owner in the write's causal past. That never changes.
func (r *Rights) ByOwner(l *journal.Log, e *journal.Entry) bool {
	b := r.indexOf(l)
	b.catchUp()
	o := b.opInfo(e.Index)
	return b.ownsAt(o.author, o.set)
}

// isOwnerAfter reports whether an identity is an owner for an operation with these parents, which may yet be refused.
func (b *index) isOwnerAfter(key op.Key, parents []uint32) bool {
	b.beginTrial()
	defer b.rollback()
	return b.inEitherPast(parents, func(past uint32) bool { return b.ownsAt(b.identityNumber(key), past) })
}

// endsSomeGrantFirst reports whether a departure is the first at this node to end one of its author's grants. Anyone who
// once had a role can back-date any number of them.
func (s *space) endsSomeGrantFirst(departure uint32, v *resolution) bool {
	r := &s.rightsOps[departure]
	p := &s.identities[r.author]
	endsFirst := func(grant uint32) bool {
		known := s.sets.all[s.rightsOps[grant].past]
		first := slices.IndexFunc(p.revokes, func(k uint32) bool {
			return s.rightsOps[k].departs() && s.rightsOps[k].keeps == r.keeps && !known.has(k) && v.valid(k) == yes
		})
		return first >= 0 && p.revokes[first] == departure
	}
	return endsFirst(0) || slices.ContainsFunc(p.scopedGrants, endsFirst) ||
		slices.ContainsFunc(p.grants, func(g roleGrant) bool { return endsFirst(g.op) })
}

// Owners returns the space's owners, ascending. There is always one.
func (r Roster) Owners() (owners []op.Key) {
	for key, role := range r.Members() {
		if role == Owner {
			owners = append(owners, key)
		}
	}
	slices.SortFunc(owners, op.Key.Compare)
	return owners
}
