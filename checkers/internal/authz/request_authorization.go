package authz

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replicaKey identifies one host's replica of one space.
type replicaKey struct {
	host  sim.HostID
	space *model.Space
}

func (k replicaKey) compare(other replicaKey) int {
	return cmp.Or(cmp.Compare(k.host, other.host), cmp.Compare(k.space.Number, other.space.Number))
}

// rightsState is the part of a replica that decides on requests, as a sample showed it.
type rightsState struct {
	sample    int              // its number among those of the replica since its boot, from 1
	members   container.Bitset // all operations
	rightsOps container.Bitset
	forks     []model.Fork
	chain     model.Chain
	spent     map[decode.Key]uint64 // bytes of quota, by identity
}

func rightsStateOf(set *model.OpSet) rightsState {
	return rightsState{
		members: set.Members, rightsOps: set.Authz.RightsOps, forks: set.Space.Forks(set.Members), chain: set.Authz.Chain,
		spent: set.Authz.QuotaSpent,
	}
}

// pendingRequest is a request that waits for the first sample of its replica after its reply. What the host had when it
// decided lies between the sample before and that one.
type pendingRequest struct {
	*model.Request
	before rightsState
}

// requestChecker checks each decision on a request against what the host can have known. Between the samples before
// and after the decision there must be a causally closed set of rights operations that forbids a request that was
// denied for lack of rights, or allows one that was accepted. This covers rights that were revoked and granted again.
type requestChecker struct {
	justifiedDenial, authorizedAcceptance *report.Property
	earlierVersion                        *report.Excuse

	history  *model.History
	last     map[replicaKey]rightsState
	denied   map[replicaKey][]*pendingRequest
	received map[replicaKey][]*pendingRequest  // all requests that were unanswered at the last sample or came since, of which some get accepted
	signed   map[replicaKey][]*model.Operation // under a quota: the host's writes that no sample has shown yet
	epochs   map[replicaKey][]ownChange        // the host's beginnings of epochs, revocations, links and appointments, since its boot
	searches map[searchKey]searchResult        // of the sample that is being checked

	denialsChecked, denialsSkipped, acceptancesChecked int
}

func newRequestChecker(h *model.History, props *policyProperties) requestChecker {
	return requestChecker{
		history: h, justifiedDenial: props.justifiedDenial, authorizedAcceptance: props.authorizedAcceptance,
		earlierVersion: props.excuses.earlierVersion,
		last:           map[replicaKey]rightsState{}, signed: map[replicaKey][]*model.Operation{}, epochs: map[replicaKey][]ownChange{},
		denied: map[replicaKey][]*pendingRequest{}, received: map[replicaKey][]*pendingRequest{}, searches: map[searchKey]searchResult{},
	}
}

// onRequest records a request that a host is about to decide on. An edit of an earlier version is included: it too
// needs the right that its author has now, or hosts that know of the revocation would invalidate it.
func (c *requestChecker) onRequest(r *model.Request, s *model.Space) {
	if r != nil && s != nil {
		key := replicaKey{r.Host, s}
		c.received[key] = append(c.received[key], &pendingRequest{r, c.lastState(key)})
	}
}

// onSigned records an operation that an honest host signed. It counts against a quota, or begins its epoch, before it is on the disk.
func (c *requestChecker) onSigned(o *model.Operation, r *model.Request, s *model.Space) {
	if s != nil && s.Quota > 0 && s.Charges(o) {
		key := replicaKey{o.Host, s}
		c.signed[key] = append(c.signed[key], o)
	}
	change := changeOf(o, r)
	mayEndOwnRights := o.Kind == model.EpochKind || o.Kind == "rights.revoke" || o.Kind == model.AcceptKind
	if s != nil && (mayEndOwnRights || change.appointed != nil) {
		key := replicaKey{o.Host, s}
		c.epochs[key] = append(c.epochs[key], change)
	}
}

// onDenied records a first reply that denies a request for lack of rights.
func (c *requestChecker) onDenied(r *model.Request, s *model.Space, at time.Duration) {
	if r == nil || s == nil || r.RepliedAt != at || !deniedForRights(r) {
		return
	}
	key := replicaKey{r.Host, s}
	c.denied[key] = append(c.denied[key], &pendingRequest{r, c.lastState(key)})
}

// onHostDown drops what is known of a host, which may come back with fewer operations.
func (c *requestChecker) onHostDown(h sim.HostID, spaces []*model.Space) {
	for _, s := range spaces {
		key := replicaKey{h, s}
		c.skipPending(key, skipHostDown)
		delete(c.signed, key)
		delete(c.epochs, key)
	}
}

// skipPending leaves a replica's pending requests undecided and forgets its last state.
func (c *requestChecker) skipPending(key replicaKey, reason string) {
	c.denialsSkipped += len(c.denied[key])
	c.justifiedDenial.SkipN(reason, len(c.denied[key]))
	c.authorizedAcceptance.SkipN(reason, container.CountFunc(c.received[key], (*pendingRequest).accepted))
	delete(c.denied, key)
	delete(c.received, key)
	delete(c.last, key)
}

// skipUnsampled counts the requests that still wait for a sample at the end of the run.
func (c *requestChecker) skipUnsampled() {
	for _, key := range slices.SortedFunc(maps.Keys(c.denied), replicaKey.compare) {
		c.justifiedDenial.SkipN(skipNotSampled, len(c.denied[key]))
	}
	for _, key := range slices.SortedFunc(maps.Keys(c.received), replicaKey.compare) {
		c.authorizedAcceptance.SkipN(skipNotSampled, container.CountFunc(c.received[key], (*pendingRequest).accepted))
	}
}

func (x *pendingRequest) accepted() bool { return x.FirstStatus == step.Accepted }

// unseenBytes returns the size of the writes that a host has signed but does not have in its set yet.
func (c *requestChecker) unseenBytes(key replicaKey, set *model.OpSet) (total uint64) {
	if len(c.signed[key]) > 0 {
		c.signed[key] = slices.DeleteFunc(c.signed[key], func(o *model.Operation) bool { return set.Has(o.ID) })
	}
	for _, o := range c.signed[key] {
		total += uint64(len(o.Bytes))
	}
	return total
}

// lastState returns a replica's state at its last sample.
func (c *requestChecker) lastState(key replicaKey) rightsState {
	state, sampled := c.last[key]
	if !sampled { // a host has the genesis from its boot on
		state.rightsOps.Add(0)
	}
	return state
}

// onSample checks the requests that waited for a sample of this replica. The identity is for those without a known sign-in.
func (c *requestChecker) onSample(k model.Replica, identity decode.Key) {
	key := replicaKey{k.Host, k.Space}
	if len(k.Set.Invalid) > 0 {
		c.skipPending(key, skipInvalidOps)
		return
	}
	now := rightsStateOf(k.Set)
	now.sample = c.last[key].sample + 1
	clear(c.searches)
	unseen := c.unseenBytes(key, k.Set)
	var postponed []*pendingRequest
	for _, x := range c.denied[key] {
		if c.awaitsOwnEpoch(key, k.Set, x) {
			postponed = append(postponed, x)
		} else {
			user := cmp.Or(x.Identity, identity)
			c.checkDenial(k.Space, x, user, now, now.spent[user]+unseen+bytesBeforeTitle(x.Request))
		}
	}
	var unanswered []*pendingRequest
	for _, x := range c.received[key] {
		if x.accepted() {
			c.checkAcceptance(k.Space, x, cmp.Or(x.Identity, identity), now)
		} else if x.FirstStatus == 0 {
			unanswered = append(unanswered, x)
		}
	}
	c.denied[key] = postponed
	c.received[key] = unanswered
	c.last[key] = now
}

// bytesBeforeTitle bounds what the creation of a room spends of a quota before a private title. If the title does not fit, the
// host discards both operations, so no note shows their sizes.
func bytesBeforeTitle(r *model.Request) uint64 {
	const withoutDeps, perDep, usualDeps = 1024, 34, model.MaxDeps / 2
	if r.Kind != "create_room" {
		return 0
	}
	return withoutDeps + perDep*usualDeps
}

// awaitsOwnEpoch reports whether a denied request follows an operation that the host is still committing, and that may justify the
// denial. Only a later sample shows all that the host decided by.
func (c *requestChecker) awaitsOwnEpoch(key replicaKey, set *model.OpSet, x *pendingRequest) bool {
	return slices.ContainsFunc(c.epochs[key], func(o ownChange) bool {
		return o.mayForbid(x.Request) && o.At <= x.RepliedAt && !set.Has(o.ID)
	})
}

// ownChange is a rights operation that a host has signed.
type ownChange struct {
	*model.Operation
	appointed []decode.Key // whom it makes owners
}

// changeOf returns the change that an operation makes for a request, which may be nil.
func changeOf(o *model.Operation, r *model.Request) ownChange {
	if r != nil && o.Kind == "rights.grant" && r.Role == model.RoleOwner {
		return ownChange{o, r.Named}
	}
	return ownChange{Operation: o}
}

// mayForbid reports whether the change may forbid its host's next request: a revocation, which may be its user's
// leaving, a link to another user, the beginning of an epoch if the request names one, or the appointment of an owner whom
// the request names.
func (o ownChange) mayForbid(r *model.Request) bool {
	switch o.Kind {
	case model.EpochKind:
		return r.Terms.Epoch > 0
	case "rights.grant":
		return slices.ContainsFunc(r.Named, func(user decode.Key) bool { return slices.Contains(o.appointed, user) })
	}
	return true
}

// checkDenial checks that some set of rights operations between two samples forbids a denied request.
func (c *requestChecker) checkDenial(s *model.Space, x *pendingRequest, identity decode.Key, now rightsState, spent uint64) {
	forbidden := c.search(s, x, identity, now, spent, false)
	switch {
	case forbidden.found:
		c.denialsChecked++
		c.justifiedDenial.Check()
	case forbidden.incomplete != "":
		c.denialsSkipped++
		c.justifiedDenial.Skip(forbidden.incomplete)
	default:
		c.denialsChecked++
		excuse := c.earlierVersion.If(versionMayForbid(s, x.Request, identity, now, spent))
		c.justifiedDenial.FailUnless(excuse, atReply(x.Request).Known(c.denialDefect(x.Request)),
			"host %d denied request %d (%s) of %s, which all %d sets of rights operations that it may have had allow: %s",
			x.Host, x.ID, x.Kind, decode.ShortID(identity), forbidden.sets, x.DenialReason)
	}
}

// versionMayForbid reports whether a request edits an earlier version, and the causal past of that edit may forbid it. That past
// has the version and the host's own chain, so it lies between the version and the replica.
func versionMayForbid(s *model.Space, r *model.Request, identity decode.Key, now rightsState, spent uint64) bool {
	if r.Version == nil {
		return false
	}
	version := s.SetAt(r.Version)
	if version == nil || len(version.Ops) == 0 {
		return true
	}
	forbidden := searchRightsSets(s, &pendingRequest{r, rightsStateOf(version)}, identity, now, spent, false)
	return forbidden.found || forbidden.incomplete != ""
}

// checkAcceptance checks that some set of rights operations between two samples allows an accepted request.
func (c *requestChecker) checkAcceptance(s *model.Space, x *pendingRequest, identity decode.Key, now rightsState) {
	allowed := c.search(s, x, identity, now, x.before.spent[identity], true)
	if allowed.incomplete != "" {
		c.authorizedAcceptance.Skip(allowed.incomplete)
		return
	}
	c.acceptancesChecked++
	c.authorizedAcceptance.Check()
	if !allowed.found {
		c.authorizedAcceptance.Fail(atReply(x.Request),
			"host %d accepted request %d (%s) of %s, which all %d sets of rights operations that it may have had forbid",
			x.Host, x.ID, x.Kind, decode.ShortID(identity), allowed.sets)
	}
}

// atReply starts a violation at the first reply to a request.
func atReply(r *model.Request) report.Violation {
	return report.At(r.RepliedAt, r.Host).Event(r.Event).Request(r.ID)
}
