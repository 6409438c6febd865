//go:build !wasm

package live

import (
	"bytes"
	"os"
	"path/filepath"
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
	message := op.ElementOf(write(t, ann, "send_message", native.Fields{"channel": createChannel(t, ann), "text": secret}), 0)
	eventually(t, "the beacon's file has the text", isStored)
	write(t, ann, "delete_message", native.Fields{"message": message[:]})
	check(t, ann.WriteFinal(contextOf(t), "erase_text", native.Fields{"element": message[:]}))
	eventually(t, "the text has left the beacon's file", func() bool { return !isStored() })
}
