package node

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// TestMalformedClockFrames checks that a neighbour's bad time is never taken.
func TestMalformedClockFrames(t *testing.T) {
	for _, body := range []string{"", "\x00", "\x02\x00\x00\x00\x00\x00\x00\x00\x01", "\x00\xff\xff\xff\xff\xff\xff\xff\xff", "\x00\x00\x00\x00\x00\x00\x00\x00\x01\x00"} {
		l := &overlay.Link{}
		if new(Node).onClockFrame(l, []byte(body)) || l.KnowsClock {
			t.Errorf("the frame %x was taken", body)
		}
	}
}
