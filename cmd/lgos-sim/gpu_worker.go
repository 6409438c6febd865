package main

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// newGPUWorker returns the hidden command for the child process that owns the GPU, so that a driver crash does not take
// a run down.
func newGPUWorker() *cobra.Command {
	return &cobra.Command{
		Use:    "gpu-worker",
		Short:  "Serve GPU jobs on standard input and output",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE:   func(*cobra.Command, []string) error { return device.ServeWorker(os.Stdin, os.Stdout) },
	}
}
