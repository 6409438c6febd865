package script

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file is a naive evaluator, written from the section Comparisons of docs/reference/steps.md. It calls nothing of
// the real one.

// claim is one comparison as it is written.
type claim struct {
	Key  string
	Want any
}

// sample is what one host has at one moment.
type sample struct {
	Down, Denied bool
	Value        any // of a query, the list of its elements' properties
}

// story is an assertion without its time, and what its hosts have.
type story struct {
	Source  origin
	Claims  []claim
	Agree   any        // nil, true or false
	Moments [][]sample // by moment, then by host
}

type origin string

const (
	fromView     origin = "view"
	fromFilter   origin = "filter" // which selects the items of Value from a view
	fromStep     origin = "step"
	fromProperty origin = "property"
	fromCount    origin = "count" // of as many elements as Value has items
)

func some[T any](list []T, f func(T) bool) bool { return slices.ContainsFunc(list, f) }

func every[T any](list []T, f func(T) bool) bool {
	return !some(list, func(x T) bool { return !f(x) })
}

func naiveKind(v any) string {
	switch x := v.(type) {
	case int64:
		return "number"
	case float64:
		if !math.IsNaN(x) {
			return "number"
		}
	case bool:
		return "boolean"
	case string, []byte:
		return "text"
	case []any:
		return "list"
	case map[string]any:
		return "mapping"
	}
	return "none"
}

func ofKind(kinds ...string) func(any) bool {
	return func(v any) bool { return slices.Contains(kinds, naiveKind(v)) }
}

var naiveScalar = ofKind("number", "boolean", "text")

func spelling(v any) string {
	if naiveKind(v) == "text" {
		return fmt.Sprintf("%s", v)
	}
	return fmt.Sprint(v)
}

func listed(v any) []any {
	if naiveKind(v) == "list" {
		return v.([]any)
	}
	return []any{v}
}

// within returns a value and all that is in its lists, and in its mappings if deep is set.
func within(v any, deep bool) []any {
	all := []any{v}
	for i := 0; i < len(all); i++ {
		list, _ := all[i].([]any)
		all = append(all, list...)
		fields, _ := all[i].(map[string]any)
		for _, field := range fields {
			if deep {
				all = append(all, field)
			}
		}
	}
	return all
}

func naiveItems(v any) []any { return slices.DeleteFunc(within(v, false), ofKind("list")) }

// canonical prints a value so that equal ones have the same text.
func canonical(v any) string {
	var parts []string
	switch x := v.(type) {
	case []any:
		for _, item := range x {
			parts = append(parts, canonical(item))
		}
	case map[string]any:
		for key, item := range x {
			parts = append(parts, key+canonical(item))
		}
		slices.Sort(parts)
	default:
		return strconv.Quote(spelling(v))
	}
	return fmt.Sprint(naiveKind(v), parts)
}

func naiveEquals(v, want any) bool {
	ofOne := naiveKind(v) == "list" && len(listed(v)) == 1
	return canonical(v) == canonical(want) || ofOne && naiveEquals(listed(v)[0], want)
}

func (c claim) searches() bool {
	return strings.HasPrefix(c.Key, "contains") || strings.HasPrefix(c.Key, "lacks") || c.Key == "matches"
}

// compares decides equals, one_of and the orders as the column at does.
func (c claim) compares(v any) bool {
	switch c.Key {
	case "equals":
		return naiveEquals(v, c.Want)
	case "one_of":
		return some(listed(c.Want), func(want any) bool { return naiveEquals(v, want) })
	}
	return len(naiveItems(v)) > 0 && every(naiveItems(v), func(item any) bool {
		x, err := strconv.ParseFloat(spelling(item), 64)
		y, _ := strconv.ParseFloat(spelling(c.Want), 64)
		return err == nil && map[string]bool{"below": x < y, "above": x > y, "at_least": x >= y, "at_most": x <= y}[c.Key]
	})
}

// found reports whether a search finds one word.
func (c claim) found(v, word any) bool {
	wholeItems := c.Key == "contains" || c.Key == "lacks"
	if wholeItems && naiveKind(v) == "text" {
		return naiveScalar(word) && strings.Contains(spelling(v), spelling(word))
	}
	return some(within(v, true), func(part any) bool {
		switch {
		case wholeItems && naiveKind(word) == "mapping" && naiveKind(part) == "mapping":
			for key, want := range word.(map[string]any) {
				if canonical(part.(map[string]any)[key]) != canonical(want) {
					return false
				}
			}
			return true
		case wholeItems:
			return canonical(part) == canonical(word)
		case naiveKind(part) != "text":
			return false
		case strings.HasSuffix(c.Key, "_text"):
			return strings.Contains(spelling(part), spelling(word))
		}
		return regexp.MustCompile(spelling(word)).MatchString(spelling(part))
	})
}

// applies is the column "Applies to".
func (c claim) applies(v any) bool {
	items := slices.DeleteFunc(naiveItems(v), ofKind("none"))
	sameKind := func(want any) bool {
		return some(within(v, false), ofKind(naiveKind(want))) || naiveScalar(want) && some(items, ofKind("text"))
	}
	switch {
	case len(items) == 0:
		return true
	case c.Key == "equals":
		return sameKind(c.Want)
	case c.Key == "one_of":
		return some(listed(c.Want), sameKind)
	case c.Key == "contains" || c.Key == "lacks":
		return some(items, ofKind("mapping")) || every(listed(c.Want), sameKind)
	case c.searches():
		return some(items, ofKind("text", "mapping"))
	}
	return every(items, ofKind("number"))
}

func (s story) missing(x sample) bool {
	return x.Denied || s.Source == fromFilter && len(listed(x.Value)) == 0
}

func (s story) value(x sample) any {
	switch {
	case s.missing(x):
		return nil
	case s.Source == fromCount:
		return int64(len(listed(x.Value)))
	case s.Source == fromFilter && len(listed(x.Value)) == 1:
		return listed(x.Value)[0]
	}
	return x.Value
}

// operand returns what a claim is about. One selected item is searched as itself, and also equals a list of itself.
func (s story) operand(x sample, searches bool) any {
	v := s.value(x)
	switch {
	case searches && s.Source == fromProperty && len(listed(v)) == 1:
		return listed(v)[0]
	case !searches && s.Source == fromFilter:
		return listed(v)
	}
	return v
}

func (s story) isError(x sample) bool {
	return some(s.Claims, func(c claim) bool { return !c.applies(s.operand(x, c.searches())) })
}

// met reports whether a host meets all claims, by the mode's column.
func (s story) met(m mode, x sample) bool {
	searched := every(s.Claims, func(c claim) bool {
		word := func(w any) bool {
			alone := m == never && s.Source == fromProperty && c.Key == "contains"
			if alone && some(listed(x.Value), func(v any) bool { return c.found(v, w) }) {
				return true
			}
			return c.found(s.operand(x, true), w) != strings.HasPrefix(c.Key, "lacks")
		}
		if m == never {
			return !c.searches() || some(listed(c.Want), word)
		}
		return !c.searches() || every(listed(c.Want), word)
	})
	candidates := []any{s.operand(x, false)}
	if m == never || m == sometimes {
		candidates = within(candidates[0], false)
	}
	compared := some(candidates, func(v any) bool {
		return every(s.Claims, func(c claim) bool { return c.searches() || c.compares(v) })
	})
	return !s.missing(x) && !s.isError(x) && searched && compared
}

// passes reports whether the assertion passes. That of the mode once is about the first moment.
func (s story) passes(m mode) bool {
	var moments [][]sample // without the hosts that are down
	for _, hosts := range s.Moments {
		moments = append(moments, slices.DeleteFunc(slices.Clone(hosts), func(x sample) bool { return x.Down }))
	}
	met := func(x sample) bool { return s.met(m, x) }
	enough := func(hosts []sample) bool { return len(hosts) > 1 || len(hosts) == 1 && s.Agree == nil }
	agreed := func(hosts []sample) bool {
		same := every(hosts, func(x sample) bool { return fmt.Sprintf("%#v", s.value(x)) == fmt.Sprintf("%#v", s.value(hosts[0])) })
		return s.Agree == nil || len(hosts) < 2 || s.Agree == same
	}
	unbroken := func(hosts []sample) bool { return every(hosts, met) && agreed(hosts) }
	onAll := func(hosts []sample) bool { return enough(hosts) && unbroken(hosts) }
	onAny := func(hosts []sample) bool { return enough(hosts) && some(hosts, met) && agreed(hosts) }
	switch {
	case m == once:
		return onAll(moments[0])
	case m == eventually: // it waits for hosts that are down, until the deadline
		early := some(moments, func(hosts []sample) bool { return len(hosts) == len(s.Moments[0]) && onAll(hosts) })
		return early || onAll(moments[len(moments)-1])
	case m == always:
		return some(moments, enough) && every(moments, unbroken)
	case m == never:
		return some(moments, enough) && !some(moments, onAny) && !some(slices.Concat(moments...), s.isError)
	case s.Agree != nil:
		return some(moments, onAll)
	}
	return some(moments, onAny)
}
