package search

import (
	"syscall"
	"time"
)

// threadTime returns the calling thread's CPU time, which excludes other runs and other processes.
func threadTime() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_THREAD, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
