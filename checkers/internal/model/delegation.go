package model

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Kinds of the operations that lend rights, and that end passes.
const (
	DelegateKind = "rights.delegate"
	RecallKind   = "rights.recall"
	TimeKind     = "rights.time"
	EpochKind    = "rights.epoch"
)

// pass tells whether a rule is a delegation, or a grant on terms.
func (r *RightsOp) pass() bool { return r.Kind == DelegateKind || r.Terms.Narrow() }

// EndsGrants tells whether a rule ends passes, and so stands whatever becomes of its author.
func (r *RightsOp) EndsGrants() bool {
	return r.Kind == RecallKind || r.Kind == TimeKind || r.Kind == EpochKind
}

// GrantUse is what passes are wanted for. The zero value is anything that some policy may permit.
type GrantUse struct {
	write    *Operation // that all policies must permit, and that rules which follow it do not touch; or nil
	Computes bool       // no delegate may
	Wary     bool       // no policy permits it
}

func useOf(o *Operation) GrantUse {
	return GrantUse{write: o, Computes: strings.HasPrefix(o.Kind, "compute.")}
}

// touches tells whether a rule of the set counts against a use.
func (v *AuthzResult) touches(r *RightsOp, u GrantUse) bool {
	return v.RightsOps.Has(r.Number) && (u.write == nil || u.write.Index < 0 || !r.past.Has(u.write.Index))
}

// passes gives the roles that the passes of a past are good for. It spreads them from grants along delegations until nothing changes.
func (v *AuthzResult) passes(past container.Bitset, u GrantUse) map[decode.Key]int {
	roles, granted := map[decode.Key]int{}, v.Granted(past)
	for spreads := true; spreads; {
		spreads = false
		for _, p := range v.space.ScopedGrants {
			if !past.Has(p.Number) || v.Expired(&p.Terms, u) || u.Wary && len(p.Terms.Policy) > 0 || u.write != nil && !p.Terms.permits(u.write) {
				continue
			}
			issuer, lent := p.Op.Author, p.Kind == DelegateKind
			role := p.Roles[p.Named[0]]
			if lent {
				role = min(role, max(granted(issuer), roles[issuer]))
			}
			if lent && (u.Computes || u.write != nil && slices.ContainsFunc(v.space.Revokes[issuer], func(r *RightsOp) bool {
				return !past.Has(r.Number) && v.touches(r, u) && v.binds(r, issuer)
			})) {
				continue
			}
			for _, who := range p.Named {
				if role > roles[who] && v.holds(p, who, past) && !(lent && v.recalled(p, who, u)) {
					roles[who], spreads = role, true
				}
			}
		}
	}
	return roles
}

// recalled tells whether the issuer of a delegation took it from somebody, and did not make it after that.
func (v *AuthzResult) recalled(p *RightsOp, who decode.Key, u GrantUse) bool {
	return slices.ContainsFunc(v.space.ends, func(r *RightsOp) bool {
		return r.Kind == RecallKind && r.Op.Author == p.Op.Author && slices.Contains(r.Named, who) && !p.Op.RightsPast.Has(r.Number) && v.touches(r, u)
	})
}

// Expired tells whether the terms are over for a use: by the newest epoch, or by the median of what each timekeeper attested last (I21).
func (v *AuthzResult) Expired(t *GrantTerms, u GrantUse) bool {
	if t.Until == 0 && t.Epoch == 0 {
		return false
	}
	keepers, epoch := v.space.RightsOps[0].Timekeepers, uint64(0)
	clocks := make([]uint64, max(len(keepers), 1))
	for _, r := range v.space.ends {
		switch {
		case !v.touches(r, u):
		case r.Kind == EpochKind:
			epoch = max(epoch, r.Tick)
		case r.Kind == TimeKind:
			i := slices.Index(keepers, r.Op.Author)
			clocks[i] = max(clocks[i], r.Tick)
		}
	}
	slices.Sort(clocks)
	return t.Epoch > 0 && epoch >= t.Epoch || t.Until > 0 && clocks[(len(clocks)-1)/2] >= t.Until
}

// Moot tells whether a rule's terms could never end, or have ended.
func (v *AuthzResult) Moot(r *RightsOp) bool {
	return r != nil && (r.Terms.Until > 0 && len(v.space.RightsOps[0].Timekeepers) == 0 || v.Expired(&r.Terms, GrantUse{}))
}
