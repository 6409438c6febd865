package script

import (
	"bytes"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/quantity"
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

// test reports whether a value meets the comparison. If not, gap is as in results.Violation.
func (c comparison) test(got, want any) (holds bool, gap float64) {
	if c.isMembership() {
		forbids := strings.HasPrefix(c.operator, "lacks")
		for _, item := range asList(want) {
			found := c.finds(got, item)
			if found && forbids {
				gap++
			} else if !found && !forbids {
				gap--
			}
		}
		return gap == 0, gap
	}
	if c.operator == "one_of" {
		return slices.ContainsFunc(asList(want), func(choice any) bool { return equal(unwrap(got, choice), choice) }), 0
	}
	got = unwrap(got, want)
	_, gotText := got.(string)
	x, gotNumber := number(got)
	y, wantNumber := number(want)
	switch {
	case !gotNumber || gotText || !wantNumber:
		return c.operator == "equals" && equal(got, want), 0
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
	return err == nil && slices.ContainsFunc(textsIn(got), pattern.MatchString)
}

// containsText reports whether some text in a value has a substring.
func containsText(got any, part string) bool {
	return slices.ContainsFunc(textsIn(got), func(text string) bool { return strings.Contains(text, part) })
}

// textsIn returns the texts in a value, at any depth. Bytes in UTF-8, such as an agent's output, count as text.
func textsIn(v any) (texts []string) {
	for _, leaf := range leavesOf(v) {
		switch x := leaf.(type) {
		case string:
			texts = append(texts, x)
		case []byte:
			if utf8.Valid(x) {
				texts = append(texts, string(x))
			}
		}
	}
	return texts
}

// unwrap lets a list of one stand for its item, unless a list is wanted.
func unwrap(got, want any) any {
	list, _ := got.([]any)
	if _, wantList := want.([]any); len(list) == 1 && !wantList {
		return list[0]
	}
	return got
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
		a, _ := number(x)
		b, ok := number(want)
		return ok && a == b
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

// contains reports whether a text has another in it, or whether a list or a mapping has an item at any depth.
func contains(got, want any) bool {
	if text, ok := got.(string); ok {
		part, ok := scalarText(want)
		return ok && strings.Contains(text, part)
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
