package sim

import (
	"slices"
)

const (
	maxInsertionSort  = 12  // longest list sorted by insertion
	maxComparisonSort = 128 // longest list sorted by comparison; longer ones use radix sort
)

// sortRun sorts run by key. All its times must be within 2^32 ns of base.
func (q *queue) sortRun() {
	if len(q.run) <= maxInsertionSort {
		insertionSort(q.run)
		return
	}
	q.keys = q.keys[:0]
	for i := range q.run {
		q.keys = append(q.keys, uint64(q.run[i].at-q.base)<<32|uint64(i))
	}
	q.sortKeys()
	for i := 0; i < len(q.run); { // entries with equal times are now adjacent, but not yet ordered
		end := i + 1
		for end < len(q.run) && q.run[end].at == q.run[i].at {
			end++
		}
		if end-i <= maxInsertionSort {
			insertionSort(q.run[i:end])
		} else {
			slices.SortFunc(q.run[i:end], func(a, b entry) int { return a.compare(&b) })
		}
		i = end
	}
}

// sortTies sorts a run whose entries all have the same time, by sender and counter. A sender's entries are mostly
// pushed in counter order, so sorting by sender and position leaves little for the final insertion sort.
func (q *queue) sortTies() {
	if len(q.run) > maxInsertionSort {
		q.keys = q.keys[:0]
		for i := range q.run {
			q.keys = append(q.keys, uint64(q.run[i].src)<<32|uint64(i))
		}
		q.sortKeys()
	}
	insertionSort(q.run)
}

// sortKeys sorts keys and permutes run to match. The lower 32 bits of a key are an index into run.
func (q *queue) sortKeys() {
	if len(q.keys) <= maxComparisonSort {
		slices.Sort(q.keys)
	} else {
		q.radixSort()
	}
	q.sorted = slices.Grow(q.sorted[:0], len(q.run))[:len(q.run)]
	for i, k := range q.keys {
		q.sorted[i] = q.run[uint32(k)]
	}
	q.run, q.sorted = q.sorted, q.run
}

// radixSort stably sorts keys by their upper 32 bits.
func (q *queue) radixSort() {
	differ := uint64(0) // the bits in which any two keys differ
	for _, k := range q.keys {
		differ |= k ^ q.keys[0]
	}
	q.spare = slices.Grow(q.spare[:0], len(q.keys))[:len(q.keys)]
	for shift := 32; shift < 64; shift += digitBits {
		if differ>>shift%(1<<digitBits) == 0 {
			continue
		}
		var count [1 << digitBits]uint32
		for _, k := range q.keys {
			count[k>>shift%(1<<digitBits)]++
		}
		sum := uint32(0)
		for i, n := range count {
			count[i] = sum
			sum += n
		}
		for _, k := range q.keys {
			p := &count[k>>shift%(1<<digitBits)]
			q.spare[*p] = k
			*p++
		}
		q.keys, q.spare = q.spare, q.keys
	}
}

func insertionSort(list []entry) {
	for i := 1; i < len(list); i++ {
		if !list[i].before(&list[i-1]) {
			continue
		}
		e, j := list[i], i
		for ; j > 0 && e.before(&list[j-1]); j-- {
			list[j] = list[j-1]
		}
		list[j] = e
	}
}

func (q *queue) pushHeap(e *entry) {
	q.heap = append(q.heap, *e)
	i := len(q.heap) - 1
	for i > 0 {
		parent := (i - 1) / 2
		if !e.before(&q.heap[parent]) {
			break
		}
		q.heap[i] = q.heap[parent]
		i = parent
	}
	q.heap[i] = *e
}

func (q *queue) popHeap(e *entry) {
	*e = q.heap[0]
	last := q.heap[len(q.heap)-1]
	q.heap = q.heap[:len(q.heap)-1]
	n := len(q.heap)
	if n == 0 {
		return
	}
	i := 0
	for {
		child := 2*i + 1
		if child >= n {
			break
		}
		if child+1 < n && q.heap[child+1].before(&q.heap[child]) {
			child++
		}
		if !q.heap[child].before(&last) {
			break
		}
		q.heap[i] = q.heap[child]
		i = child
	}
	q.heap[i] = last
}
