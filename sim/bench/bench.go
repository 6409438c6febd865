// Package bench runs the flood workload of `lgos-sim bench engine` on other simulators and on a naive event loop, for
// comparison. It is a separate module, so that users of lgos-sim do not depend on those simulators. They need
// testing/synctest, so `go test` produces the rows, and `lgos-sim bench engine --peers FILE` adds them to its table.
package bench

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"runtime"
	"syscall"
	"time"
)

// Parameters of the flood. Every host has Degree links. When a host first sees a message of Size bytes, it forwards it
// to all peers except the sender. A packet takes Latency plus up to Jitter, and is lost with probability Loss.
const (
	Degree  = 8
	Size    = 64
	Latency = 50 * time.Millisecond
	Jitter  = 10 * time.Millisecond
	Loss    = 0.01
	Pause   = 500 * time.Millisecond // virtual time between broadcasts
	MinCPU  = 2 * time.Second        // a measurement runs until it has used this much CPU time
)

// Row is one measurement. scenarios/bench reads and writes the same JSON.
type Row struct {
	Tool       string  `json:"tool"`
	Workload   string  `json:"workload"`
	Hosts      int     `json:"hosts"`
	Broadcasts int     `json:"broadcasts"`
	Deliveries int64   `json:"deliveries"`
	CPUSeconds float64 `json:"cpu_s"`
	Wall       float64 `json:"wall_s"`
	Allocs     float64 `json:"allocs_per_delivery"`
	PeakBytes  int64   `json:"peak_bytes"` // sampled size of heap and stacks
	Reached    float64 `json:"reached"`    // fraction of hosts that a broadcast reached
}

// Peers generates a connected graph in which every host has Degree links: the union of Degree/2 random rings.
func Peers(hosts int) [][]int32 {
	r := rand.New(rand.NewPCG(1, uint64(hosts)))
	peers := make([][]int32, hosts)
	for range Degree / 2 {
		order := r.Perm(hosts)
		for i, a := range order {
			b := order[(i+1)%hosts]
			peers[a], peers[b] = append(peers[a], int32(b)), append(peers[b], int32(a))
		}
	}
	return peers
}

// meter measures the time and memory that a row uses.
type meter struct {
	wall    time.Time
	cpu     time.Duration
	mallocs uint64
	peak    uint64
}

func startMeter() *meter {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return &meter{time.Now(), CPU(), m.Mallocs, m.HeapInuse + m.StackInuse}
}

// sample updates the peak memory and returns the cumulative number of allocations.
func (m *meter) sample() uint64 {
	var s runtime.MemStats
	runtime.ReadMemStats(&s)
	m.peak = max(m.peak, s.HeapInuse+s.StackInuse)
	return s.Mallocs
}

// spent reports whether the measurement has used MinCPU.
func (m *meter) spent() bool { return CPU()-m.cpu >= MinCPU }

// fill writes the metrics into r. The caller passes the wall time, because the clock is virtual inside a synctest
// bubble.
func (m *meter) fill(r *Row, wall time.Duration) {
	mallocs := m.sample() - m.mallocs
	r.CPUSeconds, r.Wall, r.PeakBytes = (CPU() - m.cpu).Seconds(), wall.Seconds(), int64(m.peak)
	r.Allocs = float64(mallocs) / float64(max(1, r.Deliveries))
	r.Reached = (1 + float64(r.Reached)/float64(r.Broadcasts)) / float64(r.Hosts)
}

// CPU returns the user and system CPU time that this process has used.
func CPU() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		panic(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// Write saves rows as a JSON file.
func Write(file string, rows []Row) error {
	b, err := json.MarshalIndent(map[string]any{"rows": rows}, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(b, '\n'), 0o644)
}
