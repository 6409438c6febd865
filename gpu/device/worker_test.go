//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"bytes"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// testWorker runs a GPU worker with one injected bug, or with other shaders.
func testWorker(fault string) error {
	var requests io.Reader = os.Stdin
	if fault == "dies-of-big-jobs" {
		requests = poisoned{requests}
	}
	return serve(requests, os.Stdout, func(d driver) driver { return faultyDriver(fault, d) })
}

// poisoned ends the process when it reads of a prefix sum of 4 MiB.
type poisoned struct{ io.Reader }

func (p poisoned) Read(b []byte) (int, error) {
	n, err := p.Reader.Read(b)
	if bytes.Contains(b[:n], []byte(`"uploadSize":4194560,`)) {
		os.Stderr.WriteString("dying of a big job\n")
		os.Exit(7)
	}
	return n, err
}

// faultyShader returns what a faulty compiler makes of a shader.
func faultyShader(fault, source string) string {
	var pairs []string
	isProduct := strings.HasPrefix(source, "// C = A·B") && strings.Contains(source, "fn add_product")
	if os.Getenv(regroupingEnvVar) != "" || fault == "regroups-unguarded" && !strings.Contains(source, "^ params.zero") {
		pairs = regrouping
	}
	switch {
	case fault == "wrong-floats" && isProduct: // changes the last bit of some products, like a GPU that rounds differently
		pairs = append(pairs, "(x * y)", "(x * y * 1.0000001)", "fma(x, y,", "fma(x * 1.0000001, y,")
	case fault == "wrong-zeros" && isProduct:
		const negative = "bitcast<vec4<f32>>(vec4<u32>(0x80000000u))"
		pairs = append(pairs, "guard4(vec4<f32>())", negative, "guard(0.0)", negative+".x", "fma(x, y, bitcast<f32>(params.zero))", "x * y",
			"fma(x, y, vec4<f32>(bitcast<f32>(params.zero)))", "x * y")
	case fault == "wrong-integers":
		pairs = append(pairs, "i < end; i += 256u", "i < end - 1u; i += 256u")
	case fault == "skips-a-row" && strings.Contains(source, "fn add_square"):
		pairs = append(pairs, "if (row >= params.m) { return; }", "if (row >= params.m || row == 63u) { return; }")
	case fault == "does-not-compile":
		pairs = append(pairs, "fn thin(", "fn thin((")
	}
	return strings.NewReplacer(pairs...).Replace(source)
}

// regrouping lists replacements that change the order of the sums in every floating-point shader.
var regrouping = []string{
	"guard(s.x + s.z) + guard(s.y + s.w)", "((s.x + s.y) + s.z) + s.w",
	"for (var k = 0u; k < params.steps; k++) {", "for (var k = params.steps - 1u; k < params.steps; k--) {",
	"for (var q = 0u; q < 4u; q++) {", "for (var q = 3u; q < 4u; q--) {",
	"tile_a[l.y][0], tile_b[0]", "tile_a[l.y][1], tile_b[1]", "tile_a[l.y][1], tile_b[1]", "tile_a[l.y][0], tile_b[0]",
}

// The stand-in for a compiler regroups every sum that is not guarded.
func TestWorkerTakesGuardedVariantsWhereSumsAreRegrouped(t *testing.T) {
	t.Setenv(regroupingEnvVar, "")
	d := needs(t, OpenWebGPU, Options{Env: []string{"LGOS_TEST_WORKER=regroups-unguarded"}}).(*GPU)
	for _, kernel := range []string{gpu.MatMul, gpu.CosineTopK} {
		variant := d.Variant(kernel, nil)
		if d.Info().Software && variant != gpu.Direct+gpu.FMA || d.Has(kernel) && !strings.Contains(variant, "-") {
			t.Errorf("%s runs as %q; self-test: %s", kernel, variant, d.Info().SelfTest)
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

// On Metal, a pass for each of this search's 1,025 dispatches would block the library.
func TestAJobIsOnePass(t *testing.T) {
	log := filepath.Join(t.TempDir(), "passes")
	a := untested(t, "LGOS_TEST_WORKER=logs-passes", "LGOS_TEST_PASSES="+log)
	nodes := sequence(1025, func(i uint32) uint32 { return i })
	job := Job{Kernel: gpu.BFS, Input: packWords([]uint32{1025, 1024, 0, 1024}, nodes[:1024], nodes[1:])}
	if p, err := job.lower(); err != nil || len(p.Program.Passes) != 1025 {
		t.Fatalf("want 1,025 dispatches (error: %v)", err)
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

// A shader that does not compile is no crash. The device forgets its objects, and the next job works.
func TestARefusedCommandCostsOnlyItsJob(t *testing.T) {
	a := untested(t, "LGOS_TEST_WORKER=does-not-compile")
	good, want := keptJob(t, gpu.CosineTopK, [3]uint32{5, 8, 1})
	good.Variant = gpu.Direct + gpu.Guarded
	bad, _ := keptJob(t, gpu.MatMulInt8, [3]uint32{1, 1, 1})
	for range 2 {
		if got, _, err := a.Run(good); err != nil || !bytes.Equal(got, want) {
			t.Errorf("got %x, error %v", got, err)
		}
		if _, _, err := a.Run(bad); err == nil || !strings.Contains(err.Error(), "CreateShaderModule") {
			t.Errorf("want the compiler's error, got %v", err)
		}
	}
	if n := a.(*queued).Executor.(*webgpu).restarts; n != 0 {
		t.Errorf("%d restarts", n)
	}
}

func TestTimestampsThatCannotBeTrueAreNotUsed(t *testing.T) {
	for name, c := range map[string]struct {
		stamps [stampCount]uint64
		want   []time.Duration
	}{
		"plausible":   {[stampCount]uint64{10, 11, 31, 34}, []time.Duration{2, 40, 6}},
		"a reset":     {[stampCount]uint64{10, 11, 3, 6}, []time.Duration{0, 50, 0}},
		"too long":    {[stampCount]uint64{10, 11, 41, 44}, []time.Duration{0, 50, 0}},
		"not written": {[stampCount]uint64{}, []time.Duration{0, 50, 0}},
	} {
		clock := clock{offered: true, period: 2}
		got, ok := clock.intervals(c.stamps, 50)
		if !slices.Equal(got, c.want) || ok != (name == "plausible") || clock.offered != ok {
			t.Errorf("%s: want %v, got %v, %t", name, c.want, got, ok)
		}
	}
}

// After Direct, the output's buffer already holds what the faulty shader leaves out.
func TestAnEarlierResultHidesNoSkippedElement(t *testing.T) {
	s := newShaders(untested(t, "LGOS_TEST_WORKER=skips-a-row"), Options{})
	k := byName(t, gpu.MatMul)
	cases := []selfTestCase{newCase(k.Name, inputOfShape(k.Name, [3]uint32{64, 1, 64}, rand.New(rand.NewPCG(1, 1))), "")}
	for _, c := range []struct {
		form string
		want grade
	}{{gpu.Direct, exact}, {gpu.Tiled, differs}} {
		v := k.NearestVariant(c.form + gpu.FMA)
		v.Tile = [3]uint32{} // no other input comes between the two
		if got := s.try(k, v, cases); got.grade != c.want {
			t.Errorf("%s: want grade %d, got %+v", v.Name, c.want, got)
		}
	}
}
