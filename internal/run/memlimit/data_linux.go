package memlimit

import (
	"fmt"
	"math"
	"os"
	"strings"
	"syscall"
)

// dataSegment returns the limit on the process's writable memory, and how much of that it has mapped.
func dataSegment() (limit, used int64, limited bool) {
	var r syscall.Rlimit
	err := syscall.Getrlimit(syscall.RLIMIT_DATA, &r)
	if err != nil || r.Cur == 0 || r.Cur >= math.MaxInt64 {
		return 0, 0, false
	}
	status, _ := os.ReadFile("/proc/self/status") // without it, nothing counts as used
	_, rest, _ := strings.Cut(string(status), "VmData:")
	var kibibytes int64
	_, _ = fmt.Sscan(rest, &kibibytes)
	return int64(r.Cur), kibibytes << 10, true
}
