package rights

import "slices"

// truth is a value of Kleene's logic: "and" is min, "or" is max, "not" is yes less it.
type truth uint8

const (
	no truth = iota
	maybe
	yes
)

// removal is what a revoke does to one of those whom it names. Resolvers decide on removals, not on revokes: else who strikes back
// at her remover could take anybody else along.
type removal struct{ rule, whom uint32 }

// verdict says which rights operations of a set stand.
type verdict struct {
	void    bitset
	open    bitset            // not decided yet; empty in a whole verdict
	decrees map[removal]truth // of the resolver: these hold whatever becomes of their revokes
}

func (v *verdict) stands(rule uint32) truth {
	switch {
	case v.void.has(rule):
		return no
	case v.open.has(rule):
		return maybe
	}
	return yes
}

func (v *verdict) binds(r removal) truth {
	if t, decreed := v.decrees[r]; decreed {
		return t
	}
	return v.stands(r.rule)
}

// decide gives the verdict over a set of rules, of which some are void beforehand. It decides what follows from what is decided, as
// Fitting's semantics of logic programs does ("A Kripke-Kleene semantics for logic programs", 1985), and where the rest waits for each
// other it asks the resolver. Cycles that wait for nothing else do not touch each other, so that their order does not show.
func (s *space) decide(set, void bitset) *verdict {
	v := &verdict{void: slices.Clone(void)}
	var open []uint32
	set.each(func(i uint32) {
		if !s.rules[i].deed.firm() && !void.has(i) {
			open = append(open, i)
			v.open.set(i)
		}
	})
	for len(open) > 0 {
		were := len(open)
		open = slices.DeleteFunc(open, func(i uint32) bool {
			t := min(s.entitled(i, v), s.unopposed(i, set, v))
			if t == no {
				v.void.set(i)
			}
			if t != maybe {
				v.open.unset(i)
			}
			return t != maybe
		})
		if len(open) == were {
			s.resolve(s.cycle(open[0], set, v), set, v)
		}
	}
	v.open = nil
	return v
}

// entitled tells whether the author of a rule has the role for it in its past.
func (s *space) entitled(i uint32, v *verdict) truth {
	r := &s.rules[i]
	switch least, most := s.role(r.author, s.sets.all[r.past], v); {
	case least >= r.needs:
		return yes
	case most >= r.needs:
		return maybe
	}
	return no
}

// unopposed tells whether no concurrent revoke of the set binds the author of a rule.
func (s *space) unopposed(i uint32, set bitset, v *verdict) truth {
	t, author := yes, s.rules[i].author
	for _, r := range s.person(author).revokes {
		if set.has(r) && s.concurrent(r, i) {
			t = min(t, yes-v.binds(removal{r, author}))
		}
	}
	return t
}

func (s *space) concurrent(a, b uint32) bool {
	return a != b && !s.sets.all[s.rules[a].past].has(b) && !s.sets.all[s.rules[b].past].has(a)
}

// awaited lists the open rules that an open rule waits for.
func (s *space) awaited(i uint32, set bitset, v *verdict) (rules []uint32) {
	r := &s.rules[i]
	p, past, doubted := s.person(r.author), s.sets.all[r.past], s.entitled(i, v) == maybe
	for _, k := range p.revokes {
		if set.has(k) && v.binds(removal{k, r.author}) == maybe && (s.concurrent(k, i) || doubted && past.has(k)) {
			rules = append(rules, k)
		}
	}
	for _, g := range p.gifts {
		if doubted && g.role >= r.needs && past.has(g.rule) && v.open.has(g.rule) {
			rules = append(rules, g.rule)
		}
	}
	return rules
}

// cycle finds open rules that wait for each other and for nothing else: the first strongly connected component that Tarjan's search
// (1972) closes.
func (s *space) cycle(from uint32, set bitset, v *verdict) (component []uint32) {
	var stack []uint32
	places := map[uint32]int{}
	var visit func(i uint32) int
	visit = func(i uint32) (low int) {
		own := len(stack)
		stack, places[i], low = append(stack, i), own, own
		for _, k := range s.awaited(i, set, v) {
			at, seen := places[k]
			if !seen {
				if at = visit(k); component != nil {
					return 0
				}
			}
			low = min(low, at)
		}
		if low == own {
			component = stack[own:]
		}
		return low
	}
	visit(from)
	return component
}
