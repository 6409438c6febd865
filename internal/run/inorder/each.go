package inorder

import (
	"runtime"
	"sync"
)

// Each calls f for 0..n-1, at most jobs at a time, or one for each core if jobs is 0. f stores its result at its index.
func Each(n, jobs int, f func(i int)) {
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	var wait sync.WaitGroup
	next := make(chan int)
	for range min(jobs, n) {
		wait.Go(func() {
			for i := range next {
				f(i)
			}
		})
	}
	for i := range n {
		next <- i
	}
	close(next)
	wait.Wait()
}
