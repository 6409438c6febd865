package script

import (
	"slices"
	"strings"
)

// This file applies comparisons to one host's value at one moment, by the table in docs/reference/steps.md.

// condition is the comparisons of an assertion, with their names resolved and without agree.
type condition struct {
	mode        mode
	comparisons []comparison
	nameOf      func([]byte) string
}

// finding says whether a value meets a condition. Under never, to meet it is the violation.
type finding struct {
	met      bool
	operator string // of the comparison that is not met
	got      any    // the value, as that comparison reads it
	gap      float64
	remark   string // follows the value in a message
	err      error  // why there is nothing to compare; then met is false
}

func (p condition) evaluate(x reading) finding {
	for _, c := range p.comparisons {
		err := p.checkApplies(c, x)
		if err != nil {
			return finding{operator: c.operator, err: err}
		}
	}
	f := p.evaluateOn(x, x)
	oneItemSuffices := p.mode == never || p.mode == sometimes
	if f.met || !oneItemSuffices {
		return f
	}
	for _, c := range p.comparisons {
		if c.isMembership() && !p.search(c, x).met {
			return f
		}
	}
	for _, part := range x.parts() {
		g := p.evaluateOn(x, part)
		if g.met {
			return finding{met: true, remark: p.withItem(g.got) + g.remark}
		}
	}
	return f
}

// evaluateOn searches the whole value, and applies the other comparisons to one part of it.
func (p condition) evaluateOn(whole, part reading) finding {
	all := finding{met: true}
	for _, c := range p.comparisons {
		var f finding
		switch {
		case c.isMembership():
			f = p.search(c, whole)
		case c.isOrder():
			f = p.compareOrder(c, part)
			all.got = f.got
		default:
			f = compareEquality(c, part)
			all.got = f.got
		}
		if !f.met {
			f.operator = c.operator
			return f
		}
		all.remark += f.remark
	}
	return all
}

func (p condition) withItem(item any) string { return ", with the item " + format(item, p.nameOf) }

// search looks for each word of a comparison. Under never one word decides, and otherwise all must.
func (p condition) search(c comparison, x reading) (f finding) {
	forbids := strings.HasPrefix(c.operator, "lacks")
	for _, word := range c.operands() {
		f.got = x.valueFor(c, word)
		found := c.findsIn(x, word, p.mode)
		switch {
		case found && forbids:
			f.gap++
		case !found && !forbids:
			f.gap--
		case p.mode == never && found:
			return finding{met: true, remark: ", with " + format(word, p.nameOf)}
		case p.mode == never:
			return finding{met: true, remark: ", without " + format(word, p.nameOf)}
		}
	}
	f.met = f.gap == 0
	return f
}

// findsIn reports whether a search finds a word. Under never, contains reads each element of a query as if it were the
// only one, so that a second element cannot hide a substring of the first.
func (c comparison) findsIn(x reading, word any, m mode) bool {
	eachAlone := m == never && x.properties && c.is("contains")
	if eachAlone && slices.ContainsFunc(asList(x.value), func(v any) bool { return contains(v, word) }) {
		return true
	}
	return c.finds(x.valueFor(c, word), word)
}

// compareOrder needs at least one item, and every item within the bound.
func (p condition) compareOrder(c comparison, x reading) finding {
	f := finding{got: x.valueFor(c, c.want)}
	items := itemsOf(f.got)
	if len(items) == 0 {
		items = []any{nil}
	}
	for _, item := range items {
		f.met, f.gap = c.test(item, c.want)
		if f.met {
			continue
		}
		if len(items) > 1 {
			f.remark = p.withItem(item)
		}
		if isNothing(item) && p.mode == always {
			f.remark += " (to allow a missing value, write never with the opposite comparison)"
		}
		break
	}
	return f
}

func compareEquality(c comparison, x reading) (f finding) {
	for _, want := range c.operands() {
		f.got = x.valueFor(c, want)
		f.met = equalOrOnlyItem(f.got, want)
		if f.met {
			return f
		}
	}
	items := itemsOf(f.got)
	if c.is("equals") && len(items) == 1 {
		_, f.gap = c.test(items[0], c.want)
	}
	return f
}

// parts returns a reading for each item of a list, and of the lists in it.
func (x reading) parts() (parts []reading) {
	if x.numbers != nil {
		for _, n := range asList(x.numbers) {
			parts = append(parts, reading{value: x.value, numbers: n})
		}
		return parts
	}
	list, _ := x.value.([]any)
	for _, item := range list {
		part := reading{value: item, elements: x.elements, count: x.count}
		parts = append(parts, part)
		parts = append(parts, part.parts()...)
	}
	return parts
}

// itemsOf flattens nested lists. Any other value is its own only item.
func itemsOf(v any) (items []any) {
	if !isA[[]any](v) {
		return []any{v}
	}
	for _, item := range asList(v) {
		items = append(items, itemsOf(item)...)
	}
	return items
}
