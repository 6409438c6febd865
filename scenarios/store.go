package scenarios

import (
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// stored goes through what a store holds when it is asked: of each operation its bytes, and every text and value that stands beside them.
func stored(s *op.Store) iter.Seq[[]byte] {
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
