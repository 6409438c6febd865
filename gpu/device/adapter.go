package device

import (
	"cmp"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device/internal/vector"
	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// Adapter is a WebGPU adapter, native or in a browser, that has not been self-tested. NewGPU makes a Device of it.
type Adapter interface {
	// Info describes the adapter. Software decides which variants are tried.
	Info() Info
	// Run validates and runs a job. The phases may be zero unless the job is timed.
	Run(job Job) (output []byte, phases Phases, err error)
	// Close releases the adapter.
	Close() error
}

// Phases says where the time of a job goes.
type Phases = submission.Phases

// Job is what an Adapter runs.
type Job struct {
	Kernel  string // or one of the probes of GPU.Peaks
	Variant string // empty means gpu.Direct
	Input   []byte
	Operand *Operand // if it is set, Input ends where the operand would begin
	Timed   bool     // measure the phases, even if that makes the job slower

	isTest  bool     // see submission.Job.Scrub
	kernels *gpu.Set // of the GPU that runs it
}

// Operand is the last array of many inputs of a kernel, such as the weights of a matrix product. A GPU uploads it with the first
// job that has it, and then keeps it, within submission.MaxKept for all operands. It uploads it again if it had to drop it.
type Operand struct {
	id     submission.OperandID
	kernel string
	data   []byte
}

var lastOperand atomic.Uint64

// NewOperand validates an operand of a kernel. It shares the memory of data, which must not change afterwards.
func NewOperand(kernel string, data []byte) (*Operand, error) {
	k, ok := gpu.FindLarge(kernel)
	switch {
	case !ok:
		return nil, unknownKernel(kernel)
	case k.ParseWith == nil:
		return nil, &gpu.InputError{Kernel: kernel, What: "it has no operand"}
	case len(data) == 0 || len(data) > gpu.MaxBuffer:
		return nil, &gpu.InputError{Kernel: kernel, What: fmt.Sprintf("the operand has %d bytes; it must have 1 to %d", len(data), gpu.MaxBuffer)}
	}
	if err := validator.check(kernel, gpu.Input{Operand: data}); err != nil {
		return nil, err
	}
	return &Operand{submission.OperandID(lastOperand.Add(1)), kernel, data}, nil
}

// validator checks the inputs of adapters.
var validator = cpu{ops: vector.Best()}

// lower validates a job, and returns it as a program.
func (j Job) lower() (submission.Job, error) {
	if p, ok := findProbe(j.Kernel); ok {
		program, err := p.lower(j.Input)
		return submission.Job{Program: program, Timed: j.Timed}, err
	}
	k, ok := j.kernels.FindLarge(j.Kernel)
	if !ok {
		return submission.Job{}, unknownKernel(j.Kernel)
	}
	v, ok := k.Variant(cmp.Or(j.Variant, gpu.Direct))
	if !ok {
		return submission.Job{}, fmt.Errorf("%s has no variant %q", j.Kernel, j.Variant)
	}
	in, err := j.validate(k)
	if err != nil {
		return submission.Job{}, err
	}
	lowered := submission.Job{Program: v.Lower(in), Work: in.Work, Timed: j.Timed, Scrub: j.isTest}
	if j.Operand != nil {
		lowered.Operand = j.Operand.id
	}
	return lowered, nil
}

func (j Job) validate(k gpu.Kernel) (gpu.Input, error) {
	if j.Operand == nil {
		in, err := k.Parse(j.Input)
		if err != nil {
			return in, err
		}
		if k.IsCustom && k.Check != nil {
			return in, k.Check(in)
		}
		return in, validator.check(k.Name, in)
	}
	if j.Operand.kernel != k.Name {
		return gpu.Input{}, &gpu.InputError{Kernel: k.Name, What: "the operand is one of " + j.Operand.kernel}
	}
	in, err := k.ParseWith(j.Input, j.Operand.data)
	if err != nil {
		return in, err
	}
	return in, validator.check(k.Name, gpu.Input{Fields: in.Fields, Arrays: in.Arrays}) // NewOperand has checked the rest
}

// Executor is a WebGPU device that carries out submissions: the worker process, or a browser.
type Executor interface {
	submission.Executor
	Info() Info
	Close() error
}

// NewAdapter returns the adapter that runs jobs on an executor.
func NewAdapter(e Executor) Adapter { return &queued{e, submission.NewQueue(e)} }

type queued struct {
	Executor
	queue *submission.Queue
}

func (q *queued) Run(job Job) ([]byte, Phases, error) {
	began := time.Now()
	lowered, err := job.lower()
	if err != nil {
		return nil, Phases{}, err
	}
	lowering := time.Since(began)
	output, phases, err := q.queue.Run(lowered)
	if err != nil {
		return nil, Phases{}, fmt.Errorf("%s on %s: %w", job.Kernel, q.Info(), err)
	}
	phases.Host += lowering
	return output, phases, nil
}
