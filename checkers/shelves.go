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
	compared int
	doubted  int // copies that had to be up to date though a holder lies
	followed int // and those of priority subgraphs that had to be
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
	if x.first == step.Denied && isQuery && !asked.Priority && a.invited(x, asked.Spaces) {
		a.fail(x.replied, x.event, "host %d denies request %d, a sound query across spaces that it may read", x.host, x.id)
	}
	if x.first != step.Shown {
		return nil
	}
	parts, sound := a.parts(x.answer.Heads)
	inReach := true
	for _, s := range a.spaces {
		has := slices.ContainsFunc(parts, func(k *set) bool { return k.space == s })
		if !sound || has != slices.Contains(asked.Spaces, s.id) {
			a.fail(x.replied, x.event, "host %d answers request %d from other operations than the admissible ones of the spaces that it names", x.host, x.id)
			return nil
		}
	}
	for _, k := range parts {
		lenders, keepers := a.holders(k.space.id), []sim.HostID(nil)
		if p := a.truth.Spaces[k.space.number].Priority; asked.Priority && p.Types != nil {
			lenders, keepers = slices.Concat(a.sources(k.space), p.Keepers), p.Keepers
		} else if slices.Contains(a.truth.host(x.host).Spaces, k.space.id) {
			a.recent(x, k, nil, nil)
			continue
		}
		spaces, inReach = append(spaces, k.space), inReach && a.lends(k.space, lenders, x, 0)
		if x.served > 0 {
			a.recent(x, k, lenders, keepers)
		}
	}
	if inReach {
		if a.owed++; x.served == 0 {
			a.fail(due, x.event, "host %d did not fetch what request %d of %v needs, though holders of each space were in reach all that time", x.host, x.id, x.at)
		}
	}
	if isQuery && a.shelves.compared < mostInquiries {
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

// lends tells whether a lender in reach is asked early enough to leave some time, where each who is out of reach costs the wait for the next.
// A keeper that has not had the time to fetch lends nothing.
func (a *availability) lends(s *space, lenders []sim.HostID, x *attempt, left time.Duration) bool {
	near := slices.DeleteFunc(slices.Clone(lenders), func(h sim.HostID) bool {
		return !a.truth.serves(h, x.host, x.at, x.at+a.truth.Node.Round) || !slices.Contains(a.truth.host(h).Spaces, s.id) && !a.follows(h, s, 0, x.at)
	})
	wait, size := left+time.Duration(len(lenders)-len(near))*a.truth.Node.Hedge, 0
	for _, o := range s.ops {
		size += len(o.bytes)
	}
	return len(near) > 0 && !slices.ContainsFunc(near, func(h sim.HostID) bool { return !a.truth.fits(h, x.host, 2+size/step.SendCredit, wait) })
}

// stocked is which honest hosts admitted an operation, and when all holders among them had; 0 before.
type stocked struct {
	hosts bitset
	all   time.Duration
}

// stocks follows what holders have to lend.
func (a *availability) stocks(e *sim.Event) {
	if n, is := e.Effect.(*step.Note); is && n.Kind == step.NoteApplied && a.ops[n.Op] != nil && a.ops[n.Op].honest {
		s := a.shelves.stocked[n.Op]
		s.hosts.add(int(e.Host))
		lacks := func(h sim.HostID) bool { return !s.hosts.has(int(h)) && a.truth.host(h).Honest }
		if sp := a.byID[array(a.ops[n.Op].head.Space)]; s.all == 0 && sp != nil && !slices.ContainsFunc(a.holders(sp.id), lacks) {
			s.all = e.Key.At
		}
		a.shelves.stocked[n.Op] = s
	}
	if e.Kind == sim.OnBoot && e.Life > 1 {
		for _, id := range a.truth.host(e.Host).Spaces {
			a.shelves.booted[id] = append(a.shelves.booted[id], e.Key.At)
		}
	}
}

// recent judges that the host's own copy, or one called fresh, has what all honest holders had when it was asked for, and keepers had the time to fetch.
// One who booted since may have lost it. Two who lie may leave it out, and so may one, unless another answers in three quarters of a round.
func (a *availability) recent(x *attempt, k *set, lenders, keepers []sim.HostID) {
	liars := len(slices.DeleteFunc(slices.Clone(lenders), func(h sim.HostID) bool { return a.truth.host(h).Honest }))
	if liars > 1 || liars == 1 && !a.lends(k.space, lenders, x, a.truth.Node.Round/4) {
		return
	}
	var booted time.Duration
	if i, _ := slices.BinarySearch(a.shelves.booted[k.space.id], x.replied); i > 0 {
		booted = a.shelves.booted[k.space.id][i-1]
	}
	owed := 0
	for _, o := range k.space.ops {
		had := a.shelves.stocked[o.id].all
		if had == 0 || had >= x.at || o.at <= booted || slices.ContainsFunc(keepers, func(h sim.HostID) bool { return !a.follows(h, k.space, had, x.at) }) {
			continue
		}
		if owed = 1; !k.members.has(o.index) {
			a.fail(x.replied, x.event, "host %d answers request %d of %v without operation %s, which all honest holders had at %v, and does not call that stale", x.host, x.id, x.at, o, had)
			return
		}
	}
	a.shelves.doubted += min(owed, liars)
	a.shelves.followed += min(owed, len(keepers))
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

// shelved is what a host has of spaces that it does not hold. It must be admissible, like all that a view is made of.
func (a *availability) shelved(at time.Duration, v sim.View, h sim.HostID) (kept volume) {
	var heads []key
	if answer := v.Inspect(h, step.InspectShelf); len(answer) > 0 {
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
