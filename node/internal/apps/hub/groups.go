package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// groups numbers the keys by which views group events, so that ranking them needs no lookups.
type groups struct {
	elements numbering[op.Element]
	types    numbering[string]
	agents   numbering[agent]
}

// agent is an author, with the kind of hint for an agent's event.
type agent struct {
	author op.Key
	name   string
}

// eventGroups holds the numbers of an event's groups.
type eventGroups struct{ project, subject, kind, agent uint32 }

func (g *groups) of(e *event) eventGroups {
	by := agent{author: *e.author}
	if e.kind == agentEvent {
		by.name = e.detail
	}
	return eventGroups{g.elements.of(e.project), g.elements.of(e.path[0]), g.types.of(e.subjectType), g.agents.of(by)}
}

// numbering gives keys the numbers 0, 1, 2, …
type numbering[K comparable] struct {
	numbers map[K]uint32
	keys    []K
}

func (n *numbering[K]) of(key K) uint32 {
	number, known := n.numbers[key]
	if known {
		return number
	}
	if n.numbers == nil {
		n.numbers = map[K]uint32{}
	}
	number = uint32(len(n.keys))
	n.numbers[key] = number
	n.keys = append(n.keys, key)
	return number
}

// ranking sums over the groups of up to window events. It lists them in the order of their first appearance, which breaks ties.
type ranking struct {
	slots  [2 * window]uint8 // a hash table of the places in groups, from 1
	groups [window]groupSum
	count  uint8
}

type groupSum struct {
	number uint32
	sum    int32
}

func (r *ranking) add(group uint32, n int) {
	at := int(group % uint32(len(r.slots)))
	for r.slots[at] != 0 && r.groups[r.slots[at]-1].number != group {
		at = (at + 1) % len(r.slots)
	}
	if r.slots[at] == 0 {
		r.groups[r.count].number = group
		r.count++
		r.slots[at] = r.count
	}
	r.groups[r.slots[at]-1].sum += int32(n)
}

// top renders the groups with the largest sums that keep accepts. A nil keep accepts all.
func top[K comparable, Row any](r *ranking, keys *numbering[K], keep func(K) bool, render func(key K, sum int) Row) []Row {
	rows := make([]Row, 0, maxGroups)
	rest := r.groups[:r.count]
	for len(rest) > 0 && len(rows) < maxGroups {
		at := 0
		for i := range rest {
			if rest[i].sum > rest[at].sum {
				at = i
			}
		}
		best := rest[at]
		rest = slices.Delete(rest, at, at+1)
		key := keys.keys[best.number]
		if keep == nil || keep(key) {
			rows = append(rows, render(key, int(best.sum)))
		}
	}
	return rows
}
