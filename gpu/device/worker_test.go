//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// testWorker runs a GPU worker with one injected bug, or with other shaders.
func testWorker(fault string) error {
	repeats := 1
	lower := func(job Job) (*gpu.Program, error) {
		if fault == "released-matmul" && job.Kernel == gpu.MatMul {
			return lowerReleasedMatMul(job.Input)
		}
		p, err := job.Lower()
		if err != nil {
			return nil, err
		}
		replace := func(pairs ...string) {
			p.Source = strings.NewReplacer(pairs...).Replace(p.Source)
			p.UniformSource = strings.NewReplacer(pairs...).Replace(p.UniformSource)
		}
		if os.Getenv(regroupingEnvVar) != "" {
			replace(regrouping...)
		}
		switch {
		case fault == "regroups-unguarded" && !strings.Contains(p.Source, "params.zero"):
			replace(regrouping...)
		case fault == "wrong-floats" && job.Kernel == gpu.MatMul: // changes the last bit of some products, like a GPU that rounds differently
			replace("guard(x * y)", "guard(x * y * 1.0000001)")
		case fault == "wrong-zeros" && job.Kernel == gpu.MatMul:
			replace("var s0 = guard(vec4<f32>());", "var s0 = bitcast<vec4<f32>>(vec4<u32>(0x80000000u));")
		case fault == "wrong-integers" && job.Kernel == gpu.Histogram:
			replace("i < end; i += 256u", "i < end - 1u; i += 256u")
		case fault == "ever-longer" && len(job.Input) > 1<<20:
			p.Passes = slices.Repeat(p.Passes, repeats)
			repeats *= 3
		case fault == "plain-source":
			p.UniformSource = ""
		case fault == "dies-of-big-jobs" && job.Kernel == gpu.PrefixSum && len(job.Input) > 100000:
			os.Stderr.WriteString("dying of a big job\n")
			os.Exit(7)
		}
		return p, nil
	}
	return serve(os.Stdin, os.Stdout, lower, func(d driver) driver { return faultyDriver(fault, d) })
}

// regrouping lists replacements that change the order of the sums in every floating-point shader.
var regrouping = []string{
	"guard(s.x + s.z) + guard(s.y + s.w)", "((s.x + s.y) + s.z) + s.w",
	"for (var k = 0u; k < params.k; k++) {", "for (var k = params.k - 1u; k < params.k; k--) {",
	"for (var q = 0u; q < 4u; q++) {", "for (var q = 3u; q < 4u; q--) {",
}

// The stand-in for a compiler regroups every sum that is not guarded.
func TestWorkerTakesGuardedVariantsWhereSumsAreRegrouped(t *testing.T) {
	t.Setenv(regroupingEnvVar, "")
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=regroups-unguarded"}}).(*GPU)
	for _, kernel := range []string{gpu.MatMul, gpu.CosineTopK} {
		if d.Info().Software && d.Variant(kernel) != gpu.DirectGuarded || d.Has(kernel) && !strings.HasSuffix(d.Variant(kernel), "guarded") {
			t.Errorf("%s runs as %q; self-test: %s", kernel, d.Variant(kernel), d.Info().SelfTest)
		}
	}
}

// logPass adds a byte to the file $LGOS_TEST_PASSES.
func logPass() {
	file, err := os.OpenFile(os.Getenv("LGOS_TEST_PASSES"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		panic(err)
	}
	defer file.Close()
	file.WriteString(".")
}

// On Metal, a pass for each of this search's 1,024 dispatches would block the library.
func TestAJobIsOnePass(t *testing.T) {
	log := filepath.Join(t.TempDir(), "passes")
	a := untested(t, "LGOS_TEST_WORKER=logs-passes", "LGOS_TEST_PASSES="+log)
	nodes := sequence(1025, func(i uint32) uint32 { return i })
	job := Job{Kernel: gpu.BFS, Input: packWords([]uint32{1025, 1024, 0, 1024}, nodes[:1024], nodes[1:])}
	if p, err := job.Lower(); err != nil || len(p.Passes) != 1024 {
		t.Fatalf("want 1,024 dispatches (error: %v)", err)
	}
	for i, timed := range []bool{false, true} {
		job.Timed = timed
		got, _, err := a.Run(job)
		if err != nil || !bytes.Equal(got, packWords(nodes)) {
			t.Errorf("timed %t: the output differs from the Reference's (error: %v)", timed, err)
		}
		if passes, err := os.ReadFile(log); len(passes) != i+1 {
			t.Errorf("%d jobs took %d passes (error: %v)", i+1, len(passes), err)
		}
	}
}
