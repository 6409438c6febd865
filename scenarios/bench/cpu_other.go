//go:build !unix

package bench

import "time"

// cpuTime returns the wall clock, because this system does not report CPU time.
func cpuTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
