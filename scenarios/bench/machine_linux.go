package bench

import (
	"bytes"
	"fmt"
	"os"
	"strings"
)

// describeMachine returns the CPU model, the memory in bytes and the OS kernel version. Unknown values are zero.
func describeMachine() (cpu string, memory uint64, kernel string) {
	if b, err := os.ReadFile("/proc/cpuinfo"); err == nil {
		for line := range bytes.Lines(b) {
			if name, value, ok := strings.Cut(string(line), ":"); ok && strings.TrimSpace(name) == "model name" {
				cpu = strings.TrimSpace(value)
				break
			}
		}
	}
	if b, err := os.ReadFile("/proc/meminfo"); err == nil {
		if n, _ := fmt.Sscanf(string(b), "MemTotal: %d kB", &memory); n == 1 {
			memory <<= 10
		}
	}
	b, _ := os.ReadFile("/proc/sys/kernel/osrelease")
	kernel, _, _ = strings.Cut(strings.TrimSpace(string(b)), "-") // drop the distribution's suffix
	return cpu, memory, kernel
}

// loadAverage returns the one-minute load average.
func loadAverage() (load float64) {
	b, _ := os.ReadFile("/proc/loadavg")
	_, _ = fmt.Sscan(string(b), &load) // 0 if unknown
	return load
}
