package rights

import (
	"maps"
	"slices"
)

// ternary is a value in Kleene's three-valued logic: "and" is min, "or" is max, and "not t" is yes-t.
type ternary uint8

const (
	no ternary = iota
	maybe
	yes
)

// removal is the effect of a revoke on one of its targets. Resolvers decide on removals rather than whole revokes;
// otherwise an admin who retaliates against its remover could remove anyone else in the same operation.
type removal struct{ op, target uint32 }

// resolution records which rights operations of a set are valid.
type resolution struct {
	set       bitset
	void      bitset
	undecided bitset              // empty once the resolution is complete
	overrides map[removal]ternary // set by the resolver; they apply whether or not their revokes are valid
}

func (v *resolution) valid(rightsOp uint32) ternary {
	switch {
	case v.void.has(rightsOp):
		return no
	case v.undecided.has(rightsOp):
		return maybe
	}
	return yes
}

func (v *resolution) effective(r removal) ternary {
	if t, overridden := v.overrides[r]; overridden {
		return t
	}
	return v.valid(r.op)
}

// decide returns the resolution over a set of rights operations, of which those in void are already void. It iterates
// to a fixed point, as in Fitting's semantics ("A Kripke-Kleene semantics for logic programs", 1985), and calls the
// resolver when the remaining operations depend on each other. Cycles that depend on nothing else are independent, so
// the order in which they are resolved does not affect the result. The verdicts of final, which is over a subset, stay.
func (s *space) decide(set, void bitset, final resolution) *resolution {
	v := &resolution{set: set, void: slices.Clone(final.void), overrides: maps.Clone(final.overrides)}
	var undecided []uint32
	set.each(func(i uint32) {
		if final.set.has(i) {
			return
		}
		if void.has(i) || s.isFormerOwnersEpoch(i, &final) {
			v.void.set(i)
		}
		if !s.rightsOps[i].kind.irrevocable() && !void.has(i) {
			undecided = append(undecided, i)
			v.undecided.set(i)
		}
	})
	if len(s.successions) > 0 {
		s.decideSuccession(v)
		undecided = slices.DeleteFunc(undecided, func(i uint32) bool { return s.rightsOps[i].succession })
	}
	for len(undecided) > 0 {
		before := len(undecided)
		undecided = slices.DeleteFunc(undecided, func(i uint32) bool {
			t := min(s.entitled(i, v), s.unopposed(i, set, v))
			if t == no {
				v.void.set(i)
			}
			if t != maybe {
				v.undecided.unset(i)
			}
			return t != maybe
		})
		if len(undecided) == before {
			s.resolve(s.cycle(undecided[0], set, v), set, v)
		}
	}
	v.undecided = nil
	return v
}

// entitled reports whether the author of a rights operation has the required role in the operation's past.
func (s *space) entitled(i uint32, v *resolution) ternary {
	r := &s.rightsOps[i]
	switch least, most := s.role(r.author, s.sets.all[r.past], v); {
	case least >= r.requiredRole:
		return yes
	case most >= r.requiredRole:
		return maybe
	}
	return no
}

// unopposed reports whether the set has no effective revoke of the author that opposes operation i.
func (s *space) unopposed(i uint32, set bitset, v *resolution) ternary {
	t, author := yes, s.rightsOps[i].author
	for _, r := range s.identity(author).revokes {
		if set.has(r) && s.opposes(r, i) {
			t = min(t, yes-v.effective(removal{r, author}))
		}
	}
	return t
}

// opposes reports whether a revoke, if effective, voids rights operation i of its target. A demotion spares the
// delegations that need no admin, since they allow only what their issuer may still do. A resignation spares what needs no owner.
func (s *space) opposes(revoke, i uint32) bool {
	return s.concurrent(revoke, i) && (s.rightsOps[revoke].keeps == None || s.rightsOps[i].requiredRole > max(s.rightsOps[revoke].keeps, Member))
}

func (s *space) concurrent(a, b uint32) bool {
	return a != b && !s.sets.all[s.rightsOps[a].past].has(b) && !s.sets.all[s.rightsOps[b].past].has(a)
}

// dependencies returns the undecided rights operations on which an undecided one depends.
func (s *space) dependencies(i uint32, set bitset, v *resolution) (ops []uint32) {
	r := &s.rightsOps[i]
	p, past, roleUndecided := s.identity(r.author), s.sets.all[r.past], s.entitled(i, v) == maybe
	for _, k := range p.revokes {
		if set.has(k) && v.effective(removal{k, r.author}) == maybe && (s.opposes(k, i) || roleUndecided && past.has(k)) {
			ops = append(ops, k)
		}
	}
	for _, g := range p.grants {
		if roleUndecided && g.role >= r.requiredRole && past.has(g.op) && v.undecided.has(g.op) {
			ops = append(ops, g.op)
		}
	}
	return ops
}

// cycle returns undecided rights operations that depend on each other and on nothing else: the first strongly connected
// component that Tarjan's algorithm (1972) completes.
func (s *space) cycle(from uint32, set bitset, v *resolution) (component []uint32) {
	var stack []uint32
	positions := map[uint32]int{}
	var visit func(i uint32) int
	visit = func(i uint32) (low int) {
		own := len(stack)
		stack, positions[i], low = append(stack, i), own, own
		for _, k := range s.dependencies(i, set, v) {
			at, seen := positions[k]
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
