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
	"unicode"

	uax29 "github.com/clipperhouse/uax29/v2/words"
	"github.com/fxamacker/cbor/v2"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Evaluate answers a search naively: it looks at every element and every relation for each stride.
func (y *Graph) Evaluate(q *Query) any {
	var found []*Element
	for i := range q.strides {
		s := &q.strides[i]
		near := map[decode.ElementID]bool{} // those that it may lead to
		if i > 0 {
			near = y.reach(found, s)
		}
		found = nil
		for _, f := range y.Elements {
			if (i == 0 || near[f.id]) && f.suits(s) {
				found = append(found, f)
			}
		}
	}
	last := &q.strides[len(q.strides)-1]
	slices.SortStableFunc(found, func(a, b *Element) int { return cmp.Compare(b.spoken(last), a.spoken(last)) })
	if q.tell == "first" {
		found = found[:min(len(found), q.first)]
	}
	if q.tell != "" && q.tell != "first" {
		return map[string]any{"total": reckon(q, found)}
	}
	ids := []decode.ElementID{}
	for _, f := range found {
		ids = append(ids, f.id)
	}
	return map[string]any{"elements": ids}
}

// reach gives the elements that so many relations in a row lead to.
func (y *Graph) reach(from []*Element, s *traversalStep) map[decode.ElementID]bool {
	reached, front := map[decode.ElementID]bool{}, map[decode.ElementID]bool{}
	for _, f := range from {
		front[f.id] = true
	}
	for n := 0; n < s.most && len(front) > 0; n++ {
		next := map[decode.ElementID]bool{}
		for _, r := range y.Elements {
			if r.from == (decode.ElementID{}) || s.relation != "" && s.relation != r.Kind {
				continue
			}
			for _, way := range [...]struct {
				arrow    string
				from, to decode.ElementID
			}{{">", r.from, r.to}, {"<", r.to, r.from}} {
				if strings.Contains(s.arrow, way.arrow) && front[way.from] && !reached[way.to] {
					next[way.to] = true
				}
			}
		}
		maps.Copy(reached, next)
		front = next
	}
	return reached
}

// reckon gives the number that a search asks for.
func reckon(q *Query, found []*Element) float64 {
	if q.tell == "count" {
		return float64(len(found))
	}
	sum, least, most, n := 0.0, math.NaN(), math.NaN(), 0
	for _, f := range found {
		for _, raw := range f.values(q.prop) {
			if x, is := numeric(raw); is {
				sum, n = sum+x, n+1
				if n == 1 || x < least {
					least = x
				}
				if n == 1 || x > most {
					most = x
				}
			}
		}
	}
	switch q.tell {
	case "sum":
		return sum
	case "min":
		return least
	case "max":
		return most
	}
	return sum / float64(n) // of nothing it is no number
}

// suits tells whether a stride may lead to an element.
func (f *Element) suits(s *traversalStep) bool {
	if !bytes.HasPrefix(f.id[:], s.id) || s.kind != "" && s.kind != f.Kind {
		return false
	}
	for _, c := range s.where {
		if c.by == "@" && f.says(c) == 0 || c.by != "@" && !slices.ContainsFunc(f.values(c.prop), c.holds) {
			return false
		}
	}
	return true
}

// spoken is how often an element has the words by which a stride chooses.
func (f *Element) spoken(s *traversalStep) (n int) {
	for _, c := range s.where {
		if c.by == "@" {
			n += f.says(c)
		}
	}
	return n
}

// says counts the words of a clause in the texts of a property; it is 0 unless all are there.
func (f *Element) says(c clause) (n int) {
	var text []string
	for _, raw := range f.values(c.prop) {
		var s string
		if raw[0]>>5 == 3 && cbor.Unmarshal(raw, &s) == nil {
			text = append(text, Words(s)...)
		}
	}
	asked := map[string]bool{}
	for _, w := range Words(c.value.(string)) {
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

// Words are the words of a text, folded: parts by UAX #29 with a letter or a number.
func Words(text string) (all []string) {
	for parts := uax29.FromString(norm.NFKC.String(strings.ToLower(cases.Fold().String(norm.NFKC.String(text))))); parts.Next(); {
		if w := parts.Value(); strings.IndexFunc(w, unicode.IsLetter) >= 0 || strings.IndexFunc(w, unicode.IsNumber) >= 0 {
			all = append(all, w)
		}
	}
	return all
}

// values are those of a property, or of all where it has no name: what collections hold, one by one.
func (f *Element) values(prop string) (all []cbor.RawMessage) {
	for _, name := range byEncoding(f.props) {
		if prop == "" || prop == name {
			for _, kind := range byEncoding(f.props[name]) {
				all = append(all, valuesIn(kind, f.props[name][kind])...)
			}
		}
	}
	for _, name := range byEncoding(f.meta) {
		if prop == "" || prop == name {
			all = append(all, f.meta[name])
		}
	}
	return all
}

// valuesIn are the values within one that the canonical state has for a value type.
func valuesIn(kind string, raw cbor.RawMessage) (all []cbor.RawMessage) {
	var err error
	switch kind {
	case "set", "values", "list":
		err = cbor.Unmarshal(raw, &all)
	case "map":
		var entries map[string]cbor.RawMessage
		err = cbor.Unmarshal(raw, &entries)
		for _, k := range byEncoding(entries) {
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

// holds compares a value with that of a clause.
func (c *clause) holds(raw cbor.RawMessage) bool {
	var order int
	if want, is := c.value.(string); is && c.by != "=" && c.by != "!=" {
		var s string
		if raw[0]>>5 != 3 || cbor.Unmarshal(raw, &s) != nil {
			return false
		}
		if c.by == "~" {
			return strings.Contains(strings.ToLower(s), strings.ToLower(want))
		}
		order = strings.Compare(s, want)
	} else if strings.Trim(c.by, "<>=") == "" && c.by != "" && c.by != "=" {
		n, is := numeric(raw)
		want, number := numeric(decode.Encode(c.value))
		if !is || !number {
			return false
		}
		var x, y big.Int
		if order = cmp.Compare(n, want); order == 0 && cbor.Unmarshal(raw, &x) == nil && cbor.Unmarshal(decode.Encode(c.value), &y) == nil { // whole ones
			order = x.Cmp(&y)
		}
	}
	switch c.by {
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
	return true // it must only be there
}

// numeric reads an integer or a float.
func numeric(raw cbor.RawMessage) (n float64, is bool) {
	if major := raw[0] >> 5; major > 1 && (raw[0] < 0xf9 || raw[0] > 0xfb) {
		return 0, false
	}
	return n, cbor.Unmarshal(raw, &n) == nil && n == n
}

// byEncoding are the keys of a map as canonical CBOR has them in order.
func byEncoding[V any](m map[string]V) []string {
	return slices.SortedFunc(maps.Keys(m), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b)) })
}

// MaxQueryResults are kept and judged in a run, spread over all: for each the space is folded anew.
const MaxQueryResults = 200

// FormatResult is an answer for people.
func FormatResult(b *model.History, answer []byte) string {
	var a struct {
		Elements [][]byte `cbor:"elements"`
	}
	if b.WideCBOR.Unmarshal(answer, &a) != nil || a.Elements == nil {
		return model.DiagnoseCBOR(answer)
	}
	text := fmt.Sprintf("%d elements", len(a.Elements))
	for _, id := range a.Elements[:min(3, len(a.Elements))] {
		text += fmt.Sprintf(" %.4x…%x", id, id[max(0, len(id)-1):])
	}
	return text
}
