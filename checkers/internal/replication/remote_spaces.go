package replication

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shelves is what availability has seen of views over spaces that their hosts do not hold (REP-4).
type shelves struct {
	holders  map[decode.Key][]sim.HostID
	sources  map[decode.Key][]sim.HostID
	stocked  map[decode.Key]stocked         // by operation
	booted   map[decode.Key][]time.Duration // by space: when holders did
	down     container.Bitset               // hosts that are
	compared int
	doubted  int // copies that had to be up to date though a holder lies
	followed int // and those of priority subgraphs that had to be
	outlived int // stale ones of these that had to have what their lenders had
}

// holders of a space, liars too.
func (a *Availability) holders(space decode.Key) []sim.HostID {
	if a.shelves.holders == nil {
		a.shelves.holders = map[decode.Key][]sim.HostID{}
		for i := range a.Truth.Hosts {
			for _, id := range a.Truth.Hosts[i].Spaces {
				a.shelves.holders[id] = append(a.shelves.holders[id], sim.HostID(i+1))
			}
		}
	}
	return a.shelves.holders[space]
}

// fetched judges a view across spaces, and gives these. It is made of admissible operations alone; unless it says that it is stale, of
// all that every holder had; it is not stale where holders were in reach; and a query is answered as these operations have it.
func (a *Availability) fetched(x *attempt, due time.Duration) (spaces []*model.Space) {
	var asked struct {
		Spaces   []decode.Key `cbor:"spaces"`
		View     string       `cbor:"view"`
		Query    string       `cbor:"query"`
		Priority bool         `cbor:"priority"`
	}
	if a.CBOR.Unmarshal(x.Body, &asked) != nil {
		return nil
	}
	q, isQuery := views.ParseQuery(asked.Query)
	isQuery = isQuery && asked.View == "query"
	if x.FirstStatus == step.Denied && isQuery && a.invited(x, asked.Spaces) {
		a.Fail(x.RepliedAt, x.Event, "host %d denies request %d, a sound query across spaces that it may read", x.Host, x.ID)
	}
	if x.FirstStatus != step.Shown {
		return nil
	}
	parts, sound := a.parts(x.answer.Heads)
	inReach, genuine := true, true
	for _, s := range a.Spaces {
		has := slices.ContainsFunc(parts, func(k *model.OpSet) bool { return k.Space == s })
		if !sound || has != slices.Contains(asked.Spaces, s.ID) {
			a.Fail(x.RepliedAt, x.Event, "host %d answers request %d from other operations than the admissible ones of the spaces that it names", x.Host, x.ID)
			return nil
		}
	}
	for _, k := range parts {
		switch {
		case asked.Priority && a.Truth.Spaces[k.Space.Number].Priority.Types != nil:
			spaces, inReach, genuine = append(spaces, k.Space), a.subgraph(x, k) && inReach, genuine && a.genuine(x, k.Space)
		case slices.Contains(a.Truth.Host(x.Host).Spaces, k.Space.ID):
			a.includes(x, k, nil)
		default:
			spaces, inReach = append(spaces, k.Space), a.copied(x, k) && inReach
		}
	}
	if inReach {
		if a.owed++; x.served == 0 {
			a.Fail(due, x.Event, "host %d did not fetch what request %d of %v needs, though holders of each space were in reach all that time", x.Host, x.ID, x.At)
		}
	}
	if isQuery && genuine && a.shelves.compared < views.MaxQueryResults {
		a.compare(x, q, parts, asked.Priority)
	}
	return spaces
}

// invited tells whether a host knows how to fetch some spaces, and from whom.
func (a *Availability) invited(x *attempt, spaces []decode.Key) bool {
	t := a.Truth.Host(x.Host)
	return a.Truth.Node.Shelf > 0 && truth.Speaks(t, 3, x.Life) && slices.Contains(t.Spaces, x.Space) &&
		len(spaces) > 0 && !slices.ContainsFunc(spaces, func(id decode.Key) bool { return len(a.holders(id)) == 0 })
}

// copied judges that a whole copy which is called fresh has what all honest holders had when it was asked for, and tells whether it had
// to be fresh. Two who lie may leave that out, and so may one, unless the first page of another comes in three quarters of a round.
func (a *Availability) copied(x *attempt, k *model.OpSet) (owed bool) {
	all := a.holders(k.Space.ID)
	near, liars := a.reached(x, all), a.liars(all)
	if x.served > 0 && (liars == 0 || liars == 1 && a.lends(x, near, all, 0, a.Truth.Node.Round/4)) {
		a.shelves.doubted += min(a.includes(x, k, nil), liars)
	}
	return a.lends(x, near, all, pages(k.Space), 0)
}

// reached are those of some lenders that served a host for the round of its request.
func (a *Availability) reached(x *attempt, lenders []sim.HostID) []sim.HostID {
	return slices.DeleteFunc(slices.Clone(lenders), func(h sim.HostID) bool { return !a.Truth.Reachable(h, x.Host, x.At, x.At+a.Truth.Node.Round) })
}

func (a *Availability) liars(hosts []sim.HostID) int {
	return container.CountFunc(hosts, func(h sim.HostID) bool { return !a.Truth.Host(h).Honest })
}

// lends tells whether those in reach of all lenders are asked early enough to send a page and some more, and to leave some time, where
// each who is out of reach costs the wait for the next.
func (a *Availability) lends(x *attempt, near, all []sim.HostID, more int, left time.Duration) bool {
	wait := left + time.Duration(len(all)-len(near))*a.Truth.Node.Hedge
	return len(near) > 0 && !slices.ContainsFunc(near, func(h sim.HostID) bool { return !a.Truth.RoundFits(h, x.Host, 2+more, wait) })
}

// pages is how many a space fills.
func pages(s *model.Space) int {
	var all model.OpVolume
	for _, o := range s.Ops {
		all.Add(o)
	}
	return all.Bytes / step.SendCredit
}

// stocked is which honest hosts admitted an operation, and when all holders among them had that were up; 0 before.
type stocked struct {
	hosts container.Bitset
	all   time.Duration
}

// stocks follows what holders have to lend.
func (a *Availability) stocks(e *sim.Event) {
	if n, is := e.Effect.(*step.Note); is && n.Kind == step.NoteApplied && a.Ops[n.Op] != nil && a.Ops[n.Op].Honest {
		s := a.shelves.stocked[n.Op]
		s.hosts.Add(int(e.Host))
		lacks := func(h sim.HostID) bool {
			return !s.hosts.Has(int(h)) && !a.shelves.down.Has(int(h)) && a.Truth.Host(h).Honest
		}
		if sp := a.SpaceByID[decode.ToKey(a.Ops[n.Op].Header.Space)]; s.all == 0 && sp != nil && !slices.ContainsFunc(a.holders(sp.ID), lacks) {
			s.all = e.Key.At
		}
		a.shelves.stocked[n.Op] = s
	}
	if e.Kind == sim.OnCrash {
		a.shelves.down.Add(int(e.Host))
	}
	if e.Kind == sim.OnBoot && e.Life > 1 {
		a.shelves.down.Remove(int(e.Host))
		for _, id := range a.Truth.Host(e.Host).Spaces {
			a.shelves.booted[id] = append(a.shelves.booted[id], e.Key.At)
		}
	}
}

// includes judges that an answer has what all honest holders had when it was asked for, but for what a rule, if there is one, excuses by
// when they had it. One who booted since may lack it. It gives 1 if anything was owed, else 0.
func (a *Availability) includes(x *attempt, k *model.OpSet, excused func(had time.Duration) bool) (owed int) {
	var booted time.Duration
	if i, _ := slices.BinarySearch(a.shelves.booted[k.Space.ID], x.RepliedAt); i > 0 {
		booted = a.shelves.booted[k.Space.ID][i-1]
	}
	for _, o := range k.Space.Ops {
		had := a.shelves.stocked[o.ID].all
		if had == 0 || had >= x.At || o.At <= booted || excused != nil && excused(had) {
			continue
		}
		if owed = 1; !k.Members.Has(o.Index) {
			a.Fail(x.RepliedAt, x.Event, "host %d answers request %d of %v without operation %s, which all honest holders had at %v (called stale: %t)", x.Host, x.ID, x.At, o, had, x.answer.Stale)
			break
		}
	}
	return owed
}

// compare answers a query anew, from the specs' state of each part: with priority, from the elements of the whole state that have it.
func (a *Availability) compare(x *attempt, q *views.Query, parts []*model.OpSet, priority bool) {
	var whole views.Graph
	for _, k := range parts {
		k.Authz = k.Space.AuthorizeSet(k.Members)
		st := k.StateOf(truth.SchemaIn(a.Truth.Host(x.Host), x.Life), k.VoidIDs())
		if k.Fold(st) != nil {
			return // which convergence tells
		}
		for _, f := range views.NewGraph(a.History, k, st.Want).Elements {
			if types := a.Truth.Spaces[k.Space.Number].Priority.Types; !priority || types == nil || slices.Contains(types, f.Kind) {
				whole.Elements = append(whole.Elements, f)
			}
		}
	}
	slices.SortFunc(whole.Elements, (*views.Element).Compare)
	a.shelves.compared++
	if want := decode.Encode(whole.Evaluate(q)); !bytes.Equal(x.answer.View, want) {
		a.Fail(x.RepliedAt, x.Event, "host %d answers request %d otherwise than the %d spaces that it names have it: %s, and not %s", x.Host, x.ID, len(parts), views.FormatResult(a.History, x.answer.View), views.FormatResult(a.History, want))
	}
}

// parts are the sets that some heads stand for, one a space. They are not sound if one may not be admitted.
func (a *Availability) parts(heads []decode.Key) (parts []*model.OpSet, sound bool) {
	for _, id := range heads {
		o := a.Ops[id]
		if o == nil || !a.Resolve(o) || o.RefuseReason != "" {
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
	}
	return parts, true
}

// shelved is what a host has of spaces that it does not hold, whole or their priority subgraphs. It must be admissible, like all that a
// view is made of.
func (a *Availability) shelved(at time.Duration, v sim.View, h sim.HostID) (kept model.OpVolume) {
	for _, query := range [...]string{step.InspectShelf, step.InspectParts} {
		var heads []decode.Key
		if answer := v.Inspect(h, query); len(answer) > 0 {
			for id := range slices.Chunk(answer[1:], len(decode.Key{})) {
				heads = append(heads, decode.ToKey(id))
			}
		}
		parts, sound := a.parts(heads)
		if !sound {
			a.Fail(at, "", "host %d keeps other operations than admissible ones of spaces that it does not hold", h)
		}
		for _, k := range parts {
			for _, o := range k.Ops {
				kept.Add(o)
			}
			if query == step.InspectParts {
				kept.Bytes -= a.spared(k)
			}
		}
	}
	return kept
}

// Sample implements sim.Checker: a host at which no view waits keeps to its quota.
func (a *Availability) Sample(at time.Duration, v sim.View) {
	var idle, busy container.Bitset
	for _, x := range a.attempts {
		if x.Kind == "view_across" && !x.HostDown {
			if idle.Add(int(x.Host)); x.FirstStatus == 0 {
				busy.Add(int(x.Host))
			}
		}
	}
	for _, h := range idle.Members() {
		if kept := a.shelved(at, v, sim.HostID(h)); !busy.Has(h) && kept.Bytes > a.Truth.Node.Shelf {
			a.Fail(at, "", "host %d keeps %d bytes of spaces that it does not hold; its quota is %d", h, kept.Bytes, a.Truth.Node.Shelf)
		}
	}
}

// widest is the greatest share of all operations, in percent, that one host holds or keeps on its shelf.
func (a *Availability) widest(s *model.Snapshot, v sim.View) float64 {
	has, all := make([]int, v.Hosts()+1), 0
	for _, k := range s.Replicas {
		if has[k.Host] == 0 {
			has[k.Host] = a.shelved(s.At, v, k.Host).Ops
		}
		if k.Set != nil {
			has[k.Host] += k.Set.Size()
		}
	}
	for _, sp := range a.Spaces {
		all += len(sp.Ops)
	}
	most := report.Percent(slices.Max(has), all)
	a.Metric("greatest share of the graph at one host", most, "%")
	return most
}
