package engine

import (
	"fmt"
	"math"
	"runtime"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/models"
)

// tensorTolerance bounds how far a generator's or Whisper's tensors may be from the CPU's, as a share of a tensor's greatest
// magnitude. Comparing their texts would not do: a few tokens can survive wrong logits, and rounding can decide a near tie.
const tensorTolerance = 1e-3

// openChecked loads a job's model on a GPU's runtime, and compares a small job with the CPU. WebGPU allows coarse functions
// such as exp, and drivers have bugs.
func openChecked(job string, files map[string][]byte, onGPU models.Runtime) (func(input []byte) ([]byte, error), error) {
	if gpu.Embeds(job) {
		run, err := models.OpenBatched(job, files, onGPU)
		if err != nil {
			return nil, err
		}
		return run, checkEmbeddings(job, files, run)
	}
	t := &twins{gpu: onGPU, cpu: &models.Provider{Threads: runtime.GOMAXPROCS(0)}}
	defer t.dropCPU()
	run, err := models.Open(job, files, t.open)
	if err != nil {
		return nil, err
	}
	_, err = run(probe(job))
	return run, err
}

// probe returns the job of the check. It has texts that need padding, or a second token that reads the first from the cache.
func probe(job string) []byte {
	const text = "Could someone review my pull request before Friday? It only changes"
	switch {
	case gpu.Embeds(job):
		return gpu.EncodeMessages("Lunch?", text, "The build is broken again.")
	case slices.Contains(gpu.SpeechJobs(), job):
		tone := make([]float32, gpu.MinSpeechSamples)
		for i := range tone {
			tone[i] = float32(math.Sin(float64(i)/8)) / 2
		}
		return gpu.EncodeSpeech(tone)
	}
	return gpu.EncodePrompt(2, text)
}

func checkEmbeddings(job string, files map[string][]byte, run func(input []byte) ([]byte, error)) error {
	got, err := run(probe(job))
	if err != nil {
		return err
	}
	cpu, err := openCPU(job, files, 1)
	if err != nil {
		return err
	}
	defer cpu.Close()
	want, err := cpu.Do(probe(job))
	if err != nil {
		return err
	}
	if off := EmbeddingDifference(got, want); !(off <= gpu.EmbeddingTolerance) {
		return fmt.Errorf("an embedding is %.2g off the CPU's, and %g is allowed", off, gpu.EmbeddingTolerance)
	}
	return nil
}

// EmbeddingDifference returns the greatest difference in one component between two outputs of an embedding job.
func EmbeddingDifference(a, b []byte) float64 {
	return greatestDifference(slices.Concat(gpu.DecodeEmbeddings(a)...), slices.Concat(gpu.DecodeEmbeddings(b)...))
}

// greatestDifference is infinite for vectors of unequal length, and NaN if one holds a NaN.
func greatestDifference(a, b []float32) (greatest float64) {
	if len(a) != len(b) {
		return math.Inf(1)
	}
	for i := range a {
		greatest = max(greatest, math.Abs(float64(a[i])-float64(b[i])))
	}
	return greatest
}

// twins is a runtime whose sessions run on the GPU. Until dropCPU, they also run on the CPU, and fail if the outputs differ.
type twins struct {
	gpu models.Runtime
	cpu *models.Provider
}

func (t *twins) dropCPU() {
	t.cpu.Close()
	t.cpu = nil
}

func (t *twins) open(file []byte, inputNames, outputNames []string) (models.Session, error) {
	onGPU, err := t.gpu(file, inputNames, outputNames)
	if err != nil {
		return nil, err
	}
	onCPU, err := t.cpu.Open(file, inputNames, outputNames)
	if err != nil {
		return nil, err
	}
	return func(inputs ...models.Tensor) ([]models.Tensor, error) {
		got, err := onGPU(inputs...)
		if err != nil || t.cpu == nil {
			return got, err
		}
		want, err := onCPU(inputs...)
		if err != nil {
			return nil, err
		}
		return got, compareTensors(got, want)
	}, nil
}

func compareTensors(got, want []models.Tensor) error {
	for i, w := range want {
		magnitude := float64(max(slices.Max(w.Floats), -slices.Min(w.Floats)))
		off := greatestDifference(got[i].Floats, w.Floats)
		if !(off <= tensorTolerance*magnitude) {
			return fmt.Errorf("an output is %.2g off the CPU's, and %.2g is allowed", off, tensorTolerance*magnitude)
		}
	}
	return nil
}
