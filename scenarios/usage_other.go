//go:build !unix

package scenarios

import (
	"runtime"
	"time"
)

// cpuTime returns 0: this system does not report it.
func cpuTime() time.Duration { return 0 }

// peakMemory returns the bytes that the Go runtime has obtained from the system.
func peakMemory() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.Sys
}
