package graph

import (
	"bytes"
	"cmp"
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Query asks for live elements. As text it is
//
//	Channel[name="plaza"] <-in_channel Message[text@"graph review", votes>2] | count
//
// a type, or * for any, or # and the first hexadecimal digits of an element's id; with conditions in brackets; then steps along
// relations, with (->) or against (<-) their direction or both ways (<->), each to elements of a type with conditions; at the end
// perhaps what is to be told of them: count; sum, mean, min or max and a property; first and how many. A relation is a type, or * for
// any; ->follows:3 leads along one to three of them.
//
// A condition compares a property, or * for any, with a JSON value by = != < <= > >= or ~, which finds the letters in a text whatever
// their case, or by @, which finds all its words, wherever they stand in the texts of the property; a property alone must be there.
// Of a set, a map, a list, a tree or a register of several values one value is enough. Names that are no words stand in quotes.
//
// Elements come in order of creation, or, where the last of them are found by @, those first that have these words most often.
type Query struct {
	from  pick
	steps []hop
	tell  string // empty for the elements
	prop  string // of which that is told
	first int
}

type pick struct {
	id    []byte // begins so
	kind  string // empty for any
	where []condition
}

type hop struct {
	relation string // empty for any
	out, in  bool   // with, against its direction
	most     int    // relations in a row
	pick
}

type condition struct {
	prop  string // empty for any
	by    string // empty where it must only be there
	value any
	raw   []byte   // of value, canonical
	words []string // of value, for @
}

// mostHops bounds relations in a row.
const mostHops = 1000

// Result is what a query comes to: elements or, where it asks for that, one number, which is NaN for the mean, the least or the
// greatest of nothing.
type Result struct {
	Elements []op.Element
	Total    float64
	IsTotal  bool
}

// Ask answers a query.
func (g *Graph) Ask(q *Query) (r Result) {
	if g.words != nil {
		g.words.refresh(g)
	}
	found := slices.DeleteFunc(g.begin(&q.from), func(e uint32) bool { return !g.fits(e, &q.from) })
	last := &q.from
	for i := range q.steps {
		last = &q.steps[i].pick
		found = g.follow(found, &q.steps[i])
	}
	rank := map[uint32]int{}
	for i := range last.where {
		if c := &last.where[i]; c.by == "@" {
			for _, e := range found {
				rank[e] += g.mentions(e, c)
			}
		}
	}
	slices.SortFunc(found, func(a, b uint32) int {
		return cmp.Or(cmp.Compare(rank[b], rank[a]), g.compareAge(a, b))
	})
	switch q.tell {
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
	return Result{Total: total(q.tell, all), IsTotal: true}
}

// total is the sum, the mean, the min or the max of some numbers.
func total(tell string, all []float64) (sum float64) {
	for _, n := range all {
		sum += n
	}
	switch {
	case tell == "sum":
		return sum
	case len(all) == 0:
		return math.NaN()
	case tell == "min":
		return slices.Min(all)
	case tell == "max":
		return slices.Max(all)
	}
	return sum / float64(len(all))
}

// begin gives the live elements among which a query begins.
func (g *Graph) begin(p *pick) (found []uint32) {
	if len(p.id) == len(op.Element{}) {
		if e, ok := g.find((*op.Element)(p.id)); ok && g.live(e) {
			found = append(found, e)
		}
		return found
	}
	if g.words != nil {
		for i := range p.where {
			if c := &p.where[i]; c.by == "@" {
				return slices.Clone(g.words.having(c.words))
			}
		}
	}
	for i := range p.where {
		if c := &p.where[i]; c.by == "=" && c.prop != "" {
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

// follow gives the elements that a step leads to, each once.
func (g *Graph) follow(from []uint32, s *hop) (found []uint32) {
	seen := map[uint32]bool{}
	for range s.most {
		var next []uint32
		for _, e := range from {
			for _, to := range g.beside(e, s) {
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
			if g.live(e) && g.fits(e, &s.pick) {
				found = append(found, e)
			}
		}
	}
	return found
}

// beside lists the elements at the other ends of an element's relations.
func (g *Graph) beside(e uint32, s *hop) (ends []uint32) {
	l := g.links(e)
	wanted := func(r uint32) bool { return s.relation == "" || g.kindOf(r) == s.relation }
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

func (g *Graph) fits(e uint32, p *pick) bool {
	if _, m := g.origin(e); !bytes.HasPrefix(m.Element[:], p.id) || p.kind != "" && m.Type != p.kind {
		return false
	}
	for i := range p.where {
		c := &p.where[i]
		fits := false
		switch c.by {
		case "":
			fits = len(g.valuesOf(e, c.prop)) > 0
		case "@":
			fits = g.mentions(e, c) > 0
		default:
			fits = slices.ContainsFunc(g.valuesOf(e, c.prop), c.holds)
		}
		if !fits {
			return false
		}
	}
	return true
}

// valuesOf are the values of an element's property, or of all where it has no name, of whatever types, and of metadata of that name.
func (g *Graph) valuesOf(e uint32, prop string) (all []cbor.RawMessage) {
	for _, p := range g.props(e) {
		if prop == "" || g.names[p.name] == prop {
			all = append(all, p.values()...)
		}
	}
	return all
}

// values are those of a property by one type; of a collection they are what it holds.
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

func (c *condition) holds(raw cbor.RawMessage) bool {
	switch c.by {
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
		if c.by == "~" {
			return strings.Contains(strings.ToLower(s), strings.ToLower(want))
		}
		order = cmp.Compare(s, want)
	} else {
		n, ok := number(raw)
		want, is := c.value.(float64)
		whole, integer := c.value.(int64)
		if integer {
			want, is = float64(whole), true
		}
		if !ok || !is {
			return false
		}
		order = cmp.Compare(n, want)
		var exact big.Int
		if order == 0 && integer && raw[0]>>5 <= crdt.MajorNint && cbor.Unmarshal(raw, &exact) == nil { // great ones are alike as floats
			order = exact.Cmp(big.NewInt(whole))
		}
	}
	switch c.by {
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
