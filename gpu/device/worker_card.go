//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/cogentcore/webgpu/wgpu"
)

// card is the worker's handle on the GPU.
type card struct {
	driver
	info   Info
	device *wgpu.Device
	queue  *wgpu.Queue

	objects   objects
	uploads   staging
	downloads staging
	trailer   *wgpu.Buffer // receives the marker and the timestamps; see readBack
	serial    uint64       // counts the submissions
	clock     clock
}

// driver holds the calls that run a job on the GPU. Tests replace them to inject faults.
type driver struct {
	compile   func(source string) (*wgpu.ShaderModule, error)
	beginPass func(*wgpu.CommandEncoder) *wgpu.ComputePassEncoder
	submit    func(*wgpu.CommandBuffer)
	poll      func(trailer *wgpu.Buffer, wait bool) (idle bool)
}

func (c *card) realDriver() driver {
	return driver{
		compile: func(source string) (*wgpu.ShaderModule, error) {
			return c.device.CreateShaderModule(&wgpu.ShaderModuleDescriptor{WGSLDescriptor: &wgpu.ShaderModuleWGSLDescriptor{Code: source}})
		},
		beginPass: func(e *wgpu.CommandEncoder) *wgpu.ComputePassEncoder { return e.BeginComputePass(nil) },
		submit:    func(commands *wgpu.CommandBuffer) { c.queue.Submit(commands) },
		poll:      func(_ *wgpu.Buffer, wait bool) bool { return c.device.Poll(wait, nil) },
	}
}

// openCard answers a hello. The card is nil if none was opened.
func openCard(greeting hello) (*card, welcome) {
	var answer welcome
	adapters, err := listAdapters()
	if err != nil {
		return nil, welcome{Error: err.Error()}
	}
	id := driverID()
	for _, a := range adapters {
		answer.Adapters = append(answer.Adapters, describeAdapter(a.GetInfo(), id))
	}
	if greeting.ListOnly {
		return nil, answer
	}
	i, err := FindAdapter(answer.Adapters, greeting.Adapter)
	if err != nil {
		return nil, welcome{Error: err.Error()}
	}
	answer.Opened = answer.Adapters[i]
	c, err := newCard(adapters[i], answer.Opened)
	if err != nil {
		return nil, welcome{Error: answer.Opened.Adapter + ": " + err.Error()}
	}
	return c, answer
}

// listAdapters returns at least one adapter, the fastest kind first.
func listAdapters() ([]*wgpu.Adapter, error) {
	wgpu.SetLogLevel(wgpu.LogLevelError)
	instance := wgpu.CreateInstance(nil) // the library would read past the end of a descriptor
	// The library also lists each adapter through OpenGL, whose compute shaders lack much.
	adapters := slices.DeleteFunc(instance.EnumerateAdapters(nil), func(a *wgpu.Adapter) bool {
		backend := a.GetInfo().BackendType
		return backend != wgpu.BackendTypeVulkan && backend != wgpu.BackendTypeMetal
	})
	switch {
	case len(adapters) == 0 && runtime.GOOS == "darwin":
		return nil, errors.New("no adapter: Metal offers no device")
	case len(adapters) == 0:
		return nil, errors.New("no adapter: a Vulkan driver is missing")
	}
	kinds := []wgpu.AdapterType{wgpu.AdapterTypeDiscreteGPU, wgpu.AdapterTypeIntegratedGPU, wgpu.AdapterTypeUnknown, wgpu.AdapterTypeCPU}
	rank := func(a *wgpu.Adapter) int { return slices.Index(kinds, a.GetInfo().AdapterType) }
	slices.SortStableFunc(adapters, func(a, b *wgpu.Adapter) int { return cmp.Compare(rank(a), rank(b)) })
	return adapters, nil
}

// describeAdapter undoes the library's mix-up: it puts the adapter's name in DriverDescription, and numeric ids in the name fields.
func describeAdapter(i wgpu.AdapterInfo, driverID string) Info {
	return Info{
		Kind: WebGPU, Adapter: i.DriverDescription, Backend: i.BackendType.String(),
		Driver:   fmt.Sprintf("%s, vendor %s, device %s", i.AdapterType, i.VendorName, i.Name),
		DriverID: driverID,
		Software: i.AdapterType == wgpu.AdapterTypeCPU,
	}
}

// newCard asks for a device with the default limits, within which every program stays.
func newCard(a *wgpu.Adapter, info Info) (c *card, err error) {
	c = &card{
		info:      info,
		uploads:   staging{mode: wgpu.MapModeWrite},
		downloads: staging{mode: wgpu.MapModeRead},
	}
	var wanted *wgpu.DeviceDescriptor
	if c.clock.offered = a.HasFeature(wgpu.FeatureNameTimestampQuery); c.clock.offered {
		wanted = &wgpu.DeviceDescriptor{RequiredFeatures: []wgpu.FeatureName{wgpu.FeatureNameTimestampQuery}}
	}
	if c.device, err = a.RequestDevice(wanted); err != nil {
		return nil, err
	}
	c.queue = c.device.GetQueue()
	c.trailer, err = c.device.CreateBuffer(&wgpu.BufferDescriptor{Size: trailerSize, Usage: wgpu.BufferUsageMapRead | wgpu.BufferUsageCopyDst})
	return c, err
}
