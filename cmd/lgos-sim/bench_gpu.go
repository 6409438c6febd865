//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// gpuFlags are the flags of bench gpu.
type gpuFlags struct {
	bench.GPUOptions
	profile string
	shapes  []string
	variant variantFlag
	warn    func(string)
}

func newBenchGPU() *cobra.Command {
	var f gpuFlags
	cmd := benchCommand("gpu", "Time the compute kernels on this machine's devices, and save a device profile", f.check, f.measure,
		benchFormat{"csv", func(t benchTable) ([]byte, error) { return t.(bench.GPUTable).CSV() }})
	f.warn = func(text string) { newPrinter(cmd.ErrOrStderr()).row("warning ", text) }
	cmd.Example = "  lgos-sim bench gpu --kernel matmul.f32 --size 512,32768,2097152 --browser --plot gpu.html\n" +
		"  lgos-sim bench gpu --kernel matmul.f32 --shape 32x768x3072,1x4096x4096 --device webgpu,cpu\n" +
		"  lgos-sim bench gpu --kernel text.embed --size 256\n" +
		"  lgos-sim bench gpu --device webgpu --save-profile my-gpu.yaml\n" +
		"  lgos-sim run bisection --set device=my-gpu.yaml"
	cmd.Long = cmd.Short + ".\nWithout --device it times all that are available, the reference, gonum and ONNX Runtime.\n" +
		"For WebGPU it also gives the phases, the device's peaks, and the size from which it beats the CPU.\n" +
		"A job with an operand is also timed with that operand kept on the GPU. A wrong result exits 1.\n" +
		"Pretrained models that are downloaded are timed on one core, on all, and on a GPU (onnx-webgpu).\n" +
		"A profile is that of the first --device, or else of the browser."
	cmd.PreRun = func(cmd *cobra.Command, _ []string) {
		runsShaders := len(f.Devices) == 0 || f.Browser || slices.Contains(f.Devices, device.WebGPU) || slices.Contains(f.Devices, bench.Browser)
		warnOfIgnored(cmd,
			noEffect{!runsShaders, "variant", "on these devices, which run no shaders"},
			noEffect{len(f.Devices) > 0 && !slices.Contains(f.Devices, device.WebGPU), "adapter", "without the device webgpu"})
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&f.Kernels, "kernel", nil, "time only these kernels or models, as in matmul.f32,text.embed")
	flags.StringSliceVar(&f.Devices, "device", nil, "time only these: "+strings.Join(bench.GPUDevices(), ", "))
	flags.IntSliceVar(&f.Sizes, "size", nil, "numbers in an input, or else its messages, texts or new tokens")
	flags.StringSliceVar(&f.shapes, "shape", nil, "matrix products of these sides, as in 32x768x3072")
	f.variant.add(cmd)
	addAdapterFlag(cmd, &f.Adapter)
	flags.BoolVar(&f.Browser, "browser", false, "also time the shaders in headless Chromium")
	flags.StringVar(&f.profile, "save-profile", "", "save the times in `FILE`, for the key device of a scenario")
	return cmd
}

func (f *gpuFlags) check() error {
	for _, name := range f.Kernels {
		if !slices.Contains(bench.GPUKernels(), name) {
			return fmt.Errorf("--kernel %s: there is no such kernel; there are %s", name, strings.Join(bench.GPUKernels(), ", "))
		}
	}
	for _, name := range f.Devices {
		if !slices.Contains(bench.GPUDevices(), name) {
			return fmt.Errorf("--device %s: there is no such device; there are %s", name, strings.Join(bench.GPUDevices(), ", "))
		}
	}
	switch {
	case f.profile == "":
	case !deviceprofile.IsFile(f.profile) || strings.HasSuffix(strings.ToLower(f.profile), ".json"):
		return fmt.Errorf("--save-profile %s: give a file that ends in .yaml", f.profile)
	case len(f.Devices) == 0 && !f.Browser:
		return errors.New("--save-profile needs the device to describe: give --device webgpu, --device cpu or --browser")
	}
	if len(f.Sizes)+len(f.shapes) > maxSizes {
		return fmt.Errorf("--size and --shape: give at most %d sizes", maxSizes)
	}
	for _, text := range f.shapes {
		shape, err := gpu.ParseShape(text)
		if err != nil {
			return fmt.Errorf("--shape: %w", err)
		}
		f.Shapes = append(f.Shapes, shape)
	}
	if err := f.CheckShapes(); err != nil {
		return err
	}
	return eachWithin("--size", f.Sizes, 1, bench.MaxGPUSize)
}

// maxSizes keeps a profile of all kernels within deviceprofile.MaxPoints.
const maxSizes = 64

func (f *gpuFlags) measure(ctx context.Context, say func(string)) (benchTable, error) {
	o := f.GPUOptions
	o.Context = ctx
	o.Variant = string(f.variant)
	o.Progress = func(r bench.GPURow) {
		say(fmt.Sprintf("%s of %s on %s", r.Kernel, cmp.Or(r.Dims, fmt.Sprint(r.Size)), r.Device))
	}
	if f.profile != "" {
		if len(o.Devices) == 0 {
			o.Devices = []string{bench.Browser}
		}
		o.Devices = append(slices.Clone(o.Devices), device.CPU) // it runs the jobs that the device may not
		if len(o.Sizes)+len(o.Shapes) == 0 {
			o.Sizes = bench.ProfileSizes()
		}
	}
	t, err := bench.GPU(o)
	if err != nil {
		return t, err
	}
	if f.profile != "" {
		text, err := t.Profile(o.Devices[0])
		if err == nil {
			err = writeInFolder(f.profile, text)
		}
		if err != nil {
			return nil, fmt.Errorf("--save-profile %s: %w", f.profile, err)
		}
		if warning := t.ProfileWarning(o.Devices[0]); warning != "" {
			f.warn(f.profile + ": " + warning)
		}
	}
	return t, nil
}
