// Package engine runs the pretrained models as fast as this machine can, for the commands models and bench gpu: on ONNX
// Runtime's WebGPU provider, or on all cores of the CPU. Simulations do not use it, since a digest must not depend on a GPU.
//
// Each time the provider loads a model, it must pass a check against the CPU on a small job. Embeddings must be within their
// tolerance. Of the other models, each output tensor must be within 0.1 % of its greatest magnitude. The provider has a
// process of its own, so a driver's crash is such a failure, as is a job of over 5 minutes.
//
//   - The generators and Whisper copy their key-value cache to the GPU and back for each token, and may be slower than on
//     the CPU.
//   - The provider refuses Debian 12's lavapipe. The tests run it on Chromium's SwiftShader, on Linux on amd64. The voice of
//     "models speak" runs on one core.
package engine

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// Options says where the models come from, and how a GPU is reached. The zero value suits the lgos-sim command.
type Options struct {
	Folder   string              // replaces $LGOS_MODELS and the cache folder
	Observer modelstore.Observer // of downloads
	Device   device.Options      // for Adapter
	Worker   []string            // a command that calls Serve; by default this executable with the arguments models worker
}

// Model is the loaded model of one of the gpu.ModelJobs. It is not safe for concurrent use.
type Model interface {
	// Do runs the job. A *gpu.InputError is the same on every machine.
	Do(input []byte) ([]byte, error)
	// Close releases the model's memory, threads and process.
	Close()
}

// Adapter describes the adapter that the WebGPU provider is expected to take. The provider does not say which one it has, so
// this asks the library that runs the compute kernels. Both prefer the high-performance adapter.
func Adapter(opts Options) (device.Info, error) {
	adapters, err := device.Adapters(opts.Device)
	if err != nil {
		return device.Info{}, err
	}
	return adapters[0], nil
}

// source returns where a job's model lies, once ONNX Runtime is loaded: a download would otherwise be in vain.
func (o Options) source(job string) (*modelstore.Store, modelstore.Model, error) {
	m, known := modelstore.ForJob(job)
	if !known {
		return nil, m, errors.New("there is no such model")
	}
	store, err := models.Options{Folder: o.Folder, Observer: o.Observer}.Store()
	if err != nil {
		return nil, m, err
	}
	return store, m, models.LoadLibrary()
}

// files returns the verified files of a job's model, and downloads those that are missing.
func (o Options) files(ctx context.Context, job string) (map[string][]byte, error) {
	store, m, err := o.source(job)
	if err != nil {
		return nil, err
	}
	return store.Load(ctx, m)
}

// download is like files, but leaves them on the disk for a worker, which could show no progress.
func (o Options) download(ctx context.Context, job string) error {
	store, m, err := o.source(job)
	if err != nil {
		return err
	}
	err = store.Check(m)
	if errors.Is(err, fs.ErrNotExist) {
		return store.Fetch(ctx, m)
	}
	return err
}

// cpuModel is a Model in this process.
type cpuModel struct {
	job      string
	provider *models.Provider
	run      func(input []byte) ([]byte, error)
}

// OpenCPU loads a job's model for that many cores of the CPU. Its embeddings have the bits of a simulation's. ctx ends a download.
func OpenCPU(ctx context.Context, opts Options, job string, cores int) (Model, error) {
	files, err := opts.files(ctx, job)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", job, err)
	}
	return openCPU(job, files, cores)
}

func openCPU(job string, files map[string][]byte, cores int) (Model, error) {
	provider := &models.Provider{Threads: cores}
	if gpu.Embeds(job) { // each core takes whole texts, which needs no waiting after each operator
		provider.Threads = 1
	}
	run, err := models.OpenParallel(job, files, provider.Open, cores)
	if err != nil {
		provider.Close()
		return nil, fmt.Errorf("%s: %w", job, err)
	}
	return &cpuModel{job, provider, run}, nil
}

func (m *cpuModel) Do(input []byte) ([]byte, error) {
	if _, err := gpu.TextWork(m.job, input); err != nil {
		return nil, err
	}
	out, err := m.run(input)
	if err != nil {
		return nil, fmt.Errorf("%s: ONNX Runtime: %w", m.job, err)
	}
	return out, nil
}

func (m *cpuModel) Close() { m.provider.Close() }
