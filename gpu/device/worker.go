//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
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
	return serve(r, w, Job.Lower, func(d driver) driver { return d })
}

func serve(r io.Reader, w io.Writer, lower func(Job) (*gpu.Program, error), wrap func(driver) driver) error {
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
				beginPass: func(e *wgpu.CommandEncoder) *wgpu.ComputePassEncoder { return e.BeginComputePass(nil) },
				submit:    func(c *wgpu.CommandBuffer) { a.queue.Submit(c) },
				poll:      func(_ *wgpu.Buffer, wait bool) { a.device.Poll(wait, nil) },
			})
		}
		switch f.kind {
		case frameHello:
			text, _ := json.Marshal(a.info)
			err = writeFrame(w, frameInfo, 0, text)
		case frameJob, frameTimedJob:
			out, failed := a.job(f, lower)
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
	if (err != nil || a == nil) && runtime.GOOS == "darwin" {
		return nil, errors.New("no adapter: Metal offers no device")
	}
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

// job returns the payload of the reply to a job's frame.
func (a *adapter) job(f frame, lower func(Job) (*gpu.Program, error)) ([]byte, error) {
	job, err := f.job()
	if err != nil {
		return nil, err
	}
	p, err := lower(job)
	if err != nil {
		return nil, err
	}
	if !job.Timed {
		return a.run(p)
	}
	out, phases, err := a.runTimed(p)
	return appendPhases(out, phases), err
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
