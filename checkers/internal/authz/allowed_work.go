package authz

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This check knows nothing of how nodes resolve concurrent rights. It lays the accepted requests out in true time, and
// asks whether they left a moment without the right to a write. Where in doubt it assumes that they did: a withdrawal
// limits all of a user's grants, even later ones, and a grant counts only if its issuer's standing was never in question.

// attestationLead is how far ahead of true time an honest timekeeper may be; see truthful-time.
const attestationLead = time.Second

// never is the end of a right that a user does not have at all.
const never = time.Duration(-1)

// accessLog holds the requests that changed the rights in one space.
type accessLog struct {
	*Policy
	space       *model.Space
	grants      map[decode.Key][]*model.Request // accepted grants and delegations, by holder
	withdrawals map[decode.Key][]*model.Request // by target, all that may have been signed
	epochs      []*model.Request                // likewise, in the order of time
	attacked    map[decode.Key]bool             // a Byzantine host withdrew their rights
	falseEpochs bool                            // a Byzantine host began an epoch
	keepsTime   bool                            // most timekeepers are honest and their clocks are right
}

func (p *Policy) newAccessLog(s *model.Space, union container.Bitset) *accessLog {
	a := &accessLog{
		Policy: p, space: s, attacked: map[decode.Key]bool{},
		grants: map[decode.Key][]*model.Request{}, withdrawals: map[decode.Key][]*model.Request{},
	}
	a.keepsTime = p.hasTimekeeperMajority(s, func(h sim.HostID) bool { return p.hasRightClock(h, truth.Forever) })
	for _, r := range s.RightsOps {
		if r.Op.Honest || !r.Revoke && !r.EndsGrants() {
			continue
		}
		a.falseEpochs = a.falseEpochs || r.Kind == model.EpochKind
		for _, who := range r.Named {
			a.attacked[who] = true
		}
	}
	authz := s.AuthorizeSet(union)
	for _, r := range p.History.Requests {
		if r.Space != s.ID || r.FirstStatus == step.Denied && r.DenialCode != step.DenyStorage {
			continue
		}
		switch r.Kind {
		case "begin_epoch":
			a.epochs = append(a.epochs, r)
		case "revoke", "demote", "recall", "narrow":
			addForNamed(a.withdrawals, r)
		case "grant", "delegate":
			o := p.History.Ops[r.Op]
			if r.FirstStatus == step.Accepted && o != nil && o.Index >= 0 && union.Has(o.Index) && !authz.Forked(o) {
				addForNamed(a.grants, r)
			}
		}
	}
	return a
}

func addForNamed(byUser map[decode.Key][]*model.Request, r *model.Request) {
	for _, who := range r.Targets() {
		byUser[who] = append(byUser[who], r)
	}
}

// undisputed reports whether a user has had at least a role since the genesis.
func (a *accessLog) undisputed(who decode.Key, role int) bool {
	founded := a.space.RightsOps[0].Roles[who]
	return a.space.HasRole(who, model.RoleOwner, truth.Forever) == model.Yes || founded >= role && len(a.withdrawals[who]) == 0 && !a.attacked[who]
}

// endOf returns the earliest true time at which a node may take the role and terms of a request to have ended for a write.
func (a *accessLog) endOf(r *model.Request, write *model.Operation) time.Duration {
	if r.Kind == "revoke" || r.Kind == "recall" || r.Role < model.RoleMember || !r.Terms.Permits(write) {
		return never
	}
	end := truth.Forever
	if r.Terms.Until > 0 {
		if !a.keepsTime {
			return never
		}
		end = a.History.Truth.FromUnixMS(r.Terms.Until) - attestationLead
	}
	if r.Terms.Epoch > 0 {
		if a.falseEpochs {
			return never
		}
		i := slices.IndexFunc(a.epochs, func(e *model.Request) bool { return e.Terms.Epoch >= r.Terms.Epoch })
		if i >= 0 {
			end = min(end, a.epochs[i].At)
		}
	}
	return end
}

// link is a right of a holder to make one write: from the genesis, from a grant, or from a delegation.
type link struct {
	holder  decode.Key
	request *model.Request // nil for the genesis
	end     time.Duration
}

// links returns those of a write's author, and of all that delegated to it directly or indirectly.
func (a *accessLog) links(write *model.Operation) (all []link) {
	holders := []decode.Key{write.Author}
	for i := 0; i < len(holders); i++ {
		who := holders[i]
		if a.attacked[who] {
			continue
		}
		ofGrants := a.limit(who, nil, write)
		if a.space.RightsOps[0].Roles[who] >= model.RoleMember {
			all = append(all, link{who, nil, ofGrants})
		}
		for _, g := range a.grants[who] {
			delegated := g.Kind == "delegate"
			if who == write.Author && write.User != who && !(delegated && g.Identity == write.User) {
				continue // a linked device has rights only through its user
			}
			needsAdmin := !delegated || a.space.Quota > 0
			if needsAdmin && !a.undisputed(g.Identity, model.RoleAdmin) || delegated && write.Computes() {
				continue
			}
			limit := ofGrants
			if delegated {
				limit = a.limit(who, g, write)
			}
			all = append(all, link{who, g, min(a.endOf(g, write), limit)})
			if delegated && !slices.Contains(holders, g.Identity) {
				holders = append(holders, g.Identity)
			}
		}
	}
	return all
}

// limit returns the end that withdrawals put to a holder's grant, which is nil for the genesis.
func (a *accessLog) limit(who decode.Key, grant *model.Request, write *model.Operation) time.Duration {
	end := truth.Forever
	for _, w := range a.withdrawals[who] {
		ofDelegations := w.Kind == "recall" || w.Kind == "narrow"
		if !ofDelegations || grant != nil && grant.Kind == "delegate" && grant.Identity == w.Identity {
			end = min(end, a.endOf(w, write))
		}
	}
	return end
}

// lastsUntil returns until when the links that are given let a user write.
func lastsUntil(user decode.Key, links []link, given func(*model.Request) bool) time.Duration {
	until := map[decode.Key]time.Duration{}
	of := func(who decode.Key) time.Duration {
		end, found := until[who]
		if !found {
			return never
		}
		return end
	}
	for changed := true; changed; {
		changed = false
		for _, l := range links {
			end := l.end
			if l.request != nil && !given(l.request) {
				continue
			}
			if l.request != nil && l.request.Kind == "delegate" {
				end = min(end, of(l.request.Identity))
			}
			if end > of(l.holder) {
				until[l.holder] = end
				changed = true
			}
		}
	}
	return of(user)
}

// allowedThroughout reports whether a write was allowed without a gap, from the grants that its host knew of until a
// time. changed is true if that took a renewal, or if somebody's rights were lowered.
func (a *accessLog) allowedThroughout(write *model.Operation, until time.Duration) (allowed, changed bool) {
	if a.undisputed(write.Author, model.RoleMember) {
		return true, false
	}
	links := a.links(write)
	end := lastsUntil(write.Author, links, func(g *model.Request) bool {
		return write.RightsPast.Has(a.History.Ops[g.Op].Rights.Number)
	})
	for end != never && end <= until {
		renewed := lastsUntil(write.Author, links, func(g *model.Request) bool { return g.RepliedAt < end })
		if renewed <= end {
			return false, false
		}
		end = renewed
		changed = true
	}
	lowered := slices.ContainsFunc(links, func(l link) bool { return len(a.withdrawals[l.holder]) > 0 })
	return end != never, changed || lowered
}

// coveredBy returns the log without the grants that a checkpoint does not cover. With nil it returns the whole log.
func (a *accessLog) coveredBy(checkpoint *model.Checkpoint) *accessLog {
	if checkpoint == nil {
		return a
	}
	covered := *a
	covered.grants = map[decode.Key][]*model.Request{}
	isLater := func(g *model.Request) bool { return !checkpoint.Cut.Has(a.History.Ops[g.Op].Index) }
	for _, who := range decode.SortedKeys(a.grants) {
		covered.grants[who] = slices.DeleteFunc(slices.Clone(a.grants[who]), isLater)
	}
	return &covered
}

func (a *accessLog) allows(write *model.Operation, until time.Duration) bool {
	allowed, _ := a.allowedThroughout(write, until)
	return allowed
}

// checkAllowedWork checks that no replica ends up invalidating an accepted write that was allowed throughout.
func (p *Policy) checkAllowedWork(end sim.End, union []container.Bitset) {
	prop := p.props.allowedWorkKept
	demoted, renewed := 0, 0
	for n, s := range p.History.Spaces {
		if !s.MayHaveVoidOps() {
			continue
		}
		access, authz := p.newAccessLog(s, union[n]), s.AuthorizeSet(union[n])
		invalidatedAt := p.reportedVoid(end, s, authz.RightsOps)
		for _, r := range p.History.Requests {
			o := p.History.Ops[r.Op]
			if r.FirstStatus != step.Accepted || o == nil || o.Space != s || o.Index < 0 || o.Rights != nil {
				continue
			}
			allowed, changed := access.allowedThroughout(o, end.At)
			if !allowed {
				continue
			}
			if host, lost := invalidatedAt[o.ID]; lost {
				prop.FailUnless(access.excuseLoss(o, changed, authz, end.At), report.At(end.At, host, r.Host).Space(s.ID).Ops(o.ID).Request(r.ID),
					"host %d invalidated operation %s (%s), although the accepted requests let %s write it from then to the end",
					host, o, o.Kind, decode.ShortID(o.Author))
				continue
			}
			prop.Check()
			switch {
			case authz.KeptByRenewal(o):
				renewed++
			case len(authz.ConcurrentDemotions(o)) > 0:
				demoted++
			}
		}
	}
	if demoted+renewed > 0 {
		p.Metric("writes kept through a demotion", float64(demoted), "")
		p.Metric("writes kept by a renewal", float64(renewed), "")
	}
}

// excuseLoss returns why a write may be invalidated although it was allowed until the end, or nil. Changed is the result of
// allowedThroughout, and authz is the reference for all honest replicas together.
func (a *accessLog) excuseLoss(write *model.Operation, changed bool, authz *model.AuthzResult, end time.Duration) *report.Excuse {
	switch excuses := &a.props.excuses; {
	case changed && write.CharterVersion() == 1:
		return excuses.firstCharter
	case changed && !a.coveredBy(authz.Chain.Covering(write)).allows(write, end):
		return excuses.lateRenewal
	case authz.OverQuota.Has(write.Index):
		return excuses.overQuota
	}
	return nil
}

// reportedVoid returns the operations that some replica of a space lists as invalidated at the end, each with its host.
// It asks only those that have the given rights operations, since the others may lack a renewal.
func (p *Policy) reportedVoid(end sim.End, s *model.Space, rightsOps container.Bitset) map[decode.Key]sim.HostID {
	hosts := map[decode.Key]sim.HostID{}
	var previous []byte
	for _, k := range p.History.TakeSnapshot(end.At, end.View, true).Replicas {
		if k.Space != s || k.Set == nil || !k.Set.Authz.RightsOps.Covers(rightsOps) {
			continue
		}
		ids, _ := model.InspectSpace(end.View, k.Host, step.InspectVoid, s.ID)
		if bytes.Equal(ids, previous) {
			continue
		}
		previous = bytes.Clone(ids)
		for i := 0; i+32 <= len(ids); i += 32 {
			hosts[decode.Key(ids[i:])] = k.Host
		}
	}
	return hosts
}
