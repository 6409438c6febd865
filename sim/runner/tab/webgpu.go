//go:build tab

package main

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
)

// webGPU is the browser's adapter. The other side is node/browser/jobs/webgpu.ts.
type webGPU struct{ adapter string }

func openWebGPU() (device.Device, error) {
	adapter, err := worker.Await("openGPU")
	if err != nil {
		return nil, err
	}
	return device.SelfTestedTolerantly(webGPU{adapter.String()})
}

func (w webGPU) Info() device.Info { return device.Info{Kind: device.WebGPU, Adapter: w.adapter} }

func (webGPU) Close() error { return nil } // the device ends with the worker

func (webGPU) Has(kernel string) bool {
	_, ok := gpu.Find(kernel)
	return ok
}

// Do runs a kernel that Has reports.
func (webGPU) Do(kernel string, input []byte) ([]byte, error) {
	k, _ := gpu.Find(kernel)
	p, err := k.Lower(input)
	if err != nil {
		return nil, err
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
		return nil, err
	}
	return worker.Bytes(out), nil
}
