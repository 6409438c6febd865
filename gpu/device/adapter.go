package device

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Adapter is a WebGPU adapter, native or in a browser, that has not been self-tested. NewGPU makes a Device of it.
type Adapter interface {
	// Info describes the adapter. Software decides the order in which a kernel's variants are tried.
	Info() Info
	// Run runs the program that job.Lower returns. The phases may be zero unless the job is timed.
	Run(job Job) (output []byte, phases Phases, err error)
	// Close releases the adapter.
	Close() error
}

// Job is what an Adapter runs.
type Job struct {
	Kernel  string // or one of the probes of GPU.Peaks
	Variant string // empty means gpu.Direct
	Input   []byte
	Timed   bool // measure the phases, even if that makes the job slower
}

// Lower returns the job's program.
func (j Job) Lower() (*gpu.Program, error) {
	if p, ok := findProbe(j.Kernel); ok {
		return p.lower(j.Input)
	}
	k, ok := gpu.Find(j.Kernel)
	if !ok {
		return nil, unknownKernel(j.Kernel)
	}
	v, ok := k.Variant(cmp.Or(j.Variant, gpu.Direct))
	if !ok {
		return nil, fmt.Errorf("%s has no variant %q", j.Kernel, j.Variant)
	}
	return v.Lower(j.Input)
}

// Phases divides the time that an adapter spends on a job. Validating, lowering and encoding it belong to no phase.
type Phases struct {
	Upload   time.Duration // creating and filling the buffers
	Compute  time.Duration // the compute pass
	Readback time.Duration // copying the result to the host

	// Timestamps is set if Compute is from the adapter's timestamp queries. Otherwise it is the wait for the pass, which
	// includes the latency of a submission.
	Timestamps bool
}

// CheckVariant returns an error unless name is valid for Options.Variant.
func CheckVariant(name string) error {
	if name != "" && !slices.Contains(gpu.VariantNames(), name) {
		return fmt.Errorf("there is no shader variant %q; there are %s", name, strings.Join(gpu.VariantNames(), ", "))
	}
	return nil
}

// GPU is the Device of an Adapter. It runs each kernel in the first variant that passed the self-test.
type GPU struct {
	tested  *testedDevice
	shaders *shaders
}

// NewGPU self-tests an adapter. Of the options it uses Tolerant and Variant. After an error the adapter is closed.
func NewGPU(a Adapter, opts Options) (*GPU, error) {
	if err := CheckVariant(opts.Variant); err != nil {
		a.Close()
		return nil, err
	}
	s := &shaders{Adapter: a, forced: opts.Variant, chosen: map[string]string{}}
	d, err := restricted(s, selfTest(s, opts.Tolerant))
	if err != nil {
		return nil, err
	}
	return &GPU{d.(*testedDevice), s}, nil
}

// Info implements Device.
func (g *GPU) Info() Info { return g.tested.Info() }

// Has implements Device.
func (g *GPU) Has(kernel string) bool { return g.tested.Has(kernel) }

// Do implements Device.
func (g *GPU) Do(kernel string, input []byte) ([]byte, error) { return g.tested.Do(kernel, input) }

// Close implements Device.
func (g *GPU) Close() error { return g.tested.Close() }

// Variant returns the name of the variant in which the GPU runs a kernel, or "" if it may not run it.
func (g *GPU) Variant(kernel string) string {
	if !g.Has(kernel) {
		return ""
	}
	return g.shaders.chosen[kernel]
}

// Time is like Do, but also measures the job's phases. It waits between them, so the whole may take longer.
func (g *GPU) Time(kernel string, input []byte) ([]byte, Phases, error) {
	if !g.Has(kernel) {
		return nil, Phases{}, g.tested.refusal(kernel)
	}
	return g.shaders.Run(Job{Kernel: kernel, Variant: g.Variant(kernel), Input: input, Timed: true})
}

// shaders is an adapter as a Device. Only the self-test changes its choice of variants.
type shaders struct {
	Adapter
	forced string            // Options.Variant
	chosen map[string]string // the variant of each kernel
}

// Has returns true for every known kernel. The self-test then excludes those that the adapter gets wrong.
func (s *shaders) Has(kernel string) bool {
	_, ok := gpu.Find(kernel)
	return ok
}

func (s *shaders) Do(kernel string, input []byte) ([]byte, error) {
	output, _, err := s.Run(Job{Kernel: kernel, Variant: s.chosen[kernel], Input: input})
	return output, err
}

// candidates returns the variants to try for a kernel, in order.
func (s *shaders) candidates(k gpu.Kernel) []gpu.Variant {
	if s.forced != "" {
		return []gpu.Variant{k.NearestVariant(s.forced)}
	}
	return k.VariantsFor(s.Info().Software)
}
