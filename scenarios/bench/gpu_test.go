package bench

import (
	"encoding/json"
	"math"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// smallGPUBench times each kernel's smallest job, also on one core, without WebGPU.
func smallGPUBench(t *testing.T) *gpuBench {
	b := &gpuBench{GPUOptions: GPUOptions{Least: time.Nanosecond}, devices: []device.Device{device.NewCPU()}}
	b.table.Cores = 2
	if os.Getenv("GPU") == "off" {
		b.table.Missing = []string{device.ONNX}
		return b
	}
	d, err := device.OpenONNX(device.Options{})
	if err != nil {
		t.Fatalf("%v\nrun `make setup`, or set GPU=off to do without", err)
	}
	t.Cleanup(func() { d.Close() })
	b.devices = append(b.devices, d)
	return b
}

func TestGPUComparesWithLibraries(t *testing.T) {
	b, procs := smallGPUBench(t), runtime.GOMAXPROCS(0)
	for _, k := range gpu.All() {
		job := randomJob(k, 0)
		job.perCore = k.Name == gpu.MatMul
		if err := b.run(k, job); err != nil {
			t.Fatalf("%s: %v", k.Name, err)
		}
	}
	if got := runtime.GOMAXPROCS(0); got != procs {
		t.Errorf("GOMAXPROCS was %d and is %d", procs, got)
	}
	var vsGonum, vsONNX []string
	for _, r := range b.table.Rows {
		if !r.Equal {
			t.Errorf("%s on %s differs from the reference", r.Kernel, r.Device)
		}
		if r.Device == device.CPU && r.VsGonum > 0 {
			vsGonum = append(vsGonum, r.Kernel)
		}
		if r.Device == device.CPU && r.VsONNX > 0 {
			vsONNX = append(vsONNX, r.Kernel)
		}
	}
	if want := []string{gpu.MatMul, gpu.PageRank, gpu.CosineTopK, gpu.BFS, gpu.Components}; !slices.Equal(vsGonum, want) {
		t.Errorf("compared with gonum: want %v, got %v", want, vsGonum)
	}
	if want := []string{gpu.MatMul, gpu.Classify, gpu.CosineTopK, gpu.MatMulInt8}; b.table.Missing == nil && !slices.Equal(vsONNX, want) {
		t.Errorf("compared with ONNX Runtime: want %v, got %v", want, vsONNX)
	}
	text := b.table.String()
	for _, want := range []string{"GFLOP/s", "GOP/s", "GB/s", "cpu-1core", "gonum-1core", "23×9 by 9×14"} {
		if !strings.Contains(text, want) {
			t.Errorf("the table lacks %q:\n%s", want, text)
		}
	}
	for line := range strings.Lines(text) {
		if utf8.RuneCountInString(line) > 101 {
			t.Errorf("wider than 100 columns: %s", line)
		}
	}
	file, err := b.table.JSON()
	if err != nil {
		t.Fatal(err)
	}
	measures, err := Measures("gpu", file)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range measures {
		if strings.Contains(m.Name, gonumName) {
			t.Errorf("a baseline would hold a library's time: %s", m.Name)
		}
	}
}

// A library's result is checked, so that no ratio compares different computations.
func TestGPURefusesAWrongLibraryResult(t *testing.T) {
	b := smallGPUBench(t)
	for _, l := range b.libraries(false) {
		for name := range l.operations {
			k, _ := gpu.Find(name)
			input := randomJob(k, 0).input
			want, _, _ := k.Reference(input)
			want[7] ^= 0x10 // the top byte of the second word
			if _, err := b.timePeer(&GPURow{Kernel: name}, l, false, input, want); err == nil {
				t.Errorf("%s in %s: a wrong result was accepted", name, l.name)
			}
		}
	}
}

func TestGPURatesAndRatios(t *testing.T) {
	var b gpuBench
	for name, want := range map[string]GPURow{
		gpu.MatMul: {Rate: 4, RateUnit: "GFLOP/s"}, gpu.MatMulInt8: {Rate: 4, RateUnit: "GOP/s"},
		gpu.BFS: {Rate: 2, RateUnit: "GOP/s"}, gpu.PrefixSum: {Rate: 1, RateUnit: "GB/s"},
	} {
		k, _ := gpu.Find(name)
		var rows []GPURow
		b.add(&rows, k, 5e8, GPURow{Work: 1e9, Median: 0.5})
		if got := rows[0]; math.Abs(got.Rate-want.Rate) > 1e-9 || got.RateUnit != want.RateUnit {
			t.Errorf("%s: want %g %s, got %g %s", name, want.Rate, want.RateUnit, got.Rate, got.RateUnit)
		}
	}
	rows := []GPURow{{Device: "cpu", Median: 1}, {Device: "cpu-1core", Median: 2}}
	setRatios(rows, []GPURow{{Device: "gonum", Median: 5}, {Device: "gonum-1core", Median: 16}, {Device: "onnx", Median: 0.5}})
	if got := [4]float64{rows[0].VsGonum, rows[0].VsONNX, rows[1].VsGonum, rows[1].VsONNX}; got != [4]float64{5, 0.5, 8, 0} {
		t.Errorf("ratios: %v", got)
	}
}

func TestGPUTableNamesSoftwareRenderersAndMissingDevices(t *testing.T) {
	var table GPUTable
	released := `{"rows": [{"device": "webgpu", "adapter": "A", "kernel": "k", "size": 3, "median_s": 2, "equal": true}]}`
	if err := json.Unmarshal([]byte(released), &table); err != nil {
		t.Fatal(err)
	}
	for _, want := range []bool{false, true} {
		text := table.String()
		if strings.Contains(text, "software renderer") != want || strings.Contains(text, "onnx: not available") != want {
			t.Errorf("want both notes: %t, got:\n%s", want, text)
		}
		table.Rows[0].Software, table.Missing = true, []string{device.ONNX}
	}
}

// rounding is a GPU whose floating-point results differ from the reference's in the last place.
type rounding struct{ device.Device }

func (rounding) Info() device.Info {
	return device.Info{Kind: device.WebGPU, Adapter: "stand-in", Usable: true, Inexact: gpu.MatMul + ", " + gpu.CosineTopK}
}

func (r rounding) Do(kernel string, input []byte) ([]byte, error) {
	out, err := r.Device.Do(kernel, input)
	if err == nil && (kernel == gpu.MatMul || kernel == gpu.CosineTopK) {
		out[len(out)-4] ^= 1
	}
	return out, err
}

// A GPU that rounds differently is timed on every kernel, but its profile has the CPU's time where a node would use that.
func TestProfileOfAGPUThatRoundsDifferently(t *testing.T) {
	d := rounding{device.NewCPU()}
	b := &gpuBench{GPUOptions: GPUOptions{Least: time.Nanosecond, Devices: []string{device.WebGPU}}, devices: []device.Device{d, device.NewCPU()}}
	for _, name := range []string{gpu.MatMul, gpu.CosineTopK, gpu.PrefixSum} {
		k, _ := gpu.Find(name)
		for _, job := range sizedJobs(k, []int{20_000, 100, 100}) {
			err := b.run(k, job)
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	text := b.table.String()
	if strings.Count(text, " close\n") != 4 || strings.Contains(text, "DIFFER") || len(b.table.Rows) != 12 || len(b.table.Peers) != 0 {
		t.Errorf("want 12 rows, of which 4 are close:\n%s", text)
	}
	file, err := b.table.Profile(device.WebGPU)
	if err != nil {
		t.Fatal(err)
	}
	p, err := deviceprofile.Parse("saved", file)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, x := range p.Points {
		got = append(got, x.Kernel+" "+x.Device)
	}
	want := []string{"cosine.topk cpu", "cosine.topk webgpu", "matmul.f32 cpu", "matmul.f32 cpu", "prefixsum.u32 webgpu", "prefixsum.u32 webgpu"}
	if !slices.Equal(got, want) || !p.Inexact {
		t.Errorf("want an inexact profile with %q:\n%s", want, file)
	}
	const warning = "the CPU gave 3 of the 6 times"
	if !strings.Contains(b.table.ProfileWarning(device.WebGPU), warning) || !strings.Contains(string(file), warning) || strings.Count(string(file), "cpu, fallback: true") != 3 {
		t.Errorf("the CPU's times are not marked:\n%s", file)
	}
	if got := b.table.ProfileWarning(device.CPU); got != "" {
		t.Errorf("the CPU's own profile has the warning %q", got)
	}
	svg, err := b.table.Plot("svg")
	if err != nil || !strings.Contains(string(svg), gpu.CosineTopK) {
		t.Errorf("the plot lacks a kernel (error: %v)", err)
	}
	b.table.Rows[0].Close, b.table.Rows[0].Declined = false, false
	_, err = b.table.Profile(device.WebGPU)
	if err == nil {
		t.Error("a device with a wrong result got a profile")
	}
}

// Every size gives a valid input, up to the largest that the kernel takes.
func TestSizedJobsAreValid(t *testing.T) {
	for _, k := range gpu.All() {
		var work uint64
		for _, job := range sizedJobs(k, []int{1, 2, 3, 777, MaxGPUSize}) {
			var err error
			work, err = k.Work(job.input)
			if err != nil {
				t.Errorf("%s of size %d: %v", k.Name, job.size, err)
			}
		}
		if k.Name == gpu.MatMul && work != 1<<30 {
			t.Errorf("the largest product has %d multiply-adds", work)
		}
	}
}

func TestGPUInABrowser(t *testing.T) {
	if os.Getenv("BROWSER") == "off" || os.Getenv("GPU") == "off" {
		t.Skip("BROWSER=off or GPU=off: nothing is timed in Chromium")
	}
	slow.Skip(t)
	table, err := GPU(GPUOptions{Devices: []string{Browser}, Sizes: []int{500}, Least: time.Nanosecond})
	if err != nil {
		t.Fatal(err)
	}
	rowsOf := map[string]int{}
	for _, r := range table.Rows {
		rowsOf[r.Device]++
		if r.Median <= 0 || !r.Equal && !r.Close || min(r.Phases.Upload, r.Phases.Compute, r.Phases.Readback) <= 0 {
			t.Errorf("%+v", r)
		}
	}
	if a := table.adapter(Browser); a.PeakGFLOPS <= 0 || a.PeakGBPS <= 0 {
		t.Errorf("%+v", a)
	}
	if len(rowsOf) != 2 || rowsOf[Browser] != len(gpu.All()) || rowsOf[Browser+kept] != 3 {
		t.Errorf("want a row for each kernel, and another for each of the three that can keep an operand:\n%s", table)
	}
}
