package graph

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// WithText calls use with a property's text, as if the operations that hide accepts were invalidated (see
// crdt.Text.Without). A nil hide accepts none. use must neither change nor keep the text.
func (g *Graph) WithText(e op.Element, prop string, hide func(op.ID) bool, use func(*crdt.Text)) {
	t := g.text(e, prop)
	if hide == nil {
		use(t)
		return
	}
	t.Without(hide, func() { use(t) })
}
