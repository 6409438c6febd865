package node

import (
	"encoding/binary"
	"testing"
	"time"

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

// TestDelayedClockFrames checks that a time far behind is taken only from a prompt answer.
func TestDelayedClockFrames(t *testing.T) {
	n := new(Node)
	n.now.Wall = 2 * time.Hour
	asked := func(ago time.Duration) []byte {
		return binary.BigEndian.AppendUint64(nil, uint64((n.now.Wall - ago).Milliseconds()))
	}
	for _, c := range []struct {
		name     string
		offset   time.Duration
		question []byte
		want     bool
	}{
		{"a close time", -time.Second, nil, false},
		{"a later time", time.Hour, nil, false},
		{"an earlier time", -time.Hour, nil, true},
		{"a late answer", -time.Hour, asked(time.Hour), true},
		{"a prompt answer", -time.Hour, asked(time.Second), false},
	} {
		if got := n.mayBeStale(c.offset, c.question); got != c.want {
			t.Errorf("%s: want stale to be %t, got %t", c.name, c.want, got)
		}
	}
}
