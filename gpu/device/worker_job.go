//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"cmp"
	"time"

	"github.com/cogentcore/webgpu/wgpu"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// execution is one run of a program, with the library's objects that it must release.
type execution struct {
	*adapter
	program *gpu.Program
	buffers []*wgpu.Buffer // those of the program
	marker  *wgpu.Buffer   // holds endMarker
	result  *wgpu.Buffer   // receives the output and the marker
	objects []interface{ Release() }
}

func (e *execution) release() {
	for _, o := range e.objects {
		o.Release()
	}
}

// run uploads a program's buffers, dispatches it and reads back the output, in one submission.
func (a *adapter) run(p *gpu.Program) ([]byte, error) {
	e := &execution{adapter: a, program: p}
	defer e.release()
	if err := e.upload(); err != nil {
		return nil, err
	}
	commands, err := e.encode(e.dispatch, e.copyResult)
	if err != nil {
		return nil, err
	}
	a.submit(commands)
	return a.readBack(e.result, p.Size)
}

// runTimed is like run, but submits each phase alone and waits for it. The binding cannot convert timestamp queries to time.
func (a *adapter) runTimed(p *gpu.Program) (out []byte, phases Phases, err error) {
	e := &execution{adapter: a, program: p}
	defer e.release()
	began := time.Now()
	if err := e.upload(); err != nil {
		return nil, phases, err
	}
	commands, err := e.encode(e.clear)
	if err != nil {
		return nil, phases, err
	}
	a.submitAndWait(commands)
	phases.Upload = time.Since(began)

	if commands, err = e.encode(e.dispatch); err != nil {
		return nil, phases, err
	}
	began = time.Now()
	a.submitAndWait(commands)
	phases.Compute = time.Since(began)

	began = time.Now()
	if commands, err = e.encode(e.copyResult); err != nil {
		return nil, phases, err
	}
	a.submit(commands)
	out, err = a.readBack(e.result, p.Size)
	phases.Readback = time.Since(began)
	return out, phases, err
}

// submitAndWait returns when the queue is empty. It does not block in the library, for the reason that readBack gives.
func (a *adapter) submitAndWait(commands *wgpu.CommandBuffer) {
	began := time.Now()
	a.submit(commands)
	for !a.device.Poll(false, nil) {
		pause(min(time.Since(began)/64, 2*time.Millisecond))
	}
}

// upload creates the buffers. Their data reaches the device with the next submission.
func (e *execution) upload() (err error) {
	const copied = wgpu.BufferUsageCopyDst | wgpu.BufferUsageCopySrc
	e.buffers = make([]*wgpu.Buffer, len(e.program.Buffers))
	for i, b := range e.program.Buffers {
		if e.buffers[i], err = e.newBuffer(b, wgpu.BufferUsageStorage|wgpu.BufferUsageUniform|copied); err != nil {
			return err
		}
	}
	if e.marker, err = e.newBuffer(gpu.Buffer{Data: []byte(endMarker)}, copied); err != nil {
		return err
	}
	e.result, err = e.newBuffer(gpu.Buffer{Size: e.program.Size + len(endMarker)}, wgpu.BufferUsageMapRead|wgpu.BufferUsageCopyDst)
	return err
}

func (e *execution) newBuffer(b gpu.Buffer, usage wgpu.BufferUsage) (*wgpu.Buffer, error) {
	made, err := e.device.CreateBuffer(&wgpu.BufferDescriptor{Size: uint64(max(b.Size, len(b.Data), 4)+3) &^ 3, Usage: usage})
	if err != nil {
		return nil, err
	}
	e.objects = append(e.objects, made)
	if len(b.Data) > 0 {
		err = e.queue.WriteBuffer(made, 0, b.Data)
	}
	return made, err
}

// encode records some steps in one command buffer.
func (e *execution) encode(steps ...func(*wgpu.CommandEncoder) error) (*wgpu.CommandBuffer, error) {
	encoder, err := e.device.CreateCommandEncoder(nil)
	if err != nil {
		return nil, err
	}
	e.objects = append(e.objects, encoder)
	for _, step := range steps {
		if err := step(encoder); err != nil {
			return nil, err
		}
	}
	commands, err := encoder.Finish(nil)
	if err == nil {
		e.objects = append(e.objects, commands)
	}
	return commands, err
}

// clear zeroes what the buffers' data leaves. The library would otherwise do so at their first use, in the compute phase.
func (e *execution) clear(encoder *wgpu.CommandEncoder) error {
	for i, b := range e.buffers {
		filled := uint64(len(e.program.Buffers[i].Data))
		if filled == b.GetSize() {
			continue
		}
		if err := encoder.ClearBuffer(b, filled, b.GetSize()-filled); err != nil {
			return err
		}
	}
	return nil
}

// dispatch records all dispatches in one compute pass. On Metal the library takes two command buffers for each pass, and
// blocks for ever at 2,048.
func (e *execution) dispatch(encoder *wgpu.CommandEncoder) error {
	pass := e.beginPass(encoder)
	defer pass.Release()
	err := e.record(pass)
	return cmp.Or(err, pass.End())
}

func (e *execution) record(pass *wgpu.ComputePassEncoder) error {
	for _, d := range e.program.Passes {
		pipeline, err := e.pipeline(cmp.Or(e.program.UniformSource, e.program.Source), d.Entry)
		if err != nil {
			return err
		}
		layout := pipeline.GetBindGroupLayout(0)
		e.objects = append(e.objects, layout)
		var entries []wgpu.BindGroupEntry
		for binding, b := range d.Bind {
			if b != gpu.None {
				entries = append(entries, wgpu.BindGroupEntry{Binding: uint32(binding), Buffer: e.buffers[b], Size: wgpu.WholeSize})
			}
		}
		group, err := e.device.CreateBindGroup(&wgpu.BindGroupDescriptor{Layout: layout, Entries: entries})
		if err != nil {
			return err
		}
		e.objects = append(e.objects, group)
		pass.SetPipeline(pipeline)
		pass.SetBindGroup(0, group, nil)
		pass.DispatchWorkgroups(d.Groups[0], d.Groups[1], d.Groups[2])
	}
	return nil
}

func (e *execution) copyResult(encoder *wgpu.CommandEncoder) error {
	size := uint64(e.program.Size)
	if err := encoder.CopyBufferToBuffer(e.buffers[e.program.Output], 0, e.result, 0, size); err != nil {
		return err
	}
	return encoder.CopyBufferToBuffer(e.marker, 0, e.result, size, uint64(len(endMarker)))
}
