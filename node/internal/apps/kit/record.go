package kit

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// PartOf is the relation from a Record to its parent.
const PartOf = "part_of"

// Record declares a type of vertex whose registers users set directly.
type Record struct {
	Type      string
	Registers Fields // as fields of the request that creates it

	ParentField string // of that request; "" if it has no parent
	Parent      Field
	MayAdd      func(s *Space, parent op.Element) bool // whether the user may add a part to it; nil lets any writer
}

// Names returns the names of the registers, sorted.
func (r Record) Names() []string { return slices.Sorted(maps.Keys(r.Registers)) }

// AddWrites adds the requests create_X, update_X and delete_X, where X is the type in lower case. The last two name the
// element in the field X.
func (r Record) AddWrites(writes map[string]Write) {
	field, names := strings.ToLower(r.Type), r.Names()
	creation, update := maps.Clone(r.Registers), Fields{field: Element(r.Type)}
	if r.ParentField != "" {
		creation[r.ParentField] = r.Parent
	}
	for _, name := range names {
		update[name] = r.Registers[name].Optional()
	}
	writes["create_"+field] = Write{creation, func(s *Space, a Args, d *Draft) error {
		parent := a.Element(r.ParentField)
		if r.MayAdd != nil && !r.MayAdd(s, parent) {
			return step.DenyAppRule.Errorf("only the creator of the %s may add a %s to it", r.ParentField, field)
		}
		e := d.Create(r.Type)
		if d.SetGiven(e, a, names...); parent != (op.Element{}) {
			d.Relate(e, PartOf, parent)
		}
		return nil
	}}
	writes["update_"+field] = Write{update, func(_ *Space, a Args, d *Draft) error {
		if d.SetGiven(a.Element(field), a, names...); len(d.Mutations) == 0 {
			return fmt.Errorf("there is nothing to set; give any of %s", strings.Join(names, ", "))
		}
		return nil
	}}
	writes["delete_"+field] = Deletion(field, r.Type)
}

// SummaryOrNull returns the Summary of an element, or nil for the zero one.
func (s *Space) SummaryOrNull(e op.Element) cbor.RawMessage {
	if e == (op.Element{}) {
		return nil
	}
	return s.Summary(e)
}

// ListLimit is the field "limit" of a view, which bounds each of its lists.
func ListLimit() Field { return Int(1, 1000).Optional() }

func listLimit(a Args) int {
	if a.Has("limit") {
		return int(a.Int("limit"))
	}
	return limits.PageItems
}

// Leading returns as many of the first items of a list as ListLimit allows.
func Leading[T any](a Args, list []T) []T { return list[:min(len(list), listLimit(a))] }

// Trailing is like Leading for the last items.
func Trailing[T any](a Args, list []T) []T { return list[max(0, len(list)-listLimit(a)):] }

// Each returns the results of a function for the items of a list.
func Each[T, R any](list []T, f func(T) R) []R {
	results := make([]R, len(list))
	for i := range list {
		results[i] = f(list[i])
	}
	return results
}
