//go:build tab

package main

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
)

// webGPU is the browser's adapter. The other side is node/browser/jobs/webgpu.ts.
type webGPU struct{ info device.Info }

func openWebGPU() (device.Device, error) {
	adapter, err := worker.Await("openGPU")
	if err != nil {
		return nil, err
	}
	info := device.Info{Kind: device.WebGPU, Adapter: adapter.Get("name").String(), Software: adapter.Get("software").Truthy()}
	d, err := device.NewGPU(webGPU{info}, device.Options{Tolerant: true})
	if err != nil {
		return nil, err
	}
	worker.Call("inform", d.Info().String()+": "+d.Info().SelfTest)
	return d, nil
}

func (w webGPU) Info() device.Info { return w.info }

func (webGPU) Close() error { return nil } // the device ends with the worker

// Run measures no phases, since a tab times no job.
func (webGPU) Run(job device.Job) ([]byte, device.Phases, error) {
	p, err := job.Lower()
	if err != nil {
		return nil, device.Phases{}, err
	}
	buffers, passes := []any{}, []any{}
	for _, b := range p.Buffers {
		buffers = append(buffers, map[string]any{"data": worker.Array(b.Data), "size": b.Size})
	}
	for _, pass := range p.Passes {
		passes = append(passes, map[string]any{"entry": pass.Entry, "bind": worker.List(pass.Bind), "groups": worker.List(pass.Groups[:])})
	}
	out, err := worker.Await("runProgram", map[string]any{
		"source": cmp.Or(p.UniformSource, p.Source), "buffers": buffers, "passes": passes, "output": p.Output, "size": p.Size,
	})
	if err != nil {
		return nil, device.Phases{}, err
	}
	return worker.Bytes(out), device.Phases{}, nil
}
