package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// opSummary is the part of an operation that authorization needs, with node-local numbers for identities and
// operations.
type opSummary struct {
	kind    opKind
	author  uint32   // identity number
	parents []uint32 // operation numbers of prev and deps
	targets []uint32 // the identities whose rights it changes
	roles   []Role   // one for each target, in a grant or a genesis
	clock   uint64   // clock and id order rights operations
	id      op.ID
	keeps   Role            // of a revoke or a recall: the highest role that remains; Admin only in a resignation
	terms   op.Terms        // of a grant or a delegation, or of what remains after a revoke or a recall
	free    bool            // a write that no quota counts
	v1      bool            // it is written under op.CharterV1
	tick    op.Tick         // the attested time or the new epoch
	spent   uint64          // under a quota: bytes of the earlier writes in its chain
	write   func() *op.Deed // the write as a policy sees it; set if its author is scoped

	underV3    bool    // the rules of op.CharterV3 apply to it
	succession bool    // an appointment or a departure
	toDevice   bool    // a delegation that its holders may accept
	linksTo    uint32  // of an acceptance: the user
	user       *op.Key // the same
}

// rightsOp is an admitted rights operation.
type rightsOp struct {
	opSummary
	at           uint32 // the operation's number
	past         uint32 // handle of the rights operations in its past, excluding itself
	requiredRole Role   // of its author
	rank         rank   // zero until a resolver needs it
}

// scoped reports whether the identity's right to write can depend on more than its role in the write's past.
func (p *identity) scoped() bool { return len(p.scopedGrants) > 0 || p.demoted }

// roleGrant is a role and the number of the rights operation that grants it.
type roleGrant struct {
	op   uint32
	role Role
}

// highestRole returns the highest role that the operation grants.
func (o *opSummary) highestRole() Role {
	if len(o.roles) == 0 {
		return None
	}
	return slices.Max(o.roles)
}

// space holds the rights operations of one space in the order of admission (parents first) and authorizes operations
// against them. All its results are functions of sets, never of that order.
type space struct {
	charter     op.Charter // of the genesis
	upgraded    bitset     // see underV1
	sets        setTable
	known       uint32 // handle of the set of all rights operations
	source      opSource
	count       uint32 // number of operations added
	runs        runs
	rightsOps   []rightsOp
	ticks       []uint32   // rights operations that attest a time or begin an epoch
	timed       []uint32   // rights operations with terms that a tick may end
	identities  []identity // by identity number
	unmentioned mentions   // stays empty
	hasPolicies bool       // some rights operation has one
	roleCache   map[uint64]Role
	resolutions map[uint32]*resolution // by set handle, each over that set alone
	trial       trial
	checkpoints *finality.Index // nil if the space has none
	stages      stages
	effect      effectState

	successions    []uint32 // rights operations that appoint an owner or by which a user departs
	foundingOwners int      // how many the genesis names
	devices        []uint32 // identities that have signed an acceptance
}

// trial is the authorization in progress. A refused operation must leave nothing behind, or an outsider could exhaust
// memory. So nothing is cached about the sets and identities that are new in a trial.
type trial struct {
	on               bool
	sets, identities int         // how many existed before the trial
	resolution       *resolution // over set
	set              uint32      // 0 until a new set is resolved
	link             link        // assumed: its acceptance is still being committed
}

func newSpace(l opSource) *space {
	return &space{source: l, sets: newSetTable(), roleCache: map[uint64]Role{}, resolutions: map[uint32]*resolution{}, effect: newEffectState()}
}

// past returns the handle of the rights operations in the past of an operation with these parents.
func (s *space) past(parents []uint32) uint32 {
	set := s.sets.join(s.runs, parents)
	if s.checkpoints == nil {
		return set
	}
	return s.sets.atStage(set, s.stages.of[s.checkpoints.Past(parents).Latest])
}

// add indexes the next admitted operation.
func (s *space) add(o *opSummary) {
	h := s.past(o.parents)
	n := run{from: s.count, set: h}
	if o.kind != kindWrite {
		i := uint32(len(s.rightsOps))
		r := rightsOp{opSummary: *o, at: s.count, past: h, requiredRole: s.requiredRole(o.kind, o.highestRole())}
		r.parents, r.write = nil, nil // the next summary reuses their memory
		s.rightsOps = appendTight(s.rightsOps, r)
		n.rightsOp, n.set, s.known = i+1, s.sets.add(h, i), s.sets.add(s.known, i)
		for j, x := range o.targets {
			p := s.mention(x)
			switch {
			case o.kind == kindGenesis:
				p.founder = o.roles[j]
			case o.kind == kindRevoke:
				p.revokes = append(p.revokes, i)
				p.demoted = p.demoted || o.keeps != None
			case o.kind == kindRecall:
				p.recalls = append(p.recalls, i)
			case o.kind == kindGrant && o.terms.IsZero():
				p.grants = append(p.grants, roleGrant{i, o.roles[j]})
			default:
				p.scopedGrants = append(p.scopedGrants, i)
			}
		}
		switch {
		case o.kind == kindTime || o.kind == kindEpoch:
			s.ticks = append(s.ticks, i)
		case o.kind == kindDelegate:
			p := s.mention(o.author)
			p.delegates = append(p.delegates, o.targets...)
		case o.kind == kindAccept:
			p := s.mention(o.author)
			if len(p.acceptances) == 0 {
				s.devices = append(s.devices, o.author)
			}
			p.acceptances = append(p.acceptances, i)
		case o.succession:
			s.successions = append(s.successions, i)
		}
		s.hasPolicies = s.hasPolicies || o.terms.Policy != nil
		if o.terms.Until != 0 || o.terms.Epoch != 0 {
			s.timed = append(s.timed, i)
		}
	}
	s.runs.add(n)
	s.count++
}

// allowed reports whether an operation is authorized by the rights operations in its past, resolved over that set alone.
func (s *space) allowed(o *opSummary) bool {
	return s.inEitherPast(o.parents, func(past uint32) bool { return s.may(past, o) })
}

func (s *space) may(past uint32, o *opSummary) bool {
	role := s.roleAt(o.author, past)
	has := func(least Role) bool {
		if role >= least {
			return true
		}
		c := s.claimIn(past, least)
		c.deed = o.write
		c.link = s.linkIn(o.author, c.past, c.resolution)
		return s.hasScopedGrant(o.author, c)
	}
	if !o.terms.IsZero() && (o.terms.Until != 0 && s.charter.Timekeepers == nil || s.expired(&o.terms, s.claimIn(past, None))) {
		return false // the grant could never expire, or already has
	}
	if o.kind == kindWrite && !o.free && s.hasQuota(o.author, past) && o.spent >= s.allowance(past) || o.kind == kindDelegate && role < s.requiredRole(kindDelegate, o.highestRole()) {
		return false
	}
	switch o.kind {
	case kindWrite:
		return has(Member)
	case kindDelegate, kindRecall:
		return has(max(o.highestRole(), Guest))
	case kindTime:
		return slices.Contains(s.charter.Timekeepers, s.identities[o.author].key)
	case kindEpoch:
		return role == Owner
	case kindAccept:
		return has(Guest) && s.mayAccept(o.author, o.linksTo, past)
	}
	switch {
	case o.appoints():
		return s.mayAppoint(o, past)
	case o.departs():
		return has(Guest) && s.mayDepart(o, past)
	}
	most := s.maxManagedRole(role)
	for _, r := range o.roles {
		if r > most {
			return false
		}
	}
	for _, x := range o.targets {
		if s.roleAt(x, past) > most {
			return false
		}
	}
	return role >= s.requiredRole(o.kind, None)
}

// roleAt returns the role of an identity according to the given set of rights operations alone.
func (s *space) roleAt(x, set uint32) Role {
	if int(x) < len(s.identities) && s.identities[x].mentions == &s.unmentioned {
		r, _ := s.role(x, s.sets.all[set], nil) // no resolution concerns it
		return r
	}
	key := uint64(set)<<32 | uint64(x)
	r, ok := s.roleCache[key]
	if !ok {
		r, _ = s.role(x, s.sets.all[set], s.resolutionOf(set))
		if t := &s.trial; !t.on || int(set) < t.sets && int(x) < t.identities {
			s.roleCache[key] = r
		}
	}
	return r
}

// role returns the highest role without terms that the valid grants in a set give x, and that survives the set's revokes
// of x. While the resolution is incomplete, only a lower and an upper bound are known.
func (s *space) role(x uint32, set bitset, v *resolution) (least, most Role) {
	if int(x) >= len(s.identities) {
		return None, None
	}
	count := func(granted Role, valid ternary, past bitset) {
		for role := granted; role > least && valid != no; role-- {
			t := min(valid, s.survives(x, role, set, past, v))
			if t != no {
				most = max(most, role)
			}
			if t == yes {
				least = role
			}
		}
	}
	p := &s.identities[x]
	if set.has(0) {
		count(p.founder, yes, nil)
	}
	for _, g := range p.grants {
		if g.role > least && set.has(g.op) {
			count(g.role, v.valid(g.op), s.sets.all[s.rightsOps[g.op].past])
		}
	}
	return least, most
}

// survives reports whether a role from a grant to x with the given past survives the revokes in a set, that is, whether
// the grant follows every effective revoke of x that takes this role. A revoke wins over a concurrent grant.
func (s *space) survives(x uint32, role Role, set, past bitset, v *resolution) ternary {
	t := yes
	for _, r := range slices.Backward(s.identities[x].revokes) { // the last one usually decides
		if set.has(r) && !past.has(r) && !s.rightsOps[r].spares(role) {
			if t = min(t, yes-v.effective(removal{r, x})); t == no {
				break
			}
		}
	}
	return t
}

// spares reports whether a revoke leaves a role in place without any terms.
func (r *rightsOp) spares(role Role) bool { return r.keeps >= role && r.terms.IsZero() }

// resolutionOf returns the resolution over the given set of rights operations alone.
func (s *space) resolutionOf(set uint32) *resolution {
	if v, ok := s.resolutions[set]; ok {
		return v
	}
	t := &s.trial
	if t.on && set == t.set {
		return t.resolution
	}
	v := s.decide(s.sets.all[set], nil, s.finalBelow(set))
	if t.on && int(set) >= t.sets {
		t.set, t.resolution = set, v
	} else {
		s.resolutions[set] = v
	}
	return v
}

func grow[T any](s []T, i uint32) []T {
	for len(s) <= int(i) {
		var zero T
		s = appendTight(s, zero)
	}
	return s
}
