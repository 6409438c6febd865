package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// statement is one operation as rights sees it, over numbers that one node gives to identities and operations.
type statement struct {
	deed   deed
	author uint32   // identity
	causes []uint32 // operations: prev and deps
	named  []uint32 // identities that are granted or revoked
	roles  []Role   // for each of named; of a grant and a genesis
	clock  uint64   // of a rights operation, and its id
	id     op.ID
	terms  op.Terms        // of a grant or a delegation
	tick   op.Tick         // that is attested or begun
	spent  uint64          // under a quota: bytes of the writes before it in its chain
	write  func() *op.Deed // as a policy sees it; set where its author has a pass
}

// rule is a rights operation.
type rule struct {
	statement
	at       uint32   // the operation's number
	past     uint32   // handle of the rights operations in its past, itself excluded
	needs    Role     // of its author
	standing standing // zero until a resolver asks
}

// person is what is known of an identity.
type person struct {
	key             op.Key
	founder         Role   // by the genesis
	gifts           []gift // the grants without terms that name her
	revokes         []uint32
	passes, recalls []uint32 // rules that name her
	delegates       []uint32 // identities to whom she has delegated
	chains          []uint32 // with operations of hers, as far as they were taken into account
}

// gift is a role, and the number of the rule that grants it.
type gift struct {
	rule uint32
	role Role
}

// highest is the highest role that it gives.
func (o *statement) highest() Role {
	if len(o.roles) == 0 {
		return None
	}
	return slices.Max(o.roles)
}

// space knows the rights operations of one space, in the order in which a node admitted them (causes first), and judges
// by them. All its answers are functions of sets, never of that order.
type space struct {
	charter  op.Charter
	sets     sets
	known    uint32 // handle of all rules
	ledger   ledger
	learned  uint32 // operations
	runs     runs
	rules    []rule
	ticks    []uint32 // the rules that attest a time or begin an epoch
	timed    []uint32 // the passes that these may end
	people   []person // by identity
	admitted map[uint64]Role
	verdicts map[uint32]*verdict // by set, if it is all there is
	trial    trial
	effect   effect
}

// trial is the judgement under way. Whoever is refused must leave nothing behind, or a stranger could fill the memory: of sets and
// identities that are new in it nothing is remembered.
type trial struct {
	on           bool
	sets, people int      // known before
	verdict      *verdict // of the set
	set          uint32   // 0 if it was not asked for yet
}

func newSpace(l ledger) *space {
	return &space{ledger: l, sets: newSets(), admitted: map[uint64]Role{}, verdicts: map[uint32]*verdict{}, effect: newEffect()}
}

// past is the handle of the rights operations in the past of something with these causes.
func (s *space) past(causes []uint32) uint32 { return s.sets.join(s.runs, causes) }

// learn takes in the next admitted operation.
func (s *space) learn(o *statement) {
	h := s.past(o.causes)
	n := run{from: s.learned, set: h}
	if o.deed != writes {
		i := uint32(len(s.rules))
		r := rule{statement: *o, at: s.learned, past: h, needs: s.needs(o.deed, o.highest())}
		r.causes, r.write = nil, nil // the next statement takes their room
		s.rules = append(s.rules, r)
		n.rule, n.set, s.known = i+1, s.sets.add(h, i), s.sets.add(s.known, i)
		for j, x := range o.named {
			p := s.person(x)
			switch {
			case o.deed == founds:
				p.founder = o.roles[j]
			case o.deed == revokes:
				p.revokes = append(p.revokes, i)
			case o.deed == recalls:
				p.recalls = append(p.recalls, i)
			case o.deed == grants && o.terms.IsZero():
				p.gifts = append(p.gifts, gift{i, o.roles[j]})
			default:
				p.passes = append(p.passes, i)
			}
		}
		switch {
		case o.deed == attests || o.deed == begins:
			s.ticks = append(s.ticks, i)
		case o.deed == delegates:
			p := s.person(o.author)
			p.delegates = append(p.delegates, o.named...)
		}
		if o.terms.Until != 0 || o.terms.Epoch != 0 {
			s.timed = append(s.timed, i)
		}
	}
	s.runs.add(n)
	s.learned++
}

// allowed judges an operation by the rights operations in its past alone: the grants that hold within that set.
func (s *space) allowed(o *statement) bool { return s.may(s.past(o.causes), o) }

func (s *space) may(past uint32, o *statement) bool {
	role := s.roleAt(o.author, past)
	has := func(least Role) bool {
		if role >= least {
			return true
		}
		c := s.claimIn(past, least)
		c.deed = o.write
		return s.holds(o.author, c)
	}
	if !o.terms.IsZero() && (o.terms.Until != 0 && s.charter.Timekeepers == nil || s.lapsed(&o.terms, s.claimIn(past, None))) {
		return false // it would never end, or has ended
	}
	if o.deed == writes && s.rationed(o.author) && o.spent >= s.allowance(past) || o.deed == delegates && role < s.needs(delegates, o.highest()) {
		return false
	}
	switch o.deed {
	case writes:
		return has(Member)
	case delegates, recalls:
		return has(max(o.highest(), Guest))
	case attests:
		return slices.Contains(s.charter.Timekeepers, s.people[o.author].key)
	case begins:
		return role == Owner
	}
	most := s.reach(role)
	for _, r := range o.roles {
		if r > most {
			return false
		}
	}
	for _, x := range o.named {
		if s.roleAt(x, past) > most {
			return false
		}
	}
	return role >= s.needs(o.deed, None)
}

// roleAt is the role of an identity if the given set of rights operations is all there is.
func (s *space) roleAt(x, set uint32) Role {
	key := uint64(set)<<32 | uint64(x)
	r, ok := s.admitted[key]
	if !ok {
		r, _ = s.role(x, s.sets.all[set], s.within(set))
		if t := &s.trial; !t.on || int(set) < t.sets && int(x) < t.people {
			s.admitted[key] = r
		}
	}
	return r
}

// role is the greatest role of x by the grants of a set that stand and outlive the revokes of x in it. While the verdict is not
// whole it is known only to lie between two.
func (s *space) role(x uint32, set bitset, v *verdict) (least, most Role) {
	if int(x) >= len(s.people) {
		return None, None
	}
	count := func(role Role, t truth) {
		if t != no {
			most = max(most, role)
		}
		if t == yes {
			least = role
		}
	}
	p := &s.people[x]
	if set.has(0) {
		count(p.founder, s.survives(x, set, nil, v))
	}
	for _, g := range p.gifts {
		if g.role > least && set.has(g.rule) {
			count(g.role, min(v.stands(g.rule), s.survives(x, set, s.sets.all[s.rules[g.rule].past], v)))
		}
	}
	return least, most
}

// survives tells whether a grant to x with the given past outlives the revokes of a set: it follows all that bind her. Of a
// grant and a revoke that know nothing of each other, the revoke wins.
func (s *space) survives(x uint32, set, past bitset, v *verdict) truth {
	t := yes
	for _, r := range slices.Backward(s.people[x].revokes) { // the last one tells, for the most part
		if set.has(r) && !past.has(r) {
			if t = min(t, yes-v.binds(removal{r, x})); t == no {
				break
			}
		}
	}
	return t
}

// within is the verdict over a set of rights operations, if it is all there is.
func (s *space) within(set uint32) *verdict {
	if v, ok := s.verdicts[set]; ok {
		return v
	}
	t := &s.trial
	if t.on && set == t.set {
		return t.verdict
	}
	v := s.decide(s.sets.all[set], nil)
	if t.on && int(set) >= t.sets {
		t.set, t.verdict = set, v
	} else {
		s.verdicts[set] = v
	}
	return v
}

// person makes room for an identity of this number.
func (s *space) person(x uint32) *person {
	s.people = grow(s.people, x)
	return &s.people[x]
}

func grow[T any](s []T, i uint32) []T {
	for len(s) <= int(i) {
		var zero T
		s = append(s, zero)
	}
	return s
}
