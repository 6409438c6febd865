package tests

import (
	"maps"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// workingTree names the build of the sources under test.
const workingTree = "../"

// withBuild returns a scenario whose honest hosts of the newest release run a build.
func withBuild(s Scenario, build string) Scenario {
	for i := range s.Groups {
		if g := &s.Groups[i]; g.Liar == nil && !spec.Nodeless(g) && g.Build == "" && spec.Release(&s, *g) == wire.Newest {
			g.Kernel, g.Build = 0, build
		}
	}
	return s
}

func TestCompiledNodesDeclareTheirLimits(t *testing.T) {
	slow.Skip(t) // each new commit must be compiled first
	own, err := wasmnode.Open(workingTree, "")
	if err != nil {
		t.Fatal(err)
	}
	want := kernel.Release(wire.Newest).Limits()
	if !maps.Equal(own.Limits, want) {
		t.Errorf("the compiled node declares %v, want %v", own.Limits, want)
	}
}

// The adapter, the compiler and the runtime must not change what a node does.
func TestCompiledNodeHasTheNativeDigest(t *testing.T) {
	slow.Skip(t) // each new commit must be compiled first
	cases := []struct {
		name  string
		nodes int
	}{
		{"partition-heal", 12}, {"crash-storm", 12}, {"full-disk", 12}, {"sealed-day", 16}, {"nat-hell", 20},
		{"beacon-loss", 16}, {"mixed-kernels", 12}, {"lying-workers", 30}, {"bisection", 0}, {"summaries", 0}, {"paged-boot", 0},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			set := Settings{Seed: 1, Nodes: c.nodes, Device: "cpu"}
			native, err := Run(builtin(c.name), set)
			if err != nil {
				t.Fatal(err)
			}
			s := withBuild(builtin(c.name), workingTree)
			if !slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Build != "" }) {
				t.Fatal("no group runs the compiled node")
			}
			compiled, err := Run(s, set)
			if err != nil {
				t.Fatal(err)
			}
			if native.Result.Digest != compiled.Result.Digest || compiled.Record.Outcome != native.Record.Outcome {
				t.Errorf("native: %s with digest %x; compiled: %s with digest %x",
					native.Record.Outcome, native.Result.Digest, compiled.Record.Outcome, compiled.Result.Digest)
			}
		})
	}
}

// An embedded build must be the code of its commit. The test needs the repository's history.
func TestEmbeddedBuildsFollowTheirRecipes(t *testing.T) {
	slow.Skip(t)
	for _, embedded := range wasmnode.Releases() {
		again, err := wasmnode.Compile(embedded.Commit)
		if err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(t.TempDir(), "again.wasm")
		if _, err := again.Save(file); err != nil {
			t.Fatal(err)
		}
		digestWith := func(build string) any {
			o, err := Run(withBuild(builtin("crash-storm"), build), Settings{Seed: 1, Nodes: 8, Device: "cpu"})
			if err != nil {
				t.Fatal(err)
			}
			return o.Result.Digest
		}
		if want, got := digestWith(embedded.Name), digestWith(file); got != want {
			t.Errorf("%s: the embedded build gives digest %x, and its commit %x", embedded.Name, want, got)
		}
	}
}

// stepTimes adds up the time that processes spend in their steps.
type stepTimes struct {
	boots, steps       int
	bootTime, stepTime time.Duration
}

type timedProcess struct {
	sim.Process
	times *stepTimes
}

func (p timedProcess) Step(now step.Now, in step.Input, out *step.Effects) {
	began := time.Now()
	p.Process.Step(now, in, out)
	if _, boot := in.(*step.Boot); boot {
		p.times.boots, p.times.bootTime = p.times.boots+1, p.times.bootTime+time.Since(began)
	} else {
		p.times.steps, p.times.stepTime = p.times.steps+1, p.times.stepTime+time.Since(began)
	}
}

// BenchmarkCompiledStep runs one scenario with native nodes and with the same code in WebAssembly, in turns, and compares
// the mean time of a step. Native nodes either share one store of decoded operations, as in a normal run, or each have
// their own, as compiled nodes do. Boots, which instantiate the module, are reported apart.
func BenchmarkCompiledStep(b *testing.B) {
	var shared, private, compiled stepTimes
	measure := func(s Scenario, store string, times *stepTimes) {
		_, err := Run(s, Settings{Seed: 1, Nodes: 60, Device: "cpu", Set: map[string]string{"store": store}, Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
			start := seat.New
			seat.New = func(life uint32) sim.Process { return timedProcess{start(life), times} }
			return seat
		}})
		if err != nil {
			b.Fatal(err)
		}
	}
	for b.Loop() {
		measure(builtin("partition-heal"), "shared", &shared)
		measure(builtin("partition-heal"), "private", &private)
		measure(withBuild(builtin("partition-heal"), workingTree), "shared", &compiled)
	}
	b.ReportMetric(float64(shared.stepTime)/float64(shared.steps), "native-ns/step")
	b.ReportMetric(float64(compiled.stepTime)/float64(compiled.steps), "wasm-ns/step")
	b.ReportMetric(float64(compiled.stepTime)/float64(shared.stepTime), "wasm/shared")
	b.ReportMetric(float64(compiled.stepTime)/float64(private.stepTime), "wasm/private")
	b.ReportMetric(compiled.bootTime.Seconds()*1e3/float64(compiled.boots), "wasm-ms/boot")
}
