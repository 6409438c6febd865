package apps

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Once a view is known to be wrong, this file looks for the operation that it fails to reflect: one without which the wrong
// part would be right. That decides no verdict, and costs up to some dozens of rebuilt states.

// maxRightsTried is how many of the latest changes of rights are left out one by one.
const maxRightsTried = 8

// MissedAmong returns the operation that makes a view wrong, or nil if it finds none. ops are in causal order. isWrong
// reports whether the view would be wrong at a host that had only some of them.
func MissedAmong(ops []*model.Operation, isWrong func(some []*model.Operation) bool) *model.Operation {
	wrong := len(ops) // the shortest prefix for which it is known to be wrong
	for back := 1; back < len(ops); back += 1 + back/8 {
		right := len(ops) - back
		if isWrong(ops[:right]) {
			wrong = right
			continue
		}
		return ops[right+sort.Search(wrong-right-1, func(i int) bool { return isWrong(ops[:right+i+1]) })]
	}
	tried := 0
	for _, o := range slices.Backward(ops) { // a revocation may precede the writes that it invalidates
		if o.Rights == nil || o.Rights.Genesis || tried == maxRightsTried {
			continue
		}
		tried++
		if !isWrong(withoutDescendants(ops, o)) {
			return o
		}
	}
	return nil
}

// withoutDescendants removes an operation, and all that follow from it, from a list in causal order.
func withoutDescendants(ops []*model.Operation, first *model.Operation) (rest []*model.Operation) {
	gone := map[*model.Operation]bool{first: true}
	for _, o := range ops {
		gone[o] = gone[o] || slices.ContainsFunc(o.Parents, func(p *model.Operation) bool { return gone[p] })
		if !gone[o] {
			rest = append(rest, o)
		}
	}
	return rest
}

// Missed is MissedAmong for the operations of a scene.
func (s *Scene) Missed(isWrong func(*Scene) bool) *model.Operation {
	ops := slices.SortedFunc(slices.Values(s.Graph.Set.Ops), func(a, b *model.Operation) int { return cmp.Compare(a.Index, b.Index) })
	return MissedAmong(ops, func(some []*model.Operation) bool {
		earlier := s.withOnly(some)
		return earlier == nil || isWrong(earlier)
	})
}

// MissedIn is Missed for an encoded view. render returns the right one for a scene.
func (s *Scene) MissedIn(got []byte, render func(*Scene) []byte) *model.Operation {
	shown := factsOf(got)
	f, sign := firstWrongFact(factsOf(render(s)), shown)
	if sign == 0 {
		return nil // only the order is wrong
	}
	return s.Missed(func(earlier *Scene) bool { return cmp.Compare(factsOf(render(earlier))[f], shown[f]) == sign })
}

// withOnly returns the scene of a host that has only some of the operations, or nil if it cannot be rebuilt.
func (s *Scene) withOnly(ops []*model.Operation) *Scene {
	set := &model.OpSet{Space: s.Graph.Set.Space, Ops: ops, Lacks: s.Graph.Set.Lacks}
	for _, o := range ops {
		set.Members.Add(o.Index)
	}
	set.Authz = set.Space.AuthorizeSet(set.Members)
	earlier := SceneOf(s.History, set, truth.Release{Schema: s.Schema()}, s.Key)
	if earlier == nil {
		return nil
	}
	earlier.Graph.IgnoresDeleted = s.Graph.IgnoresDeleted
	earlier.Wall = s.Wall
	earlier.Limits = s.Limits
	earlier.blocks = s.blocks
	earlier.Others = s.Others
	return earlier
}

// Blame adds the operation that a wrong view misses to a violation of p. It searches only for the property's first
// violation, since no other is explained.
func Blame(p *report.Property, v report.Violation, missed func() *model.Operation) report.Violation {
	if p.IsViolated() {
		return v
	}
	o := missed()
	if o == nil {
		return v
	}
	return v.Ops(o.ID).Stale()
}

// fact is one value in a view. In its path, an item of a list is named by the elements that it refers to, so a fact does
// not change when other items come and go.
type fact struct{ path, value string }

// factsOf counts the facts of a view.
func factsOf(view cbor.RawMessage) map[fact]int {
	facts := map[fact]int{}
	var add func(path string, raw cbor.RawMessage)
	add = func(path string, raw cbor.RawMessage) {
		switch {
		case len(raw) == 0:
		case raw[0]>>5 == majorMap:
			fields := As[Values](raw)
			keys := slices.Sorted(maps.Keys(fields))
			for _, key := range keys {
				if isElementID(fields[key]) {
					path += fmt.Sprintf("[%x]", []byte(fields[key]))
				}
			}
			for _, key := range keys {
				add(path+"."+key, fields[key])
			}
		case raw[0]>>5 == majorArray:
			for _, item := range As[[]cbor.RawMessage](raw) {
				add(path, item)
			}
		default:
			facts[fact{path, string(raw)}]++
		}
	}
	add("", view)
	return facts
}

const majorBytes, majorText = 2, 3

func isElementID(raw []byte) bool {
	return len(raw) == 2+len(decode.ElementID{}) && raw[0]>>5 == majorBytes
}

// firstWrongFact returns a fact whose count differs, and the sign of want minus got; that is 0 if none differs. It prefers the
// role, then elements, and then texts to numbers, which many operations change.
func firstWrongFact(want, got map[fact]int) (first fact, sign int) {
	rank := func(f fact) int {
		return slices.Index([]bool{f.path == ".role", isElementID([]byte(f.value)), f.value[0]>>5 == majorText, true}, true)
	}
	byRank := func(a, b fact) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.path, b.path), cmp.Compare(a.value, b.value))
	}
	all := slices.Concat(slices.SortedFunc(maps.Keys(want), byRank), slices.SortedFunc(maps.Keys(got), byRank))
	slices.SortStableFunc(all, func(a, b fact) int { return cmp.Compare(rank(a), rank(b)) })
	for _, f := range all {
		if want[f] != got[f] {
			return f, cmp.Compare(want[f], got[f])
		}
	}
	return first, 0
}
