package content

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// busyHost has an uplink that takes small frames, but no chunk.
type busyHost struct {
	Host
	sent []frameKind
}

func (h *busyHost) IsJammed() bool                      { return false }
func (h *busyHost) Now() time.Duration                  { return time.Second }
func (h *busyHost) After(string, time.Duration, func()) {}
func (h *busyHost) Schema() uint64                      { return Schema }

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

// A store that lacks a chunk does not say which. Each such frame proves only that one more request has
// passed, even if the download no longer awaits that one.
func TestLackingAnswersTheOldestRequest(t *testing.T) {
	const holder = step.Addr(1)
	s, id := New(Config{Host: &busyHost{}}), op.ID{1}
	s.open(nil, id).chunks = make([][]byte, 2)
	path := flow.NewPath(&flow.Access{}, holder)
	var requests []flow.Request
	for _, number := range []int{2, 0, 1, 1, 0} {
		requests = append(requests, path.Send(requestKey(id, number), 0, 0))
	}
	for answered := range requests {
		s.OnFrame(holder, path, nil, frame(lacking, id))
		for i, request := range requests {
			if got, want := request.IsCarried(), i > answered; got != want {
				t.Fatalf("after %d answers, IsCarried of request %d is %t, want %t", answered+1, i+1, got, want)
			}
		}
	}
}
