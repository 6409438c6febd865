package intent

import (
	"cmp"
	"fmt"
	"slices"
)

// editIndex lists the edits that a question may concern, so that no view is compared with all of them. An edit is listed again
// when its meaning changes, and never taken out: a list may have more than the question needs.
type editIndex struct {
	textEdits   map[id][]*edit // by their block, and by the one into which they merge
	merges      []*edit
	blindMerges []*edit // whose target is not known

	splits       collisions[gap]
	repetitions  collisions[string] // by the request, and the blocks that its user saw around it
	replacements collisions[rune]   // proposed ones, by each character that they remove
}

// gap is the place between two characters.
type gap struct{ left, right rune }

func (x *editIndex) list(e *edit) {
	if e.changesText() {
		x.addTextEdit(e.block, e)
	}
	if e.op == "merge" {
		x.merges = append(x.merges, e)
	}
	switch {
	case e.op == "merge" && e.into == id{}:
		x.blindMerges = append(x.blindMerges, e)
	case e.op == "merge":
		x.addTextEdit(e.into, e)
	case e.op == "split" && e.known:
		x.splits.add(gap{e.left, e.right}, e)
	case e.mayBeRepeated():
		x.repetitions.add(fmt.Sprintf("%s %x %x", e.op, e.block, e.basis.surroundings(e.block)), e)
	case e.proposal != nil:
		for _, character := range e.removed {
			x.replacements.add(character, e)
		}
	}
}

func (x *editIndex) addTextEdit(b id, e *edit) {
	x.textEdits[b] = append(x.textEdits[b], e)
	e.document.unsettle(b)
}

// collisions finds the edits that share a key with another.
type collisions[K comparable] struct {
	first map[K]*edit
	edits []*edit // in the order of their requests
}

func (c *collisions[K]) add(key K, e *edit) {
	if c.first == nil {
		c.first = map[K]*edit{}
	}
	other := cmp.Or(c.first[key], e)
	c.first[key] = other
	if other != e {
		c.insert(other)
		c.insert(e)
	}
}

func (c *collisions[K]) insert(e *edit) {
	at, listed := slices.BinarySearchFunc(c.edits, e, func(a, b *edit) int { return a.number - b.number })
	if !listed {
		c.edits = slices.Insert(c.edits, at, e)
	}
}

// openEdits returns the edits that are neither accepted nor denied. Only their meaning can still change.
func (d *document) openEdits() []*edit {
	d.open = slices.DeleteFunc(d.open, func(e *edit) bool {
		if e.acceptedAt > 0 && e.into != (id{}) {
			d.kinship.certain.join(e.block, e.into)
		}
		return e.denied || e.acceptedAt > 0
	})
	return d.open
}
