package scenarios

import (
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// storedBytes iterates over what a store holds at the time of iteration: each operation's encoding, and every text and
// value decoded from it.
func storedBytes(s *op.Store) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, o := range s.Operations() {
			parts := [][]byte{o.Bytes, o.Body, o.Args, []byte(o.Kind)}
			for _, m := range o.Mutations {
				parts = append(parts, m.Value, []byte(m.Type), []byte(m.Prop), []byte(m.Key))
				for _, e := range m.Edits {
					parts = append(parts, []byte(e.Text))
				}
			}
			for _, b := range parts {
				if !yield(b) {
					return
				}
			}
		}
	}
}
