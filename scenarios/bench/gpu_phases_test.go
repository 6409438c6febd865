package bench

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// fixedPhases is a GPU that computes on the CPU, and reports the same phases for every job.
type fixedPhases struct {
	device.Device
	last []byte
}

func (fixedPhases) Info() device.Info { return device.Info{Kind: device.WebGPU, Adapter: "stand-in"} }

func (fixedPhases) Variant(string, []byte) string { return gpu.Tiled + gpu.Guarded }

// Run returns the first job's output for the same job with its operand kept.
func (f *fixedPhases) Run(job device.Job) (_ []byte, _ device.Phases, err error) {
	if job.Operand == nil {
		f.last, err = f.Do(job.Kernel, job.Input)
	}
	return f.last, device.Phases{Host: 4 * time.Microsecond, Upload: 3 * time.Microsecond, Compute: 2 * time.Microsecond, Readback: time.Microsecond}, err
}

func (fixedPhases) Peaks(time.Duration) (device.Peaks, error) {
	return device.Peaks{Arithmetic: 10e9, Bandwidth: 6e9}, nil
}

func TestGPUPhasesAndTheirRates(t *testing.T) {
	b := &gpuBench{GPUOptions: GPUOptions{Least: time.Nanosecond, Devices: []string{device.WebGPU}}}
	b.addDevice(&fixedPhases{Device: device.NewCPU()})
	for _, name := range []string{gpu.MatMul, gpu.PrefixSum} {
		k, _ := gpu.Find(name)
		err := b.run(k, sizedJobs(k, []int{200})[0])
		if err != nil {
			t.Fatal(err)
		}
	}
	table := b.table
	table.Crossovers = crossovers(table.Rows)

	// A product of 10×10 by 10×10 has 2,000 operations, and 1,212 bytes of input and output.
	row := table.Rows[0]
	p := row.Phases
	got := []float64{1e6 * p.Host, 1e6 * p.Upload, 1e6 * p.Compute, 1e6 * p.Readback, p.Rate, p.OfArithmetic, p.GBPS, p.OfBandwidth}
	want := []float64{4, 3, 2, 1, 1, 0.1, 0.606, 0.101}
	if !slices.EqualFunc(got, want, func(a, b float64) bool { return math.Abs(a-b) < 1e-9 }) {
		t.Errorf("want %v, got %v", want, got)
	}
	if len(table.Rows) != 3 || row.VsCPU <= 0 || table.Rows[1].Device != "webgpu-kept" || table.Rows[2].Phases.OfArithmetic != 0 {
		t.Errorf("rows: %+v", table.Rows)
	}

	text := table.String()
	for _, want := range []string{"kept  tiled-guarded", "10.0%", "beats the CPU", "peaks at 10.0 GFLOP/s", "6.00 GB/s", "webgpu is exact"} {
		if !strings.Contains(text, want) {
			t.Errorf("the table lacks %q:\n%s", want, text)
		}
	}

	file, _ := table.JSON()
	var read GPUTable
	if err := json.Unmarshal(file, &read); err != nil || !reflect.DeepEqual(read, table) {
		t.Errorf("JSON loses something (error: %v):\n%s", err, file)
	}
	file, _ = table.CSV()
	lines, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil || len(lines) != 4 {
		t.Fatalf("want a header and three lines (error: %v):\n%s", err, file)
	}
	for column, want := range map[string]string{"kernel": gpu.MatMul, "size": "200", "compute_s": "2e-06", "peak_gflops": "10", "vs_gonum": "", "equal": "true"} {
		if got := lines[1][slices.Index(lines[0], column)]; got != want {
			t.Errorf("column %s: want %q, got %q", column, want, got)
		}
	}

	table.Rows[0].Equal = false
	text = table.String()
	if !strings.Contains(text, "webgpu is NOT exact") {
		t.Errorf("a row that differs leaves the device exact:\n%s", text)
	}
	if err := table.differences(); !errors.Is(err, ErrMismatch) || !strings.HasSuffix(err.Error(), "matmul.f32 of 200 on webgpu") {
		t.Errorf("want an ErrMismatch that names the row, got %v", err)
	}
	for line := range strings.Lines(text) {
		if utf8.RuneCountInString(line) > 101 {
			t.Errorf("wider than 100 columns: %s", line)
		}
	}
}

func TestGPUCrossover(t *testing.T) {
	for want, ratios := range map[string][]float64{ // at the sizes 10, 20, 30 and 40
		"webgpu beats the CPU from size 30 (a shape), but not at 20":         {0.1, 0.9, 1.1, 4},
		"webgpu beats the CPU from size 40 (a shape), but not at 30":         {0.1, 2, 1, 4},
		"webgpu beats the CPU from size 10 (a shape), the smallest measured": {2, 2, 2, 2},
		"there is no size from which webgpu beats the CPU, up to 40":         {0.1, 0.2, 3, 0.9},
	} {
		var rows []GPURow
		for i, ratio := range ratios {
			rows = append(rows, GPURow{Device: device.CPU, Kernel: gpu.MatMul, Size: 10 * (i + 1)},
				GPURow{Device: device.WebGPU, Kernel: gpu.MatMul, Size: 10 * (i + 1), Shape: "a shape", Variant: gpu.Tiled, VsCPU: ratio})
		}
		if got := crossovers(rows); len(got) != 1 || got[0].String() != want {
			t.Errorf("%v: want %q, got %v", ratios, want, got)
		}
	}
}
