package views

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Evaluate answers a query naively: each step scans every element and every relation.
func (g *Graph) Evaluate(q *Query) any {
	var found []*Element
	for i := range q.steps {
		s := &q.steps[i]
		reachable := map[decode.ElementID]bool{} // from the previous step's elements
		if i > 0 {
			reachable = g.traverse(found, s)
		}
		found = nil
		for _, el := range g.Elements() {
			if (i == 0 || reachable[el.id]) && el.matches(s, g.folds) {
				found = append(found, el)
			}
		}
	}
	last := &q.steps[len(q.steps)-1]
	slices.SortStableFunc(found, func(a, b *Element) int { return cmp.Compare(b.relevance(last, g.folds), a.relevance(last, g.folds)) })
	if q.aggregate == "first" {
		found = found[:min(len(found), q.first)]
	}
	if q.aggregate != "" && q.aggregate != "first" {
		return map[string]any{"total": aggregate(q, found)}
	}
	ids := []decode.ElementID{}
	for _, el := range found {
		ids = append(ids, el.id)
	}
	return map[string]any{"elements": ids}
}

// traverse returns the elements within a step's number of hops from the given ones.
func (g *Graph) traverse(from []*Element, s *traversalStep) map[decode.ElementID]bool {
	reached, frontier := map[decode.ElementID]bool{}, map[decode.ElementID]bool{}
	for _, el := range from {
		frontier[el.id] = true
	}
	for n := 0; n < s.maxHops && len(frontier) > 0; n++ {
		next := map[decode.ElementID]bool{}
		for _, r := range g.Elements() {
			if r.from == (decode.ElementID{}) || s.relation != "" && s.relation != r.Kind {
				continue
			}
			for _, way := range [...]struct {
				arrow    string
				from, to decode.ElementID
			}{{">", r.from, r.to}, {"<", r.to, r.from}} {
				if strings.Contains(s.arrow, way.arrow) && frontier[way.from] && !reached[way.to] {
					next[way.to] = true
				}
			}
		}
		maps.Copy(reached, next)
		frontier = next
	}
	return reached
}

// aggregate computes a query's count, sum, minimum, maximum or mean.
func aggregate(q *Query, found []*Element) float64 {
	if q.aggregate == "count" {
		return float64(len(found))
	}
	sum, lo, hi, n := 0.0, math.NaN(), math.NaN(), 0
	for _, el := range found {
		for _, raw := range el.values(q.prop) {
			if x, ok := numeric(raw); ok {
				sum, n = sum+x, n+1
				if n == 1 || x < lo {
					lo = x
				}
				if n == 1 || x > hi {
					hi = x
				}
			}
		}
	}
	switch q.aggregate {
	case "sum":
		return sum
	case "min":
		return lo
	case "max":
		return hi
	}
	return sum / float64(n) // the mean; NaN if there are no values
}

// matches reports whether an element passes a step's filters.
func (el *Element) matches(s *traversalStep, folds bool) bool {
	if !bytes.HasPrefix(el.id[:], s.id) || s.kind != "" && s.kind != el.Kind {
		return false
	}
	for _, c := range s.conditions {
		holds := func(raw cbor.RawMessage) bool { return c.holds(raw, folds) }
		if c.operator == "@" && el.wordCount(c, folds) == 0 || c.operator != "@" && !slices.ContainsFunc(el.values(c.prop), holds) {
			return false
		}
	}
	return true
}

// relevance counts the occurrences in an element of the words that a step searches for.
func (el *Element) relevance(s *traversalStep, folds bool) (n int) {
	for _, c := range s.conditions {
		if c.operator == "@" {
			n += el.wordCount(c, folds)
		}
	}
	return n
}

// wordCount counts the occurrences of a condition's words in the texts of a property. It is 0 unless all occur.
func (el *Element) wordCount(c condition, folds bool) (n int) {
	text := el.words(c.prop, folds)
	asked := map[string]bool{}
	for _, w := range Words(c.value.(string), folds) {
		if !slices.Contains(text, w) {
			return 0
		}
		asked[w] = true
	}
	for _, w := range text {
		if asked[w] {
			n++
		}
	}
	return n
}

// words returns the words in the texts of a property, or of all properties if prop is "".
func (el *Element) words(prop string, folds bool) (all []string) {
	for _, raw := range el.values(prop) {
		var s string
		if raw[0]>>5 == 3 && cbor.Unmarshal(raw, &s) == nil {
			all = append(all, Words(s, folds)...)
		}
	}
	return all
}

// values returns the values of a property, or of all properties if prop is "". Collections are flattened.
func (el *Element) values(prop string) (all []cbor.RawMessage) {
	for _, p := range el.props {
		if prop == "" || prop == p.name {
			all = append(all, valuesIn(p.valueType, p.value)...)
		}
	}
	for _, name := range canonicalKeys(el.meta) {
		if prop == "" || prop == name {
			all = append(all, el.meta[name])
		}
	}
	return all
}

// valuesIn flattens what the canonical state has for one value type.
func valuesIn(kind string, raw cbor.RawMessage) (all []cbor.RawMessage) {
	var err error
	switch kind {
	case "set", "values", "list":
		err = cbor.Unmarshal(raw, &all)
	case "map":
		var entries map[string]cbor.RawMessage
		err = cbor.Unmarshal(raw, &entries)
		for _, k := range canonicalKeys(entries) {
			all = append(all, entries[k])
		}
	case "tree":
		var branches [][]cbor.RawMessage
		err = cbor.Unmarshal(raw, &branches)
		for _, b := range branches {
			all = append(all, b[2])
		}
	case "text":
		if raw[0]>>5 == 4 { // with its marks
			err = cbor.Unmarshal(raw, &all)
			all = all[:min(1, len(all))]
			break
		}
		fallthrough
	default:
		all = append(all, raw)
	}
	if err != nil {
		panic("checkers: the specs' state is unreadable: " + err.Error())
	}
	return all
}

// holds reports whether a value satisfies the condition.
func (c *condition) holds(raw cbor.RawMessage, folds bool) bool {
	var order int
	if want, ok := c.value.(string); ok && c.operator != "=" && c.operator != "!=" {
		var s string
		if raw[0]>>5 != 3 || cbor.Unmarshal(raw, &s) != nil {
			return false
		}
		if c.operator == "~" {
			return hasSubstring(s, want, folds)
		}
		order = strings.Compare(s, want)
	} else if strings.Trim(c.operator, "<>=") == "" && c.operator != "" && c.operator != "=" {
		n, ok := numeric(raw)
		want, number := numeric(decode.Encode(c.value))
		if !ok || !number {
			return false
		}
		var a, b big.Int
		order = cmp.Compare(n, want)
		if order == 0 && cbor.Unmarshal(raw, &a) == nil && cbor.Unmarshal(decode.Encode(c.value), &b) == nil {
			order = a.Cmp(&b) // integers compare exactly
		}
	}
	switch c.operator {
	case "=":
		return bytes.Equal(raw, decode.Encode(c.value))
	case "!=":
		return !bytes.Equal(raw, decode.Encode(c.value))
	case "<":
		return order < 0
	case "<=":
		return order <= 0
	case ">":
		return order > 0
	case ">=":
		return order >= 0
	}
	return true // no operator: any value matches
}

// numeric decodes an integer or a float other than NaN.
func numeric(raw cbor.RawMessage) (n float64, ok bool) {
	if major := raw[0] >> 5; major > 1 && (raw[0] < 0xf9 || raw[0] > 0xfb) {
		return 0, false
	}
	return n, cbor.Unmarshal(raw, &n) == nil && n == n
}

// canonicalKeys returns the keys of a map in canonical CBOR order.
func canonicalKeys[V any](m map[string]V) []string {
	return slices.SortedFunc(maps.Keys(m), func(a, b string) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b))
	})
}

// MaxQueryResults is the most query results that a checker verifies in a run, since each needs a new fold.
const MaxQueryResults = 200

// FormatResult summarizes a query result for a message.
func FormatResult(h *model.History, result []byte) string {
	var a struct {
		Elements [][]byte `cbor:"elements"`
	}
	if h.WideCBOR.Unmarshal(result, &a) != nil || a.Elements == nil {
		return model.DiagnoseCBOR(result)
	}
	text := fmt.Sprintf("%d elements", len(a.Elements))
	for _, id := range a.Elements[:min(3, len(a.Elements))] {
		text += fmt.Sprintf(" %.4x…%x", id, id[max(0, len(id)-1):])
	}
	return text
}
