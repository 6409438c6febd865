package bench

import (
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
)

// TestMain lets the test binary be its own GPU worker.
func TestMain(m *testing.M) {
	if !slices.Equal(os.Args[1:], []string{"gpu-worker"}) {
		os.Exit(m.Run())
	}
	err := device.ServeWorker(os.Stdin, os.Stdout)
	if err != nil {
		os.Exit(1)
	}
}

// BenchmarkProfileError makes a profile of a device, and then times inputs that had no part in it: those of the tasks
// workload, at sizes between the profile's. It reports by what factor the profile is off.
func BenchmarkProfileError(b *testing.B) {
	for _, kind := range []string{device.CPU, device.WebGPU} {
		b.Run(kind, func(b *testing.B) {
			d, err := device.NewCPU(), error(nil)
			if kind == device.WebGPU {
				d, err = device.OpenWebGPU(device.Options{Worker: []string{os.Args[0], "gpu-worker"}})
			}
			if err != nil {
				b.Fatal(err)
			}
			defer d.Close()
			var factors []float64
			for b.Loop() {
				for _, k := range gpu.All() {
					if d.Has(k.Name) {
						factors = append(factors, profileErrors(b, d, k)...)
					}
				}
			}
			slices.Sort(factors)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(len(factors)), "jobs")
			b.ReportMetric(factors[len(factors)/2], "median-factor")
			b.ReportMetric(factors[len(factors)*9/10], "p90-factor")
			b.ReportMetric(factors[len(factors)-1], "worst-factor")
		})
	}
}

func profileErrors(b *testing.B, d device.Device, k gpu.Kernel) (factors []float64) {
	kind := d.Info().Kind
	measure := func(jobs []gpuJob) GPUTable {
		bench := gpuBench{GPUOptions: GPUOptions{Devices: []string{kind}, Least: 30 * time.Millisecond}, devices: []device.Device{d}}
		for _, job := range jobs {
			err := bench.run(k, job)
			if err != nil {
				b.Fatal(err)
			}
		}
		return bench.table
	}
	file, err := measure(sizedJobs(k, ProfileSizes())).Profile(kind)
	if err != nil {
		b.Fatal(err)
	}
	profile, err := deviceprofile.Parse(kind, file)
	if err != nil {
		b.Fatal(err)
	}
	var others []gpuJob
	r := rand.New(rand.NewPCG(4, 8))
	for _, size := range []int{20, 200, 1500, 12_000, 100_000, 700_000} {
		others = append(others, gpuJob{size: size, input: k.Random(r, size)})
	}
	for _, row := range measure(others).Rows {
		predicted, _ := profile.Time(k.Name, row.Work)
		factors = append(factors, max(predicted.Seconds()/row.Median, row.Median/predicted.Seconds()))
	}
	return factors
}
