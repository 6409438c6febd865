package editor

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const maxExpectBytes = 16 << 20

// checkExpected denies an edit whose positions refer to an earlier state of its block.
func (e *blockEdit) checkExpected() error {
	if !e.args.Has("expect") {
		return nil
	}
	leaves, err := e.namedLeaves()
	if err != nil {
		return err
	}
	var runs []byte
	for _, leaf := range leaves {
		runs = append(runs, document.CharactersOf(e.body, leaf)...)
	}
	if !bytes.Equal(e.args.Bytes("expect"), runs) {
		return step.DenyNotFound.Errorf("block no longer has the characters in expect; view the document again")
	}
	return nil
}
