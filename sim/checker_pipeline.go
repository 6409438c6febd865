package sim

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

const (
	batchEvents = 1024 // events that are handed over at once
	maxBatches  = 128  // how far the engine may be ahead of the checkers
)

// checkerPipeline lets the checkers observe events on a goroutine of their own, while the sequential engine runs ahead.
// They see the same events in the same order. The engine waits for them before a sample and at the end, so they read the
// same state too.
type checkerPipeline struct {
	feed    checkerFeed
	filled  chan *eventLog
	emptied chan *eventLog // closed when the goroutine ends
	spare   []*eventLog
	pending int    // batches that have not come back
	panic   string // of a checker, with its stack; set before emptied is closed
}

// startPipeline makes observe copy events into batches, and returns a function that ends the goroutine.
func (w *World) startPipeline() (stop func()) {
	p := &checkerPipeline{
		feed:   checkerFeed{observers: w.observers, watchdog: w.watchdog},
		filled: make(chan *eventLog, maxBatches), emptied: make(chan *eventLog, maxBatches),
	}
	w.pipeline, w.log = p, &eventLog{}
	go p.run()
	return func() {
		close(p.filled)
		for range p.emptied { // after a panic of the engine, no checker may still be running
		}
	}
}

func (p *checkerPipeline) run() {
	defer close(p.emptied)
	defer func() {
		if r := recover(); r != nil {
			p.panic = fmt.Sprintf("%v\n%s", r, debug.Stack())
		}
	}()
	for batch := range p.filled {
		p.feed.logs = append(p.feed.logs, batch)
		p.feed.deliver()
		p.emptied <- batch
	}
}

// submit hands a batch to the checkers, and returns an empty one.
func (p *checkerPipeline) submit(batch *eventLog) *eventLog {
	p.filled <- batch
	for p.pending++; p.pending == maxBatches || len(p.emptied) > 0; {
		p.takeBack()
	}
	n := len(p.spare) - 1
	if n < 0 {
		return &eventLog{}
	}
	batch, p.spare = p.spare[n], p.spare[:n]
	return batch
}

// takeBack waits for the checkers to finish a batch. A panic or runtime.Goexit of theirs continues in the caller.
func (p *checkerPipeline) takeBack() {
	batch, ok := <-p.emptied
	switch {
	case ok:
		p.pending--
		p.spare = append(p.spare, batch)
	case p.panic != "":
		panic(p.panic)
	default:
		runtime.Goexit()
	}
}

// awaitCheckers returns when the checkers of the sequential engine have observed every event so far.
func (w *World) awaitCheckers() {
	w.deliverBatch()
	p := w.pipeline
	if p == nil {
		return
	}
	if len(w.log.list) > 0 {
		w.log = p.submit(w.log)
	}
	for p.pending > 0 {
		p.takeBack()
	}
}
