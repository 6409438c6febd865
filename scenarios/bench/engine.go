package bench

import (
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// EngineOptions configures Engine. The zero value runs all floods on the sequential engine.
type EngineOptions struct {
	Hosts     []int         // default: 1,000, 10,000 and 100,000
	Workloads []string      // default: all floods, but not WholeNodes
	Workers   []int         // each adds a row for the parallel engine after every sequential row
	MinCPU    time.Duration // a row repeats its flood until it has used this much; 0 means 2 s
	Seed      uint64
	Peers     []Row     // other simulators' rows, from sim/bench
	Progress  func(Row) // called after each row
}

// Row is one measurement. Its JSON format matches that of sim/bench.
type Row struct {
	Tool       string  `json:"tool"`
	Workload   string  `json:"workload"`
	Hosts      int     `json:"hosts"`
	Broadcasts int     `json:"broadcasts"`
	Deliveries int64   `json:"deliveries"`
	CPUSeconds float64 `json:"cpu_s"`
	Wall       float64 `json:"wall_s"`
	Allocs     float64 `json:"allocs_per_delivery"`
	PeakBytes  int64   `json:"peak_bytes"`
	Reached    float64 `json:"reached"`          // share of hosts that a broadcast reached
	Digest     string  `json:"digest,omitempty"` // of the first flood
	Target     float64 `json:"target,omitempty"` // goal, in deliveries per CPU-second
}

// Rate returns deliveries per CPU-second.
func (r Row) Rate() float64 {
	if r.CPUSeconds == 0 {
		return 0
	}
	return float64(r.Deliveries) / r.CPUSeconds
}

// Table is one run of the benchmark.
type Table struct {
	Go    string `json:"go"`
	Arch  string `json:"arch"`
	Cores int    `json:"cores"`
	Rows  []Row  `json:"rows"`
}

// The Tool of our rows. That of the parallel engine ends in the number of threads.
const (
	ours         = "lgos-sim"
	parallelTool = "--workers "
)

// target returns the sequential engine's goal, in deliveries per CPU-second.
func target(workload string, hosts int) float64 {
	return map[string]map[int]float64{
		"jitter": {1000: 8e6, 10_000: 5e6, 100_000: 2e6},
		"ties":   {1000: 4e6, 10_000: 3e6, 100_000: 1.5e6},
		"queues": {1000: 4e6, 10_000: 2e6, 100_000: 1.2e6},
	}[workload][hosts]
}

// Engine measures the simulator's throughput.
func Engine(o EngineOptions) (Table, error) {
	if len(o.Hosts) == 0 {
		o.Hosts = []int{1000, 10_000, 100_000}
	}
	if len(o.Workloads) == 0 {
		o.Workloads = Workloads()
	}
	if o.MinCPU == 0 {
		o.MinCPU = 2 * time.Second
	}
	t := Table{Go: runtime.Version(), Arch: runtime.GOOS + "/" + runtime.GOARCH, Cores: runtime.NumCPU()}
	for _, hosts := range o.Hosts {
		for _, workload := range o.Workloads {
			sequential := len(t.Rows)
			for _, workers := range append([]int{0}, o.Workers...) {
				r, err := o.row(hosts, workload, workers)
				if err != nil {
					return t, err
				}
				t.Rows = append(t.Rows, r)
				if want := t.Rows[sequential].Digest; r.Digest != want {
					return t, fmt.Errorf("bench: %s at %d hosts: digest %s with %d workers, %s with none", workload, hosts, r.Digest, workers, want)
				}
				if o.Progress != nil {
					o.Progress(r)
				}
			}
		}
	}
	t.Rows = append(t.Rows, o.Peers...)
	return t, nil
}

// perFlood is the approximate number of deliveries in one flood, enough to make start-up costs negligible.
const perFlood = 6_000_000

func (o EngineOptions) row(hosts int, workload string, workers int) (Row, error) {
	row := Row{Tool: ours, Workload: workload, Hosts: hosts, Target: target(workload, hosts), Reached: 1}
	if workers > 0 {
		row.Tool, row.Target = fmt.Sprint(parallelTool, workers), 0
	}
	debug.FreeOSMemory() // here and below: earlier garbage must not count towards this row's peak
	resetPeak()
	if workload == WholeNodes {
		return o.wholeNodes(row, workers)
	}
	var cpu time.Duration
	for cpu < o.MinCPU {
		debug.FreeOSMemory()
		f := Flood{Hosts: hosts, Broadcasts: max(8, perFlood/(hosts*(degree-1))), Gap: 300 * time.Millisecond, Workload: workload, Workers: workers, Seed: o.Seed + uint64(row.Broadcasts)}
		w, reach, err := f.World()
		if err != nil {
			return row, err
		}
		var begun struct {
			cpu    time.Duration
			wall   time.Time
			allocs uint64
		}
		reach.started = func() {
			runtime.GC() // do not charge the flood for setup garbage
			begun.cpu, begun.wall, begun.allocs = cpuTime(), time.Now(), mallocs()
		}
		result := w.Run()
		used := cpuTime() - begun.cpu
		if result.Outcome != sim.Pass {
			return row, fmt.Errorf("bench: %s at %d hosts: %s: %s%s", workload, hosts, result.Outcome, result.Why, result.Verdicts[0].Why)
		}
		cpu += used
		row.Wall += time.Since(begun.wall).Seconds()
		row.Allocs += float64(mallocs() - begun.allocs)
		row.Deliveries += reach.Deliveries
		row.Broadcasts += f.Broadcasts
		if row.Digest == "" {
			row.Digest = fmt.Sprintf("%x", result.Digest[:8])
		}
	}
	row.CPUSeconds, row.Allocs, row.PeakBytes = cpu.Seconds(), row.Allocs/float64(row.Deliveries), peakMemory()
	return row, nil
}

// WholeNodes is the workload that uses real nodes instead of stubs: one run of the churn scenario with 1,000 operations
// and all checkers.
const WholeNodes = "nodes"

func (o EngineOptions) wholeNodes(row Row, workers int) (Row, error) {
	s, _ := scenarios.Find("churn")
	cpu, wall, allocs := cpuTime(), time.Now(), mallocs()
	run, err := scenarios.Run(s, scenarios.Settings{Seed: o.Seed, Nodes: row.Hosts, Workers: workers, Set: map[string]string{"operations": "1000"}})
	if err != nil {
		return row, err
	}
	if ok, why := scenarios.Expected(run); !ok {
		return row, fmt.Errorf("bench: %s at %d nodes: %s", s.Name, row.Hosts, why)
	}
	row.CPUSeconds, row.Wall, row.PeakBytes = (cpuTime() - cpu).Seconds(), time.Since(wall).Seconds(), peakMemory()
	row.Deliveries, row.Digest = int64(run.Result.Deliveries), run.Record.Digest[:16]
	row.Allocs = float64(mallocs()-allocs) / float64(row.Deliveries)
	return row, nil
}

func mallocs() uint64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.Mallocs
}

// runtimeMemory returns the bytes that the Go runtime holds from the system.
func runtimeMemory() int64 {
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.Sys - m.HeapReleased)
}

// ReadRows reads the rows of sim/bench.
func ReadRows(r io.Reader) ([]Row, error) {
	var t Table
	d := json.NewDecoder(io.LimitReader(r, 1<<20))
	if err := d.Decode(&t); err != nil {
		return nil, fmt.Errorf("bench: the peers' rows: %w", err)
	}
	for i, r := range t.Rows {
		if r.Tool == "" || r.Hosts <= 0 || r.CPUSeconds <= 0 || r.Deliveries <= 0 {
			return nil, fmt.Errorf("bench: the peers' rows: row %d says %+v", i+1, r)
		}
	}
	return t.Rows, nil
}

// String formats the table in at most 100 columns. "times" is our engine's rate divided by the row's, for the same
// hosts and workload. "wall ns" is wall time per delivery, which shows the gain from workers.
func (t Table) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%-15s %-7s %7s %10s %8s %9s %8s %8s %6s %7s\n", "engine", "load", "hosts", "M/CPU-s", "target", "ns each", "allocs", "peak MB", "times", "wall ns")
	for _, r := range t.Rows {
		goal, times := "", ""
		if r.Target > 0 {
			goal = fmt.Sprintf("%.1f", r.Target/1e6)
		}
		if i := slices.IndexFunc(t.Rows, func(o Row) bool { return o.Tool == ours && o.Hosts == r.Hosts && o.Workload == r.Workload }); i >= 0 && r.Tool != ours {
			times = fmt.Sprintf("%.1fx", t.Rows[i].Rate()/r.Rate())
		}
		fmt.Fprintf(&b, "%-15s %-7s %7d %10.3f %8s %9.1f %8.4f %8.0f %6s %7.0f\n", r.Tool, r.Workload, r.Hosts, r.Rate()/1e6, goal, 1e9/r.Rate(), r.Allocs,
			float64(r.PeakBytes)/1e6, times, 1e9*r.Wall/float64(r.Deliveries))
	}
	fmt.Fprintf(&b, "floods: 64 B over %d links/host of %v, %v%% lost; CPU of all cores; %s, %s, %d cores\n", degree, latency, 100*lossShare, t.Go, t.Arch, t.Cores)
	return b.String()
}

// JSON returns the table in its file format.
func (t Table) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(t, "", "  ")
	return append(b, '\n'), err
}
