package script

import (
	"bytes"
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// comparison is one expectation of an assertion.
type comparison struct {
	operator string // its key in a file
	want     any
}

// agree is the comparison of hosts with each other.
const agree = "agree"

func operators() []string {
	return []string{
		"equals", "below", "above", "at_least", "at_most", "contains", "lacks",
		"one_of", "contains_text", "lacks_text", "matches", "lacks_match", agree,
	}
}

// comparisonsOf returns the comparisons that an assertion has. All must hold.
func comparisonsOf(a *Assertion) (list []comparison) {
	wants := []any{
		a.Equals, a.Below, a.Above, a.AtLeast, a.AtMost, a.Contains, a.Lacks,
		a.OneOf, a.ContainsText, a.LacksText, a.Matches, a.LacksMatch, a.Agree,
	}
	for i, operator := range operators() {
		if wants[i] != nil {
			list = append(list, comparison{operator, wants[i]})
		}
	}
	return list
}

func (c comparison) is(operators ...string) bool { return slices.Contains(operators, c.operator) }
func (c comparison) isOrder() bool               { return c.is("below", "above", "at_least", "at_most") }
func (c comparison) isPattern() bool             { return c.is("matches", "lacks_match") }
func (c comparison) searchesText() bool          { return c.isPattern() || c.is("contains_text", "lacks_text") }

// isMembership reports whether the comparison looks for each of some items in a value.
func (c comparison) isMembership() bool { return c.searchesText() || c.is("contains", "lacks") }

// expectation words the comparison after "expected", given the text of its value.
func (c comparison) expectation(value string) string {
	switch c.operator {
	case "equals":
		return value
	case "contains":
		return "to contain " + value
	case "lacks":
		return "not to contain " + value
	case "contains_text":
		return "to have a text with " + value
	case "lacks_text":
		return "to have no text with " + value
	case "matches":
		return "to have a text that matches " + value
	case "lacks_match":
		return "to have no text that matches " + value
	case agree:
		mustAgree, _ := quantity.Bool(strings.Trim(value, `"`))
		if mustAgree {
			return "the same on all hosts"
		}
		return "to differ between hosts"
	}
	return strings.ReplaceAll(c.operator, "_", " ") + " " + value
}

// holdsFor compares two numbers.
func (c comparison) holdsFor(got, want float64) bool {
	switch c.operator {
	case "below":
		return got < want
	case "above":
		return got > want
	case "at_least":
		return got >= want
	case "at_most":
		return got <= want
	}
	return got == want
}

// operands returns the words that a comparison searches for, its choices, or its one expected value.
func (c comparison) operands() []any {
	if c.isMembership() || c.is("one_of") {
		return asList(c.want)
	}
	return []any{c.want}
}

// test reports whether an item is a number that meets equals or an order. gap is as in results.Violation.
func (c comparison) test(got, want any) (holds bool, gap float64) {
	x, _ := number(got)
	y, wantNumber := number(want)
	switch {
	case !isNumeric(got) || !wantNumber:
		return false, 0
	case isA[int64](got) && isA[int64](want): // a float64 would round large ones
		return c.holdsFor(float64(cmp.Compare(got.(int64), want.(int64))), 0), x - y
	case math.IsNaN(x-y) || math.IsInf(x-y, 0):
		return c.holdsFor(x, y), 0
	}
	return c.holdsFor(x, y), x - y
}

// finds reports whether a comparison of membership finds one item in a value.
func (c comparison) finds(got, item any) bool {
	if !c.searchesText() {
		return contains(got, item)
	}
	text, _ := scalarText(item)
	if !c.isPattern() {
		return containsText(got, text)
	}
	pattern, err := regexp.Compile(text)
	return err == nil && anyText(got, false, pattern.MatchString)
}

// minWordInID is the length in bytes from which a word does not occur in an id by chance.
const minWordInID = 5

// looksLikeID reports whether a value could be the random bytes of an id or a key.
func looksLikeID(v any) bool {
	b, _ := v.([]byte)
	return (len(b) == keyBytes || len(b) == elementBytes) && !utf8.Valid(b)
}

// containsText reports whether some text in a value has a substring.
func containsText(got any, part string) bool {
	return anyText(got, len(part) >= minWordInID, func(text string) bool { return strings.Contains(text, part) })
}

// anyText reports whether some text or bytes in a value match, at any depth. Unless inIDs is set, it leaves out the ids
// in mappings, which would make a search of a whole view depend on the seed.
func anyText(v any, inIDs bool, match func(string) bool) bool {
	switch x := v.(type) {
	case string:
		return match(x)
	case []byte:
		return match(string(x))
	case []any:
		return slices.ContainsFunc(x, func(item any) bool { return anyText(item, inIDs, match) })
	case map[string]any:
		for key, field := range x {
			items := itemsOf(field)
			if !inIDs && !slices.Contains([]string{"data", "output", "value"}, key) {
				items = slices.DeleteFunc(items, looksLikeID)
			}
			if anyText(items, inIDs, match) {
				return true
			}
		}
	}
	return false
}

// equalOrOnlyItem is equal, but lets a list of one stand for its item.
func equalOrOnlyItem(got, want any) bool {
	list, _ := got.([]any)
	return equal(got, want) || len(list) == 1 && equalOrOnlyItem(list[0], want)
}

// number returns the number that a value is or spells.
func number(v any) (float64, bool) {
	switch x := v.(type) {
	case int64:
		return float64(x), true
	case float64:
		return x, true
	case string:
		f, err := quantity.Number(x)
		return f, err == nil
	}
	return 0, false
}

// equal compares an observed value with an expected one, which is read as the observed type.
func equal(got, want any) bool {
	switch x := got.(type) {
	case nil:
		return want == nil
	case int64, float64:
		same, _ := comparison{operator: "equals"}.test(x, want)
		return same
	case []byte:
		return equalBytes(x, want)
	case []any:
		list, ok := want.([]any)
		return ok && slices.EqualFunc(x, list, equal)
	case map[string]any:
		m, ok := want.(map[string]any)
		return ok && maps.EqualFunc(x, m, equal)
	}
	a, _ := scalarText(got)
	b, ok := scalarText(want)
	return ok && a == b
}

// equalBytes compares bytes with bytes, a user's name, or their text in hexadecimal or UTF-8.
func equalBytes(got []byte, want any) bool {
	switch x := want.(type) {
	case []byte:
		return bytes.Equal(got, x)
	case userName:
		return bytes.Equal(got, x.identity)
	}
	text, isScalar := scalarText(want)
	decoded, err := parseHex(text)
	return isScalar && (err == nil && bytes.Equal(got, decoded) || string(got) == text)
}

// contains reports whether a text or bytes have a substring, or whether a list or a mapping has an item at any depth.
func contains(got, want any) bool {
	part, isText := scalarText(want)
	switch x := got.(type) {
	case string:
		return isText && strings.Contains(x, part)
	case []byte:
		if b, ok := want.([]byte); ok {
			return bytes.Contains(x, b)
		}
		byChance := looksLikeID(x) && len(part) < minWordInID
		if isText && !byChance && bytes.Contains(x, []byte(part)) {
			return true
		}
	}
	return hasItem(got, want)
}

// hasItem looks for a value at any depth. A wanted mapping matches one that has at least its fields.
func hasItem(got, want any) bool {
	switch x := got.(type) {
	case []any:
		return equal(x, want) || slices.ContainsFunc(x, func(item any) bool { return hasItem(item, want) })
	case map[string]any:
		fields, matches := want.(map[string]any)
		for key, v := range fields {
			matches = matches && equal(x[key], v)
		}
		return matches || slices.ContainsFunc(slices.Collect(maps.Values(x)), func(item any) bool { return hasItem(item, want) })
	}
	return equal(got, want)
}
