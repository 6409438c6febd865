package submission

import (
	"bytes"
	"runtime"
	"sync"
	"sync/atomic"
)

const (
	movePiece = 256 << 10 // what a core takes at a time
	moveGrain = 1 << 20   // the least that is worth waking a core
	maxMovers = 8         // more do not add to the memory's bandwidth
)

// Move is a copy in the host's memory.
type Move struct{ To, From []byte }

// MoveAll makes the copies, on several cores if they are large. One core alone is slower than the bus to a GPU.
func MoveAll(moves []Move) {
	var pieces []Move
	total := 0
	for _, m := range moves {
		total += len(m.From)
		for at := 0; at < len(m.From); at += movePiece {
			pieces = append(pieces, Move{m.To[at:], m.From[at:min(at+movePiece, len(m.From))]})
		}
	}
	Share(len(pieces), total, func(i int) { copy(pieces[i].To, pieces[i].From) })
}

// Share calls work for each of some pieces, which together go over the given bytes of memory. The caller starts at once, and
// other cores take pieces as they wake up. It does not wait for a core that comes too late for any.
func Share(pieces, bytes int, work func(piece int)) {
	var next atomic.Int64
	var unfinished sync.WaitGroup
	unfinished.Add(pieces)
	take := func() {
		for i := next.Add(1) - 1; i < int64(pieces); i = next.Add(1) - 1 {
			work(int(i))
			unfinished.Done()
		}
	}
	for range min(bytes/moveGrain, runtime.GOMAXPROCS(0), maxMovers) - 1 {
		go take()
	}
	take()
	unfinished.Wait()
}

// clone copies a result to new memory. One core need not clear that memory first, but several share its page faults.
func clone(result []byte) []byte {
	if len(result) < 2*moveGrain || runtime.GOMAXPROCS(0) < 4 {
		return bytes.Clone(result)
	}
	output := make([]byte, len(result))
	MoveAll([]Move{{output, result}})
	return output
}
