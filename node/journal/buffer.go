package journal

import (
	"container/heap"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of the causal buffer, per space and per sending peer.
const (
	MaxWaiting      = limits.WaitingOps
	MaxWaitingBytes = limits.WaitingBytes
	maxShares       = limits.WaitingShares // all peers together may use this multiple of the limits
	maxMissing      = 256                  // ids that one call of Missing returns
	deepGap         = 2                    // depth from which a gap is too long to fetch parent by parent
	largeParent     = 16 << 10             // bytes of a parent that takes several round trips itself, so a gap behind it is too long as well
	missingOpBytes  = 128                  // memory charged per missing parent, on top of the waiting operation
)

// buffer is the causal buffer of one space: it holds operations until their parents arrive. n operations in any order
// cost O(n log n). Each peer's operations are charged to its own share, so that no peer can fill another's. A full
// share evicts the operation with the greatest clock, which is the furthest from admission, and requests it again
// later.
type buffer struct {
	waiting   map[op.ID]*waiter
	wanted    map[op.ID]*missingOp
	shares    []*share // ascending by peer
	bytes     int
	stored    int // how many of waiting are from the disk
	limits    *limits.Lowered
	nextShare int
	deep      []step.Addr // peers with a gap of depth deepGap, or an evicted operation, in the last result of missing
	steps     int         // work counter, for tests
}

// waiter is a buffered operation, some of whose parents are not admitted.
type waiter struct {
	op        *op.Operation
	share     *share
	missing   int  // number of parents not admitted
	bytes     int  // charged to the share
	heapIndex int  // index in the share's heap
	removed   bool // admitted, refused or evicted
	stored    bool // read from the disk, and not charged to the share
	isExcused bool // it was missing when it arrived, or see Log.Excuse
}

func (w *waiter) unwantedBytes() int {
	if w.isExcused {
		return 0
	}
	return w.bytes
}

// missingOp is a parent that is not admitted, or an evicted operation.
type missingOp struct {
	id         op.ID
	share      *share
	waiters    []*waiter // may still include removed waiters
	live       int       // number of waiters not removed
	depth      int       // length of the run of missing parents that led to this one
	evicted    bool      // requested even if nothing waits for it
	queued     bool      // in the share's queue: neither admitted nor buffered
	prev, next *missingOp
}

// share is one peer's part of the buffer.
type share struct {
	peer    step.Addr
	heap    byClock
	bytes   int
	evicted int
	queue   missingOp // sentinel of the ring of operations to request, least recently requested first

	unwantedBytes int // the part of bytes that is not excused
}

func newBuffer(lowered *limits.Lowered) buffer {
	return buffer{waiting: map[op.ID]*waiter{}, wanted: map[op.ID]*missingOp{}, limits: lowered}
}

func (b *buffer) maxWaiting() int { return b.limits.Of(limits.WaitingOpsLimit) }

// UnwantedBytes returns the size of the operations from a peer that wait for their parents, unless they were missing or excused.
func (l *Log) UnwantedBytes(peer step.Addr) int {
	i, ok := l.buffer.findShare(peer)
	if !ok {
		return 0
	}
	return l.buffer.shares[i].unwantedBytes
}

// Excuse takes a waiting operation out of UnwantedBytes. It still counts towards the limits of the buffer.
func (l *Log) Excuse(id op.ID) {
	if w := l.buffer.waiting[id]; w != nil && !w.stored {
		w.share.unwantedBytes -= w.unwantedBytes()
		w.isExcused = true
	}
}

func (b *buffer) findShare(peer step.Addr) (index int, ok bool) {
	return slices.BinarySearchFunc(b.shares, peer, func(s *share, p step.Addr) int { return int(int64(s.peer) - int64(p)) })
}

func (b *buffer) share(peer step.Addr) *share {
	i, ok := b.findShare(peer)
	if !ok {
		s := &share{peer: peer}
		s.queue.prev, s.queue.next = &s.queue, &s.queue
		b.shares = slices.Insert(b.shares, i, s)
	}
	return b.shares[i]
}

// add buffers an operation with missing parents. It calls onEvict for each evicted operation, which may include o.
func (b *buffer) add(o *op.Operation, missing []op.ID, peer step.Addr, onEvict func(*waiter)) {
	w := b.await(o, missing, peer)
	s := w.share
	heap.Push(&s.heap, w)
	s.bytes += w.bytes
	s.unwantedBytes += w.unwantedBytes()
	b.bytes += w.bytes
	for !b.limits.Allows(limits.WaitingOpsLimit, len(s.heap)) || s.bytes > MaxWaitingBytes {
		b.evict(s.heap[0], onEvict)
	}
	for b.received() > maxShares*b.maxWaiting() || b.bytes > maxShares*MaxWaitingBytes {
		b.evict(slices.MaxFunc(b.shares, func(x, y *share) int { return x.bytes - y.bytes }).heap[0], onEvict)
	}
}

// addStored buffers an operation from the host's own disk. It is never evicted, since no peer may have it. The disk bounds
// their number.
func (b *buffer) addStored(o *op.Operation, missing []op.ID) {
	b.await(o, missing, 0).stored = true
	b.stored++
}

// received returns the number of waiting operations that count towards the limits.
func (b *buffer) received() int { return len(b.waiting) - b.stored }

// await lets an operation wait for its missing parents, and queues those to be requested.
func (b *buffer) await(o *op.Operation, missing []op.ID, peer step.Addr) *waiter {
	s := b.share(peer)
	w := &waiter{op: o, share: s, missing: len(missing), bytes: len(o.Bytes) + missingOpBytes*len(missing)}
	b.waiting[o.ID] = w
	depth := 0
	if n := b.wanted[o.ID]; n != nil { // no need to request it while it is buffered
		depth = n.depth + 1
		if len(o.Bytes) >= largeParent {
			depth = max(depth, deepGap)
		}
		w.isExcused = true
		b.dequeue(n)
		b.setEvicted(n, false)
		b.dropIfUnused(n)
	}
	for _, id := range missing {
		b.steps++
		n := b.wanted[id]
		if n == nil {
			n = &missingOp{id: id, share: s}
			b.wanted[id] = n
		}
		n.depth = max(n.depth, depth)
		if n.live++; len(n.waiters) > 2*n.live+8 {
			n.waiters = slices.DeleteFunc(n.waiters, func(w *waiter) bool { return w.removed })
		}
		n.waiters = append(n.waiters, w)
		if b.waiting[id] == nil {
			b.enqueue(n)
		}
	}
	return w
}

// evict drops a buffered operation and queues it to be requested again.
func (b *buffer) evict(w *waiter, onEvict func(*waiter)) {
	b.drop(w)
	for i := range w.op.Deps {
		b.release(w.op.Deps[i])
	}
	if w.op.Seq > 1 {
		b.release(w.op.Prev)
	}
	n := b.wanted[w.op.ID]
	if n == nil {
		n = &missingOp{id: w.op.ID, share: w.share}
		b.wanted[n.id] = n
	}
	b.setEvicted(n, true)
	b.enqueue(n)
	if s := n.share; s.evicted > b.maxWaiting() {
		for old := s.queue.next; old != &s.queue; old = old.next {
			if old.evicted && old != n {
				b.setEvicted(old, false)
				b.dropIfUnused(old)
				break
			}
		}
	}
	onEvict(w)
}

// drop removes a buffered operation, but does not release its missing parents.
func (b *buffer) drop(w *waiter) {
	w.removed = true
	delete(b.waiting, w.op.ID)
	if w.stored {
		b.stored--
		return
	}
	heap.Remove(&w.share.heap, w.heapIndex)
	w.share.bytes -= w.bytes
	w.share.unwantedBytes -= w.unwantedBytes()
	b.bytes -= w.bytes
}

// release records that one fewer operation waits for a parent.
func (b *buffer) release(id op.ID) {
	b.steps++
	if n := b.wanted[id]; n != nil {
		n.live--
		b.dropIfUnused(n)
	}
}

// dropIfUnused deletes a missingOp that has no waiters and is not an evicted operation.
func (b *buffer) dropIfUnused(n *missingOp) {
	if n.live == 0 && !n.evicted {
		b.dequeue(n)
		delete(b.wanted, n.id)
	}
}

func (b *buffer) setEvicted(n *missingOp, evicted bool) {
	if n.evicted != evicted {
		n.evicted = evicted
		if evicted {
			n.share.evicted++
		} else {
			n.share.evicted--
		}
	}
}

// onAdmitted records that an operation was admitted, and appends the operations that are now ready.
func (b *buffer) onAdmitted(id op.ID, ready []*op.Operation, from []step.Addr) ([]*op.Operation, []step.Addr) {
	n := b.wanted[id]
	if n == nil {
		return ready, from
	}
	b.resolve(n)
	for _, w := range n.waiters {
		b.steps++
		if w.removed {
			continue
		}
		if w.missing--; w.missing == 0 {
			b.drop(w)
			ready, from = append(ready, w.op), append(from, w.share.peer)
		}
	}
	return ready, from
}

// onRefused records that an operation was refused, and appends its waiters, which must be refused too.
func (b *buffer) onRefused(id op.ID, refused []*op.Operation, from []step.Addr) ([]*op.Operation, []step.Addr) {
	n := b.wanted[id]
	if n == nil {
		return refused, from
	}
	b.resolve(n)
	for _, w := range n.waiters {
		b.steps++
		if w.removed {
			continue
		}
		b.drop(w)
		for i := range w.op.Deps {
			b.release(w.op.Deps[i])
		}
		if w.op.Seq > 1 {
			b.release(w.op.Prev)
		}
		refused, from = append(refused, w.op), append(from, w.share.peer)
	}
	return refused, from
}

// resolve deletes a missingOp whose operation was admitted or refused.
func (b *buffer) resolve(n *missingOp) {
	b.dequeue(n)
	b.setEvicted(n, false)
	delete(b.wanted, n.id)
}

// appendMissing appends up to maxMissing ids to request, split evenly among the shares, least recently requested first.
func (b *buffer) appendMissing(ids []op.ID) []op.ID {
	left, activeShares := maxMissing, 0
	b.deep = b.deep[:0]
	for _, s := range b.shares {
		if s.queue.next != &s.queue {
			activeShares++
		}
	}
	for i := range b.shares {
		s := b.shares[(b.nextShare+i)%len(b.shares)]
		last := s.queue.prev // requested ids move behind it
		if last == &s.queue {
			continue
		}
		quota, deep := max(1, left/activeShares), false
		for activeShares--; quota > 0 && left > 0; {
			n := s.queue.next
			ids = append(ids, n.id)
			quota, left = quota-1, left-1
			deep = deep || n.depth >= deepGap || n.evicted
			b.dequeue(n)
			b.enqueue(n)
			if n == last {
				break
			}
		}
		if deep {
			b.deep = append(b.deep, s.peer)
		}
	}
	b.nextShare++
	return ids
}

// missingCount returns the number of operations that are known only by id.
func (b *buffer) missingCount() (n int) {
	for _, s := range b.shares {
		for x := s.queue.next; x != &s.queue; x = x.next {
			n++
		}
	}
	return n
}

func (b *buffer) enqueue(n *missingOp) {
	if !n.queued {
		end := n.share.queue.prev
		n.prev, n.next = end, &n.share.queue
		end.next, n.share.queue.prev = n, n
		n.queued = true
	}
}

func (b *buffer) dequeue(n *missingOp) {
	if n.queued {
		n.prev.next, n.next.prev = n.next, n.prev
		n.prev, n.next, n.queued = nil, nil, false
	}
}

// byClock is a max-heap by clock. Ties are broken by id, so that the order of arrival does not matter.
type byClock []*waiter

func (h byClock) Len() int { return len(h) }
func (h byClock) Less(i, j int) bool {
	if h[i].op.Clock != h[j].op.Clock {
		return h[i].op.Clock > h[j].op.Clock
	}
	return h[i].op.ID.Compare(h[j].op.ID) > 0
}
func (h byClock) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].heapIndex, h[j].heapIndex = i, j
}
func (h *byClock) Push(x any) {
	w := x.(*waiter)
	w.heapIndex = len(*h)
	*h = append(*h, w)
}
func (h *byClock) Pop() any {
	old := *h
	w := old[len(old)-1]
	old[len(old)-1] = nil
	*h = old[:len(old)-1]
	return w
}
