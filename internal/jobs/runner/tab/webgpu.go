//go:build tab

package main

import (
	"encoding/json"
	"syscall/js"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// webGPU is the browser's adapter. The other side is node/browser/jobs/webgpu.ts.
type webGPU struct{ info device.Info }

func openWebGPU() (device.Device, error) {
	adapter, err := worker.Await("openGPU")
	if err != nil {
		return nil, err
	}
	info := device.Info{Kind: device.WebGPU, Adapter: adapter.Get("name").String(), Software: adapter.Get("software").Truthy()}
	info.DriverID = worker.Call("browser").String() // it has the shader compiler, and hides the driver's version
	d, err := device.NewGPU(device.NewAdapter(webGPU{info}), device.Options{Tolerant: true, Memory: browserCache{}})
	if err != nil {
		return nil, err
	}
	worker.Call("inform", d.Info().String()+": "+d.Info().SelfTest)
	return d, nil
}

func (w webGPU) Info() device.Info { return w.info }

func (webGPU) Close() error { return nil } // the device ends with the worker

// Execute reports only the compute phase, by which variants are chosen. A tab times nothing else.
func (webGPU) Execute(s *submission.Submission) (phases device.Phases, err error) {
	commands, err := json.Marshal(s.Commands)
	if err != nil {
		return phases, err
	}
	data := make([]byte, s.UploadSize)
	s.Fill(data)
	result, err := worker.Await("execute", string(commands), worker.Array(data))
	if err != nil {
		return phases, err
	}
	s.Deliver(worker.Bytes(result.Get("output")))
	if s.Timed {
		phases.Compute = time.Duration(result.Get("phases").Get("compute").Float())
	}
	return phases, nil
}

// browserCache is the device.Memory of node/browser/jobs/variants.ts.
type browserCache struct{}

func (browserCache) Recall(key string) []byte {
	text, err := worker.Await("recallVariants", key)
	if err != nil || text.Type() != js.TypeString {
		return nil
	}
	return []byte(text.String())
}

func (browserCache) Remember(key string, text []byte) {
	_, _ = worker.Await("rememberVariants", key, string(text)) // the variants can be timed again
}
