// Package inorder makes independent runs in parallel and returns their results in order, so that what a command prints does not
// depend on its --jobs.
package inorder

import (
	"fmt"
	"iter"
	"runtime/debug"
	"sync"
)

// Map yields what do returns for each item, in the order of the items, with up to jobs calls under way. With fewer than two
// jobs, each call is made only when the loop asks for its result.
//
// If the loop ends early, no further call begins, and those under way are waited for. A panic of do continues in the loop's
// goroutine, where the command can report it.
func Map[Item, Result any](items []Item, jobs int, do func(Item) (Result, error)) iter.Seq2[Result, error] {
	return func(yield func(Result, error) bool) {
		if jobs < 2 {
			for _, item := range items {
				if !yield(do(item)) {
					return
				}
			}
			return
		}
		calls := make([]call[Result], len(items))
		waiting := make(chan int, len(items))
		for i := range items {
			calls[i].done = make(chan struct{})
			waiting <- i
		}
		close(waiting)
		var workers sync.WaitGroup
		for range min(jobs, len(items)) {
			workers.Go(func() {
				for i := range waiting {
					calls[i].make(func() (Result, error) { return do(items[i]) })
				}
			})
		}
		defer func() {
			for range waiting { // so that no worker takes another
			}
			workers.Wait()
		}()
		for i := range calls {
			if !yield(calls[i].wait()) {
				return
			}
		}
	}
}

// call is one call in another goroutine. Its other fields may be read once done is closed.
type call[Result any] struct {
	done     chan struct{}
	result   Result
	err      error
	panicked string // the value and the stack
}

func (c *call[Result]) make(do func() (Result, error)) {
	defer close(c.done)
	defer func() {
		if x := recover(); x != nil {
			c.panicked = fmt.Sprintf("%v\n%s", x, debug.Stack())
		}
	}()
	c.result, c.err = do()
}

func (c *call[Result]) wait() (Result, error) {
	<-c.done
	if c.panicked != "" {
		panic(c.panicked)
	}
	return c.result, c.err
}
