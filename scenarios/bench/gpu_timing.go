package bench

import (
	"runtime"
	"slices"
	"time"
)

// slowRun is the time above which a job is run only once, since a warm-up no longer matters.
const slowRun = time.Second

// time runs a job once to warm up, then at least three times and for at least the given time. If single is set, it limits
// Go to one core and reads the process's CPU time, to which other processes add nothing. Otherwise it reads the
// given clock, or wall time if that is nil.
func (r *GPURow) time(least time.Duration, single bool, clock func() time.Duration, job func() error) error {
	if clock == nil {
		clock = wallClock()
	}
	runtime.GC() // so that this row does not pay for the garbage of the one before
	if single {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
		r.Device, clock = r.Device+oneCore, cpuTime
	}
	var took []time.Duration
	warmUps, err := repeatJob(least, func() (time.Duration, error) {
		start := clock()
		err := job()
		took = append(took, clock()-start)
		return took[len(took)-1], err
	})
	if err != nil {
		return err
	}
	took = took[warmUps:]
	r.Runs, r.Median, r.Least = len(took), medianSeconds(took), slices.Min(took).Seconds()
	r.Spread = spreadOf(took)
	return nil
}

// repeatJob calls once to warm up, then at least three times and for at least the given time. A slow first call is the only
// one, and is no warm-up.
func repeatJob(least time.Duration, once func() (time.Duration, error)) (warmUps int, err error) {
	first, err := once()
	if first >= slowRun {
		return 0, err
	}
	for start, runs := time.Now(), 0; err == nil && (runs < 3 || time.Since(start) < least && runs < 1000); runs++ {
		_, err = once()
	}
	return 1, err
}

func wallClock() func() time.Duration {
	begun := time.Now()
	return func() time.Duration { return time.Since(begun) }
}

func spreadOf(took []time.Duration) Spread {
	sorted := slices.Sorted(slices.Values(took))
	return Spread{sorted[percentileIndex(len(sorted), 10)].Seconds(), sorted[percentileIndex(len(sorted), 90)].Seconds()}
}

func medianSeconds(took []time.Duration) float64 {
	return slices.Sorted(slices.Values(took))[len(took)/2].Seconds()
}
