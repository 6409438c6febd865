package authz

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// maxSets bounds the sets of rights operations that are tried for one request.
const maxSets = 256

// searchKey is all that the search for a request depends on, within one sample of a replica, unless the request changes rights.
type searchKey struct {
	kind        string
	identity    decode.Key
	sample      int // the one before
	spent       uint64
	wantAllowed bool
}

type searchResult struct {
	sets       int // how many were tried
	found      bool
	incomplete string // if none was found: why the host may have had one that was not tried, or ""
}

// search is searchRightsSets, but searches once for all of a user's writes of one kind between two samples.
func (c *requestChecker) search(
	s *model.Space, x *pendingRequest, identity decode.Key, now rightsState, spent uint64, wantAllowed bool,
) searchResult {
	if x.ChangeIn(s) != nil {
		return searchRightsSets(s, x, identity, now, spent, wantAllowed)
	}
	key := searchKey{x.Kind, identity, x.before.sample, spent, wantAllowed}
	result, known := c.searches[key]
	if !known {
		result = searchRightsSets(s, x, identity, now, spent, wantAllowed)
		c.searches[key] = result
	}
	return result
}

// searchRightsSets searches the causally closed sets between two samples for one that allows the request (wantAllowed)
// or forbids it. Rights operations are numbered parents first, so each set is visited once. Each is tried with the forks of
// both samples. Spent is the quota usage that best fits the wanted outcome.
func searchRightsSets(
	s *model.Space, x *pendingRequest, identity decode.Key, now rightsState, spent uint64, wantAllowed bool,
) (result searchResult) {
	var added []*model.RightsOp
	for _, n := range now.rightsOps.MembersNotIn(x.before.rightsOps) {
		added = append(added, s.RightsOps[n])
	}
	// The host had one of the checkpoints from the earlier sample's last on, and all rights operations that it covers.
	chains := s.ChainsBetween(x.before.chain, now.chain)
	chains = append(chains, s.PassingChains(x.before.members, now.members, now.chain)...)
	spentBy := map[decode.Key]uint64{identity: spent}
	fitsWith := func(set container.Bitset, forks []model.Fork) bool {
		return slices.ContainsFunc(chains, func(chain model.Chain) bool {
			state := rightsState{rightsOps: set, forks: forks, chain: chain, spent: spentBy}
			return set.Covers(s.RightsOpsUnder(chain)) && allowsRequest(s, x.Request, identity, state, !wantAllowed) == wantAllowed
		})
	}
	hasNewForks := !slices.Equal(x.before.forks, now.forks)
	var try func(set container.Bitset, rest []*model.RightsOp) (isOver bool)
	try = func(set container.Bitset, rest []*model.RightsOp) bool {
		if result.sets == maxSets {
			result.incomplete = "too many rights sets"
			return true
		}
		result.sets++
		result.found = fitsWith(set, now.forks) || hasNewForks && fitsWith(set, x.before.forks)
		if result.found {
			return true
		}
		for i, r := range rest {
			if set.Covers(r.Op.RightsPast) && try(set.With(r.Number), rest[i+1:]) {
				return true
			}
		}
		return false
	}
	if !try(x.before.rightsOps, added) && hasNewForks {
		result.incomplete = "forks between two samples unknown"
	}
	return result
}

// allowsRequest reports whether a set of rights operations lets an identity do what a request asks: the operation would
// be admitted and, given the known forks, take effect. A grant's policy decides on an operation, and a denied request
// has none, so policies are assumed to forbid the request if policiesForbid is set and to permit it otherwise.
func allowsRequest(s *model.Space, r *model.Request, identity decode.Key, state rightsState, policiesForbid bool) bool {
	rightsOps := state.rightsOps
	o, change := &model.Operation{Author: identity}, r.ChangeIn(s)
	if change != nil && s.AwaitsUpgrade(state.chain) {
		if change.Appoints() {
			return false
		}
		change.Departs = false
	}
	admission := s.AdmissionUnder(state.chain, rightsOps)
	needsOwner := r.Kind == "force_checkpoint" || r.Kind == "upgrade_space"
	if needsOwner && !slices.Contains(admission.Owners(), identity) {
		return false
	}
	costsQuota := change == nil && r.Kind != "erase_text"
	if costsQuota && s.HasQuota(identity) && state.spent[identity] >= s.Allowance(rightsOps) && !slices.Contains(admission.Owners(), identity) {
		return false
	}
	computes := r.Traits.RunsTask || slices.Contains([]string{"consent", "submit_task", "set_terms"}, r.Kind)
	use := model.GrantUse{Wary: policiesForbid && change == nil, Computes: computes}
	if admission.Moot(change) || admission.RightsDenial(o, change, use) != "" {
		return false
	}
	if change != nil && (change.EndsGrants() || change.Kind == model.DelegateKind || change.Departs) {
		return true
	}
	ownRole := s.AuthorizeUnder(state.chain, rightsOps, state.forks).RoleFor(rightsOps, use)(identity)
	return s.DenialReason(o, change, func(id decode.Key) int {
		if id == identity {
			return ownRole
		}
		return 0
	}) == ""
}
