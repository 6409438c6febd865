package sim

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// crew does the same tasks round after round, each once a round and in any order. Its workers are the caller and the
// only goroutines that this package starts.
type crew struct {
	mu    sync.Mutex // for the tasks
	tasks []func()
	open  []atomic.Bool // nobody has taken the task in this round
	left  atomic.Int32  // tasks that are not done
	wake  []chan bool
	done  chan bool
	panic atomic.Pointer[string] // of a task, with its stack
}

// spins is how often a worker looks for news before it sleeps: about as long as waking it would take.
const spins = 1 << 14

// newCrew starts the workers, no more than can run at once. Each begins a round at tasks of its own, which its core's
// cache may still hold.
func newCrew(workers int, tasks []func()) *crew {
	c := &crew{tasks: tasks, open: make([]atomic.Bool, len(tasks)), done: make(chan bool, 1)}
	workers = min(workers, runtime.GOMAXPROCS(0))
	for i := 1; i < workers; i++ {
		wake := make(chan bool, 1)
		c.wake = append(c.wake, wake)
		go func() {
			for await(wake) {
				c.work((i+1)*len(tasks)/workers-1, len(tasks)-1) // backwards
			}
		}()
	}
	return c
}

// round returns when every task is done: by all workers if shared, else by the caller. A task's panic is the caller's
// either way, and no other task runs by then.
func (c *crew) round(shared bool) {
	if !shared || len(c.wake) == 0 {
		for _, task := range c.tasks {
			task()
		}
		return
	}
	c.left.Store(int32(len(c.tasks)))
	for i := range c.open {
		c.open[i].Store(true)
	}
	for _, wake := range c.wake {
		select {
		case wake <- true:
		default: // it has slept through the round before
		}
	}
	c.work(0, 1)
	await(c.done)
	if p := c.panic.Load(); p != nil {
		panic(*p)
	}
}

// work goes round the tasks, and does those that nobody has taken.
func (c *crew) work(first, stride int) {
	for n := range c.tasks {
		if i := (first + n*stride) % len(c.tasks); c.open[i].CompareAndSwap(true, false) {
			c.do(c.tasks[i])
			if c.left.Add(-1) == 0 {
				c.done <- true
			}
		}
	}
}

func (c *crew) do(task func()) {
	defer func() {
		if r := recover(); r != nil {
			told := fmt.Sprintf("%v\n%s", r, debug.Stack())
			c.panic.CompareAndSwap(nil, &told)
		}
	}()
	task()
}

// dismiss ends the workers.
func (c *crew) dismiss() {
	for _, wake := range c.wake {
		close(wake)
	}
}

func await(news chan bool) bool {
	for range spins {
		select {
		case b := <-news:
			return b
		default:
		}
	}
	return <-news
}
