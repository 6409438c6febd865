package determinism

import (
	"flag"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Between them, the default scenarios reach storage, NAT, beacons, encryption, compute, agents, rollouts and an application.
var emulatedScenarios = flag.String("scenarios",
	"partition-heal,crash-storm,nat-hell,beacon-loss,sealed-day,lying-workers,summaries,rolling-upgrade,goals-day",
	"`NAMES` of the scenarios that run under qemu-user, with commas between them")

var emulatedRecipes = flag.Int("generated", 40, "`N` generated runs under qemu-user")

const emulatedNodes = 24

// TestOtherArchitecture compares runs on amd64 and on arm64, with qemu-user for the one that this machine is not. On arm64
// alone, Go fuses x*y+z into one instruction that rounds once. Each side generates its own plan, so this covers the generator too.
func TestOtherArchitecture(t *testing.T) {
	slow.Skip(t)
	if *only != "" {
		t.Skip("-build " + *only)
	}
	arch, emulator := "arm64", "qemu-aarch64"
	if runtime.GOARCH == "arm64" {
		arch, emulator = "amd64", "qemu-x86_64"
	}
	if _, err := exec.LookPath(emulator); err != nil {
		t.Fatalf("%s is missing: on Linux, run scripts/setup.sh --all, which installs qemu-user", emulator)
	}
	w := newBuilder(t)
	native := w.native()
	foreign := w.build(arch, []string{"GOARCH=" + arch, "CGO_ENABLED=0"}, "-tags=") // the lean build has no sweep

	compare := func(name string, args ...string) {
		t.Run(name, func(t *testing.T) {
			want := recordOf(t, []string{native}, args)
			got := recordOf(t, []string{emulator, foreign}, args)
			if got.Build.Target != "linux/"+arch {
				t.Fatalf("the emulated run is of %s, want linux/%s", got.Build.Target, arch)
			}
			if diff := cmp.Diff(essentialsOf(want), essentialsOf(got)); diff != "" {
				t.Errorf("lgos-sim %s (-%s +%s):\n%s", strings.Join(args, " "), want.Build.Target, got.Build.Target, diff)
			}
			t.Logf("%s: %d events, digest %.16s", got.Build.Target, got.Events, got.Digest)
		})
	}
	for scenario := range strings.SplitSeq(*emulatedScenarios, ",") {
		compare(scenario, "run", scenario, "--seed", strconv.Itoa(seed), "--nodes", strconv.Itoa(emulatedNodes), "--device", "cpu")
	}
	for i := range *emulatedRecipes {
		recipe := search.Recipe{i}
		if i%4 == 3 { // a sweep also mutates runs
			recipe = append(recipe, i)
		}
		compare("generated "+recipe.String(), "sweep", "--seed", "1", "--generator", strconv.Itoa(search.NewestGenerator), "--only", recipe.String())
	}
}

// recordOf runs a command that makes one run, and returns the record. The run need not pass.
func recordOf(t *testing.T, program, args []string) *results.Record {
	t.Helper()
	dir := t.TempDir()
	c := exec.Command(program[0], program[1:]...)
	c.Args = append(c.Args, args...)
	c.Args = append(c.Args, "--out", "out")
	c.Dir = dir
	text, runErr := c.CombinedOutput()
	out := filepath.Join(dir, "out")
	if nested, _ := filepath.Glob(filepath.Join(out, "*-only-*")); len(nested) == 1 { // a sweep adds a folder
		out = nested[0]
	}
	r, err := results.Load(out)
	if err != nil || r.Events == 0 {
		t.Fatalf("%v left no record with events (%v; %v):\n%s", c.Args, runErr, err, text)
	}
	return r
}

// essentials is what must be equal in two records of one run.
type essentials struct {
	Plan, Digest string
	Events       uint64
	Outcome      results.Outcome
	Verdicts     []string
}

func essentialsOf(r *results.Record) essentials {
	e := essentials{Plan: r.Plan.SHA256, Digest: r.Digest, Events: r.Events, Outcome: r.Outcome}
	for _, v := range r.Verdicts {
		e.Verdicts = append(e.Verdicts, fmt.Sprint(v))
	}
	return e
}
