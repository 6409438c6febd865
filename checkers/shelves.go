package checkers

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shelves is what availability has seen of views over spaces that their hosts do not hold (REP-4).
type shelves struct {
	holders  map[key][]sim.HostID
	sources  map[key][]sim.HostID
	stocked  map[key]stocked         // by operation
	booted   map[key][]time.Duration // by space: when holders did
	down     bitset                  // hosts that are
	compared int
	doubted  int // copies that had to be up to date though a holder lies
	followed int // and those of priority subgraphs that had to be
	outlived int // stale ones of these that had to have what their lenders had
}

// holders of a space, liars too.
func (a *availability) holders(space key) []sim.HostID {
	if a.shelves.holders == nil {
		a.shelves.holders = map[key][]sim.HostID{}
		for i := range a.truth.Hosts {
			for _, id := range a.truth.Hosts[i].Spaces {
				a.shelves.holders[id] = append(a.shelves.holders[id], sim.HostID(i+1))
			}
		}
	}
	return a.shelves.holders[space]
}

// fetched judges a view across spaces, and gives these. It is made of admissible operations alone; unless it says that it is stale, of
// all that every holder had; it is not stale where holders were in reach; and a query is answered as these operations have it.
func (a *availability) fetched(x *attempt, due time.Duration) (spaces []*space) {
	var asked struct {
		Spaces   []key  `cbor:"spaces"`
		View     string `cbor:"view"`
		Query    string `cbor:"query"`
		Priority bool   `cbor:"priority"`
	}
	if a.cbor.Unmarshal(x.body, &asked) != nil {
		return nil
	}
	q, isQuery := readSearch(asked.Query)
	isQuery = isQuery && asked.View == "query"
	if x.first == step.Denied && isQuery && a.invited(x, asked.Spaces) {
		a.fail(x.replied, x.event, "host %d denies request %d, a sound query across spaces that it may read", x.host, x.id)
	}
	if x.first != step.Shown {
		return nil
	}
	parts, sound := a.parts(x.answer.Heads)
	inReach, genuine := true, true
	for _, s := range a.spaces {
		has := slices.ContainsFunc(parts, func(k *set) bool { return k.space == s })
		if !sound || has != slices.Contains(asked.Spaces, s.id) {
			a.fail(x.replied, x.event, "host %d answers request %d from other operations than the admissible ones of the spaces that it names", x.host, x.id)
			return nil
		}
	}
	for _, k := range parts {
		switch {
		case asked.Priority && a.truth.Spaces[k.space.number].Priority.Types != nil:
			spaces, inReach, genuine = append(spaces, k.space), a.subgraph(x, k) && inReach, genuine && a.genuine(x, k.space)
		case slices.Contains(a.truth.host(x.host).Spaces, k.space.id):
			a.includes(x, k, nil)
		default:
			spaces, inReach = append(spaces, k.space), a.copied(x, k) && inReach
		}
	}
	if inReach {
		if a.owed++; x.served == 0 {
			a.fail(due, x.event, "host %d did not fetch what request %d of %v needs, though holders of each space were in reach all that time", x.host, x.id, x.at)
		}
	}
	if isQuery && genuine && a.shelves.compared < mostInquiries {
		a.compare(x, q, parts, asked.Priority)
	}
	return spaces
}

// invited tells whether a host knows how to fetch some spaces, and from whom.
func (a *availability) invited(x *attempt, spaces []key) bool {
	t := a.truth.host(x.host)
	return a.truth.Node.Shelf > 0 && t.speaks(3, x.life) && slices.Contains(t.Spaces, x.space) &&
		len(spaces) > 0 && !slices.ContainsFunc(spaces, func(id key) bool { return len(a.holders(id)) == 0 })
}

// copied judges that a whole copy which is called fresh has what all honest holders had when it was asked for, and tells whether it had
// to be fresh. Two who lie may leave that out, and so may one, unless the first page of another comes in three quarters of a round.
func (a *availability) copied(x *attempt, k *set) (owed bool) {
	all := a.holders(k.space.id)
	near, liars := a.reached(x, all), a.liars(all)
	if x.served > 0 && (liars == 0 || liars == 1 && a.lends(x, near, all, 0, a.truth.Node.Round/4)) {
		a.shelves.doubted += min(a.includes(x, k, nil), liars)
	}
	return a.lends(x, near, all, pages(k.space), 0)
}

// reached are those of some lenders that served a host for the round of its request.
func (a *availability) reached(x *attempt, lenders []sim.HostID) []sim.HostID {
	return slices.DeleteFunc(slices.Clone(lenders), func(h sim.HostID) bool { return !a.truth.serves(h, x.host, x.at, x.at+a.truth.Node.Round) })
}

func (a *availability) liars(hosts []sim.HostID) int {
	return countOf(hosts, func(h sim.HostID) bool { return !a.truth.host(h).Honest })
}

// lends tells whether those in reach of all lenders are asked early enough to send a page and some more, and to leave some time, where
// each who is out of reach costs the wait for the next.
func (a *availability) lends(x *attempt, near, all []sim.HostID, more int, left time.Duration) bool {
	wait := left + time.Duration(len(all)-len(near))*a.truth.Node.Hedge
	return len(near) > 0 && !slices.ContainsFunc(near, func(h sim.HostID) bool { return !a.truth.fits(h, x.host, 2+more, wait) })
}

// pages is how many a space fills.
func pages(s *space) int {
	var all volume
	for _, o := range s.ops {
		all.add(o)
	}
	return all.bytes / step.SendCredit
}

// stocked is which honest hosts admitted an operation, and when all holders among them had that were up; 0 before.
type stocked struct {
	hosts bitset
	all   time.Duration
}

// stocks follows what holders have to lend.
func (a *availability) stocks(e *sim.Event) {
	if n, is := e.Effect.(*step.Note); is && n.Kind == step.NoteApplied && a.ops[n.Op] != nil && a.ops[n.Op].honest {
		s := a.shelves.stocked[n.Op]
		s.hosts.add(int(e.Host))
		lacks := func(h sim.HostID) bool {
			return !s.hosts.has(int(h)) && !a.shelves.down.has(int(h)) && a.truth.host(h).Honest
		}
		if sp := a.byID[array(a.ops[n.Op].head.Space)]; s.all == 0 && sp != nil && !slices.ContainsFunc(a.holders(sp.id), lacks) {
			s.all = e.Key.At
		}
		a.shelves.stocked[n.Op] = s
	}
	if e.Kind == sim.OnCrash {
		a.shelves.down.add(int(e.Host))
	}
	if e.Kind == sim.OnBoot && e.Life > 1 {
		a.shelves.down.remove(int(e.Host))
		for _, id := range a.truth.host(e.Host).Spaces {
			a.shelves.booted[id] = append(a.shelves.booted[id], e.Key.At)
		}
	}
}

// includes judges that an answer has what all honest holders had when it was asked for, but for what a rule, if there is one, excuses by
// when they had it. One who booted since may lack it. It gives 1 if anything was owed, else 0.
func (a *availability) includes(x *attempt, k *set, excused func(had time.Duration) bool) (owed int) {
	var booted time.Duration
	if i, _ := slices.BinarySearch(a.shelves.booted[k.space.id], x.replied); i > 0 {
		booted = a.shelves.booted[k.space.id][i-1]
	}
	for _, o := range k.space.ops {
		had := a.shelves.stocked[o.id].all
		if had == 0 || had >= x.at || o.at <= booted || excused != nil && excused(had) {
			continue
		}
		if owed = 1; !k.members.has(o.index) {
			a.fail(x.replied, x.event, "host %d answers request %d of %v without operation %s, which all honest holders had at %v (called stale: %t)", x.host, x.id, x.at, o, had, x.answer.Stale)
			break
		}
	}
	return owed
}

// compare answers a query anew, from the specs' state of each part: with priority, from the elements of the whole state that have it.
func (a *availability) compare(x *attempt, q *search, parts []*set, priority bool) {
	var whole scenery
	for _, k := range parts {
		k.ruling = k.space.whole(k.members)
		st := k.stateOf(a.truth.host(x.host).schemaIn(x.life), k.voids())
		if k.fold(st) != nil {
			return // which convergence tells
		}
		for _, f := range a.scenery(k, st.want).all {
			if types := a.truth.Spaces[k.space.number].Priority.Types; !priority || types == nil || slices.Contains(types, f.kind) {
				whole.all = append(whole.all, f)
			}
		}
	}
	slices.SortFunc(whole.all, (*figure).compare)
	a.shelves.compared++
	if want := encode(whole.find(q)); !bytes.Equal(x.answer.View, want) {
		a.fail(x.replied, x.event, "host %d answers request %d otherwise than the %d spaces that it names have it: %s, and not %s", x.host, x.id, len(parts), a.told(x.answer.View), a.told(want))
	}
}

// parts are the sets that some heads stand for, one a space. They are not sound if one may not be admitted.
func (a *availability) parts(heads []key) (parts []*set, sound bool) {
	for _, id := range heads {
		o := a.ops[id]
		if o == nil || !a.resolve(o) || o.reason != "" {
			return nil, false
		}
		i := slices.IndexFunc(parts, func(k *set) bool { return k.space == o.space })
		if i < 0 {
			i, parts = len(parts), append(parts, &set{space: o.space})
		}
		parts[i].members = parts[i].members.union(closure(o))
	}
	for _, k := range parts {
		for _, i := range k.members.members() {
			k.ops = append(k.ops, k.space.ops[i])
		}
	}
	return parts, true
}

// shelved is what a host has of spaces that it does not hold, whole or their priority subgraphs. It must be admissible, like all that a
// view is made of.
func (a *availability) shelved(at time.Duration, v sim.View, h sim.HostID) (kept volume) {
	for _, query := range [...]string{step.InspectShelf, step.InspectParts} {
		var heads []key
		if answer := v.Inspect(h, query); len(answer) > 0 {
			for id := range slices.Chunk(answer[1:], len(key{})) {
				heads = append(heads, array(id))
			}
		}
		parts, sound := a.parts(heads)
		if !sound {
			a.fail(at, "", "host %d keeps other operations than admissible ones of spaces that it does not hold", h)
		}
		for _, k := range parts {
			for _, o := range k.ops {
				kept.add(o)
			}
			if query == step.InspectParts {
				kept.bytes -= a.spared(k)
			}
		}
	}
	return kept
}

// Sample implements sim.Checker: a host at which no view waits keeps to its quota.
func (a *availability) Sample(at time.Duration, v sim.View) {
	var idle, busy bitset
	for _, x := range a.attempts {
		if x.do == "view_across" && !x.gone {
			if idle.add(int(x.host)); x.first == 0 {
				busy.add(int(x.host))
			}
		}
	}
	for _, h := range idle.members() {
		if kept := a.shelved(at, v, sim.HostID(h)); !busy.has(h) && kept.bytes > a.truth.Node.Shelf {
			a.fail(at, "", "host %d keeps %d bytes of spaces that it does not hold; its quota is %d", h, kept.bytes, a.truth.Node.Shelf)
		}
	}
}

// widest is the greatest share of all operations, in percent, that one host holds or keeps on its shelf.
func (a *availability) widest(s *snapshot, v sim.View) float64 {
	has, all := make([]int, v.Hosts()+1), 0
	for _, k := range s.hold {
		if has[k.host] == 0 {
			has[k.host] = a.shelved(s.at, v, k.host).ops
		}
		if k.set != nil {
			has[k.host] += k.set.size()
		}
	}
	for _, sp := range a.spaces {
		all += len(sp.ops)
	}
	most := share(slices.Max(has), all)
	a.metric("greatest share of the graph at one host", most, "%")
	return most
}
