package sim

import (
	"math"
	"math/bits"
	"time"
)

// entry is a pending event: a key, a host, a kind and some handles. It contains no pointers, so the garbage collector
// does not scan the queue. It takes 32 bytes, half a cache line.
type entry struct {
	at     int64 // at, src and n form the Key
	src, n uint32
	to     uint32 // destination host; 0 for a global event
	arg    uint32 // depends on kind: a connection, a timer or a client
	ref    uint32 // depends on kind: a payload, an attachment or a generation
	life   uint16 // the destination's boot number mod 2^16; the entry is stale if it differs
	kind   entryKind
	tag    uint8 // depends on kind: for a data packet, the tag of its Byzantine action, or 0
}

func (e *entry) key() Key { return Key{time.Duration(e.at), HostID(e.src), e.n} }

func (e *entry) before(o *entry) bool {
	if e.at != o.at {
		return e.at < o.at
	}
	if e.src != o.src {
		return e.src < o.src
	}
	return e.n < o.n
}

func (e *entry) compare(o *entry) int {
	if e.before(o) {
		return -1
	}
	if o.before(e) {
		return 1
	}
	return 0
}

const (
	digitBits      = 10 // bits of the timestamp that one level of the wheel resolves
	wheelSlots     = 1 << digitBits
	levels         = (63 + digitBits - 1) / digitBits
	chunkSize      = 32 // entries per chunk
	slabChunks     = 64
	maxSortSize    = 1 << 14 // largest bucket that is sorted directly instead of being cascaded
	maxSortLevel   = 2       // highest level that is sorted directly, unless sortTopLevel objects
	cascadeBackoff = 64      // top-level buckets to cascade before trying to sort one directly again
	manyTies       = 2048
)

// queue is a priority queue of entries, ordered by key. It is a hierarchical timing wheel (a radix queue): distant
// events are in wide buckets, which cascade into narrower ones as their time approaches. The next bucket is sorted into
// run. Entries pushed into the period that run covers go to a small heap.
type queue struct {
	base int64 // the wheel's time; an entry's level and slot come from the highest digit in which it differs
	edge int64 // run and heap cover all times before edge
	size int

	run        []entry
	head       int
	heap       []entry // binary min-heap
	heapPopped entry   // the entry most recently popped from heap

	heapPushes  int // entries pushed to heap since a bucket at maxSortLevel was last sorted
	lastSorted  int // size of that bucket
	cascadeLeft int // buckets at maxSortLevel still to be cascaded instead of sorted

	wheel   [levels]level
	ties    level // a large set of entries for the current instant, bucketed by sender
	numTies int   // number of entries in ties
	slabs   []*[slabChunks]chunk
	next    []uint32 // links each chunk to the next in its bucket; chunks are numbered from 1, and 0 ends the list
	free    []uint32

	keys, spare []uint64 // scratch space for sorting
	sorted      []entry
}

type level struct {
	words uint32 // bitmap of the non-zero words of used
	used  [wheelSlots / 64]uint64
	slots [wheelSlots]bucket
}

type bucket struct{ first, last, size uint32 }

type chunk [chunkSize]entry

// push adds an entry, whose time must not precede that of the last entry popped.
func (q *queue) push(e *entry) {
	q.size++
	if e.at < q.edge {
		q.heapPushes++
		q.pushHeap(e)
		return
	}
	q.insert(e)
}

// pushPacket is push for an unreliable packet. The fields are passed in registers and stored in place, because copying
// a struct that was just written field by field stalls the CPU.
func (q *queue) pushPacket(at int64, src, n, to, arg, ref uint32, life uint16, tag uint8) {
	if at < q.edge {
		q.push(&entry{at, src, n, to, arg, ref, life, evPacket, tag})
		return
	}
	q.size++
	e := q.allocAt(at)
	e.at, e.src, e.n, e.to, e.arg, e.ref, e.life, e.kind, e.tag = at, src, n, to, arg, ref, life, evPacket, tag
}

// insert adds an entry to the wheel.
func (q *queue) insert(e *entry) { *q.allocAt(e.at) = *e }

// allocAt allocates an entry in the wheel's bucket for the given time.
func (q *queue) allocAt(at int64) *entry {
	l := uint(bits.Len64(uint64(at^q.base))+digitBits-1) / digitBits
	if l > 0 {
		l--
	}
	return q.allocIn(&q.wheel[l], uint(at>>(l*digitBits))%wheelSlots)
}

// allocIn allocates an entry at the end of a bucket.
func (q *queue) allocIn(lv *level, slot uint) *entry {
	b := &lv.slots[slot]
	at := b.size % chunkSize
	if at == 0 {
		c := q.allocChunk()
		if b.size == 0 {
			lv.used[slot/64] |= 1 << (slot % 64)
			lv.words |= 1 << (slot / 64)
			b.first = c
		} else {
			q.next[b.last] = c
		}
		b.last = c
	}
	b.size++
	c := b.last - 1
	return &q.slabs[c/slabChunks][c%slabChunks][at]
}

// allocChunk returns a chunk, from the free list if possible.
func (q *queue) allocChunk() uint32 {
	if n := len(q.free); n > 0 {
		c := q.free[n-1]
		q.free = q.free[:n-1]
		q.next[c] = 0
		return c
	}
	if len(q.next) == 0 {
		q.next = append(q.next, 0)
	}
	c := uint32(len(q.next))
	q.next = append(q.next, 0)
	if int(c-1)/slabChunks == len(q.slabs) {
		q.slabs = append(q.slabs, new([slabChunks]chunk))
	}
	return c
}

// pop removes and returns the smallest entry, or nil if the queue is empty. The entry is valid until the next pop.
func (q *queue) pop() *entry {
	if q.head == len(q.run) && (len(q.heap) == 0 || q.numTies > 0) && !q.advance(math.MaxInt64) {
		return nil
	}
	q.size--
	if len(q.heap) > 0 && (q.head == len(q.run) || q.heap[0].before(&q.run[q.head])) {
		q.popHeap(&q.heapPopped)
		return &q.heapPopped
	}
	q.head++
	return &q.run[q.head-1]
}

// peek returns the entry that pop would return. It may return nil if that entry is later than limit: advancing the
// wheel further would send every earlier push to the heap.
func (q *queue) peek(limit int64) *entry {
	if q.head == len(q.run) && (len(q.heap) == 0 || q.numTies > 0) && !q.advance(limit) {
		return nil
	}
	if len(q.heap) > 0 && (q.head == len(q.run) || q.heap[0].before(&q.run[q.head])) {
		return &q.heap[0]
	}
	return &q.run[q.head]
}

// soonest returns a lower bound on the time of all entries. A peek up to that time either returns an entry or raises
// the bound.
func (q *queue) soonest() int64 {
	if e := q.peek(-1); e != nil {
		return e.at
	}
	if l, slot, ok := q.first(); ok {
		return q.bucketStart(l, slot)
	}
	return math.MaxInt64
}

// bucketStart returns the earliest time that a bucket covers.
func (q *queue) bucketStart(l, slot uint) int64 {
	return int64(uint64(q.base)>>((l+1)*digitBits)<<((l+1)*digitBits) | uint64(slot)<<(l*digitBits))
}

// advance sorts the next bucket into run. It returns false if there is none, or if it starts after limit.
func (q *queue) advance(limit int64) bool {
	if slot, ok := q.ties.first(); ok { // continue with an instant that had too many entries for one run
		q.collect(q.ties.take(slot))
		q.numTies -= len(q.run)
		q.sortTies()
		return true
	}
	for {
		l, slot, ok := q.first()
		if !ok || q.bucketStart(l, slot) > limit {
			q.edge = max(q.edge, q.base)
			return false
		}
		b := q.wheel[l].take(slot)
		q.base = q.bucketStart(l, slot)
		maxSrc, at, tied := q.singleInstant(b)
		switch {
		case tied && at > limit && l > maxSortLevel:
		case tied && b.size > manyTies:
			q.edge = at + 1
			shift := max(bits.Len32(maxSrc), digitBits) - digitBits
			q.cascade(b, func(e *entry) { *q.allocIn(&q.ties, uint(e.src>>shift)) = *e })
			q.numTies = int(b.size)
			return q.advance(limit)
		case tied:
			q.edge = at + 1
			q.collect(b)
			q.sortTies()
			return true
		case b.size <= maxSortSize && (l < maxSortLevel || l == maxSortLevel && q.sortTopLevel(b.size)):
			q.collect(b)
			q.sortRun()
			q.edge = q.run[len(q.run)-1].at + 1
			return true
		}
		q.cascade(b, q.insert)
	}
}

// sortTopLevel reports whether a bucket at maxSortLevel should be sorted directly. It backs off when the previous such
// bucket caused more heap pushes than it had entries, which happens when latencies are shorter than the bucket is wide.
func (q *queue) sortTopLevel(entries uint32) bool {
	if q.cascadeLeft > 0 {
		q.cascadeLeft--
		return false
	}
	if q.heapPushes > q.lastSorted {
		q.cascadeLeft, q.heapPushes = cascadeBackoff, 0
		return false
	}
	q.heapPushes, q.lastSorted = 0, int(entries)
	return true
}

// cascade passes a bucket's entries to insert in order, and frees its chunks.
func (q *queue) cascade(b bucket, insert func(*entry)) {
	left := b.size
	for c := b.first; c != 0; {
		part := q.chunkEntries(c, &left)
		for i := range part {
			insert(&part[i])
		}
		after := q.next[c] // free the chunk only now, so that the inserts above cannot reuse it
		q.free = append(q.free, c)
		c = after
	}
}

// first returns the earliest non-empty bucket: the first used slot of the lowest non-empty level.
func (q *queue) first() (l, slot uint, ok bool) {
	for l := range q.wheel {
		if slot, ok := q.wheel[l].first(); ok {
			return uint(l), slot, true
		}
	}
	return 0, 0, false
}

func (l *level) first() (slot uint, ok bool) {
	if l.words == 0 {
		return 0, false
	}
	i := uint(bits.TrailingZeros32(l.words))
	return i*64 + uint(bits.TrailingZeros64(l.used[i%uint(len(l.used))])), true
}

// take empties a slot and returns its bucket.
func (l *level) take(slot uint) bucket {
	b := l.slots[slot]
	l.slots[slot] = bucket{}
	if l.used[slot/64] &^= 1 << (slot % 64); l.used[slot/64] == 0 {
		l.words &^= 1 << (slot / 64)
	}
	return b
}

// chunkEntries returns the entries in a chunk, and subtracts them from left, the number remaining in its bucket.
func (q *queue) chunkEntries(c uint32, left *uint32) []entry {
	n := min(*left, chunkSize)
	*left -= n
	return q.slabs[(c-1)/slabChunks][(c-1)%slabChunks][:n]
}

// singleInstant reports whether all entries of a bucket have the same time. If so, it also returns the largest sender
// and that time.
func (q *queue) singleInstant(b bucket) (maxSrc uint32, at int64, tied bool) {
	left := b.size
	at = q.slabs[(b.first-1)/slabChunks][(b.first-1)%slabChunks][0].at
	for c := b.first; c != 0; c = q.next[c] {
		part := q.chunkEntries(c, &left)
		for i := range part {
			if part[i].at != at {
				return 0, 0, false
			}
			maxSrc = max(maxSrc, part[i].src)
		}
	}
	return maxSrc, at, true
}

// collect moves a bucket's entries into run.
func (q *queue) collect(b bucket) {
	q.run, q.head = q.run[:0], 0
	left := b.size
	for c := b.first; c != 0; c = q.next[c] {
		q.run = append(q.run, q.chunkEntries(c, &left)...)
		q.free = append(q.free, c)
	}
}
