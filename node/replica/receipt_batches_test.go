package replica

import (
	"bytes"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestStalledWritesShareFrames checks that a neighbour that gives no receipts is still asked for every write in each period,
// in as few frames as hold them.
func TestStalledWritesShareFrames(t *testing.T) {
	h := newHost(1, op.NewStore(1<<20), 1)
	for i := range limits.ReceiptsPerPush + 1 {
		h.Saved(h.log.ID, h.write(), uint64(i), 0, &h.out)
	}
	for period := range stalledAttempts + 10 {
		h.carry()
		h.overlay.Drained(&step.Drained{Conn: 1})
		h.Retry(time.Duration(period+1)*time.Second, &h.out)
	}
	var frames [][]byte
	for _, e := range h.out.List {
		if s, isSend := e.(*step.Send); isSend {
			frames = append(frames, s.Bytes)
		}
	}
	if len(frames) != 2 {
		t.Errorf("%d frames for %d writes, want 2", len(frames), len(h.waiting))
	}
	sent := bytes.Join(frames, nil)
	for i, p := range h.waiting {
		if n := bytes.Count(sent, p.entry.Op.Bytes); n != 1 {
			t.Errorf("write %d was sent %d times in the last period, want once", i, n)
		}
	}
}
