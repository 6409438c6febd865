package bench

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// machineState is what the operating system says of its machine. Unknown values are zero.
type machineState struct {
	cpu    string
	memory uint64 // bytes
	kernel string
	load   float64 // the one-minute load average
}

// describeMachine returns the CPU model, the memory in bytes and the OS kernel version. Without a model, timings can be
// compared only between interleaved rounds.
func describeMachine() (cpu string, memory uint64, kernel string) {
	m := readMachine()
	return m.cpu, m.memory, m.kernel
}

// loadAverage returns the one-minute load average.
func loadAverage() float64 { return readMachine().load }

// busyLoad is the load average for each core from which other work is likely to delay a benchmark's threads.
const busyLoad = 0.75

// BusyWarning returns a warning if a benchmark measures wall time, and its machine was busy when it began. Otherwise it returns "".
func BusyWarning(b results.Baseline) string {
	measuresWallTime := slices.Contains([]string{"engine", "crdt", "gpu"}, b.Benchmark)
	if !measuresWallTime || b.Load <= busyLoad*float64(b.Machine.Cores) {
		return ""
	}
	return fmt.Sprintf("the machine is busy, with a load of %.1f on %s, so wall times may be too long", b.Load, plural.Count(b.Machine.Cores, "core"))
}

func readMachine() machineState {
	switch runtime.GOOS {
	case "linux":
		return linuxMachine(func(name string) string {
			b, _ := os.ReadFile("/proc/" + name) // without the file, its values are unknown
			return string(b)
		})
	case "darwin":
		c := exec.Command("/usr/sbin/sysctl", "machdep.cpu.brand_string", "hw.memsize", "kern.osrelease", "vm.loadavg")
		c.Env = []string{"LC_ALL=C"} // for a decimal point
		b, _ := c.Output()           // if it fails on one name, it still prints the others
		return macMachine(string(b))
	}
	return machineState{}
}

// linuxMachine parses the files of /proc, whose text read returns.
func linuxMachine(read func(name string) string) (m machineState) {
	m.cpu = linuxCPU(read("cpuinfo"))
	_, _ = fmt.Sscan(firstValue(read("meminfo"), "MemTotal"), &m.memory)
	m.memory <<= 10
	m.kernel, _, _ = strings.Cut(strings.TrimSpace(read("sys/kernel/osrelease")), "-") // drop the distribution's suffix
	_, _ = fmt.Sscan(read("loadavg"), &m.load)
	return m
}

// linuxCPU returns the model in /proc/cpuinfo. An ARM core has no model name there, or only that of its architecture, so its
// numbers identify it. A chip may have several kinds of core.
func linuxCPU(cpuinfo string) string {
	var kinds []string
	for core := range strings.SplitSeq(cpuinfo, "\n\n") {
		if part := firstValue(core, "CPU part"); part != "" {
			kinds = append(kinds, fmt.Sprintf("implementer %s part %s", firstValue(core, "CPU implementer"), part))
		}
	}
	if len(kinds) == 0 {
		return firstValue(cpuinfo, "model name")
	}
	slices.Sort(kinds)
	return "ARM " + strings.Join(slices.Compact(kinds), " + ")
}

// macMachine parses the output of sysctl.
func macMachine(sysctl string) (m machineState) {
	m.cpu = firstValue(sysctl, "machdep.cpu.brand_string")
	_, _ = fmt.Sscan(firstValue(sysctl, "hw.memsize"), &m.memory)
	m.kernel = firstValue(sysctl, "kern.osrelease")
	_, _ = fmt.Sscanf(firstValue(sysctl, "vm.loadavg"), "{ %g", &m.load)
	return m
}

// firstValue returns the value in the first line of the form "name: value", or "".
func firstValue(text, name string) string {
	for line := range strings.Lines(text) {
		if key, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(key) == name {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
