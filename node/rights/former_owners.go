package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// No revocation voids an epoch, a placement or a forced checkpoint. But once an owner's departure is final, those that it does
// not follow, and that are not final yet, have no effect. Neither have those of anyone who was appointed behind it.
//
// They stay admitted, and so does all that v0.4, which counted them, admitted because of them. For that reason such an epoch
// still adds to a quota.

// ownersAct is an operation that only an owner may sign.
type ownersAct struct {
	author   uint32
	past     bitset               // of rights operations
	precedes func(*rightsOp) bool // whether it is in the causal past of one
}

func (s *space) actOfRightsOp(k uint32) ownersAct {
	r := &s.rightsOps[k]
	return ownersAct{r.author, s.sets.all[r.past], func(later *rightsOp) bool { return s.sets.all[later.past].has(k) }}
}

func (b *index) actOfEntry(e *journal.Entry, past uint32) ownersAct {
	precedes := func(later *rightsOp) bool { return e.Index < later.at && b.log.Before(e.Index, later.at) }
	return ownersAct{b.identityNumber(*b.log.Author(e)), b.sets.all[past], precedes}
}

// isByFormerOwner reports whether final departures have ended every title on which an act could rest.
func (s *space) isByFormerOwner(act ownersAct, final *resolution) bool {
	var baseless bitset // appointments by former owners
	for _, k := range s.successions {
		isInDoubt := s.rightsOps[k].appoints() && act.past.has(k) && !final.upholds(k)
		if isInDoubt && !s.hasTitle(s.actOfRightsOp(k), final, baseless) {
			baseless.set(k)
		}
	}
	return !s.hasTitle(act, final, baseless)
}

// hasTitle reports whether the genesis or an appointment lets its author do an act, despite the final departures.
func (s *space) hasTitle(act ownersAct, final *resolution, baseless bitset) bool {
	p := &s.identities[act.author]
	lasts := func(title roleGrant) bool {
		if title.role != Owner || !act.past.has(title.op) || baseless.has(title.op) {
			return false
		}
		earlier := s.sets.all[s.rightsOps[title.op].past]
		return !slices.ContainsFunc(p.revokes, func(k uint32) bool {
			isFinalDeparture := s.rightsOps[k].departs() && final.upholds(k)
			return isFinalDeparture && !earlier.has(k) && !act.precedes(&s.rightsOps[k])
		})
	}
	return lasts(roleGrant{0, p.founder}) || slices.ContainsFunc(p.grants, lasts)
}

// upholds reports whether a rights operation is in the set, and valid.
func (v *resolution) upholds(k uint32) bool { return v.set.has(k) && v.valid(k) == yes }

func (s *space) isFormerOwnersEpoch(k uint32, final *resolution) bool {
	return s.rightsOps[k].kind == kindEpoch && len(s.successions) > 0 && s.isByFormerOwner(s.actOfRightsOp(k), final)
}

// finalUnder returns the verdicts that a checkpoint fixes, ignoring forks.
func (s *space) finalUnder(p *finality.Point) *resolution {
	return s.resolutionOf(s.stages.sets[s.stages.of[p]])
}

// noteForce records an entry that is about to be indexed, if it is a forced certificate.
func (b *index) noteForce(e *journal.Entry, parents []uint32) {
	if c := e.Op.Certified; c != nil && c.Term != 0 {
		b.forces[e.Index] = b.actOfEntry(e, b.past(parents))
	}
}

// ForcedByFormerOwner implements finality.Rights.
func (b *index) ForcedByFormerOwner(entry uint32, under *finality.Point) bool {
	return len(b.successions) > 0 && b.isByFormerOwner(b.forces[entry], b.finalUnder(under))
}

// ByFormerOwner reports whether a write for which ByOwner holds was signed behind a departure that became final before it.
func (r *Rights) ByFormerOwner(l *journal.Log, e *journal.Entry) bool {
	b := r.indexOf(l)
	b.catchUp()
	if b.checkpoints == nil || len(b.successions) == 0 {
		return false
	}
	before := b.checkpoints.Now().Latest
	if p := b.covering(e.Index); p != nil {
		before = p.Parent
	}
	return b.isByFormerOwner(b.actOfEntry(e, b.runs.of(e.Index).set), b.finalUnder(before))
}

// inEitherPast reports whether a causal past admits an operation, under the checkpoints that count in it or under those that
// v0.4 counts.
func (s *space) inEitherPast(parents []uint32, admits func(past uint32) bool) bool {
	past := s.past(parents)
	if admits(past) {
		return true
	}
	if s.checkpoints == nil {
		return false
	}
	byTerm := s.sets.atStage(past, s.stages.of[s.checkpoints.Past(parents).ByTerm])
	return byTerm != past && admits(byTerm)
}
