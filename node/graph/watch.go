package graph

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Watch is a subscription, which collects the changed elements that match it. An element matches by its id, by its
// type, as a relation with a watched end, or as a vertex with a relation to a watched element. A Watch with neither
// elements nor types matches everything.
type Watch struct {
	elements []op.Element
	types    []string
	changed  []op.Element
}

// Subscribe begins a subscription.
func (g *Graph) Subscribe(elements []op.Element, types []string) *Watch {
	w := &Watch{elements: elements, types: types}
	g.watches = append(g.watches, w)
	return w
}

// Unsubscribe ends a subscription.
func (g *Graph) Unsubscribe(w *Watch) {
	g.watches = slices.DeleteFunc(g.watches, func(x *Watch) bool { return x == w })
}

// Changes returns a number that grows whenever a subscription to all elements would be notified, even if there is none.
func (g *Graph) Changes() uint64 { return g.changes }

// Take returns the elements that Drain has delivered to the subscription since the last Take, in order of change.
func (w *Watch) Take() []op.Element {
	c := w.changed
	w.changed = nil
	return c
}

// Drain delivers the elements that changed since the last Drain to the subscriptions, and returns them all in order of
// first change. Changes made while there was no subscription are not tracked. A node calls it once per step.
func (g *Graph) Drain() []op.Element {
	if len(g.changed) == 0 {
		return nil
	}
	all := g.ids(g.changed)
	for i, e := range g.changed {
		g.changedSet.remove(e)
		for _, w := range g.watches {
			if g.wanted(w, e) {
				w.changed = append(w.changed, all[i])
			}
		}
	}
	g.changed = g.changed[:0]
	return all
}

func (g *Graph) wanted(w *Watch, e uint32) bool {
	if len(w.elements) == 0 && len(w.types) == 0 || slices.Contains(w.elements, *g.id(e)) {
		return true
	}
	if g.made(e) == nil {
		return false
	}
	if slices.Contains(w.types, g.typeOf(e)) {
		return true
	}
	if len(w.elements) == 0 {
		return false
	}
	if from, to := g.endpoints(e); from != nil {
		return slices.Contains(w.elements, *from) || slices.Contains(w.elements, *to)
	}
	return slices.ContainsFunc(g.links(e).out, func(r uint32) bool {
		_, to := g.ends(r)
		return slices.Contains(w.elements, *g.id(to - 1))
	})
}
