package rights

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Reason says why the rights void an operation. Views show these values.
type Reason string

const (
	Revoked          Reason = "revoked"           // its author, or an issuer of its author's delegation, was removed
	Demoted          Reason = "demoted"           // one of those was demoted to rights that do not permit it
	Recalled         Reason = "recalled"          // a delegation was recalled, or narrowed so that it does not permit it
	Expired          Reason = "expired"           // a time or an epoch ended the right, which was not renewed in time
	GrantInvalidated Reason = "grant-invalidated" // the grant or the delegation that allowed it is void
	Forked           Reason = "fork"              // its device signed two operations for one position of its chain
	OverQuota        Reason = "quota"             // its author's earlier writes have spent the quota
	Overruled        Reason = "overruled"         // a revoke that lost in a cycle or against an owner, a failed appointment or departure, or a former owner's epoch
)

// Cause explains why an operation has no effect.
type Cause struct {
	Reason Reason
	Op     *op.Operation // the rights operation that is responsible; nil for Forked, OverQuota and Overruled
	By     op.Key        // the author of Op
}

// reason returns the Reason that a revoke or a recall gives to what it voids.
func (r *rightsOp) reason() Reason {
	switch {
	case r.kind == kindRecall:
		return Recalled
	case r.keeps != None:
		return Demoted
	}
	return Revoked
}

// CauseOf explains a void entry. Of several causes it returns one, the same on all nodes with the same operations.
func (r *Rights) CauseOf(l *journal.Log, index uint32) Cause {
	b := r.indexOf(l)
	o := b.opInfo(index)
	isRevoke := o.rightsOp != 0 && b.rightsOps[o.rightsOp-1].kind == kindRevoke
	switch {
	case o.rightsOp != 0 && b.rightsOps[o.rightsOp-1].succession, l.Op(index).Kind == op.RightsEpoch:
		return Cause{Reason: Overruled}
	case b.isForked(index) && !isRevoke:
		return Cause{Reason: Forked}
	case b.effect.overQuota.has(index):
		return Cause{Reason: OverQuota}
	}
	c := b.claimFor(index, &o, l.Before)
	revoke := b.opposingRevoke(&o, &c)
	if revoke != nil {
		return b.causeBy(revoke.reason(), revoke)
	}
	if o.rightsOp != 0 {
		c.role = b.rightsOps[o.rightsOp-1].requiredRole
		c.deed = nil
	}
	var worst suspect
	known := c.past
	if o.rightsOp == 0 && !b.underV1(index) {
		b.renewed(o.author, &c) // so that the end of the last renewal is to blame
		c.visited = nil
	}
	c.blame = func(reason Reason, k uint32) {
		next := suspect{op: &b.rightsOps[k], reason: reason, news: !known.has(k) || reason == GrantInvalidated}
		if next.outranks(worst) {
			worst = next
		}
	}
	b.blameAll(o.author, &c)
	if worst.op == nil {
		return Cause{Reason: Overruled}
	}
	return b.causeBy(worst.reason, worst.op)
}

// opposingRevoke returns the newest effective revoke that voids an operation just by being concurrent with it, or nil.
func (s *space) opposingRevoke(o *opInfo, c *claim) (newest *rightsOp) {
	for _, k := range s.identities[o.author].revokes {
		r := &s.rightsOps[k]
		opposes := r.keeps == None || o.rightsOp != 0 && s.opposes(k, o.rightsOp-1)
		concurrent := !c.past.has(k) && s.countsAgainst(k, c)
		if opposes && concurrent && c.resolution.effective(removal{k, o.author}) == yes && (newest == nil || r.compare(newest) > 0) {
			newest = r
		}
	}
	return newest
}

// Demotion returns a demotion of an entry's author that is concurrent with the entry, and so lowers AuthorRole. The
// result's Op is nil if there is none.
func (r *Rights) Demotion(l *journal.Log, index uint32) Cause {
	b := r.indexOf(l)
	demotion := b.concurrentDemotion(index)
	if demotion == nil {
		return Cause{}
	}
	return b.causeBy(Demoted, demotion)
}

func (b *index) causeBy(reason Reason, r *rightsOp) Cause {
	return Cause{Reason: reason, Op: b.log.Op(r.at), By: b.identities[r.author].key}
}

// suspect is a rights operation that defeats one of the grants on which an operation could rest.
type suspect struct {
	op     *rightsOp
	reason Reason
	news   bool // the author did not know of it, or of its invalidation
}

// outranks prefers what the author did not know, since the rest did not prevent the admission, and then the newest.
func (a suspect) outranks(b suspect) bool {
	switch {
	case b.op == nil:
		return true
	case a.news != b.news:
		return a.news
	}
	return a.op.compare(b.op) > 0
}

// blameAll tests every grant and ending that bears on a claim of x, so that c.blame hears of all that defeat it. Unlike
// holds it never stops early, which would make the result depend on the order of arrival.
func (s *space) blameAll(x uint32, c *claim) {
	if c.visited.has(x) {
		return
	}
	c.visited.set(x)
	p := &s.identities[x]
	test := func(k uint32, role Role) bool {
		grant := &s.rightsOps[k]
		if !c.past.has(k) || role < c.role || !c.permits(grant) || !c.valid(k) {
			return false
		}
		s.current(grant, x, c)
		for _, r := range p.revokes {
			if !s.sets.all[grant.past].has(r) && c.resolution.effective(removal{r, x}) == yes {
				s.withdraws(r, x, c)
			}
		}
		for _, r := range p.recalls {
			if s.recallTargets(r, k) {
				s.withdraws(r, x, c)
			}
		}
		return true
	}
	test(0, p.founder)
	for _, g := range p.grants {
		test(g.op, g.role)
	}
	for _, k := range p.scopedGrants {
		grant := &s.rightsOps[k]
		usable := test(k, grant.roles[0])
		if usable && grant.kind == kindDelegate {
			s.blameAll(grant.author, c)
		}
	}
}
