package engine

import (
	"context"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// OpenWebGPU loads a job's model on the WebGPU provider, in a worker process, and checks it against the CPU. The model must
// have been downloaded. ctx ends the worker.
func OpenWebGPU(ctx context.Context, opts Options, job string) (Model, error) {
	w, err := startWorker(ctx, opts, request{Action: openModel, Folder: opts.Folder, Job: job})
	if err != nil {
		return nil, err
	}
	return &gpuModel{job, w}, nil
}

type gpuModel struct {
	job    string
	worker *worker
}

func (m *gpuModel) Do(input []byte) ([]byte, error) {
	if _, err := gpu.TextWork(m.job, input); err != nil {
		return nil, err
	}
	r, err := m.worker.ask(request{Action: runModel, Input: input})
	return r.Output, err
}

func (m *gpuModel) Close() { m.worker.stop() }

// Product is one job of matmul.f32 as the WebGPU provider's operator MatMul, for comparison with the kernel.
type Product struct {
	worker *worker
	spent  time.Duration
}

// OpenProduct gives a job to a worker process, which decodes it, makes the session, and runs it once to compile the shaders.
func OpenProduct(ctx context.Context, opts Options, input []byte) (*Product, error) {
	w, err := startWorker(ctx, opts, request{Action: openProduct, Input: input})
	if err != nil {
		return nil, err
	}
	return &Product{worker: w}, nil
}

// Run computes the product, from both operands in the worker's memory to the result there.
func (p *Product) Run() error {
	r, err := p.worker.ask(request{Action: runProduct})
	p.spent += r.Took
	return err
}

// Spent returns the time of all calls of Run, as the worker measured it. It leaves out the way between the processes.
func (p *Product) Spent() time.Duration { return p.spent }

// Output returns the last result, in the layout of the kernel's.
func (p *Product) Output() ([]byte, error) {
	r, err := p.worker.ask(request{Action: readProduct})
	return r.Output, err
}

// Close ends the worker.
func (p *Product) Close() { p.worker.stop() }
