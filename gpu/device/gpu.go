package device

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// CheckVariant returns an error unless name is valid for Options.Variant.
func CheckVariant(name string) error {
	if name != "" && !slices.Contains(gpu.VariantNames(), name) {
		return fmt.Errorf("there is no shader variant %q; there are %s", name, strings.Join(gpu.VariantNames(), ", "))
	}
	return nil
}

// GPU is the Device of an Adapter. It runs each job in the variant that was the fastest for jobs of about its shape, among
// those that passed the self-test.
type GPU struct {
	tested  *testedDevice
	shaders *shaders
}

// NewGPU self-tests an adapter, and chooses its variants. Of the options it uses Kernels, Tolerant, Variant and Memory. After an error
// the adapter is closed.
func NewGPU(a Adapter, opts Options) (*GPU, error) {
	if err := CheckVariant(opts.Variant); err != nil {
		a.Close()
		return nil, err
	}
	s := newShaders(a, opts)
	d, err := restricted(s, selfTest(s, opts))
	if err != nil {
		return nil, err
	}
	s.remember()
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

// Run is like Do, for a job that may have a kept operand or be timed. It ignores the job's Variant.
func (g *GPU) Run(job Job) ([]byte, Phases, error) {
	if !g.Has(job.Kernel) {
		return nil, Phases{}, g.tested.refusal(job.Kernel)
	}
	job.Variant = g.Variant(job.Kernel, job.Input)
	return g.shaders.Run(job)
}

// Variant returns the name of the variant in which the GPU runs an input, or "" if it may not run the kernel.
func (g *GPU) Variant(kernel string, input []byte) string {
	if !g.Has(kernel) {
		return ""
	}
	return g.shaders.variant(kernel, input)
}
