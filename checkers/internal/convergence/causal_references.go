package convergence

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// naming holds the operations of honest hosts to causality: one names elements, additions and characters that are in its own
// causal past, and an edit of a named version characters that are in that version, and no cause beyond it. Who named more would
// show his work late, or in another place, to those who know no more than he did, and in another text to who edits it next.
type naming struct {
	looked  int // operations that name another
	version int // of them those that edit a named version
	whole   int // operations whose causes were counted
	seen    container.Bitset
	stack   []*model.Operation
}

// check gives an operation that o names, and may not know; nil where there is none.
func (n *naming) check(b *model.History, o *model.Operation) (stranger *decode.Key) {
	if o.Reading == nil {
		o.Reading = spec.Read(o.ID, o.RawBody)
	}
	roots, versioned := o.Parents, false
	if r := b.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; r != nil && r.Version != nil && o.Kind == "text.edit" {
		roots, versioned = nil, true
		for _, id := range r.Version {
			if c := b.Ops[id]; c != nil && c.Space == o.Space && c.Index >= 0 {
				roots = append(roots, c)
			}
		}
		for _, d := range o.Header.Deps {
			if id := decode.ToKey(d); !slices.Contains(r.Version, id) {
				return &id
			}
		}
	}
	var sought []*model.Operation
	told := func(x *model.Operation) bool { // by a cause, which knew it
		return slices.ContainsFunc(roots, func(c *model.Operation) bool { return c == x || slices.Contains(c.Referenced, x) })
	}
	any := false
	o.Reading.Names(func(id decode.Key, character bool) {
		if id == o.ID || stranger != nil || versioned && !character {
			return
		}
		any = true
		x := b.Ops[id]
		if x == nil || x.Space != o.Space || x.Index < 0 {
			stranger = &id
		} else if !slices.Contains(o.Referenced, x) {
			if o.Referenced = append(o.Referenced, x); !told(x) {
				sought = append(sought, x)
			}
		}
	})
	if any {
		n.looked++
		if versioned {
			n.version++
		}
	}
	if stranger == nil && len(sought) > 0 {
		stranger = n.outside(roots, sought)
	}
	return stranger
}

// outside gives one of the sought operations that is not in the causal closure of the roots. Causes have lower numbers than
// their effects, so that the walk ends at the least one that is sought.
func (n *naming) outside(roots, sought []*model.Operation) *decode.Key {
	least := sought[0].Index
	for _, x := range sought {
		least = min(least, x.Index)
	}
	left := len(sought)
	n.reach(roots, least, func(c *model.Operation) (enough bool) {
		if slices.Contains(sought, c) {
			left--
		}
		return left == 0
	})
	if left == 0 {
		return nil
	}
	for _, x := range sought {
		if !n.seen.Has(x.Index) {
			return &x.ID
		}
	}
	return nil
}

// mostFollowed bounds the operations that are counted behind those of one space.
const mostFollowed = 20_000_000

// forgets tells how many operations fewer than its host held an operation follows: as many heads of them it left out, and who writes
// against what he saw may lose to it. One that names 64 causes, or the version that it edits, need not follow all.
func (n *naming) forgets(b *model.History, o *model.Operation) int {
	if r := b.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]; o.OpsKnown == 0 || len(o.Header.Deps) == model.MaxDeps || r != nil && r.Version != nil {
		return 0
	}
	if each := 1 + len(o.Space.Ops)*len(o.Space.Ops)/mostFollowed; o.Index%each > 0 {
		return 0
	}
	n.whole++
	follows := 0
	n.reach(o.Parents, 0, func(*model.Operation) bool { follows++; return false })
	return max(0, o.OpsKnown-follows)
}

// reach marks in seen the causal closure of the roots down to a number, until visit has seen enough.
func (n *naming) reach(roots []*model.Operation, least int, visit func(*model.Operation) (enough bool)) {
	clear(n.seen)
	for n.stack = append(n.stack[:0], roots...); len(n.stack) > 0; {
		c := n.stack[len(n.stack)-1]
		n.stack = n.stack[:len(n.stack)-1]
		if c.Index < least || n.seen.Has(c.Index) {
			continue
		}
		if n.seen.Add(c.Index); visit(c) {
			return
		}
		n.stack = append(n.stack, c.Parents...)
	}
}
