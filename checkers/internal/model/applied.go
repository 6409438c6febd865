package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// appliedOps holds the operations that a host has applied since its last boot.
type appliedOps struct {
	bySpace map[decode.Key]*container.Bitset // by Operation.Number
	unknown []decode.Key                     // those that the history does not know yet
}

// Applied is what a host had applied in a space at one instant.
type Applied struct {
	Numbers container.Bitset // by Operation.Number
	Unknown []decode.Key     // of any space: those that the history did not know then
	Lacks   Lacks
	space   *Space
}

// add records an operation, which is nil if the history does not know it.
func (a *appliedOps) add(id decode.Key, o *Operation) {
	if o == nil {
		a.unknown = append(a.unknown, id)
		return
	}
	if a.bySpace == nil {
		a.bySpace = map[decode.Key]*container.Bitset{}
	}
	space := decode.ToKey(o.Header.Space)
	if a.bySpace[space] == nil {
		a.bySpace[space] = new(container.Bitset)
	}
	a.bySpace[space].Add(o.Number)
}

// learnApplied adds the unknown operations that a snapshot has shown.
func (b *History) learnApplied() {
	for h := range b.applied {
		ids := b.applied[h].unknown
		b.applied[h].unknown = nil // values of Applied share the old slice
		for _, id := range ids {
			b.applied[h].add(id, b.Ops[id])
		}
	}
}

// AppliedBy returns a copy of what a host has applied in a space by now.
func (b *History) AppliedBy(h sim.HostID, space decode.Key) Applied {
	a := Applied{Unknown: b.applied[h].unknown, Lacks: b.LacksOf(h), space: b.SpaceByID[space]}
	if numbers := b.applied[h].bySpace[space]; numbers != nil {
		a.Numbers = slices.Clone(*numbers)
	}
	return a
}

// HasApplied reports whether a host has applied an operation since its last boot.
func (b *History) HasApplied(h sim.HostID, o *Operation) bool {
	numbers := b.applied[h].bySpace[decode.ToKey(o.Header.Space)]
	return numbers != nil && numbers.Has(o.Number) || slices.Contains(b.applied[h].unknown, o.ID)
}

// CountApplied returns how many known operations a host has applied in a space.
func (b *History) CountApplied(h sim.HostID, space decode.Key) int {
	if numbers := b.applied[h].bySpace[space]; numbers != nil {
		return numbers.Count()
	}
	return 0
}

// Known returns the numbers of the operations, or nil if there are none or some are unknown.
func (a Applied) Known() *container.Bitset {
	if a.Numbers == nil || len(a.Unknown) > 0 {
		return nil
	}
	return &a.Numbers
}

// OpSet returns the operations, without their authorization. Call it at the end, when the history has learned those that
// were unknown. It returns nil if one was lost before any sample showed it.
func (a Applied) OpSet() *OpSet {
	if a.space == nil {
		return nil
	}
	space, h := a.space, a.space.history
	numbers := a.Numbers.With(h.Ops[space.Genesis].Number)
	for _, id := range a.Unknown {
		if o := h.Ops[id]; o == nil {
			return nil
		} else if decode.ToKey(o.Header.Space) == space.ID {
			numbers.Add(o.Number)
		}
	}
	set := &OpSet{Space: space, Ops: make([]*Operation, 0, numbers.Count())}
	for _, o := range space.Ops {
		if numbers.Has(o.Number) {
			set.Ops = append(set.Ops, o)
			set.Members.Add(o.Index)
		}
	}
	if len(set.Ops) < numbers.Count() {
		return nil
	}
	set.Lacks = a.Lacks.Among(func(id decode.Key) bool { return h.Ops[id] != nil && h.Ops[id].Space == space })
	return set
}
