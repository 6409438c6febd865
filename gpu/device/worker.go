//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"

	"github.com/cogentcore/webgpu/wgpu"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const workerBuilt = true

// ServeWorker is the main loop of a GPU worker. It reads jobs from r and writes replies to w until r ends. Nothing else
// may write to w. After an error the process must exit.
func ServeWorker(r io.Reader, w io.Writer) error {
	return serve(r, w, gpu.All(), func(d driver) driver { return d })
}

func serve(r io.Reader, w io.Writer, kernels []gpu.Kernel, wrap func(driver) driver) error {
	// A single thread owns the instance and its device. While a buffer is being mapped, the binding passes Go memory to
	// C without keeping a reference to it. Garbage is therefore collected only between jobs, after every few large
	// ones.
	runtime.LockOSThread()
	signal.Ignore(os.Interrupt) // Ctrl-C goes to the whole process group; the parent stops the worker when it is done
	debug.SetGCPercent(-1)
	var a *adapter
	garbage := 0
	for {
		f, err := readFrame(r)
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		if a == nil {
			if a, err = newAdapter(); err != nil {
				text, _ := json.Marshal(Info{Kind: WebGPU, SelfTest: err.Error()})
				return writeFrame(w, frameInfo, 1, text)
			}
			a.driver = wrap(driver{
				submit: func(c *wgpu.CommandBuffer) { a.queue.Submit(c) },
				poll:   func(_ *wgpu.Buffer, wait bool) { a.device.Poll(wait, nil) },
			})
		}
		switch f.kind {
		case frameHello:
			text, _ := json.Marshal(a.info)
			err = writeFrame(w, frameInfo, 0, text)
		case frameJob:
			out, failed := a.job(f, kernels)
			if errors.Is(failed, errReadback) {
				return failed
			}
			if failed != nil {
				err = writeFrame(w, frameFailed, f.id, []byte(failed.Error()))
			} else {
				err = writeFrame(w, frameDone, f.id, out)
			}
		default:
			err = fmt.Errorf("%w: unexpected kind %d sent to the worker", errFrame, f.kind)
		}
		if err != nil {
			return err
		}
		if garbage += len(f.payload); garbage > 32<<20 {
			runtime.GC()
			garbage = 0
		}
	}
}

// adapter is the worker's handle on the GPU.
type adapter struct {
	driver
	info      Info
	device    *wgpu.Device
	queue     *wgpu.Queue
	pipelines map[string]*wgpu.ComputePipeline // keyed by entry point and source
}

func newAdapter() (*adapter, error) {
	wgpu.SetLogLevel(wgpu.LogLevelError)
	instance := wgpu.CreateInstance(nil) // the library would read past the end of a descriptor
	a, err := instance.RequestAdapter(&wgpu.RequestAdapterOptions{PowerPreference: wgpu.PowerPreferenceHighPerformance})
	if err != nil || a == nil {
		return nil, errors.New("no adapter: a Vulkan driver is missing")
	}
	i := a.GetInfo()
	switch i.BackendType {
	case wgpu.BackendTypeVulkan, wgpu.BackendTypeMetal, wgpu.BackendTypeD3D12:
	default: // the library silently falls back to OpenGL if there is no Vulkan driver
		return nil, fmt.Errorf("the only adapter is %s through %s: a Vulkan driver is missing", i.DriverDescription, i.BackendType)
	}
	d, err := a.RequestDevice(nil)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", i.DriverDescription, err)
	}
	return &adapter{
		// The library puts the adapter's name in DriverDescription, and numeric ids in the name fields.
		info: Info{
			Kind: WebGPU, Adapter: i.DriverDescription, Backend: i.BackendType.String(),
			Driver:   fmt.Sprintf("%s, vendor %s, device %s", i.AdapterType, i.VendorName, i.Name),
			Software: i.AdapterType == wgpu.AdapterTypeCPU,
		},
		device: d, queue: d.GetQueue(), pipelines: map[string]*wgpu.ComputePipeline{},
	}, nil
}

func (a *adapter) job(f frame, kernels []gpu.Kernel) ([]byte, error) {
	name, input, err := f.job()
	if err != nil {
		return nil, err
	}
	for _, k := range kernels {
		if k.Name == name {
			p, err := k.Lower(input)
			if err != nil {
				return nil, err
			}
			return a.run(p)
		}
	}
	return nil, unknownKernel(name)
}

// run uploads a program's buffers, dispatches its passes in order, and reads back the output.
func (a *adapter) run(p *gpu.Program) ([]byte, error) {
	var free []interface{ Release() }
	defer func() {
		for _, f := range free {
			f.Release()
		}
	}()
	buffer := func(size int, usage wgpu.BufferUsage) (*wgpu.Buffer, error) {
		b, err := a.device.CreateBuffer(&wgpu.BufferDescriptor{Size: uint64(size+3) &^ 3, Usage: usage})
		if err == nil {
			free = append(free, b)
		}
		return b, err
	}
	buffers := make([]*wgpu.Buffer, len(p.Buffers))
	for i, b := range p.Buffers {
		made, err := buffer(max(b.Size, len(b.Data), 4), wgpu.BufferUsageStorage|wgpu.BufferUsageUniform|wgpu.BufferUsageCopyDst|wgpu.BufferUsageCopySrc)
		if err != nil {
			return nil, err
		}
		if len(b.Data) > 0 {
			if err := a.queue.WriteBuffer(made, 0, b.Data); err != nil {
				return nil, err
			}
		}
		buffers[i] = made
	}
	marker, err := buffer(len(endMarker), wgpu.BufferUsageCopyDst|wgpu.BufferUsageCopySrc)
	if err != nil {
		return nil, err
	}
	if err := a.queue.WriteBuffer(marker, 0, []byte(endMarker)); err != nil {
		return nil, err
	}
	result, err := buffer(p.Size+len(endMarker), wgpu.BufferUsageMapRead|wgpu.BufferUsageCopyDst)
	if err != nil {
		return nil, err
	}

	encoder, err := a.device.CreateCommandEncoder(nil)
	if err != nil {
		return nil, err
	}
	free = append(free, encoder)
	for _, pass := range p.Passes {
		pipeline, err := a.pipeline(cmp.Or(p.UniformSource, p.Source), pass.Entry)
		if err != nil {
			return nil, err
		}
		layout := pipeline.GetBindGroupLayout(0)
		free = append(free, layout)
		var entries []wgpu.BindGroupEntry
		for binding, b := range pass.Bind {
			if b != gpu.None {
				entries = append(entries, wgpu.BindGroupEntry{Binding: uint32(binding), Buffer: buffers[b], Size: wgpu.WholeSize})
			}
		}
		group, err := a.device.CreateBindGroup(&wgpu.BindGroupDescriptor{Layout: layout, Entries: entries})
		if err != nil {
			return nil, err
		}
		free = append(free, group)
		run := encoder.BeginComputePass(nil)
		run.SetPipeline(pipeline)
		run.SetBindGroup(0, group, nil)
		run.DispatchWorkgroups(pass.Groups[0], pass.Groups[1], pass.Groups[2])
		err = run.End()
		run.Release()
		if err != nil {
			return nil, err
		}
	}
	if err := encoder.CopyBufferToBuffer(buffers[p.Output], 0, result, 0, uint64(p.Size)); err != nil {
		return nil, err
	}
	if err := encoder.CopyBufferToBuffer(marker, 0, result, uint64(p.Size), uint64(len(endMarker))); err != nil {
		return nil, err
	}
	commands, err := encoder.Finish(nil)
	if err != nil {
		return nil, err
	}
	free = append(free, commands)
	a.submit(commands)
	return a.readBack(result, p.Size)
}

// pipeline returns the compiled pipeline for an entry point, caching it.
func (a *adapter) pipeline(source, entry string) (*wgpu.ComputePipeline, error) {
	if p := a.pipelines[entry+source]; p != nil {
		return p, nil
	}
	module, err := a.device.CreateShaderModule(&wgpu.ShaderModuleDescriptor{WGSLDescriptor: &wgpu.ShaderModuleWGSLDescriptor{Code: source}})
	if err != nil {
		return nil, err
	}
	defer module.Release()
	p, err := a.device.CreateComputePipeline(&wgpu.ComputePipelineDescriptor{Compute: wgpu.ProgrammableStageDescriptor{Module: module, EntryPoint: entry}})
	if err == nil {
		a.pipelines[entry+source] = p
	}
	return p, err
}
