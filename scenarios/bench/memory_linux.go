package bench

import (
	"bytes"
	"fmt"
	"os"
	"runtime/debug"
)

// resetPeak releases free memory and resets the peak resident size.
func resetPeak() {
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // if this is not allowed, peaks cover the whole process
}

// peakMemory returns the peak resident size since resetPeak, in bytes, excluding mapped files. How much of the binary
// is resident depends on the page cache, and differs even between two copies of one binary.
func peakMemory() int64 {
	b, err := os.ReadFile("/proc/self/status")
	if err != nil {
		return runtimeMemory()
	}
	var peak, files, tmpfs int64 // kB
	for line := range bytes.Lines(b) {
		_, _ = fmt.Sscanf(string(line), "VmHWM: %d kB", &peak)
		_, _ = fmt.Sscanf(string(line), "RssFile: %d kB", &files)
		_, _ = fmt.Sscanf(string(line), "RssShmem: %d kB", &tmpfs)
	}
	if peak <= files+tmpfs {
		return runtimeMemory()
	}
	return (peak - files - tmpfs) << 10
}
