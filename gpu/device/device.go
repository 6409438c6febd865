// Package device runs compute kernels: on the CPU, on a GPU through WebGPU in a child process, and through ONNX
// Runtime. WebGPU and ONNX Runtime may run a kernel only after a self-test has matched its Reference bit for bit or, for a
// caller that accepts it, within the rounding that WGSL allows.
package device

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Device runs kernels. It is safe for concurrent use.
type Device interface {
	// Info describes the device.
	Info() Info
	// Has reports whether the device may run a kernel.
	Has(kernel string) bool
	// Do runs a kernel. A *gpu.InputError means that the input is invalid, and is the same on every device. Any other
	// error is specific to this device, and another device may still succeed.
	Do(kernel string, input []byte) (output []byte, err error)
	// Close releases the device.
	Close() error
}

// Device kinds.
const (
	CPU    = "cpu"
	WebGPU = "webgpu"
	ONNX   = "onnx"
	Auto   = "auto"
)

// Info describes a device. Fields that do not apply are zero.
type Info struct {
	Kind     string `json:"kind"`
	Adapter  string `json:"adapter"`
	Driver   string `json:"driver,omitempty"`
	DriverID string `json:"driver_id,omitempty"` // changes when the driver is replaced
	Backend  string `json:"backend,omitempty"`
	SelfTest string `json:"self_test,omitempty"` // self-test result, or why the device is unusable
	Note     string `json:"note,omitempty"`      // which devices were unavailable, and why
	Usable   bool   `json:"usable"`
	Software bool   `json:"software,omitempty"` // the WebGPU adapter is a software renderer, which computes on the CPU

	// These list kernels, separated by commas.
	Inexact  string `json:"inexact,omitempty"`  // those that it runs although they were only close to their references; see Options.Tolerant
	Excluded string `json:"excluded,omitempty"` // those that it may not run after its self-test; the CPU runs them
}

// IsInexact reports whether Inexact lists a kernel.
func (i Info) IsInexact(kernel string) bool { return lists(i.Inexact, kernel) }

// Excludes reports whether Excluded lists a kernel.
func (i Info) Excludes(kernel string) bool { return lists(i.Excluded, kernel) }

func lists(kernels, kernel string) bool { return slices.Contains(strings.Split(kernels, ", "), kernel) }

func (i Info) String() string {
	s := i.Kind + ": " + i.Adapter
	if extra := strings.TrimSpace(i.Backend + " " + i.Driver); extra != "" {
		s += " (" + extra + ")"
	}
	return s
}

// Options configures Open. The zero value suits the lgos-sim command.
type Options struct {
	Worker  []string     // GPU worker command; defaults to this executable, which must call ServeIfWorker
	Env     []string     // extra environment variables for the worker
	Library string       // path of ONNX Runtime's shared library; defaults to $LGOS_ORT, then to standard locations
	Say     func(string) // receives a one-line notice about unavailable devices; may be nil

	// Kernels adds Custom kernels to the CPU and the GPU. If a GPU cannot compile one, that is an error of the Set.
	Kernels *gpu.Set
	// Tolerant lets a GPU run the built-in floating-point kernels that it rounds differently. Their outputs then depend on the
	// device, so a simulation never sets it. A Custom kernel with a tolerance needs no such permission.
	Tolerant bool
	// Variant, one of gpu.VariantNames, is the only shader variant that a GPU tries; see gpu.Kernel.NearestVariant. It must
	// still pass the self-test. If it is empty, the GPU times the variants that pass, and takes the fastest.
	Variant string
	// Memory keeps that choice. OpenWebGPU defaults to the user's cache folder.
	Memory Memory
	// Adapter is the WebGPU adapter to use: its place in Adapters, from 1, or a part of its name. Empty means the first.
	Adapter string
}

// ErrNotBuilt means that this build does not support the requested kind of device.
var ErrNotBuilt = errors.New("this build has no WebGPU and no ONNX Runtime: they need cgo (CGO_ENABLED=1) on linux or darwin, amd64 or arm64, and no tag nogpu")

// Open opens and self-tests the devices of a kind:
//   - "cpu" is the CPU alone.
//   - "webgpu" is a GPU, plus ONNX Runtime if available. It is an error if there is no GPU.
//   - "auto" is like "webgpu", but falls back to the CPU and reports that through opts.Say, unless opts names an adapter.
func Open(kind string, opts Options) (Device, error) {
	if err := CheckVariant(opts.Variant); err != nil {
		return nil, err
	}
	cpu := NewCPUWith(opts.Kernels)
	switch kind {
	case CPU:
		return cpu, nil
	case WebGPU, Auto:
	default:
		return nil, fmt.Errorf("device %q: must be cpu, webgpu or auto", kind)
	}
	var parts []Device
	var missing []string
	adapter, err := OpenWebGPU(opts)
	if err == nil {
		parts = append(parts, adapter)
	} else if kind == WebGPU || opts.Adapter != "" {
		return nil, fmt.Errorf("device webgpu: %w", err)
	} else {
		missing = append(missing, "no WebGPU: "+err.Error())
	}
	if ort, err := OpenONNX(opts); err == nil {
		parts = append([]Device{ort}, parts...)
	} else {
		missing = append(missing, "no ONNX Runtime: "+err.Error())
	}
	t := &composite{members: append(parts, cpu)}
	if len(missing) > 0 {
		t.note = strings.Join(missing, "; ") + "; the CPU computes instead"
		if opts.Say != nil {
			opts.Say("device: " + t.note)
		}
	}
	return t, nil
}

// List tries to open each device and returns the results, for `lgos-sim devices`. It has all WebGPU adapters in the order of
// Adapters, whichever opts names.
func List(opts Options) []Info {
	try := func(untested Info, open func(Options) (Device, error)) Info {
		d, err := open(opts)
		if err != nil {
			untested.SelfTest = err.Error()
			return untested
		}
		defer d.Close()
		return d.Info()
	}
	list := []Info{try(Info{Kind: CPU, Adapter: NoAdapter}, func(Options) (Device, error) { return withSelfTest(NewCPU()) })}
	adapters, err := Adapters(opts)
	if err != nil {
		list = append(list, Info{Kind: WebGPU, Adapter: NoAdapter, SelfTest: err.Error()})
	}
	for i, a := range adapters {
		opts.Adapter = strconv.Itoa(i + 1)
		list = append(list, try(a, OpenWebGPU))
	}
	return append(list, try(Info{Kind: ONNX, Adapter: NoAdapter}, OpenONNX))
}

// NoAdapter is the Adapter in List of a kind of device that is missing.
const NoAdapter = "none"

// composite routes each kernel to the first member device that can run it.
type composite struct {
	members []Device
	note    string
}

// Info describes the member that runs the most kernels, and appends the adapter names of the other members in use.
func (t *composite) Info() Info {
	var most Info
	var others []string
	best := 0
	for _, d := range t.members {
		n := 0
		for _, k := range gpu.All() {
			if t.deviceFor(k.Name) == d {
				n++
			}
		}
		switch {
		case n > best:
			if best > 0 {
				others = append(others, most.Adapter)
			}
			best, most = n, d.Info()
		case n > 0:
			others = append(others, d.Info().Adapter)
		}
	}
	most.Adapter = strings.Join(append([]string{most.Adapter}, others...), " + ")
	most.Note = t.note
	for _, d := range t.members {
		most.Inexact = cmp.Or(most.Inexact, d.Info().Inexact) // only a GPU can be
	}
	return most
}

func (t *composite) deviceFor(kernel string) Device {
	for _, d := range t.members {
		if d.Has(kernel) {
			return d
		}
	}
	return nil
}

func (t *composite) Has(kernel string) bool { return t.deviceFor(kernel) != nil }

func (t *composite) Do(kernel string, input []byte) ([]byte, error) {
	d := t.deviceFor(kernel)
	if d == nil {
		return nil, unknownKernel(kernel)
	}
	return d.Do(kernel, input)
}

func (t *composite) Close() error {
	var all []error
	for _, d := range t.members {
		all = append(all, d.Close())
	}
	return errors.Join(all...)
}

func unknownKernel(kernel string) error {
	return &gpu.InputError{Kernel: kernel, What: "there is no such kernel"}
}
