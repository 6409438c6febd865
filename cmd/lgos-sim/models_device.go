package main

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/models/engine"
)

// modelDevice is the flag --device of the subcommands of models.
type modelDevice string

func (d *modelDevice) String() string { return string(*d) }

func (d *modelDevice) Type() string { return "KIND" }

func (d *modelDevice) Set(kind string) error {
	if !slices.Contains([]string{device.CPU, device.WebGPU, device.Auto}, kind) {
		return errors.New("give cpu, webgpu or auto")
	}
	*d = modelDevice(kind)
	return nil
}

// open returns a job's model, on the device that the flags choose.
func (f *modelFlags) open(cmd *cobra.Command, job string) engine.Model {
	opts := engine.Options{Folder: f.folder, Observer: downloadObserver(cmd)}
	say := func(line string) { fmt.Fprintln(cmd.ErrOrStderr(), line) }
	return interruptible{engine.Open(cmd.Context(), opts, job, string(f.device), say), cmd.Context()}
}

// interruptible is a model that starts no job after Ctrl-C.
type interruptible struct {
	engine.Model
	ctx context.Context
}

func (m interruptible) Do(input []byte) ([]byte, error) {
	if m.ctx.Err() != nil {
		return nil, exit{exitNotGreen, "interrupted"}
	}
	return m.Model.Do(input)
}

// newModelWorker returns the hidden command for the child process that has ONNX Runtime's WebGPU provider.
func newModelWorker() *cobra.Command {
	return &cobra.Command{
		Use: "worker", Short: "Run a model on the GPU for the parent process", Hidden: true,
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error { return engine.Serve() },
	}
}
