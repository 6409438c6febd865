package script

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// A comparison with a value of the wrong type can find nothing, so a lacks or a never would hold whatever happened.
// This file makes that an error.

// checkApplies returns an error, in words that can follow "got", if a comparison cannot apply to a value.
func (p condition) checkApplies(c comparison, x reading) (err error) {
	for _, want := range c.operands() {
		got := x.valueFor(c, want)
		fix := c.fixFor(got, want)
		if x.elements && isA[[]any](got) {
			fix = c.fixForElements(want)
		}
		switch {
		case fix == "" && c.is("one_of"): // its choices may be of several types
			return nil
		case fix != "" && err == nil:
			err = fmt.Errorf("%s, to which %s %s cannot apply (%s)", format(got, p.nameOf), c.operator, format(want, p.nameOf), fix)
		}
	}
	return err
}

// fixForElements is fixFor for the elements that a query found, even if there are none.
func (c comparison) fixForElements(want any) string {
	if c.searchesText() || slices.ContainsFunc(itemsOf(want), func(v any) bool { return !isElementID(v) }) {
		return "a query gives the ids of elements; add field with a property, such as field: text"
	}
	return ""
}

func isElementID(v any) bool {
	id, _ := v.([]byte)
	if text, ok := v.(string); ok {
		id, _ = parseHex(text)
	}
	return len(id) == elementBytes
}

// fixFor returns what to write instead of a comparison that cannot apply to a value, or "" if it can.
func (c comparison) fixFor(got, want any) string {
	items := slices.DeleteFunc(itemsOf(got), isNothing)
	if c.isOrder() {
		items = slices.DeleteFunc(items, isNumeric) // any other item is an error
	}
	bothLists := isA[[]any](got) && isA[[]any](want)
	if len(items) == 0 || bothLists || slices.ContainsFunc(items, func(item any) bool { return c.appliesTo(item, want) }) {
		return ""
	}
	fields, isMapping := items[0].(map[string]any)
	switch {
	case c.isOrder() && isA[[]any](got):
		return "select numbers with field, or add .count to it to count the items"
	case isMapping:
		return fmt.Sprintf("add one of [%s] to field, or write contains", strings.Join(slices.Sorted(maps.Keys(fields)), ", "))
	case c.isOrder():
		return "select a number with field, or write equals"
	case c.searchesText():
		return "select a text with field, or write equals"
	case isA[[]any](want):
		return "it is no list; write one_of with single values"
	case isNumeric(items[0]):
		return "expect a number, or change field"
	case isA[bool](items[0]):
		return "expect true or false, or change field"
	}
	return "expect a text, or change field"
}

// appliesTo reports whether an item of this type could meet a comparison, or be found by it.
func (c comparison) appliesTo(item, want any) bool {
	text, isScalar := scalarText(want)
	switch {
	case c.isOrder():
		return isNumeric(item)
	case isA[map[string]any](item):
		return c.isMembership() || isA[map[string]any](want)
	case isA[[]byte](item):
		return isScalar || isA[[]byte](want)
	case isA[string](item):
		return isScalar
	case c.searchesText():
		return false
	case isA[bool](item):
		return text == "true" || text == "false"
	}
	_, isNumber := number(want)
	return isNumber
}

func isA[T any](v any) bool {
	_, ok := v.(T)
	return ok
}

func isNumeric(v any) bool { return isA[int64](v) || isA[float64](v) }

// isNothing reports whether an item is a property that is not set, or an aggregate of no numbers.
func isNothing(v any) bool {
	x, _ := v.(float64)
	return v == nil || math.IsNaN(x)
}
