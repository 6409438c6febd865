package rights

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// naive evaluates the specification literally over sets of operations. It shares no code with space.
type naive struct {
	t    *rapid.T
	ops  []chained
	past []map[uint32]bool // proper causal past
}

func (n *naive) add(o chained) {
	past := map[uint32]bool{}
	for _, c := range o.parents {
		past[c] = true
		maps.Copy(past, n.past[c])
	}
	n.ops, n.past = append(n.ops, o), append(n.past, past)
}

func (n *naive) concurrent(a, b uint32) bool {
	return a != b && !n.past[a][b] && !n.past[b][a]
}

// reading evaluates the specification over one set. It gives up on a history with a cycle, which is the resolvers' job.
type reading struct {
	*naive
	set    map[uint32]bool
	forks  bool // whether forks void operations
	voided map[uint32]*bool
}

func (n *naive) over(set map[uint32]bool, forks bool) reading {
	return reading{n, set, forks, map[uint32]*bool{}}
}

func (n *naive) removes(r, x uint32) bool {
	return n.ops[r].kind == kindRevoke && slices.Contains(n.ops[r].targets, x)
}

// role returns the role of x according to the grants in a past.
func (r reading) role(x uint32, past map[uint32]bool) Role {
	best := None
	for _, g := range slices.Sorted(maps.Keys(past)) {
		o := r.ops[g]
		i := slices.Index(o.targets, x)
		if i < 0 || o.kind == kindRevoke || r.void(g) {
			continue
		}
		if !slices.ContainsFunc(slices.Sorted(maps.Keys(past)), func(k uint32) bool { return r.removes(k, x) && !r.past[g][k] && !r.void(k) }) {
			best = max(best, o.roles[i])
		}
	}
	return best
}

func (r reading) void(i uint32) bool {
	if known, begun := r.voided[i]; known != nil {
		return *known
	} else if begun {
		r.t.Skip("a cycle")
	}
	r.voided[i] = nil
	o := r.ops[i]
	void := o.kind != kindGenesis && (r.forks && o.kind != kindRevoke && r.forked(i, r.set) ||
		slices.ContainsFunc(slices.Sorted(maps.Keys(r.set)), func(k uint32) bool { return r.removes(k, o.author) && r.concurrent(k, i) && !r.void(k) }) ||
		!r.enough(o, r.role(o.author, r.past[i])))
	r.voided[i] = &void
	return void
}

func (n *naive) enough(o chained, role Role) bool {
	switch o.kind {
	case kindWrite:
		return role >= Member
	case kindGrant:
		for _, r := range o.roles {
			if r == Admin && role < Owner {
				return false
			}
		}
	}
	return role >= Admin
}

func (n *naive) forked(i uint32, set map[uint32]bool) bool {
	for a := range set {
		for b := range set {
			if x, y := n.ops[a], n.ops[b]; a != b && x.chain == y.chain && x.seq == y.seq && x.chain == n.ops[i].chain && x.seq <= n.ops[i].seq {
				return true
			}
		}
	}
	return false
}

func (n *naive) admissible(o chained) bool {
	past := map[uint32]bool{}
	for _, c := range o.parents {
		past[c] = true
		maps.Copy(past, n.past[c])
	}
	then := n.over(past, false)
	role := then.role(o.author, past)
	if !n.enough(o, role) {
		return false
	}
	if o.kind == kindWrite {
		return true
	}
	for _, x := range o.targets {
		target := then.role(x, past)
		if target == Owner || target == Admin && role < Owner {
			return false
		}
	}
	return true
}

// chained is an opSummary with its position in a chain.
type chained struct {
	opSummary
	chain uint32
	seq   uint64
}

// listed is an opSource of operations in order of arrival.
type listed []chained

func (l listed) origin(i uint32) (author, chain, seq uint32) {
	return l[i].author, l[i].chain, uint32(l[i].seq)
}

func (listed) operation(uint32) *op.Operation { return nil } // there is no quota

func (listed) deed(uint32) *op.Deed { return nil } // there are no scoped grants

func (l listed) line(chain uint32) (line []uint32) {
	for i, o := range l {
		if o.chain == chain && int(o.seq) > len(line) {
			line = append(line, uint32(i))
		}
	}
	return line
}

const people = 6

// history generates a random space: identities with two chains each, some of which fork.
func history(t *rapid.T) *naive {
	n := &naive{t: t}
	n.add(chained{chain: 0, seq: 1, opSummary: opSummary{kind: kindGenesis, author: 0, targets: []uint32{0, 1, 2, 3}, roles: []Role{Owner, Admin, Admin, Member}}})
	judge := newSpace(nil) // admission needs no opSource
	judge.add(&n.ops[0].opSummary)
	for range rapid.IntRange(10, 45).Draw(t, "operations") {
		var o chained
		o.chain = uint32(rapid.SampledFrom([]int{0, 1, 2, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}).Draw(t, "chain"))
		o.author = o.chain / 2
		o.seq = 1
		var mine []uint32
		for i, p := range n.ops {
			if p.chain == o.chain {
				mine = append(mine, uint32(i))
			}
		}
		if len(mine) > 0 && rapid.IntRange(0, 9).Draw(t, "again") == 5 {
			o.author = uint32(rapid.IntRange(0, 5).Draw(t, "other"))
		} else if len(mine) > 0 {
			prev := mine[len(mine)-1]
			if rapid.IntRange(0, 15).Draw(t, "fork") == 7 {
				prev = rapid.SampledFrom(mine).Draw(t, "prev")
			}
			o.author, o.seq, o.parents = n.ops[prev].author, n.ops[prev].seq+1, []uint32{prev}
		}
		for range rapid.IntRange(1, 2).Draw(t, "views") {
			back := rapid.IntRange(0, min(len(n.ops)-1, 6)).Draw(t, "view")
			o.parents = append(o.parents, uint32(len(n.ops)-1-back))
		}
		o.kind = kindWrite
		if o.author <= 2 || rapid.IntRange(0, 5).Draw(t, "try") == 3 {
			o.kind = rapid.SampledFrom([]opKind{kindGrant, kindGrant, kindRevoke, kindWrite}).Draw(t, "deed")
		}
		if o.kind != kindWrite {
			o.targets = rapid.SliceOfNDistinct(rapid.Uint32Range(uint32(rapid.IntRange(0, 1).Draw(t, "low")), people-1), 1, 2, rapid.ID).Draw(t, "named")
		}
		if o.kind == kindGrant {
			role := rapid.SampledFrom([]Role{Member, Admin, Guest}).Draw(t, "role")
			o.roles = slices.Repeat([]Role{role}, len(o.targets))
		}
		want := n.admissible(o)
		if got := judge.allowed(&o.opSummary); got != want {
			t.Fatalf("operation %d %+v: allowed %v, by the rule %v", len(n.ops), o, got, want)
		}
		if want {
			n.add(o)
			judge.add(&o.opSummary)
		}
	}
	return n
}

// TestVerdictsEqualTheRule checks that roles and void operations match the specification in any order of arrival, and
// that the reported changes are exact.
func TestVerdictsEqualTheRule(t *testing.T) {
	proptest.CheckAlways(t, 2500, func(t *rapid.T) {
		n := history(t)
		for range 2 {
			var came listed
			s := newSpace(&came)
			place := make([]uint32, len(n.ops)) // each operation's position in this order
			var order []uint32
			set := map[uint32]bool{}
			told := map[uint32]bool{}
			lag := rapid.Bool().Draw(t, "lag")
			for len(order) < len(n.ops) {
				var ready []uint32
				for i := range n.ops {
					if !set[uint32(i)] && !slices.ContainsFunc(n.ops[i].parents, func(c uint32) bool { return !set[c] }) {
						ready = append(ready, uint32(i))
					}
				}
				i := rapid.SampledFrom(ready).Draw(t, "next")
				o := n.ops[i]
				o.parents = nil
				for _, c := range n.ops[i].parents {
					o.parents = append(o.parents, place[c])
				}
				if i != 0 && !s.allowed(&o.opSummary) {
					t.Fatalf("operation %d is refused in another order", i)
				}
				came = append(came, o)
				s.add(&o.opSummary)
				place[i] = uint32(len(order))
				order, set[i] = append(order, i), true
				if lag && len(order)%3 != 0 && len(order) != len(n.ops) {
					continue // the journal may admit several before their effect is requested
				}
				for s.effect.done < len(order) {
					at := uint32(s.effect.done)
					for _, v := range s.evaluate(at, func(a, b uint32) bool { return n.past[order[b]][order[a]] }) {
						if told[order[v]] = !told[order[v]]; v > at {
							t.Fatalf("operation %d voided too early", order[v])
						}
					}
				}
				rule := n.over(set, true)
				for _, i := range order {
					if want := rule.void(i); told[i] != want {
						t.Fatalf("after %v operation %d is void: %v, by the rule: %v", order, i, told[i], want)
					}
				}
			}
			for x := range uint32(people) {
				want := n.over(set, true).role(x, set)
				if got := s.roleNow(x); got != want {
					t.Fatalf("role of %d is %v, by the rule %v", x, got, want)
				}
			}
		}
	})
}
