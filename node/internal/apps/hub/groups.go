package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// groups holds the keys by which views group events. An event points to its groups, so ranking them needs no lookups.
type groups struct {
	projects, subjects map[op.Element]*group[op.Element]
	types              map[string]*group[string]
	agents             map[agent]*group[agent]
}

// agent is an author, with the kind of hint for an agent's event.
type agent struct {
	author op.Key
	name   string
}

type eventGroups struct {
	project, subject *group[op.Element]
	kind             *group[string]
	agent            *group[agent]
}

type group[K comparable] struct {
	key    K
	ranked bool // the current ranking has it
	sum    int  // in that ranking
	next   *group[K]
}

func (g *groups) of(e *event) eventGroups {
	by := agent{author: *e.author}
	if e.kind == agentEvent {
		by.name = e.detail
	}
	return eventGroups{groupOf(&g.projects, e.project), groupOf(&g.subjects, e.path[0]), groupOf(&g.types, e.subjectType), groupOf(&g.agents, by)}
}

func groupOf[K comparable](all *map[K]*group[K], key K) *group[K] {
	if *all == nil {
		*all = map[K]*group[K]{}
	}
	if (*all)[key] == nil {
		(*all)[key] = &group[K]{key: key}
	}
	return (*all)[key]
}

// ranking lists groups in the order of their first appearance, which breaks ties. Only one may use a group at a time.
type ranking[K comparable] struct{ first, last *group[K] }

func (r *ranking[K]) add(g *group[K], n int) {
	if !g.ranked {
		g.ranked, g.sum, g.next = true, 0, nil
		if r.first == nil {
			r.first = g
		} else {
			r.last.next = g
		}
		r.last = g
	}
	g.sum += n
}

// top ends a ranking, and renders the groups with the largest sums that keep accepts. A nil keep accepts all.
func top[K comparable, Row any](r ranking[K], keep func(K) bool, render func(key K, sum int) Row) []Row {
	best := make([]*group[K], 0, maxGroups+1)
	for g := r.first; g != nil; g = g.next {
		g.ranked = false
		at := len(best)
		for at > 0 && best[at-1].sum < g.sum {
			at--
		}
		if at < maxGroups && (keep == nil || keep(g.key)) {
			best = slices.Insert(best, at, g)
			best = best[:min(len(best), maxGroups)]
		}
	}
	rows := make([]Row, len(best))
	for i, g := range best {
		rows[i] = render(g.key, g.sum)
	}
	return rows
}
