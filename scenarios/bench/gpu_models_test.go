package bench

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

func needModels(t *testing.T) {
	if why := models.RuledOut(); why != "" {
		t.Skip(why)
	}
}

// A test binary starts no GPU worker, and so is a machine without a driver.
func TestWithoutAGPUAModelIsTimedOnTheCPU(t *testing.T) {
	needModels(t)
	table, err := GPU(GPUOptions{Kernels: []string{gpu.TextEmbed}, Devices: []string{device.WebGPU}, Sizes: []int{1}, Least: time.Nanosecond})
	if err != nil {
		t.Fatal(err)
	}
	text := table.String()
	if len(table.Rows) != 2 || table.Rows[0].Device != "onnx" || table.Rows[1].Device != "onnx-1core" || slices.ContainsFunc(table.Rows, GPURow.differs) {
		t.Fatalf("want equal outputs on all cores and on one:\n%s", text)
	}
	if all, one := table.Rows[0], table.Rows[1]; all.VsOneCore != one.Median/all.Median || all.Rate != 1/all.Median {
		t.Errorf("the rate or the ratio is wrong: %+v", table.Rows)
	}
	if strings.Count(text, "onnx-webgpu") != 1 || !strings.Contains(text, "onnx-webgpu is not timed") {
		t.Errorf("want one line about the provider:\n%s", text)
	}
	for line := range strings.Lines(text) {
		if utf8.RuneCountInString(line) > 101 {
			t.Errorf("wider than 100 columns: %s", line)
		}
	}
}

func TestAnAbsentModelIsNeitherFetchedNorSkippedUnsaid(t *testing.T) {
	needModels(t)
	folder := t.TempDir()
	t.Setenv(modelstore.FolderVariable, folder)
	t.Setenv("HF_HUB_OFFLINE", "1")
	_, err := GPU(GPUOptions{Kernels: []string{gpu.MatMul, gpu.TextGenerate}})
	if err == nil || !strings.Contains(err.Error(), "run lgos-sim models fetch text.generate") {
		t.Errorf("a model that is named: %v", err)
	}
	var b gpuBench
	chosen, err := b.chooseModels()
	text := strings.Join(strings.Fields(b.table.String()), " ")
	if err != nil || len(chosen) > 0 || !strings.Contains(text, "has not downloaded their models: "+strings.Join(gpu.ModelJobs(), ", ")) {
		t.Errorf("chose %q (error: %v):\n%s", chosen, err, text)
	}
	if files, _ := os.ReadDir(folder); len(files) > 0 {
		t.Errorf("the folder of models has %v", files)
	}
}

func TestModelJobsAreValid(t *testing.T) {
	for _, name := range gpu.ModelJobs() {
		jobs, err := modelJobs(name, modelSizes(ProfileSizes(), false))
		if err != nil || len(jobs) == 0 {
			t.Fatalf("%s has %d jobs (error: %v)", name, len(jobs), err)
		}
		var last uint64
		for _, job := range jobs {
			work, err := gpu.TextWork(name, job.input)
			if err != nil || work <= last {
				t.Errorf("%s of size %d has the work %d, after %d (error: %v)", name, job.size, work, last, err)
			}
			last = work
		}
	}
}

func TestProfilesHoldTheModelsTimes(t *testing.T) {
	row := func(kernel, device string, seconds float64) GPURow {
		return GPURow{Kernel: kernel, Device: device, Work: 100, Median: seconds, Equal: device != Provider, Close: device == Provider}
	}
	table := GPUTable{Rows: []GPURow{
		row(gpu.BFS, device.CPU, 1), row(gpu.BFS, device.WebGPU, 2), row(gpu.BFS, Browser, 3),
		row(gpu.TextEmbed, "onnx", 4), row(gpu.TextEmbed, "onnx-1core", 5), row(gpu.TextEmbed, Provider, 6),
		row(gpu.TextGenerate, "onnx", 7), row(gpu.TextGenerate, "onnx-1core", 8), // the provider failed its check
	}}
	for kind, want := range map[string]string{
		device.CPU:    "bfs.u32 1s false; text.embed 4s false; text.generate 7s false; ",
		device.WebGPU: "bfs.u32 2s false; text.embed 6s false; text.generate 7s true; ",
		Browser:       "bfs.u32 3s false; ",
	} {
		file, err := table.Profile(kind)
		if err != nil {
			t.Fatal(err)
		}
		p, err := deviceprofile.Parse(kind, file)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, x := range p.Points {
			got += fmt.Sprintf("%s %v %t; ", x.Kernel, x.Time, x.Fallback)
		}
		if got != want || p.Inexact {
			t.Errorf("%s: want an exact profile with the times and fallbacks %q:\n%s", kind, want, file)
		}
	}
}
