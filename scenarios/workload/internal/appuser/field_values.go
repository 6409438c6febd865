package appuser

import (
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// fill chooses the fields of a request, apart from those that are given. It fails if the pool lacks a required one.
func (c *Collider) fill(r *rand.Rand, row request, given Fields) (fields Fields, ok bool) {
	fields = Fields{}
	for _, f := range row.Fields {
		value, found := given[f.Name]
		wanted := f.Required || r.IntN(2) == 0
		if !found || !accepts(f, value) {
			value, found = c.valueOf(r, f)
		} else {
			wanted = true
		}
		if f.Required && !found {
			return nil, false
		}
		if wanted && found && f.Name != "subscribe" && f.Name != "patches" {
			fields[f.Name] = value
		}
	}
	return fields, true
}

func accepts(f checkers.FieldInfo, value any) bool {
	raw, err := cbor.Marshal(value)
	return err == nil && f.Check(raw) == ""
}

// valueOf returns a value that a field accepts. Earlier candidates are more likely, so that users agree.
func (c *Collider) valueOf(r *rand.Rand, f checkers.FieldInfo) (value any, found bool) {
	skip := r.IntN(2) * r.IntN(2*poolSize)
	if len(f.Choices) > 0 || f.Type == checkers.FieldInteger || f.Type == checkers.FieldBoolean {
		skip = r.IntN(60)
	}
	candidates := slices.DeleteFunc(c.candidates(r, f), func(value any) bool { return !accepts(f, value) })
	if len(candidates) == 0 {
		return nil, false
	}
	return candidates[skip%len(candidates)], true
}

// candidates returns values that a field may accept.
func (c *Collider) candidates(r *rand.Rand, f checkers.FieldInfo) []any {
	shown := slices.Concat(c.pool.shown[f.Name], c.pool.shown[strings.TrimSuffix(f.Name, "s")])
	switch f.Type {
	case checkers.FieldElement:
		return c.elementsFor(r, f, shown)
	case checkers.FieldText:
		if len(f.Choices) > 0 {
			return anyOf(f.Choices)
		}
		return slices.Concat(textsFor(f.Name), []any{c.freshText()}, shown)
	case checkers.FieldInteger:
		return []any{0, 1, 1, 2, 2, 3, 5, 60, 1000}
	case checkers.FieldNumber:
		return []any{0, 0.5}
	case checkers.FieldBoolean:
		return []any{true, false}
	case checkers.FieldBytes:
		if accepts(f, []byte{1}) {
			return append(shown, []byte{1, 0, 0, 0, 5, 0, 0, 0}, []byte("some text"))
		}
		return slices.Concat(shown, c.pool.shown["op"], anyOf(c.Users))
	case checkers.FieldIDs:
		return listsOf(r, slices.Concat(anyOf(c.Users), shown))
	case checkers.FieldIntegers:
		return []any{[]int{0}, []int{1, 2}}
	case checkers.FieldList:
		if len(f.Choices) > 0 {
			return listsOf(r, anyOf(f.Choices))
		}
		return append(listsOf(r, slices.Concat(shown, anyOf(c.pool.anyLive()))), []any{[]any{0, r.IntN(2), c.freshText()}},
			[]any{Fields{"module": "a", "title": "b"}}, []any{Fields{"kinds": []string{"send_message"}}}, []any{})
	}
	return []any{"a", 1, true, Fields{}}
}

// elementsFor returns the live elements of a field's types, or sometimes one that has gone. If there are none, it returns
// those that were shown under the field's name, and if the field may name anything, all.
func (c *Collider) elementsFor(r *rand.Rand, f checkers.FieldInfo, shown []any) (all []any) {
	wantsGone := r.IntN(10) == 0
	for _, vertexType := range f.Types {
		if wantsGone && c.pool.gone[vertexType] != nil {
			return []any{c.pool.gone[vertexType]}
		}
		all = append(all, anyOf(c.pool.live[vertexType])...)
	}
	if len(all) == 0 {
		all = shown
	}
	if slices.Contains([]string{"element", "from", "to", "about", "child", "parent"}, f.Name) {
		all = slices.Concat(anyOf(c.pool.anyLive()), all)
	}
	return all
}

// noteType is the type of the elements that users create with the requests of the graph.
const noteType = "note"

// textsFor returns a few texts for a field. The tables do not say which fields name something that is installed.
func textsFor(field string) []any {
	switch field {
	case "type", "query":
		return []any{noteType}
	case "kernel":
		return []any{gpu.PrefixSum}
	case "agent":
		return []any{"summary"}
	}
	return []any{"a", "b c", "text/plain", "USD", gpu.PrefixSum}
}

// freshText returns a character that this user has not written before, and that others are unlikely to write.
func (c *Collider) freshText() string {
	const firstIdeograph, ideographs = 0x4e00, 20_000
	c.written++
	return string(rune(firstIdeograph + c.written%ideographs))
}

// listsOf returns lists of one or two items.
func listsOf(r *rand.Rand, items []any) (lists []any) {
	for i, item := range items {
		list := []any{item}
		if i > 0 && r.IntN(3) == 0 {
			list = append(list, items[0])
		}
		lists = append(lists, list)
	}
	return lists
}

func anyOf[T any](list []T) (all []any) {
	for _, x := range list {
		all = append(all, x)
	}
	return all
}
