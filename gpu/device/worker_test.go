//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"os"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// testWorker runs a GPU worker with one injected bug, or with other shaders.
func testWorker(fault string) error {
	kernels := gpu.All()
	if os.Getenv(regroupingEnvVar) != "" {
		regroup(kernels)
	}
	for i, k := range kernels {
		plant := func(old, new string) {
			kernels[i].Lower = func(input []byte) (*gpu.Program, error) {
				p, err := k.Lower(input)
				if err == nil {
					p.UniformSource = strings.Replace(p.UniformSource, old, new, 1)
				}
				return p, err
			}
		}
		switch {
		case fault == "wrong-floats" && k.Name == gpu.MatMul: // changes the last bit of some products, like a GPU that rounds differently
			plant("s0 += x * left[4u * k];", "s0 += x * left[4u * k] * 1.0000001;")
		case fault == "wrong-zeros" && k.Name == gpu.MatMul:
			plant("s0 += x * left[4u * k];", "s0 = select(s0 + x * left[4u * k], x * left[4u * k], k == 0u);")
		case fault == "wrong-integers" && k.Name == gpu.Histogram:
			plant("i < end; i += 256u", "i < end - 1u; i += 256u")
		case fault == "ever-longer" && k.Name == gpu.MatMul:
			passes := 1
			kernels[i].Lower = func(input []byte) (*gpu.Program, error) {
				p, err := k.Lower(input)
				if err == nil && len(input) > 1<<20 {
					p.Passes = slices.Repeat(p.Passes, passes)
					passes *= 3
				}
				return p, err
			}
		case fault == "plain-source":
			kernels[i].Lower = func(input []byte) (*gpu.Program, error) {
				p, err := k.Lower(input)
				if err == nil {
					p.UniformSource = ""
				}
				return p, err
			}
		case fault == "released-matmul" && k.Name == gpu.MatMul:
			kernels[i].Lower = lowerReleasedMatMul
		case fault == "dies-of-big-jobs" && k.Name == gpu.PrefixSum:
			kernels[i].Lower = func(input []byte) (*gpu.Program, error) {
				if len(input) > 100000 {
					os.Stderr.WriteString("dying of a big job\n")
					os.Exit(7)
				}
				return k.Lower(input)
			}
		}
	}
	return serve(os.Stdin, os.Stdout, kernels, func(d driver) driver { return faultyDriver(fault, d) })
}

// regroup changes the order of the sums in the floating-point shaders.
func regroup(kernels []gpu.Kernel) {
	order := strings.NewReplacer(
		"(s.x + s.z) + (s.y + s.w)", "((s.x + s.y) + s.z) + s.w",
		"for (var k = 0u; k < params.k; k++) {\n        let x = a[start + k];",
		"for (var k = params.k - 1u; k < params.k; k--) {\n        let x = a[start + k];")
	for i, k := range kernels {
		kernels[i].Lower = func(input []byte) (*gpu.Program, error) {
			p, err := k.Lower(input)
			if err == nil && k.Floats {
				p.Source = order.Replace(p.Source)
				p.UniformSource = order.Replace(p.UniformSource)
			}
			return p, err
		}
	}
}
