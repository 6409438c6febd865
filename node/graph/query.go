package graph

import (
	"bytes"
	"cmp"
	"math"
	"math/big"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Query selects live elements. An example of its syntax is
//
//	Channel[name="plaza"] <-in_channel Message[text@"graph review", votes>2] | count
//
// A query begins with a selector: a type, * for any type, or # and a hexadecimal prefix of an element id, with optional
// conditions in brackets. Each traversal step follows relations forwards (->), backwards (<-) or both ways (<->) to
// another selector. A relation is a type or *, and ->follows:3 follows one to three of them. An optional aggregate ends
// the query: count; sum, mean, min or max with a property; or first with a number.
//
// A condition compares a property, or * for any, with a JSON value. The operators are = != < <= > >=, ~
// (substring, without regard to letter case and accents) and @ (all the given words occur somewhere in the property's texts). A property alone
// tests for presence. For a set, map, list, tree or multi-value register, one matching value suffices. Names that are
// not plain words must be quoted.
//
// Results are in creation order or, if the last selector uses @, by descending frequency of its words.
type Query struct {
	from      selector
	steps     []hop
	aggregate string // empty to return the elements
	prop      string // the property to aggregate
	first     int
}

type selector struct {
	id    []byte // id prefix
	kind  string // empty for any
	where []condition
}

type hop struct {
	relation string // empty for any
	out, in  bool   // forwards, backwards
	maxDepth int    // maximum number of consecutive relations
	selector
}

type condition struct {
	prop     string // empty for any
	operator string // empty to test for presence
	value    any
	raw      []byte // canonical encoding of value

	words, caselessWords []string // those of value, for @; see soughtWords
	folded               string   // value, for ~
}

// maxHops limits the depth of one traversal step.
const maxHops = 1000

// Result is the result of a query: elements, or one number for an aggregate. The mean, min and max of nothing are NaN.
type Result struct {
	Elements []op.Element
	Total    float64
	IsTotal  bool
}

// Ask evaluates a query.
func (g *Graph) Ask(q *Query) Result {
	r, _, _ := g.AskWithin(q, math.MaxInt64)
	return r
}

// AskWithin is like Ask for a query from an untrusted source. It counts its work in elements, relations, values and
// words examined, and gives up soon after that exceeds the limit; ok is then false. The count depends on which indexes
// the graph has.
func (g *Graph) AskWithin(q *Query, limit int64) (r Result, work int64, ok bool) {
	g.workLeft = limit
	if r = g.evaluate(q); g.workLeft < 0 {
		r = Result{}
	}
	return r, limit - g.workLeft, g.workLeft >= 0
}

// spend counts work of the current query, and reports whether that may go on.
func (g *Graph) spend(work int) bool {
	g.workLeft -= int64(work)
	return g.workLeft >= 0
}

// valueBytesPerWork is how many bytes of a value count as much work as one element.
const valueBytesPerWork = 64

func (g *Graph) evaluate(q *Query) (r Result) {
	if g.fullText != nil {
		g.fullText.refresh(g)
	}
	found := slices.DeleteFunc(g.candidates(&q.from), func(e uint32) bool { return !g.matches(e, &q.from) })
	last := &q.from
	for i := range q.steps {
		last = &q.steps[i].selector
		found = g.follow(found, &q.steps[i])
	}
	rank := map[uint32]int{}
	for i := range last.where {
		if c := &last.where[i]; c.operator == "@" {
			for _, e := range found {
				rank[e] += g.termFrequency(e, c)
			}
		}
	}
	slices.SortFunc(found, func(a, b uint32) int {
		return cmp.Or(cmp.Compare(rank[b], rank[a]), g.compareCreation(a, b))
	})
	switch q.aggregate {
	case "first":
		found = found[:min(len(found), q.first)]
		fallthrough
	case "":
		r.Elements = g.ids(found)
		return r
	case "count":
		return Result{Total: float64(len(found)), IsTotal: true}
	}
	var all []float64
	for _, e := range found {
		for _, v := range g.valuesOf(e, q.prop) {
			if n, ok := number(v); ok {
				all = append(all, n)
			}
		}
	}
	return Result{Total: aggregateOf(q.aggregate, all), IsTotal: true}
}

// aggregateOf returns the sum, mean, min or max of the numbers.
func aggregateOf(aggregate string, all []float64) (sum float64) {
	for _, n := range all {
		sum += n
	}
	switch {
	case aggregate == "sum":
		return sum
	case len(all) == 0:
		return math.NaN()
	case aggregate == "min":
		return slices.Min(all)
	case aggregate == "max":
		return slices.Max(all)
	}
	return sum / float64(len(all))
}

// candidates returns a superset of the live elements that match a query's first selector, from an index if possible.
func (g *Graph) candidates(p *selector) (found []uint32) {
	if len(p.id) == len(op.Element{}) {
		if e, ok := g.find((*op.Element)(p.id)); ok && g.live(e) {
			found = append(found, e)
		}
		return found
	}
	if g.fullText != nil {
		for i := range p.where {
			if c := &p.where[i]; c.operator == "@" {
				return slices.Clone(g.fullText.rarestPostings(g.soughtWords(c)))
			}
		}
	}
	for i := range p.where {
		if c := &p.where[i]; c.operator == "=" && c.prop != "" {
			return slices.Clone(g.withValue(c.prop, c.raw))
		}
	}
	if s, known := g.symbols[p.kind]; p.kind != "" {
		if known {
			found = slices.Clone(g.byType[s])
		}
		return found
	}
	for e := range g.elements() {
		if g.live(e) {
			found = append(found, e)
		}
	}
	return found
}

// follow returns the distinct elements that a traversal step reaches.
func (g *Graph) follow(from []uint32, s *hop) (found []uint32) {
	seen := make(map[uint32]bool, len(from))
	var ends []uint32
	for range s.maxDepth {
		var next []uint32
		for _, e := range from {
			ends = g.appendNeighbours(ends[:0], e, s)
			for _, to := range ends {
				if !seen[to] {
					seen[to] = true
					next = append(next, to)
				}
			}
		}
		if from = next; len(next) == 0 {
			break
		}
		for _, e := range next {
			if g.live(e) && g.matches(e, &s.selector) {
				found = append(found, e)
			}
		}
	}
	return found
}

// appendNeighbours appends the other ends of the element's relations that match a step.
func (g *Graph) appendNeighbours(ends []uint32, e uint32, s *hop) []uint32 {
	l := g.links(e)
	if !g.spend(1 + len(l.in) + len(l.out)) {
		return ends
	}
	wanted := func(r uint32) bool { return s.relation == "" || g.typeOf(r) == s.relation }
	if s.out {
		for _, r := range l.out {
			if wanted(r) {
				_, to := g.ends(r)
				ends = append(ends, to-1)
			}
		}
	}
	if s.in {
		for _, r := range l.in {
			if wanted(r) {
				from, _ := g.ends(r)
				ends = append(ends, from-1)
			}
		}
	}
	return ends
}

func (g *Graph) matches(e uint32, p *selector) bool {
	g.spend(1)
	if _, m := g.origin(e); !bytes.HasPrefix(m.Element[:], p.id) || p.kind != "" && m.Type != p.kind {
		return false
	}
	for i := range p.where {
		c := &p.where[i]
		ok := false
		switch c.operator {
		case "":
			ok = len(g.valuesOf(e, c.prop)) > 0
		case "@":
			ok = g.termFrequency(e, c) > 0
		default:
			ok = slices.ContainsFunc(g.valuesOf(e, c.prop), func(v cbor.RawMessage) bool { return c.holds(g, v) })
		}
		if !g.spend(1) || !ok {
			return false
		}
	}
	return true
}

// valuesOf returns the values of an element's property in all value types, and of its metadata with the same name. An
// empty name selects all properties.
func (g *Graph) valuesOf(e uint32, prop string) (all []cbor.RawMessage) {
	for _, p := range g.props(e) {
		if prop == "" || g.names[p.name] == prop {
			all = append(all, p.values()...)
		}
	}
	for _, v := range all {
		g.spend(1 + len(v)/valueBytesPerWork)
	}
	return all
}

// values returns the value of a property or, for a collection, its members.
func (p *property) values() (all []cbor.RawMessage) {
	if !p.value.Present() {
		return nil
	}
	switch v := p.value.(type) {
	case *crdt.Set:
		return v.Values()
	case *crdt.Values:
		return v.Values()
	case *crdt.Map:
		for _, x := range v.Entries() {
			all = append(all, x.Value)
		}
	case *crdt.List:
		for _, x := range v.Items() {
			all = append(all, x.Value)
		}
	case *crdt.Text:
		all = append(all, appendText(nil, v.String()))
	case *crdt.Tree:
		for _, x := range v.Branches() {
			all = append(all, x.Value)
		}
	default:
		all = append(all, v.AppendCBOR(nil))
	}
	return all
}

func (c *condition) holds(g *Graph, raw cbor.RawMessage) bool {
	switch c.operator {
	case "=":
		return bytes.Equal(raw, c.raw)
	case "!=":
		return !bytes.Equal(raw, c.raw)
	}
	var order int
	if want, text := c.value.(string); text {
		var s string
		if raw[0]>>5 != crdt.MajorText || cbor.Unmarshal(raw, &s) != nil {
			return false
		}
		if c.operator == "~" {
			return g.hasSubstring(s, c)
		}
		order = cmp.Compare(s, want)
	} else {
		n, ok := number(raw)
		want, is := c.value.(float64)
		wantInt, integer := c.value.(int64)
		if integer {
			want, is = float64(wantInt), true
		}
		if !ok || !is {
			return false
		}
		order = cmp.Compare(n, want)
		var exact big.Int
		if order == 0 && integer && raw[0]>>5 <= crdt.MajorNint && cbor.Unmarshal(raw, &exact) == nil { // large integers can be equal as floats
			order = exact.Cmp(big.NewInt(wantInt))
		}
	}
	switch c.operator {
	case "<":
		return order < 0
	case "<=":
		return order <= 0
	case ">":
		return order > 0
	}
	return order >= 0
}

func number(raw cbor.RawMessage) (n float64, ok bool) {
	switch major := raw[0] >> 5; {
	case major <= crdt.MajorNint, raw[0] >= 0xf9 && raw[0] <= 0xfb:
		ok = cbor.Unmarshal(raw, &n) == nil && !math.IsNaN(n)
	}
	return n, ok
}
