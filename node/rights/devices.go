package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// From op.CharterV3 on, a key can be a linked device of a user. Both must sign for it: the user a delegation that is
// marked as one to a device, and the key an acceptance. A delegation alone proves nothing about its holder, since anyone
// can delegate to anyone.
//
// A device's operations act for its user, so it has rights only through that user's delegations. Otherwise the thief of a
// recalled device could delegate to it, and write in the user's name again. A key with a valid grant of its own is a user,
// and never a device.

// link joins a device to its user. The zero value is no link.
type link struct {
	device, user uint32
	accepted     *rightsOp
}

// binds reports whether x is the link's device.
func (l link) binds(x uint32) bool { return l.accepted != nil && l.device == x }

// excludes reports whether a scoped grant gives x nothing, because x is a device and the grant is not its user's.
func (l link) excludes(x uint32, p *rightsOp) bool {
	return l.binds(x) && (p.kind != kindDelegate || p.author != l.user)
}

// linkIn returns the link that makes x a device according to a set. Of concurrent acceptances the first counts.
func (s *space) linkIn(x uint32, set bitset, v *resolution) (l link) {
	if s.trial.link.binds(x) && !s.wasGranted(x, set, v) {
		return s.trial.link
	}
	if int(x) >= len(s.identities) || len(s.identities[x].acceptances) == 0 || s.wasGranted(x, set, v) {
		return link{}
	}
	for _, k := range s.identities[x].acceptances {
		r := &s.rightsOps[k]
		if set.has(k) && (l.accepted == nil || r.compare(l.accepted) < 0) {
			l = link{x, r.linksTo, r}
		}
	}
	return l
}

// linkAt is linkIn for a set of rights operations that is resolved alone, such as a causal past.
func (s *space) linkAt(x, set uint32) link {
	if len(s.identities[x].acceptances) == 0 {
		return link{}
	}
	return s.linkIn(x, s.sets.all[set], s.resolutionOf(set))
}

// wasGranted reports whether a set has a valid grant to x, even one that has ended.
func (s *space) wasGranted(x uint32, set bitset, v *resolution) bool {
	p := &s.identities[x]
	isValidGrant := func(k uint32) bool { return s.rightsOps[k].kind == kindGrant && set.has(k) && v.valid(k) == yes }
	return p.founder != None || slices.ContainsFunc(p.scopedGrants, isValidGrant) ||
		slices.ContainsFunc(p.grants, func(g roleGrant) bool { return isValidGrant(g.op) })
}

// mayAccept reports whether a causal past lets a key become a device of a user.
func (s *space) mayAccept(x, user, past uint32) bool {
	set, v := s.sets.all[past], s.resolutionOf(past)
	isOffer := func(k uint32) bool { return set.has(k) && s.rightsOps[k].toDevice && s.rightsOps[k].author == user }
	if !slices.ContainsFunc(s.identities[x].scopedGrants, isOffer) || slices.ContainsFunc(s.identities[x].acceptances, set.has) {
		return false
	}
	return s.wasGranted(user, set, v) && !s.wasGranted(x, set, v)
}

// soleDelegation returns a delegation to x in a causal past, if x has no grant there and all its delegations have one issuer.
func (s *space) soleDelegation(x, past uint32) (sole *rightsOp) {
	set := s.sets.all[past]
	for _, k := range s.identities[x].scopedGrants {
		p := &s.rightsOps[k]
		switch {
		case !set.has(k) || p.kind != kindDelegate:
		case sole != nil && sole.author != p.author:
			return nil
		default:
			sole = p
		}
	}
	if sole == nil || s.wasGranted(x, set, s.resolutionOf(past)) {
		return nil
	}
	return sole
}

// attribute tells the log on whose behalf an indexed entry was written.
func (b *index) attribute(e *journal.Entry, author uint32) {
	if len(b.identities[author].scopedGrants) == 0 {
		return
	}
	past := b.runs.of(e.Index).set
	l := b.linkAt(author, past)
	if l.binds(author) {
		b.log.Attribute(e.Index, journal.Attribution{Principal: l.accepted.user, AsDevice: true})
		return
	}
	sole := b.soleDelegation(author, past)
	if sole != nil {
		b.log.Attribute(e.Index, journal.Attribution{Principal: b.log.Author(b.log.Entry(sole.at))})
	}
}

// linkNow returns the link of a key according to all evaluated operations.
func (b *index) linkNow(key op.Key) link {
	if len(b.devices) == 0 {
		return link{}
	}
	x, numbered := b.numberOf(key)
	if !numbered {
		return link{}
	}
	return b.linkIn(x, b.sets.all[b.effect.all], b.effect.resolution)
}

// User returns the user for whom a key acts now: the key itself, unless it is a linked device.
func (r Roster) User(key op.Key) op.Key {
	l := r.index.linkNow(key)
	if l.accepted == nil {
		return key
	}
	return *l.accepted.user
}

// Devices returns the linked devices of a user that have a role, ascending.
func (r Roster) Devices(user op.Key) (devices []op.Key) {
	for _, x := range r.index.devices {
		key := r.index.identities[x].key
		if key != user && r.User(key) == user && r.index.roleNow(x) != None {
			devices = append(devices, key)
		}
	}
	slices.SortFunc(devices, op.Key.Compare)
	return devices
}

// DevicesOfAny returns the linked devices of some users, whether or not they have a role now, in the order of their acceptance.
func (r Roster) DevicesOfAny(users []op.Key) (devices []op.Key) {
	for _, x := range r.index.devices {
		key := r.index.identities[x].key
		user := r.User(key)
		if user != key && slices.Contains(users, user) {
			devices = append(devices, key)
		}
	}
	return devices
}

// Acceptance returns the operation by which a key became a linked device, or nil if it is none.
func (r Roster) Acceptance(key op.Key) *op.Operation {
	l := r.index.linkNow(key)
	if l.accepted == nil {
		return nil
	}
	return r.index.log.Op(l.accepted.at)
}
