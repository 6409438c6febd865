package replication

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// remoteSpaces is the state for checking views of spaces that their hosts do not replicate (REP-4).
type remoteSpaces struct {
	holders map[decode.Key][]sim.HostID    // by space
	sources map[decode.Key][]sim.HostID    // by space: the holders that are beacons
	spread  map[decode.Key]opSpread        // by operation
	booted  map[decode.Key][]time.Duration // by space: when its holders restarted
	down    container.Bitset               // hosts that are down

	unexplained []cachedHead // of the caches that were not sound at a sample

	sampler   container.Sampler // of the queries to recompute
	untrusted container.Sampler // of the queries that Byzantine replicas may have answered

	// Metrics.
	compared              int // queries recomputed
	freshDespiteByzantine int // copies that had to be up to date although a holder is Byzantine
	freshSubgraphs        int // copies of priority subgraphs that had to be up to date
	staleSubgraphs        int // stale copies of priority subgraphs that had to have what their servers had
}

// remoteQueryDensity is the density of the sample of queries across spaces. Each needs a new fold of every space.
const remoteQueryDensity = 50

// holders returns the hosts that replicate a space, including Byzantine ones.
func (a *Availability) holders(space decode.Key) []sim.HostID {
	if a.remote.holders == nil {
		a.remote.holders = map[decode.Key][]sim.HostID{}
		for i := range a.History.Truth.Hosts {
			for _, id := range a.History.Truth.Hosts[i].Spaces {
				a.remote.holders[id] = append(a.remote.holders[id], sim.HostID(i+1))
			}
		}
	}
	return a.remote.holders[space]
}

// checkViewAcross checks a view across spaces, and returns the spaces that had to be fetched. The view consists of
// admissible operations only. Unless it is marked stale, it has all that every holder had. It is not stale if holders
// were reachable. A query's result must follow from these operations.
func (a *Availability) checkViewAcross(x *attempt, due time.Duration) (spaces []*model.Space) {
	var asked struct {
		Spaces   []decode.Key `cbor:"spaces"`
		View     string       `cbor:"view"`
		Query    string       `cbor:"query"`
		Priority bool         `cbor:"priority"`
	}
	if a.History.CBOR.Unmarshal(x.Body, &asked) != nil {
		return nil
	}
	q, isQuery := views.ParseQuery(asked.Query)
	isQuery = isQuery && asked.View == "query"
	if x.FirstStatus != 0 && a.canFetch(x, asked.Spaces) {
		a.checkAccepted(x, isQuery, asked.Spaces)
	}
	if x.FirstStatus != step.Shown {
		return nil
	}
	parts, sound := a.setsOfHeads(x.answer.Heads)
	a.props.admissibleAnswers.Check()
	inReach, trustworthy := true, true
	for _, s := range a.History.Spaces {
		has := slices.ContainsFunc(parts, func(k *model.OpSet) bool { return k.Space == s })
		if !sound || has != slices.Contains(asked.Spaces, s.ID) {
			a.props.admissibleAnswers.Fail(x.violation(x.RepliedAt),
				"host %d answered request %d from inadmissible operations, or from other spaces than it names", x.Host, x.ID)
			return nil
		}
	}
	for _, k := range parts {
		switch {
		case asked.Priority && a.History.Truth.Spaces[k.Space.Number].Priority.Types != nil:
			spaces, inReach, trustworthy = append(spaces, k.Space), a.checkSubgraph(x, k) && inReach, trustworthy && a.trustworthy(x, k.Space)
		case slices.Contains(a.History.Truth.Host(x.Host).Spaces, k.Space.ID):
			a.checkComplete(x, k, nil, nil)
		default:
			spaces, inReach = append(spaces, k.Space), a.checkFullCopy(x, k) && inReach
		}
	}
	if inReach {
		a.owed++
	}
	if x.served > 0 {
		a.props.remoteFetch.Check()
	} else {
		isContested := slices.ContainsFunc(spaces, func(s *model.Space) bool { return a.mayStayContested(x, s) })
		a.props.remoteFetch.FailUnless(cmp.Or(a.props.excuses.unreachable.If(!inReach), a.props.excuses.contested.If(isContested)), x.violation(due),
			"host %d did not fetch the spaces for request %d, made at %v, from their replicas", x.Host, x.ID, x.At)
	}
	switch {
	case !isQuery:
	case trustworthy && a.remote.sampler.Take(remoteQueryDensity):
		a.checkQuery(x, q, parts, asked.Priority, nil)
	case !trustworthy && a.remote.untrusted.Take(remoteQueryDensity):
		a.checkQuery(x, q, parts, asked.Priority, a.props.excuses.byzantine)
	default:
		a.props.correctQueries.Skip("sampling cap")
	}
	return spaces
}

// checkAccepted checks that a view across spaces that a host can fetch is not denied. A view other than a well-formed
// query may be invalid, or name an element that does not exist.
func (a *Availability) checkAccepted(x *attempt, isQuery bool, spaces []decode.Key) {
	p, denied := a.props.queriesAccepted, x.FirstStatus == step.Denied
	switch {
	case slices.ContainsFunc(spaces, func(id decode.Key) bool { return a.History.SpaceByID[id].Sealed() }):
		p.Skip("sealed space")
	case denied && !isQuery && (x.DenialCode == step.DenyInvalid || x.DenialCode == step.DenyNotFound || x.DenialCode == ""):
		p.Skip("the view may be invalid, or its element absent")
	case denied && !a.History.Truth.Works(x.Host, truth.KnownFormat, x.At, x.RepliedAt):
		p.Skip("a later release has written the disk")
	default:
		p.Check()
		if denied {
			p.Fail(x.violation(x.RepliedAt), "host %d denied request %d, a well-formed view across spaces that it may read", x.Host, x.ID)
		}
	}
}

// canFetch reports whether a host is able to fetch the given spaces, and has hosts to fetch them from.
func (a *Availability) canFetch(x *attempt, spaces []decode.Key) bool {
	t := a.History.Truth.Host(x.Host)
	return a.History.Truth.Node.Shelf > 0 && truth.Speaks(t, 3, x.Life) && slices.Contains(t.Spaces, x.Space) &&
		len(spaces) > 0 && !slices.ContainsFunc(spaces, func(id decode.Key) bool { return len(a.holders(id)) == 0 })
}

// checkFullCopy checks that a full copy reported as fresh has what all honest holders had at the time of the request,
// and reports whether it had to be fresh. Two Byzantine holders can withhold operations. So can one, unless another
// holder's first page arrives within three quarters of a round.
func (a *Availability) checkFullCopy(x *attempt, k *model.OpSet) (owed bool) {
	all := a.holders(k.Space.ID)
	near, byzantine := a.reachable(x, all), a.countByzantine(all)
	if x.served > 0 {
		trustworthy := byzantine == 0 || byzantine == 1 && a.servesInTime(x, near, all, 0, a.History.Truth.Node.Round/4)
		a.remote.freshDespiteByzantine += min(a.checkComplete(x, k, a.props.excuses.byzantine.If(!trustworthy), nil), byzantine)
	} else {
		a.props.completeAnswers.Skip("marked stale")
	}
	return a.servesInTime(x, a.mayVouch(x, near), all, pages(k.Space), 0) || a.allServeInTime(x, k.Space, near, all)
}

// mayStayContested reports whether a view may have been stale because of a holder that a fault interrupted between two pages.
//
// That holder has then said that it has more than the only reliable one. No node can tell whether the latter withholds operations, so
// it must not call the copy fresh, and must wait for the remaining pages until the round ends. A second reliable holder decides it.
func (a *Availability) mayStayContested(x *attempt, s *model.Space) bool {
	t, all := a.History.Truth, a.holders(s.ID)
	near := a.reachable(x, all)
	hasWaited := x.RepliedAt >= x.At+t.Node.Round*7/8 // clocks drift
	mayHaveBegun := func(h sim.HostID) bool { return !slices.Contains(near, h) && !t.Severed(x.Host, h, x.At, x.RepliedAt) }
	return len(near) == 1 && hasWaited && pages(s) > 0 && slices.ContainsFunc(all, mayHaveBegun)
}

// reachable returns the servers that a host could reach throughout the round of its request.
func (a *Availability) reachable(x *attempt, servers []sim.HostID) []sim.HostID {
	return slices.DeleteFunc(slices.Clone(servers), func(h sim.HostID) bool {
		return !a.History.Truth.Reachable(h, x.Host, x.At, x.At+a.History.Truth.Node.Round)
	})
}

func (a *Availability) countByzantine(hosts []sim.HostID) int {
	return container.CountFunc(hosts, func(h sim.HostID) bool { return !a.History.Truth.Host(h).Honest })
}

// servesInTime reports whether the reachable servers are asked early enough to send 1+more pages with some time left.
// Each unreachable server costs one hedging delay.
func (a *Availability) servesInTime(x *attempt, near, all []sim.HostID, more int, left time.Duration) bool {
	wait := left + time.Duration(len(all)-len(near))*a.History.Truth.Node.Hedge
	return len(near) > 0 && !slices.ContainsFunc(near, func(h sim.HostID) bool { return !a.History.Truth.RoundFits(h, x.Host, 2+more, wait) })
}

// pages returns the number of full pages in a space.
func pages(s *model.Space) int {
	var all model.OpVolume
	for _, o := range s.Ops {
		all.Add(o)
	}
	return all.Bytes / step.SendCredit
}

// opSpread records which hosts applied an operation, and when all honest holders that were up had it (0 until then).
type opSpread struct {
	hosts container.Bitset
	all   time.Duration
}

// trackHolders records what the holders of each space are able to serve.
func (a *Availability) trackHolders(e *sim.Event) {
	if n, is := e.Effect.(*step.Note); is && n.Kind == step.NoteApplied && a.History.Ops[n.Op] != nil && a.History.Ops[n.Op].Honest {
		s := a.remote.spread[n.Op]
		s.hosts.Add(int(e.Host))
		lacks := func(h sim.HostID) bool {
			return !s.hosts.Has(int(h)) && !a.remote.down.Has(int(h)) && !a.History.Truth.IsRetired(h) && a.History.Truth.Host(h).Honest
		}
		if sp := a.History.SpaceByID[decode.ToKey(a.History.Ops[n.Op].Header.Space)]; s.all == 0 && sp != nil &&
			!slices.ContainsFunc(a.holders(sp.ID), lacks) {
			s.all = e.Key.At
		}
		a.remote.spread[n.Op] = s
	}
	if e.Kind == sim.OnCrash {
		a.remote.down.Add(int(e.Host))
	}
	if e.Kind == sim.OnBoot && e.Life > 1 {
		a.remote.down.Remove(int(e.Host))
		for _, id := range a.History.Truth.Host(e.Host).Spaces {
			a.remote.booted[id] = append(a.remote.booted[id], e.Key.At)
		}
	}
}

// checkComplete checks that an answer has what all honest holders had at the time of the request. The optional function
// exempts operations by when the holders had them. Operations older than a holder's restart are excused, as that holder may lack
// them. It returns 1 if any operation was required without an excuse, else 0.
func (a *Availability) checkComplete(x *attempt, k *model.OpSet, excuse *report.Excuse, mayLag func(had time.Duration) bool) (owed int) {
	var booted time.Duration
	if i, _ := slices.BinarySearch(a.remote.booted[k.Space.ID], x.RepliedAt); i > 0 {
		booted = a.remote.booted[k.Space.ID][i-1]
	}
	var missing *model.Operation // the first since the restart, or else an older one
	for _, o := range k.Space.Ops {
		had := a.remote.spread[o.ID].all
		if had == 0 || had >= x.At || mayLag != nil && mayLag(had) {
			continue
		}
		if o.At > booted && excuse == nil {
			owed = 1
		}
		if !k.Members.Has(o.Index) && (missing == nil || missing.At <= booted) {
			missing = o
		}
	}
	if missing == nil {
		a.props.completeAnswers.Check()
		return owed
	}
	had := a.remote.spread[missing.ID].all
	isWhole, mayBeFromRetired := mayLag == nil, a.mayHideUpgrade(x, k, had)
	hadToDoubt := mayBeFromRetired && isWhole && a.mustDoubtOldHolders(x, k.Space)
	isMisled := mayBeFromRetired && !hadToDoubt
	excuse = cmp.Or(excuse, a.props.excuses.restarted.If(missing.At <= booted), a.props.excuses.retired.If(isMisled))
	a.props.completeAnswers.FailUnless(excuse, x.violation(x.RepliedAt).Ops(missing.ID).Known(a.incompleteAnswerDefect(x, hadToDoubt)),
		"host %d answered request %d, made at %v, without operation %s, which all honest replicas had at %v (marked stale: %t)",
		x.Host, x.ID, x.At, missing, had, x.answer.Stale)
	return owed
}

// mayHideUpgrade reports whether an answer may come from retired holders alone, and so lack an operation that the others
// had at some time after an upgrade.
func (a *Availability) mayHideUpgrade(x *attempt, k *model.OpSet, had time.Duration) bool {
	if a.History.Truth.WasRetired(x.Host, x.At, x.RepliedAt) {
		return true
	}
	holders := a.holders(k.Space.ID)
	isEarlier := func(u *model.Operation) bool { return u.At <= had }
	isInAnswer := func(u *model.Operation) bool { return k.Members.Has(u.Index) }
	if upgrades := k.Space.Upgrades(); !slices.ContainsFunc(upgrades, isEarlier) || slices.ContainsFunc(upgrades, isInAnswer) {
		return false
	}
	retired := a.History.Truth.CountRetired(k.Space.ID, x.At, x.RepliedAt)
	return !slices.Contains(holders, x.Host) && mayVouchAlone(retired, a.countByzantine(holders), x.RepliedAt-x.At, a.History.Truth.Node.Round)
}

// mayVouchAlone reports whether retired holders can have ended a fetch without an honest one that is up to date. That takes
// two holders, or one after three quarters of a round.
func mayVouchAlone(retired, byzantine int, took, round time.Duration) bool {
	return retired > 0 && (retired+byzantine >= 2 || took >= round*3/4)
}

// checkQuery recomputes a query from the reference state of each space. With priority it uses only the elements of the
// priority types.
func (a *Availability) checkQuery(x *attempt, q *views.Query, parts []*model.OpSet, priority bool, excuse *report.Excuse) {
	var elements []*views.Element
	for _, k := range parts {
		k.Authz = k.Space.AuthorizeSet(k.Members)
		st := k.StateFor(truth.ReleaseIn(a.History.Truth.Host(x.Host), x.Life), k.VoidIDs(), k.Space.PrivateEpochs()...)
		graph, err := views.GraphOf(a.History, k, st)
		if err != nil {
			a.props.correctQueries.Skip("no reference state")
			return // the convergence checker reports that
		}
		placeholders := k.Placeholders(st) // a query across spaces has none
		for _, f := range graph.Elements() {
			id := f.ID()
			if slices.Contains(placeholders, apps.CreatorOf(id[:])) {
				continue
			}
			if types := a.History.Truth.Spaces[k.Space.Number].Priority.Types; !priority || types == nil || slices.Contains(types, f.Kind) {
				elements = append(elements, f)
			}
		}
	}
	a.remote.compared++
	want := apps.FitResult(a.props.correctQueries, x.Kind, decode.Encode(views.Union(elements, truth.SchemaIn(a.History.Truth.Host(x.Host), x.Life)).Evaluate(q)), x.answer.View)
	if bytes.Equal(x.answer.View, want) {
		a.props.correctQueries.Check()
	} else {
		a.props.correctQueries.FailUnless(excuse, x.violation(x.RepliedAt).
			Want("%s", views.FormatResult(a.History, want)).Got("%s", views.FormatResult(a.History, x.answer.View)),
			"host %d answered request %d, a query across %d spaces, with a wrong result", x.Host, x.ID, len(parts))
	}
}

// setsOfHeads returns the operation sets that some heads stand for, one per space. They are not sound if a head is
// unknown or inadmissible.
func (a *Availability) setsOfHeads(heads []decode.Key) (parts []*model.OpSet, sound bool) {
	for _, id := range heads {
		o := a.History.Ops[id]
		if o == nil || !a.History.Resolve(o) || o.RefuseReason != "" {
			return nil, false
		}
		i := slices.IndexFunc(parts, func(k *model.OpSet) bool { return k.Space == o.Space })
		if i < 0 {
			i, parts = len(parts), append(parts, &model.OpSet{Space: o.Space})
		}
		parts[i].Members = parts[i].Members.Union(model.CausalClosure(o))
	}
	for _, k := range parts {
		for _, i := range k.Members.Members() {
			k.Ops = append(k.Ops, k.Space.Ops[i])
		}
		k.Lacks = k.Erasures().Lacks()
	}
	return parts, true
}
