package appuser

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
)

const (
	keyBytes     = 32
	elementBytes = keyBytes + 1

	viewDepth = 2 // levels of a view's maps in which elements are sought
)

// neighbourhood holds elements by their ids. Two are neighbours if they have occurred together in a request or a view.
type neighbourhood map[string]*element

type element struct {
	id         []byte
	names      []string   // of the fields and keys that have held it, such as "room"; never empty
	neighbours []*element // at most poolSize with the same first name, so that a channel's messages do not displace its room
}

// add records that an id has occurred under a name, together with some elements, and returns all of them. It ignores bytes
// that are no element's id.
func (n neighbourhood) add(together []*element, name string, id []byte) []*element {
	if len(id) != elementBytes {
		return together
	}
	e := n[string(id)]
	if e == nil {
		e = &element{id: bytes.Clone(id)}
		n[string(id)] = e
	}
	if !slices.Contains(e.names, name) {
		e.names = append(e.names, name)
	}
	for _, other := range together {
		e.link(other)
		other.link(e)
	}
	return append(slices.Clip(together), e)
}

// addView records the elements in a map, and in the first few items of its lists.
func (n neighbourhood) addView(together []*element, view replycbor.Item, depth int) {
	var lists []replycbor.Item
	for key, value := range view.Entries() {
		together = n.add(together, string(key.Text()), value.Bytes())
		if depth > 1 && value.IsList() {
			lists = append(lists, value)
		}
	}
	for _, list := range lists {
		left := poolSize
		for item := range list.Items() {
			n.addView(together, item, depth-1)
			left--
			if left == 0 {
				break
			}
		}
	}
}

// link adds a neighbour, in place of the oldest of its name if there are too many.
func (e *element) link(other *element) {
	if other == e || slices.Contains(e.neighbours, other) {
		return
	}
	var alike []int
	for i, x := range e.neighbours {
		if x.names[0] == other.names[0] {
			alike = append(alike, i)
		}
	}
	if len(alike) == poolSize {
		e.neighbours = slices.Delete(e.neighbours, alike[0], alike[0]+1)
	}
	e.neighbours = append(e.neighbours, other)
}

// walk returns the end of a random walk.
func (e *element) walk(r *rand.Rand, hops int) *element {
	for ; hops > 0 && len(e.neighbours) > 0; hops-- {
		e = e.neighbours[r.IntN(len(e.neighbours))]
	}
	return e
}

// fits reports whether one of the element's names is that of a field, or of a type that the field takes.
func (e *element) fits(f checkers.FieldInfo) bool {
	return f.Type == checkers.FieldElement && slices.ContainsFunc(e.names, func(name string) bool {
		return name == f.Name || slices.ContainsFunc(f.Types, func(t string) bool { return strings.EqualFold(t, name) })
	})
}

// assign puts the element into a random field of a request that it fits, and its neighbours into the required fields that
// have no value yet.
func (e *element) assign(r *rand.Rand, row request, given Fields) {
	var fitting []string
	for _, f := range row.Fields {
		if e.fits(f) {
			fitting = append(fitting, f.Name)
		}
		for _, other := range slices.Backward(e.neighbours) {
			if f.Required && given[f.Name] == nil && other.fits(f) {
				given[f.Name] = other.id
			}
		}
	}
	given[fitting[r.IntN(len(fitting))]] = e.id
}
