package ci

import (
	"context"
	"sync"
	"time"
)

// Shares of the wall-clock budget.
const (
	reserved       = 0.3 // reserved for shrinking and explaining; until there is a finding, the search may use half of it
	runDivisor     = 4   // a run may take this fraction (1/n) of the remaining search time, but at least minRunTime
	findingDivisor = 2   // a finding may take this fraction (1/n) of the remaining reserve
)

// minRunTime is how long any run may take while search time remains, since a machine may be slow.
const minRunTime = 30 * time.Second

// budget divides wall-clock time between searching and investigating findings. A zero budget is unlimited, so that the
// result depends only on the commit.
type budget struct {
	total time.Duration
	now   func() time.Time
	began time.Time

	shortestShare time.Duration // of a run: minRunTime, except in tests

	noFindings bool // nothing will be investigated, so nothing is reserved

	mu           sync.Mutex
	found        bool
	used         time.Duration // on findings
	findingBegan time.Time     // when the current investigation began; zero if there is none
	held         time.Duration // the sweep's share, which nothing else may use; 0 once the sweep has begun
	later        time.Duration // what the directed search must leave to other phases, beside that
	sweepUntil   time.Time     // the end of that share; zero until the sweep has begun
}

func newBudget(whole time.Duration) *budget {
	return &budget{total: whole, now: time.Now, began: time.Now(), shortestShare: minRunTime}
}

func (b *budget) reserve() time.Duration {
	if b.noFindings {
		return 0
	}
	return time.Duration(reserved * float64(b.total))
}

// searchLeft returns the remaining search time. Time spent on findings comes out of the reserve instead. Until
// the sweep begins, its share is not included.
func (b *budget) searchLeft() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.sweepUntil.IsZero() {
		return b.unspent() - b.held - b.later
	}
	return max(b.unspent(), b.sweepUntil.Sub(b.now()))
}

// holdForSweep raises the sweep's share to a fraction (1/n) of the remaining search time.
func (b *budget) holdForSweep(divisor time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.held = max(b.held, b.unspent()/divisor)
}

// startSweep gives the sweep its whole share, even if a finding has since shortened the search or a run was slow to stop.
func (b *budget) startSweep() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sweepUntil = b.now().Add(b.held)
	b.held = 0
}

// limitToDirectedShare ends the search time early, until release is called. The directed search gets half of what is left, and a fifth
// of the budget if that is more, but none of the sweep's share.
func (b *budget) limitToDirectedShare() (release func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	share := max(b.unspent()/2, b.total/5)
	b.later = max(0, b.unspent()-b.held-share)
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.later = 0
	}
}

// unspent returns the remaining search time of all phases. The caller holds the lock.
func (b *budget) unspent() time.Duration {
	keep := b.reserve()
	if !b.found {
		keep /= 2
	}
	used := b.used
	if !b.findingBegan.IsZero() {
		used += b.now().Sub(b.findingBegan)
	}
	return b.total - keep + min(used, keep) - b.now().Sub(b.began)
}

// over reports whether the search time is used up.
func (b *budget) over() bool { return b.total > 0 && b.searchLeft() <= 0 }

// runLimit returns how long the next run may take; 0 is unlimited.
func (b *budget) runLimit() time.Duration {
	if b.total == 0 {
		return 0
	}
	return max(b.searchLeft()/runDivisor, b.shortestShare)
}

// failedRunLimit returns how long a run may take once a checker has failed in it; 0 is unlimited.
func (b *budget) failedRunLimit() time.Duration { return min(b.total, minRunTime/3) }

// startFinding begins an investigation and returns how long it may take: 0 is unlimited, and a negative share is no
// time at all. The search clock pauses until done is called.
func (b *budget) startFinding() (share time.Duration, done func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.found, b.findingBegan = true, b.now()
	if b.total > 0 {
		left := min(b.reserve()-b.used, b.total-b.held-b.now().Sub(b.began))
		if share = left / findingDivisor; share < time.Second {
			share = -1
		}
	}
	return share, func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.used += b.now().Sub(b.findingBegan)
		b.findingBegan = time.Time{}
	}
}

// investigating reports whether a finding is being investigated.
func (b *budget) investigating() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.findingBegan.IsZero()
}

// within limits a context to a share, unless that is 0.
func within(ctx context.Context, share time.Duration) (context.Context, context.CancelFunc) {
	if share == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, share)
}

func stopWith(ctx context.Context, why string) func() string {
	return func() string {
		if ctx.Err() != nil {
			return why
		}
		return ""
	}
}
