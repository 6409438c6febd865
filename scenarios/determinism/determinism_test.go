// Package determinism tests that a run depends only on its scenario and seed: every build of the command gives the same
// digest on every target. It contains only tests.
package determinism

import (
	"cmp"
	"encoding/hex"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

var nodes = flag.Int("nodes", 0, "`N` nodes in the runs that are compared (default 60, or 24 under -short); not under -race or in the browser")

// otherBuilds are compared with the native build. Each needs its own compilation, so make test leaves them to make test-all.
var otherBuilds = []string{"js", "wasip1", "386", "race", "unoptimised"}

var only = flag.String("build", "", "compare only this `BUILD` with the native one: "+strings.Join(otherBuilds, ", ")+"; or native, for none")

var built = flag.String("command", "", "absolute path of a `FILE` that is the native build of this checkout (default: build it)")

const (
	name  = "partition-heal"
	seed  = 7
	few   = 12
	alone = 17 // the host that is replayed alone
)

// defaultSize returns the number of nodes of a run for which -nodes does not count, or is not given.
func defaultSize() int {
	if testing.Short() {
		return 24
	}
	return 60
}

// TestOneDigest runs one scenario with every build and engine, compares the digests, and prints a table.
func TestOneDigest(t *testing.T) {
	if *only != "" && *only != "native" && !slices.Contains(otherBuilds, *only) {
		t.Fatalf("-build %s: want native or one of %s", *only, strings.Join(otherBuilds, ", "))
	}
	small := defaultSize()
	*nodes = cmp.Or(*nodes, small)
	w := newBuilder(t)
	var table table
	native := w.native()
	run := func(n int, out string, more ...string) []string {
		return append([]string{"run", name, "--seed", strconv.Itoa(seed), "--nodes", strconv.Itoa(n), "--device", "cpu", "--out", out}, more...)
	}
	cores := func(n int) []string { return []string{fmt.Sprintf("GOMAXPROCS=%d", n)} }
	with := func(binary string, args []string) []string { return append([]string{binary}, args...) }

	first := w.exec(cores(1), with(native, run(*nodes, "one", "--record", strconv.Itoa(alone)))...)
	record := w.load("one")
	want := record.Digest
	add := func(build string, n int, want string, s output) {
		table.add(build, n, s)
		if got := digestOf(s.text); got != want {
			t.Errorf("%s: digest %q, want %q\n%s", build, got, want, s.text)
		}
	}
	add(record.Build.Target+", GOMAXPROCS=1", *nodes, want, first)
	add("GOMAXPROCS=2, window engine", *nodes, want, w.exec(cores(2), with(native, run(*nodes, "two", "--workers", "2"))...))
	if again := w.load("two"); fmt.Sprint(again.Verdicts) != fmt.Sprint(record.Verdicts) || again.Plan != record.Plan {
		t.Errorf("two processes came to other verdicts or plans:\n%v\n%v", record.Verdicts, again.Verdicts)
	}
	add("a store of operations a node", *nodes, want, w.exec(nil, with(native, run(*nodes, "private", "--set", "store=private"))...))
	voting := []string{"run", "double-voters", "--nodes", strconv.Itoa(few), "--device", "cpu", "--out", "votes"}
	shared := digestOf(w.exec(nil, with(native, voting)...).text)
	add("double-voters, a store of votes a node", few, shared, w.exec(nil, with(native, append(voting, "--set", "store=private"))...))
	add("containers poisoned after use", *nodes, want, w.exec(nil, with(native, run(*nodes, "poison", "--poison"))...))

	few, wantFew := "one", want
	if *nodes != small {
		few = "few"
		wantFew = digestOf(w.exec(nil, with(native, run(small, few, "--record", strconv.Itoa(alone)))...).text)
	}
	// selected reports whether a build is to be tested, and lists it as left out if not.
	selected := func(build string) bool {
		why := w.lacks(build)
		if *only != "" && *only != build {
			why = "-build " + *only
		}
		if why != "" {
			table.leftOut(build, why)
		}
		return why == ""
	}
	if selected("unoptimised") { // different ordering, inlining and allocation; replays the native build's record
		plain := w.build("plain", nil, "-gcflags=github.com/lifegraph-os/lgos-sim/...=-N -l")
		replayed := w.exec(nil, plain, "replay", "one")
		add("not optimised, from record and plan", *nodes, want, replayed)
		if !strings.Contains(replayed.text, "digest and verdicts as recorded") {
			t.Errorf("the replay does not say that it came to the same:\n%s", replayed.text)
		}
	}
	if selected("386") {
		if x386 := w.build("x386", []string{"GOARCH=386", "CGO_ENABLED=0"}); errors.Is(exec.Command(x386, "version").Run(), syscall.ENOEXEC) {
			table.leftOut("386", "this kernel runs no 32-bit programs")
		} else {
			add("linux/386", *nodes, want, w.exec(nil, with(x386, run(*nodes, "x386"))...))
		}
	}
	if selected("wasip1") {
		wasi := w.build("wasi", []string{"GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0"}, "-ldflags=-s -w")
		add("wasip1/wasm under wazero", *nodes, want, w.wasi(wasi, run(*nodes, "/wasi")...))
	}
	if selected("race") {
		add("-race, window engine", small, wantFew, w.exec(cores(2), with(w.build("race", nil, "-race"), run(small, "race", "--workers", "2"))...))
	}
	if selected("js") {
		js := w.build("js.wasm", []string{"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0"}, "-ldflags=-s -w")
		add("js/wasm under Node", small, wantFew, w.browser(js, run(small, "js")...))
		w.oneHost(&table, js, few)
	}

	in := w.inProcess(seed)
	add("this test's process", small, wantFew, in)
	other := w.inProcess(seed + 1)
	table.add(fmt.Sprintf("seed %d: must differ", seed+1), small, other)
	if digestOf(other.text) == wantFew {
		t.Errorf("seeds %d and %d give one digest: it sees nothing", seed, seed+1)
	}
	table.print()
}

// oneHost replays one host's recording in the js build, without the rest of the simulation.
func (w builder) oneHost(table *table, js, dir string) {
	w.Helper()
	file := filepath.Join(w.dir, dir, fmt.Sprintf("host-%d.recording", alone))
	if info, err := os.Stat(file); err != nil || info.Size() < 10000 {
		w.Fatalf("the run left no recording of host %d: %v", alone, err)
	}
	s := w.browser(js, "replay", dir, "--host", strconv.Itoa(alone))
	m := regexp.MustCompile(`recorded ([0-9a-f]{32})\nhost \d+ replayed ([0-9a-f]{32})\n`).FindStringSubmatch(s.text)
	if m == nil || m[1] != m[2] {
		w.Errorf("host %d alone under Node:\n%s", alone, s.text)
		return
	}
	s.text = "digest  " + m[2]
	table.add(fmt.Sprintf("js/wasm under Node, host %d alone", alone), defaultSize(), s)
}

// inProcess runs the scenario from Go.
func (w builder) inProcess(seed uint64) output {
	w.Helper()
	s, ok := scenarios.Find(name)
	if !ok {
		w.Fatalf("there is no scenario %s", name)
	}
	started := time.Now()
	o, err := scenarios.Run(s, scenarios.Settings{Seed: seed, Nodes: defaultSize()})
	if err != nil {
		w.Fatal(err)
	}
	return output{"digest  " + hex.EncodeToString(o.Result.Digest[:]), time.Since(started)}
}

func (w builder) load(dir string) *results.Record {
	w.Helper()
	r, err := results.Load(filepath.Join(w.dir, dir))
	if err != nil {
		w.Fatal(err)
	}
	return r
}

var digestLine = regexp.MustCompile(`(?m)^digest  ([0-9a-f]+)$`)

// digestOf extracts the digest from a command's output.
func digestOf(text string) string {
	if m := digestLine.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// table is what is printed at the end, at most 100 columns wide.
type table struct{ lines []string }

func (t *table) add(build string, nodes int, s output) {
	d := digestOf(s.text)
	t.lines = append(t.lines, fmt.Sprintf("%s\t%d\t%s\t%.2f s", build, nodes, d[:min(16, len(d))], s.wall.Seconds()))
}

func (t *table) leftOut(build, why string) {
	t.lines = append(t.lines, fmt.Sprintf("%s\t\tleft out: %s\t", build, why))
}

func (t *table) print() {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "%s, seed %d: build\tnodes\tdigest\twall\n", name, seed)
	for _, l := range t.lines {
		fmt.Fprintln(w, l)
	}
	w.Flush()
}
