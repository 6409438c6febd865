package replica

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A neighbour whose disk is full or stalled can give no receipt for hours. It must still be asked for every write in each
// round, because it may decline only some. So the requests for stalled writes share frames, and so do those of a backlog.

// maxBatchBytes bounds the operations in one frame. A batch takes the link's credit only when it is sent, so it is small.
const maxBatchBytes = 16 << 10

// requestBatch holds the unsent receipt requests for one space on one link.
type requestBatch struct {
	link  *overlay.Link
	space op.SpaceID
	ops   [][]byte
	bytes int
}

// isBatched reports whether the requests for a write share frames with others.
func (p *pendingWrite) isBatched() bool {
	return (p.isHeld || p.attempts >= stalledAttempts) && len(p.entry.Op.Bytes) <= maxBatchBytes
}

// addToBatches queues a write's request for each target. The caller must call flushBatches in the same step.
func (r *Replica) addToBatches(p *pendingWrite, now time.Duration, out *step.Effects) {
	for _, l := range r.targets {
		encoded := r.requestFor(p, l)
		b := r.batchFor(l, p.space)
		most := maxBatchBytes
		if p.isHeld {
			most = min(most, l.Upload().FrameBytes(now))
		}
		isFull := len(b.ops) == limits.ReceiptsPerPush || b.bytes+len(encoded) > most
		// The receiver handles the ids of a frame first. They must not overtake older writes, since it may owe only so many receipts.
		wouldOvertake := isID(encoded) && len(b.ops) > 0 && !isID(b.ops[len(b.ops)-1])
		if isFull && len(b.ops) > 0 || wouldOvertake {
			r.sendBatch(b, out)
		}
		b.ops = append(b.ops, encoded)
		b.bytes += len(encoded)
	}
}

func (r *Replica) batchFor(l *overlay.Link, space op.SpaceID) *requestBatch {
	for _, b := range r.batches {
		if b.link == l && b.space == space {
			return b
		}
	}
	b := &requestBatch{link: l, space: space}
	r.batches = append(r.batches, b)
	return b
}

func (r *Replica) sendBatch(b *requestBatch, out *step.Effects) {
	r.overlay.Send(b.link, step.Reliable, &wire.Push{Space: b.space, Receipt: true, Ops: b.ops}, out)
	b.ops = b.ops[:0]
	b.bytes = 0
}

// flushBatches sends all queued requests.
func (r *Replica) flushBatches(out *step.Effects) {
	for _, b := range r.batches {
		r.sendBatch(b, out)
	}
	r.batches = nil
}
