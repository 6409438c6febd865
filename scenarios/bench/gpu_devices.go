package bench

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/browsergpu"
)

// Browser is the device of GPUOptions that runs the shaders on Chromium's WebGPU.
const Browser = "browser"

// GPUDevices returns the values of GPUOptions.Devices.
func GPUDevices() []string { return []string{device.CPU, device.WebGPU, device.ONNX, Browser} }

// openDevices opens the devices that the options name, which must exist, or else those that are available.
func (b *gpuBench) openDevices() error {
	required := slices.Clone(b.Devices)
	kinds := slices.Clone(b.Devices)
	if len(kinds) == 0 {
		kinds = []string{device.CPU, device.WebGPU, device.ONNX}
	}
	if b.Browser {
		required = append(required, Browser)
		kinds = append(kinds, Browser)
	}
	for i, kind := range kinds {
		if slices.Contains(kinds[:i], kind) {
			continue
		}
		d, err := openDevice(b.Context, kind)
		switch {
		case err == nil:
			b.devices = append(b.devices, d)
		case slices.Contains(required, kind):
			return fmt.Errorf("device %s: %w", kind, err)
		default:
			b.table.Missing = append(b.table.Missing, kind)
		}
	}
	return nil
}

func openDevice(ctx context.Context, kind string) (device.Device, error) {
	switch kind {
	case device.CPU:
		return device.NewCPU(), nil
	case device.WebGPU:
		return device.OpenWebGPU(device.Options{Tolerant: true})
	case device.ONNX:
		return device.OpenONNX(device.Options{})
	case Browser:
		return openBrowser(ctx)
	}
	return nil, fmt.Errorf("there is no such device; there are %s", strings.Join(GPUDevices(), ", "))
}

// clocked is a device whose jobs are timed by a clock of its own, which runs only while it works.
type clocked struct {
	device.Device
	clock func() time.Duration
}

// browserDevice counts the time of lowering a job and of running it in the page, but not that of carrying it there.
type browserDevice struct {
	browser *browsergpu.Browser
	spent   time.Duration
}

func openBrowser(ctx context.Context) (device.Device, error) {
	browser, err := browsergpu.Open(ctx)
	if err != nil {
		return nil, err
	}
	d := &browserDevice{browser: browser}
	tested, err := device.SelfTestedTolerantly(d)
	if err != nil {
		return nil, err
	}
	return clocked{tested, func() time.Duration { return d.spent }}, nil
}

func (d *browserDevice) Info() device.Info {
	return device.Info{Kind: Browser, Adapter: d.browser.Adapter + " in " + d.browser.Version, Software: d.browser.Software}
}

func (d *browserDevice) Close() error { return d.browser.Close() }

func (*browserDevice) Has(kernel string) bool { return slices.Contains(gpu.Names(), kernel) }

// Do runs a kernel that Has reports.
func (d *browserDevice) Do(kernel string, input []byte) ([]byte, error) {
	k, _ := gpu.Find(kernel)
	began := time.Now()
	program, err := k.Lower(input)
	if err != nil {
		return nil, err
	}
	d.spent += time.Since(began)
	output, took, err := d.browser.Run(program, false)
	d.spent += took.Whole
	return output, err
}
