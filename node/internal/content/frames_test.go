package content

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// busyHost has an uplink that takes small frames, but no chunk.
type busyHost struct {
	Host
	sent []frameKind
}

func (h *busyHost) Now() time.Duration          { return time.Second }
func (h *busyHost) After(time.Duration, func()) {}

func (h *busyHost) SendDirect(_ step.Addr, _ *journal.Log, _ string, _ step.Channel, body []byte) bool {
	if len(body) >= ChunkSize {
		return false
	}
	h.sent = append(h.sent, frameKind(body[0]))
	return true
}

// A requester gives up on a holder that it does not hear. The answer to its ping must wait behind the chunk, or the chunk would
// seem lost.
func TestPingBehindAQueuedChunkGetsASignOfLife(t *testing.T) {
	const waiter, other = step.Addr(1), step.Addr(2)
	host, id := &busyHost{}, op.ID{1}
	s := New(Config{Host: host})
	s.send(waiter, nil, frame(hereIs, id, uint16(1), make([]byte, ChunkSize)))
	s.onWant(waiter, nil, id, pingBlock)
	s.onWant(other, nil, id, pingBlock)
	if want := []frameKind{stillQueued, lacking}; !slices.Equal(host.sent, want) {
		t.Errorf("sent the frames %v, want %v", host.sent, want)
	}
}
