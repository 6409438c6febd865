package authz

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// seat is a host in a space.
type seat struct {
	host  sim.HostID
	space *model.Space
}

// outlook is what decides on a host's requests, as it stood when the host was last looked at.
type outlook struct {
	rules container.Bitset
	forks []model.Fork
	heads int
	spent uint64 // of a quota, by its person
}

// denial is a request that was denied for want of a right, or one that may be accepted. What the host held at that instant lies
// between two looks at it.
type denial struct {
	*model.Request
	before outlook
}

// maxSets bounds the sets of rights operations that are tried for one denial, and manyHeads the heads of a host of which
// every new operation surely names all.
const (
	maxSets   = 256
	manyHeads = model.MaxDeps / 2
)

// denials holds every denial for want of a right to what its host can have held: there must be a set of rights operations,
// closed under causes, between what it held before and what it held after, that forbids the request. Rights that were
// given, taken and given again are judged like all others.
type denials struct {
	last    map[seat]outlook
	waiting map[seat][]*denial
	open    map[seat][]*denial          // requests since the last look, of which some are accepted
	signed  map[seat][]*model.Operation // under a quota: writes that the host was not yet seen to hold
	weighed int
	granted int // requests that were accepted, held to the same
	unsure  int
}

func newDenials() denials {
	return denials{last: map[seat]outlook{}, waiting: map[seat][]*denial{}, open: map[seat][]*denial{}, signed: map[seat][]*model.Operation{}}
}

// ask takes a request that a host is about to decide on. Also an edit of a named version needs the right that its author has
// now: else it would be void for all who know better.
func (d *denials) ask(r *model.Request, s *model.Space) {
	if r != nil && s != nil {
		k := seat{r.Host, s}
		d.open[k] = append(d.open[k], &denial{r, d.before(k)})
	}
}

// sign takes an operation that an honest host has signed. It counts against a quota before it is on the disk.
func (d *denials) sign(o *model.Operation, s *model.Space) {
	if s != nil && s.Quota > 0 && !strings.HasPrefix(o.Kind, "rights.") {
		k := seat{o.Host, s}
		d.signed[k] = append(d.signed[k], o)
	}
}

// unseen is the bytes that a host has signed, and does not hold.
func (d *denials) unseen(at seat, held *model.OpSet) (total uint64) {
	if len(d.signed[at]) > 0 {
		d.signed[at] = slices.DeleteFunc(d.signed[at], func(o *model.Operation) bool { return held.Has(o.ID) })
	}
	for _, o := range d.signed[at] {
		total += uint64(len(o.Bytes))
	}
	return total
}

// before is what was seen of a host last.
func (d *denials) before(k seat) outlook {
	before, seen := d.last[k]
	if !seen { // the genesis is there from the boot on
		before.rules.Add(0)
	}
	return before
}

// put takes a reply that denies. An edit of a named version is judged by that version, and not here.
func (d *denials) put(r *model.Request, s *model.Space, at time.Duration) {
	if r == nil || s == nil || r.FirstStatus != step.Denied || r.RepliedAt != at || !strings.HasPrefix(r.DenialReason, step.RefuseRights) || r.Version != nil {
		return
	}
	k := seat{r.Host, s}
	d.waiting[k] = append(d.waiting[k], &denial{r, d.before(k)})
}

// forget drops what was known of a host that went down: it may come back with less.
func (d *denials) forget(h sim.HostID, spaces []*model.Space) {
	for _, s := range spaces {
		k := seat{h, s}
		d.unsure += len(d.waiting[k])
		delete(d.waiting, k)
		delete(d.open, k)
		delete(d.signed, k)
		delete(d.last, k)
	}
}

// look judges what waits for a host to be looked at. It calls f for each denial that nothing justifies, and g for each request
// that was accepted though everything forbids it, with how many sets were tried.
func (d *denials) look(k model.Replica, who decode.Key, f, g func(x *denial, sets int)) {
	at := seat{k.Host, k.Space}
	waiting, open := d.waiting[at], d.open[at]
	delete(d.open, at)
	if len(k.Set.Invalid) > 0 {
		d.unsure += len(waiting)
		delete(d.waiting, at)
		delete(d.last, at)
		return
	}
	now := outlook{k.Set.Authz.RightsOps, k.Space.Forks(k.Set.Members), len(k.Set.Frontier()) / 32, k.Set.Authz.QuotaSpent[who]}
	most := now.spent + d.unseen(at, k.Set)
	for _, x := range waiting {
		same := slices.Equal(x.before.forks, now.forks)
		switch sets, forbidden := searchRightsSets(k.Space, x, who, now, most, false); {
		case forbidden && sets <= maxSets:
			d.weighed++
		case forbidden || !same || max(x.before.heads, now.heads) > manyHeads:
			d.unsure++
		default:
			d.weighed++
			f(x, sets)
		}
	}
	for _, x := range open {
		if x.FirstStatus == step.Accepted && slices.Equal(x.before.forks, now.forks) {
			d.granted++
			if sets, allowed := searchRightsSets(k.Space, x, who, now, x.before.spent, true); !allowed {
				g(x, sets)
			}
		}
	}
	delete(d.waiting, at)
	d.last[at] = now
}

// searchRightsSets looks for a set that allows the request, or forbids it, among those that lie between two looks, and says how many it
// tried. Rules are numbered causes first, so that each closed set is met once. More than maxSets count as one that does. Spent is the
// least of a quota that can have been, or the most.
func searchRightsSets(s *model.Space, x *denial, who decode.Key, now outlook, spent uint64, allows bool) (sets int, found bool) {
	var extra []*model.RightsOp
	for _, n := range now.rules.Members() {
		if !x.before.rules.Has(n) {
			extra = append(extra, s.RightsOps[n])
		}
	}
	var try func(held container.Bitset, extra []*model.RightsOp) bool
	try = func(held container.Bitset, extra []*model.RightsOp) bool {
		if sets++; sets > maxSets || allowsRequest(s, x.Request, who, held, now.forks, spent, !allows) == allows {
			return true
		}
		for i, r := range extra {
			if held.Covers(r.Op.RightsPast) && try(held.With(r.Number), extra[i+1:]) {
				return true
			}
		}
		return false
	}
	found = try(x.before.rules, extra)
	return sets, found
}

// allowsRequest tells whether somebody may do what a request asks after a set of rights operations: it is admitted by them, and,
// as far as the forks are known, it takes effect. What a policy says depends on the operation, which a denied request has not: who is wary
// takes it to say no, anybody else yes.
func allowsRequest(s *model.Space, r *model.Request, who decode.Key, rules container.Bitset, forks []model.Fork, spent uint64, wary bool) bool {
	o, change := &model.Operation{Author: who}, r.RightsChange()
	if change == nil && s.HasQuota(who) && spent >= s.Allowance(rules) {
		return false
	}
	wanted := model.GrantUse{Wary: wary && change == nil, Computes: r.Kind == "consent" || r.Kind == "submit_task"}
	if then := s.Authorize(rules, nil); then.Moot(change) || s.DenialReason(o, change, then.RoleFor(rules, wanted)) != "" {
		return false
	}
	if change != nil && (change.EndsGrants() || change.Kind == model.DelegateKind) {
		return true
	}
	own := s.Authorize(rules, forks).RoleFor(rules, wanted)(who)
	return s.DenialReason(o, change, func(x decode.Key) int {
		if x == who {
			return own
		}
		return 0
	}) == ""
}
