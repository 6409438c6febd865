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

// recentChanges holds the elements behind the last increments of Changes. It stays empty until a reader asks for them.
type recentChanges struct {
	isKept   bool
	elements []uint32
}

// maxRecent bounds recentChanges. A reader that falls behind by half as many reads everything again.
const maxRecent = 1024

func (r *recentChanges) add(e uint32) {
	if len(r.elements) == maxRecent {
		r.elements = slices.Delete(r.elements, 0, maxRecent/2)
	}
	if r.isKept {
		r.elements = append(r.elements, e)
	}
}

// ChangedSince returns the elements that have changed since Changes returned a number, possibly with repetitions. ok is false if
// the graph no longer knows them, or did not keep them yet. Unlike a Watch, its reader need not say when it has gone.
func (g *Graph) ChangedSince(changes uint64) (changed []op.Element, ok bool) {
	g.recent.isKept = true
	kept := g.recent.elements
	if g.changes-changes > uint64(len(kept)) {
		return nil, false
	}
	return g.ids(kept[len(kept)-int(g.changes-changes):]), true
}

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
