//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/cogentcore/webgpu/wgpu"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// faultyDriver injects a fault into every job that starts while the file $LGOS_TEST_ARMED exists. If the file is empty,
// the first such job removes it.
func faultyDriver(fault string, real driver) driver {
	armed := false
	return driver{
		compile: func(source string) (*wgpu.ShaderModule, error) { return real.compile(faultyShader(fault, source)) },
		beginPass: func(encoder *wgpu.CommandEncoder) *wgpu.ComputePassEncoder {
			if fault == "logs-passes" {
				logPass()
			}
			return real.beginPass(encoder)
		},
		submit: func(c *wgpu.CommandBuffer) {
			file := os.Getenv("LGOS_TEST_ARMED")
			text, err := os.ReadFile(file)
			if armed = err == nil; armed && len(text) == 0 {
				os.Remove(file)
			}
			if !armed || fault != "drops-job" {
				real.submit(c)
			}
			if armed && fault == "is-killed" {
				syscall.Kill(os.Getpid(), syscall.SIGKILL)
			}
		},
		poll: func(result *wgpu.Buffer, wait bool) bool {
			if wait {
				panic("a blocking poll reports success after 5 s, whether or not the job has finished")
			}
			if armed && fault == "fails-map" {
				armed = false
				result.Unmap() // aborts the pending map
			}
			return real.poll(result, wait)
		},
	}
}

// With drops-job the map succeeds on a buffer that holds an earlier result, as it does after the library's wait timed out.
func TestUnreadableResultRestartsTheWorker(t *testing.T) {
	k := byName(t, gpu.MatMulInt8)
	input := k.Random(rand.New(rand.NewPCG(6, 6)), 100)
	want, _, _ := k.Reference(input)
	for _, fault := range []string{"drops-job", "fails-map"} {
		t.Run(fault, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "armed")
			d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=" + fault, "LGOS_TEST_ARMED=" + file}})
			arm := func(text string) {
				if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			arm("")
			if got, err := d.Do(k.Name, input); err != nil || !bytes.Equal(got, want) {
				t.Errorf("after one fault: got %x, error %v", got, err)
			}
			if n := workerOf(d).restarts; n != 1 {
				t.Errorf("%d restarts, want 1", n)
			}
			arm("always")
			if got, err := d.Do(k.Name, input); err == nil || !strings.Contains(err.Error(), errReadback.Error()) {
				t.Errorf("with a lasting fault: got %x, error %v", got, err)
			}
		})
	}
}

// The shader drops the first addition of a sum, like a compiler that folds 0 + x to x. Only a sum of negative zeros differs.
func TestSelfTestCatchesALostZeroSign(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=wrong-zeros"}})
	report := d.Info().SelfTest
	caught := strings.Contains(report, "signed zeros")
	if !caught { // a GPU that rounds differently already differs on the random inputs
		caught = needs(t, OpenWebGPU, Options{Tolerant: true}).Info().Inexact != ""
	}
	if d.Has(gpu.MatMul) || !d.Has(gpu.Histogram) || !caught {
		t.Errorf("self-test: %s", report)
	}
}
