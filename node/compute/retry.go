package compute

import (
	"slices"
	"time"
)

// maxJobRetries is how often a worker runs a job again, or fetches its model again, after a failure. The device or the
// static host may recover while the requester still waits. A worker cannot tell that from an invalid input.
const maxJobRetries = 4

// retryLater has a task whose job or download has failed run again after a timeout.
func (c *Compute) retryLater(t *task) {
	t.failures++
	if t.failures <= maxJobRetries && !t.closed {
		t.retryAt = 0
		c.retries = append(c.retries, t)
	}
}

// retryJobs queues the failed tasks that are due, and starts the wait of those that have just failed.
func (c *Compute) retryJobs(now time.Duration) {
	c.retries = slices.DeleteFunc(c.retries, func(t *task) bool {
		if t.retryAt == 0 {
			t.retryAt = now + c.cfg.Patience
		}
		if t.closed || t.work != finished { // a close has queued it already
			return true
		}
		if now < t.retryAt {
			return false
		}
		t.work = waiting
		c.queue = append(c.queue, t)
		return true
	})
}
