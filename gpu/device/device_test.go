package device

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// The test binary is its own GPU worker; LGOS_TEST_WORKER makes it a faulty one.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == "gpu-worker" {
		if err := testWorker(os.Getenv("LGOS_TEST_WORKER")); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	if gpuOff() {
		fmt.Println("GPU=off: THE TESTS OF WEBGPU AND ONNX RUNTIME ARE SWITCHED OFF")
	}
	os.Exit(m.Run())
}

// self returns options that use the test binary as the worker.
func self(o Options) Options {
	if len(o.Worker) == 0 {
		o.Worker = []string{os.Args[0], "gpu-worker"}
	}
	if o.Memory == nil { // a faulty worker's choice must not reach the user's cache
		o.Memory = notes{}
	}
	return o
}

func workerOf(d Device) *webgpu { return d.(*GPU).shaders.Adapter.(*queued).Executor.(*webgpu) }

func gpuOff() bool { return os.Getenv("GPU") == "off" }

// needs opens a device that `make setup` installs. If it is missing the test fails, unless GPU=off is set.
func needs(t testing.TB, open func(Options) (Device, error), opts Options) Device {
	t.Helper()
	if gpuOff() {
		t.Skip("switched off by GPU=off")
	}
	d, err := open(self(opts))
	if err != nil {
		t.Fatalf("%v\nrun `make setup`, or set GPU=off to do without", err)
	}
	t.Cleanup(func() { d.Close() })
	return d
}

// agree compares a device with the References on random inputs of many sizes. More than four rounds include a large one.
func agree(t *testing.T, d Device, rounds int) {
	for _, k := range gpu.All() {
		if !d.Has(k.Name) {
			continue
		}
		t.Run(k.Name, func(t *testing.T) {
			draw := rand.New(rand.NewPCG(7, 7))
			for i := range rounds {
				size := 1 << draw.IntN(14)
				if i == 0 && rounds > 4 {
					size = 300000
				}
				input := k.Random(draw, size)
				want, _, err := k.Reference(input)
				if err != nil {
					t.Fatal(err)
				}
				got, err := d.Do(k.Name, input)
				if err != nil {
					t.Fatal(err)
				}
				if !matches(d.Info().IsInexact(k.Name), k, input, got, want) {
					t.Fatalf("size %d: the output differs from the Reference's", size)
				}
			}
		})
	}
}

func TestCPUAgreesWithReference(t *testing.T) {
	for _, procs := range []int{1, 2, 7} {
		t.Run(fmt.Sprint(procs), func(t *testing.T) {
			defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(procs))
			agree(t, NewCPU(), 12)
		})
	}
}

// regroupingEnvVar makes the worker regroup the sums of the floating-point shaders, as WGSL allows. All
// tests must pass with it set.
const regroupingEnvVar = "LGOS_TEST_REGROUPING"

// Hardware may round differently. A software renderer is known not to, so there the shaders must keep the reference's order.
func TestWebGPUAgreesWithReference(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{Tolerant: true})
	if d.Info().Software && d.Info().Inexact != "" && os.Getenv(regroupingEnvVar) == "" {
		t.Errorf("%s: %s", d.Info(), d.Info().SelfTest)
	}
	for _, k := range gpu.All() {
		if !d.Has(k.Name) {
			t.Errorf("%s may not run %s: %s", d.Info(), k.Name, d.Info().SelfTest)
		}
	}
	t.Logf("%s, self-test: %s", d.Info(), d.Info().SelfTest)
	agree(t, d, 12)
	agreeOnShapes(t, d)
}

func TestONNXRuntimeAgreesWithReference(t *testing.T) {
	d := needs(t, OpenONNX, Options{})
	t.Logf("%s, self-test: %s", d.Info(), d.Info().SelfTest)
	agree(t, d, 12)
	// Use maximal counts with maximal weights: the byte multiplications inside must not saturate.
	words := strings.Repeat("thanks ", 580)
	input := gpu.EncodeMessages(words, "", "hello", strings.Repeat("broken server ", 290))
	want, _, _ := byName(t, gpu.Classify).Reference(input)
	if got, err := d.Do(gpu.Classify, input); err != nil || !bytes.Equal(got, want) {
		t.Fatalf("differs on saturated counts (%v)", err)
	}
}

func byName(t testing.TB, name string) gpu.Kernel {
	k, ok := gpu.FindLarge(name)
	if !ok {
		t.Fatalf("no kernel %s", name)
	}
	return k
}

// A bad input has the same error on every device.
func TestBadInputIsAnInputErrorEverywhere(t *testing.T) {
	devices := []Device{NewCPU()}
	if !gpuOff() {
		devices = append(devices, needs(t, OpenWebGPU, Options{}), needs(t, OpenONNX, Options{}))
	}
	for _, k := range gpu.All() {
		for _, input := range [][]byte{nil, {1}, make([]byte, 64), make([]byte, 2*gpu.MaxInput)} {
			large, _ := gpu.FindLarge(k.Name)
			_, want := large.Work(input)
			for _, d := range devices {
				if !d.Has(k.Name) {
					continue
				}
				_, err := d.Do(k.Name, input)
				var bad *gpu.InputError
				if !errors.As(err, &bad) || err.Error() != want.Error() {
					t.Errorf("%s on %s: %v, want %v", k.Name, d.Info(), err, want)
				}
			}
		}
	}
	if _, err := NewCPU().Do("no.such", nil); err == nil {
		t.Error("an unknown kernel was computed")
	}
}

// wrong flips the lowest bit of one kernel's outputs.
type wrong struct {
	Device
	kernel string
}

func (w wrong) Do(kernel string, input []byte) ([]byte, error) {
	out, err := w.Device.Do(kernel, input)
	if err == nil && kernel == w.kernel {
		out[len(out)/2&^3] ^= 1
	}
	return out, err
}

func TestSelfTestCatchesAWrongKernel(t *testing.T) {
	for _, k := range gpu.All() {
		d, err := withSelfTest(wrong{NewCPU(), k.Name})
		if !k.Floats {
			if err == nil || !strings.Contains(err.Error(), k.Name) {
				t.Errorf("a device that is wrong on %s was opened (%v)", k.Name, err)
			}
			continue
		}
		if err != nil {
			t.Errorf("a device that is wrong on floats only was refused: %v", err)
			continue
		}
		for _, other := range gpu.All() {
			if d.Has(other.Name) == (other.Name == k.Name) {
				t.Errorf("%s: has %s = %v", d.Info().SelfTest, other.Name, d.Has(other.Name))
			}
		}
		if _, err := d.Do(k.Name, k.Random(rand.New(rand.NewPCG(1, 2)), 10)); err == nil {
			t.Errorf("%s was computed by a device that failed it", k.Name)
		}
	}
}

func TestSelfTestCatchesAWrongShader(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=wrong-floats"}})
	if d.Has(gpu.MatMul) || !d.Has(gpu.Histogram) || !strings.Contains(d.Info().SelfTest, "but matmul.f32 ") {
		t.Errorf("a shader that rounds wrongly was not caught: %s", d.Info().SelfTest)
	}
	if _, err := OpenWebGPU(self(Options{Env: []string{"LGOS_TEST_WORKER=wrong-integers"}})); err == nil || !strings.Contains(err.Error(), gpu.Histogram) {
		t.Errorf("a shader that counts wrongly was not caught: %v", err)
	}
}

// Killing the worker, idle or in the middle of a job, loses no job and no kept operand, and changes no bit.
func TestNoJobIsLostWhenTheWorkerDies(t *testing.T) {
	armed := filepath.Join(t.TempDir(), "armed")
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=is-killed", "LGOS_TEST_ARMED=" + armed}}).(*GPU)
	w := workerOf(d)
	job, want := keptJob(t, gpu.MatMulInt8, [3]uint32{30, 200, 100})
	for i := range 6 {
		switch i {
		case 1, 3: // with the job in flight
			if err := os.WriteFile(armed, nil, 0o600); err != nil {
				t.Fatal(err)
			}
		case 5: // the worker is idle
			w.worker.cmd.Process.Kill()
		}
		if got, _, err := d.Run(job); err != nil || !bytes.Equal(got, want) {
			t.Errorf("job %d: lost or changed: %v", i, err)
		}
	}
	if w.restarts != 3 {
		t.Errorf("the worker was killed 3 times and restarted %d times", w.restarts)
	}
}

// A job that keeps killing the worker fails, but the next job is unaffected.
func TestAPoisonousJobIsGivenUp(t *testing.T) {
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=dies-of-big-jobs"}})
	k := byName(t, gpu.PrefixSum)
	draw := rand.New(rand.NewPCG(4, 4))
	if _, err := d.Do(k.Name, k.Random(draw, 1<<20)); err == nil || !strings.Contains(err.Error(), "failed after 3 attempts") || !strings.Contains(err.Error(), "dying") {
		t.Errorf("%v", err)
	}
	input := k.Random(draw, 100)
	want, _, _ := k.Reference(input)
	if got, err := d.Do(k.Name, input); err != nil || !bytes.Equal(got, want) {
		t.Errorf("the job after it: %v", err)
	}
}

// A program that lacks the gpu-worker subcommand must not spawn copies of itself forever.
func TestATestBinaryIsNoWorker(t *testing.T) {
	if _, err := OpenWebGPU(Options{}); err == nil {
		t.Error("a test binary was started as a worker")
	}
	t.Setenv(workerEnvVar, "1")
	if _, err := OpenWebGPU(self(Options{})); err == nil {
		t.Error("a worker started a worker")
	}
}

func TestAutoFallsBackInOneLine(t *testing.T) {
	var said []string
	d, err := Open(Auto, Options{Worker: []string{"/no/such/program"}, Library: "/no/such/library", Say: func(s string) { said = append(said, s) }})
	if err != nil || d.Info().Kind != CPU || len(said) != 1 || strings.Contains(said[0], "\n") || said[0] != "device: "+d.Info().Note {
		t.Fatalf("%v %q %+v", err, said, d.Info())
	}
	agree(t, d, 2)
	if _, err := Open(WebGPU, Options{Worker: []string{"/no/such/program"}}); err == nil {
		t.Error("webgpu was opened without a worker")
	}
	if _, err := Open("tpu", Options{}); err == nil {
		t.Error("an unknown kind was opened")
	}
}

func TestAutoUsesAllThatIsThere(t *testing.T) {
	d := needs(t, func(o Options) (Device, error) { return Open(Auto, o) }, Options{Say: func(s string) { t.Error(s) }})
	if i := d.Info(); i.Kind != WebGPU || !strings.Contains(i.Adapter, "ONNX Runtime") {
		t.Errorf("%+v", i)
	}
	agree(t, d, 4)
	kinds := map[string]bool{}
	for _, i := range List(self(Options{})) {
		kinds[i.Kind] = i.Usable
	}
	if !kinds[CPU] || !kinds[WebGPU] || !kinds[ONNX] {
		t.Errorf("devices: %v", kinds)
	}
}

func TestAnAdapterIsChosenByNumberOrName(t *testing.T) {
	if gpuOff() {
		t.Skip("switched off by GPU=off")
	}
	list, err := Adapters(self(Options{}))
	if err != nil {
		t.Fatal(err)
	}
	last := list[len(list)-1]
	for _, name := range []string{fmt.Sprint(len(list)), last.Adapter} {
		w := &webgpu{opts: self(Options{Adapter: name})}
		if err := w.start(); err != nil || w.info != last || last.DriverID == "" {
			t.Errorf("%q: want %+v, got %+v (error: %v)", name, last, w.info, err)
		}
		w.Close()
	}
	if _, err := Open(Auto, self(Options{Adapter: "no such card"})); err == nil || !strings.Contains(err.Error(), last.Adapter) {
		t.Errorf("want an error that lists the adapters, and no fallback; got %v", err)
	}
}
