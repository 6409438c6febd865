package engine

import (
	"context"
	"fmt"
	"runtime"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// Open returns a job's model, which is loaded at its first valid input. The kind says where it runs:
//   - device.CPU is all cores.
//   - device.WebGPU is the WebGPU provider, even on a software renderer. Its failure is an error.
//   - device.Auto is the provider on a hardware adapter. If there is none, or if the provider fails its check or a job, say
//     receives one line, and the CPU does that job and all later ones.
//
// ctx ends a download, and the provider's work.
func Open(ctx context.Context, opts Options, job, kind string, say func(string)) Model {
	return &chosen{ctx: ctx, opts: opts, job: job, kind: kind, say: say, adapter: Adapter}
}

type chosen struct {
	ctx       context.Context
	opts      Options
	job, kind string
	say       func(string)
	adapter   func(Options) (device.Info, error)

	model Model // nil until it is loaded
}

func (c *chosen) Do(input []byte) ([]byte, error) {
	if _, err := gpu.TextWork(c.job, input); err != nil {
		return nil, err
	}
	if c.kind == device.CPU {
		return c.onCPU(input)
	}
	if c.model == nil { // a missing file or library is no failure of the GPU, and the CPU would fail too
		if err := c.opts.download(c.ctx, c.job); err != nil {
			return nil, fmt.Errorf("%s: %w", c.job, err)
		}
	}
	out, err := c.onGPU(input)
	switch {
	case err == nil:
		return out, nil
	case c.kind == device.WebGPU || c.ctx.Err() != nil:
		return nil, fmt.Errorf("%s on WebGPU: %w", c.job, err)
	}
	c.say(fmt.Sprintf("%s runs on the CPU: %v", c.job, err))
	c.Close()
	c.kind = device.CPU
	return c.onCPU(input)
}

func (c *chosen) onCPU(input []byte) (_ []byte, err error) {
	if c.model == nil {
		c.model, err = OpenCPU(c.ctx, c.opts, c.job, runtime.GOMAXPROCS(0))
		if err != nil {
			return nil, err
		}
	}
	return c.model.Do(input)
}

func (c *chosen) onGPU(input []byte) (_ []byte, err error) {
	if c.model == nil && c.kind == device.Auto {
		info, err := c.adapter(c.opts)
		if err != nil {
			return nil, err
		}
		if info.Software {
			return nil, fmt.Errorf("the adapter %s is a software renderer", info.Adapter)
		}
	}
	if c.model == nil {
		c.model, err = OpenWebGPU(c.ctx, c.opts, c.job)
		if err != nil {
			return nil, err
		}
	}
	return c.model.Do(input)
}

func (c *chosen) Close() {
	if c.model != nil {
		c.model.Close()
		c.model = nil
	}
}
