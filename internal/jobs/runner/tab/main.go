//go:build tab

// Tab is the runner of jobs as a program for a Web Worker, which node/browser/jobs/worker.ts starts. Build it for js/wasm
// with the tags tab and lean. It computes one job at a time.
package main

import (
	"bytes"
	"strconv"
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func main() {
	var lastOperand []byte
	for {
		next := worker.MustAwait("nextJob")
		job := &step.Run{Kernel: next.Get("kernel").String(), Input: worker.Bytes(next.Get("input"))}
		if model := next.Get("model"); model.Truthy() {
			job.Model = worker.Bytes(model)
		}
		job.Large = next.Get("large").Truthy()
		if operand := next.Get("operand"); operand.Truthy() {
			lastOperand = worker.Bytes(operand)
			job.Operand = lastOperand
		} else if next.Get("repeatsOperand").Truthy() {
			job.Operand = lastOperand
		}
		worker.Call("finish", do(job))
	}
}

// kernelDevice is opened by the first job that needs it, because its self-test compiles a shader for every kernel.
var kernelDevice = sync.OnceValue(func() device.Device {
	d, err := openWebGPU()
	if err != nil {
		worker.Call("inform", "no WebGPU: "+err.Error()+"; the CPU computes instead")
		return device.NewCPU()
	}
	return d
})

// operands outlasts the runners, so that the GPU keeps an operand between jobs.
var operands runner.Operands

// do returns a job's result for worker.ts.
func do(job *step.Run) map[string]any {
	d := device.NewCPU()
	if _, isKernel := gpu.Find(job.Kernel); isKernel {
		d = kernelDevice()
	}
	r := runner.New(d) // a new one, because a tab has no use for a cache of results
	r.Infer = infer
	r.Operands = &operands
	out, work, _, err := r.Do(job)
	for _, m := range modelstore.OfJobs() {
		if job.Kernel == step.Fetch && bytes.Equal(out, m.Manifest()) {
			loadModel(m) // so that a node which cannot get the weights declines the task before it starts
		}
	}
	result := map[string]any{"out": worker.Array(out), "work": strconv.FormatUint(work, 10), "err": "", "device": d.Info().Kind}
	if loaded[job.Kernel] != nil {
		result["device"] = loaded[job.Kernel].device
	}
	if err != nil {
		result["err"] = err.Error()
	}
	if stats := r.Stats(); stats.FellBack > 0 {
		worker.Call("inform", stats.Failure+"; the CPU computes instead")
		result["device"] = device.CPU
	}
	return result
}
