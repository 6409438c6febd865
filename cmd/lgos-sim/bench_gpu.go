//go:build !lean

package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

func newBenchGPU() *cobra.Command {
	var kernels []string
	cmd := benchCommand("gpu", "Time every compute kernel on every device, beside gonum and ONNX Runtime", func() error {
		for _, name := range kernels {
			if _, ok := gpu.Find(name); !ok {
				return fmt.Errorf("--kernel %s: there is no such kernel; there are %s", name, strings.Join(gpu.Names(), ", "))
			}
		}
		return nil
	}, func(_ context.Context, say func(string)) (benchTable, error) {
		progress := func(r bench.GPURow) { say(fmt.Sprintf("%s of %d on %s", r.Kernel, r.Size, r.Device)) }
		return bench.GPU(bench.GPUOptions{Kernels: kernels, Progress: progress})
	})
	cmd.Flags().StringSliceVar(&kernels, "kernel", nil, "time only these kernels, as in matmul.f32,bfs.u32")
	return cmd
}
