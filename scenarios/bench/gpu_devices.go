package bench

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/measure/browsergpu"
)

// Browser is the device of GPUOptions that runs the shaders on Chromium's WebGPU.
const Browser = "browser"

// GPUDevices returns the values of GPUOptions.Devices.
func GPUDevices() []string {
	return []string{device.CPU, device.WebGPU, device.ONNX, Browser, Provider}
}

// openDevices opens the devices that the options name, which must exist, or else those that are available.
func (b *gpuBench) openDevices() error {
	if b.namesOnlyModels() {
		return nil
	}
	required := slices.Clone(b.Devices)
	kinds := slices.Clone(b.Devices)
	if len(kinds) == 0 {
		kinds = []string{device.CPU, device.WebGPU, device.ONNX}
	}
	if b.Adapter != "" {
		required = append(required, device.WebGPU)
	}
	if b.Browser {
		required = append(required, Browser)
		kinds = append(kinds, Browser)
	}
	for i, kind := range kinds {
		if slices.Contains(kinds[:i], kind) || kind == Provider { // each of its jobs has its own process
			continue
		}
		d, err := openDevice(b.Context, kind, device.Options{Kernels: b.kernels, Tolerant: true, Variant: b.Variant, Adapter: b.Adapter})
		switch {
		case err == nil:
			b.addDevice(d)
		case slices.Contains(required, kind):
			return fmt.Errorf("device %s: %w", kind, err)
		default:
			b.table.Missing = append(b.table.Missing, kind)
		}
	}
	return nil
}

func openDevice(ctx context.Context, kind string, options device.Options) (device.Device, error) {
	switch kind {
	case device.CPU:
		return device.NewCPUWith(options.Kernels), nil
	case device.WebGPU:
		return device.OpenWebGPU(options)
	case device.ONNX:
		return device.OpenONNX(device.Options{})
	case Browser:
		return openBrowser(ctx, options)
	}
	return nil, fmt.Errorf("there is no such device; there are %s", strings.Join(GPUDevices(), ", "))
}

// shaderDevice is a device that runs shaders: a *device.GPU, perhaps clocked.
type shaderDevice interface {
	device.Device
	Variant(kernel string, input []byte) string
	Run(device.Job) ([]byte, device.Phases, error)
	Peaks(atLeast time.Duration) (device.Peaks, error)
}

// addDevice adds a device to those that are timed. If it runs shaders, it also gets an entry in the table, with its peaks.
func (b *gpuBench) addDevice(d device.Device) {
	b.devices = append(b.devices, d)
	shaders, ok := d.(shaderDevice)
	if !ok {
		return
	}
	info := d.Info()
	entry := GPUAdapter{Device: info.Kind, Adapter: info.Adapter, SelfTest: info.SelfTest, Exact: info.Inexact == "" && info.Excluded == "", Excluded: info.Excluded}
	peaks, err := shaders.Peaks(b.Least / 10)
	if err != nil { // the kernels need less memory than the probes, and may still run
		entry.PeakError = err.Error()
	}
	entry.PeakGFLOPS, entry.PeakGBPS = peaks.Arithmetic/1e9, peaks.Bandwidth/1e9
	b.table.Adapters = append(b.table.Adapters, entry)
}

// clocked is a device whose jobs are timed by a clock of its own.
type clocked struct {
	*device.GPU
	clock func() time.Duration
}

// openBrowser returns a device whose clock leaves out the time of carrying a job to the page and back.
func openBrowser(ctx context.Context, options device.Options) (device.Device, error) {
	browser, err := browsergpu.Open(ctx)
	if err != nil {
		return nil, err
	}
	tested, err := device.NewGPU(device.NewAdapter(browserExecutor{browser}), options)
	if err != nil {
		return nil, err
	}
	wall := wallClock()
	return clocked{tested, func() time.Duration { return wall() - browser.Carrying }}, nil
}

type browserExecutor struct{ *browsergpu.Browser }

func (b browserExecutor) Info() device.Info {
	return device.Info{Kind: Browser, Adapter: b.Adapter + " in " + b.Version, Software: b.Software}
}
