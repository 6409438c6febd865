//go:build !wasm

package live

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestErasedTextLeavesTheRunningBeacon(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	ann := user("ann").join(t, s.URL, s.MemberToken)
	const secret = "the password is swordfish"
	isStored := func() bool {
		file, err := os.ReadFile(filepath.Join(s.options.Data, beaconStore))
		check(t, err)
		return bytes.Contains(file, []byte(secret))
	}
	text := strings.Repeat(secret, 640) // more pages than later commits happen to reuse
	content := `{"type":"doc","content":[{"type":"paragraph","content":[{"type":"text","text":"` + text + `"}]}]}`
	document := op.ElementOf(write(t, ann, "create_document", native.Fields{"title": "Keys", "content": content}), 0)
	eventually(t, "the beacon's file has the text", isStored)
	write(t, ann, "delete_document", native.Fields{"document": document[:]})
	check(t, ann.WriteFinal(contextOf(t), "erase_text", native.Fields{"element": document[:]}))
	eventually(t, "the text has left the beacon's file", func() bool { return !isStored() })
}
