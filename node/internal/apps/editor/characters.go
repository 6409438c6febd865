package editor

import (
	"bytes"
	"encoding/binary"
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	opPrefixBytes  = 8
	maxExpectBytes = 16 << 20
)

// characterRuns names the characters of a leaf, so that a client can tell equal letters apart. A run is 16 bytes: the
// start of the id of the inserting operation, the offset of its first character there, and its length, both big-endian.
func characterRuns(body *crdt.Text, b *document.Block) []byte {
	var runs []byte
	var next, length uint32
	var inserter op.ID
	for cursor := range cursorsOf(body, b.Runs) {
		id, offset := op.ID(cursor[:len(op.ID{})]), binary.BigEndian.Uint32(cursor[len(op.ID{}):])
		if id == inserter && offset == next {
			runs = runs[:len(runs)-4]
		} else {
			runs, length = binary.BigEndian.AppendUint32(append(runs, id[:opPrefixBytes]...), offset), 0
		}
		inserter, next, length = id, offset+1, length+1
		runs = binary.BigEndian.AppendUint32(runs, length)
	}
	return runs
}

// cursorsOf iterates over the characters in some runs.
func cursorsOf(body *crdt.Text, runs []document.Run) iter.Seq[crdt.Cursor] {
	return func(yield func(crdt.Cursor) bool) {
		for _, r := range runs {
			for i := r.From; i < r.To; i++ {
				if !yield(body.Cursor(uint32(i + 1))) { // a cursor names the character before it
					return
				}
			}
		}
	}
}

// characters returns the characterRuns of each block of a line. A container has those of its leaves.
func (l line) characters(s *kit.Space) map[op.Element][]byte {
	return kit.Memo(s, "characters", l.id, func() map[op.Element][]byte {
		runs := map[op.Element][]byte{}
		l.layout(s).WithTree(s.Graph, func(tree *document.Tree, body *crdt.Text) {
			for _, leaf := range tree.Leaves {
				own := characterRuns(body, leaf)
				for b := leaf; b.Parent != nil; b = b.Parent {
					runs[b.ID] = append(runs[b.ID], own...)
				}
			}
		})
		return runs
	})
}

// checkExpected denies an edit whose positions refer to an earlier state of its block.
func (e *blockEdit) checkExpected() error {
	if !e.args.Has("expect") {
		return nil
	}
	var runs []byte
	for _, leaf := range e.leaves() {
		runs = append(runs, characterRuns(e.body, leaf)...)
	}
	if !bytes.Equal(e.args.Bytes("expect"), runs) {
		return step.DenyNotFound.Errorf("block no longer has the characters in expect; view the document again")
	}
	return nil
}
