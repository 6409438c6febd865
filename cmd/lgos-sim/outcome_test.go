//go:build !lean

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest"
)

// outcomeCheck checks that whatever shows an outcome shows the same one.
type outcomeCheck struct {
	*testing.T
	want results.Outcome
	code int
}

func (c outcomeCheck) same(where string, got results.Outcome) {
	c.Helper()
	if got != c.want {
		c.Errorf("%s: want %s, got %q", where, c.want, got)
	}
}

// last checks the last match of a pattern's group.
func (c outcomeCheck) last(where, text, pattern string) {
	c.Helper()
	got := ""
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		got = match[1]
	}
	c.same(where, results.Outcome(got))
}

const outcomeLine = `(?m)^(pass|fail|vacuous|invalid|unknown) `

// command checks the exit code and the conclusion of a command line, and returns its output.
func (c outcomeCheck) command(wantCode int, line string) string {
	c.Helper()
	code, out, errs := command(c.T, strings.Fields(line+" --allow-exec")...)
	if code != wantCode {
		c.Errorf("%s: want exit %d, got %d\n%s%s", line, wantCode, code, out, errs)
	}
	c.last(line, out, outcomeLine)
	return out
}

// junit checks the worst case of out/junit.xml.
func (c outcomeCheck) junit(where string) {
	c.Helper()
	type problem struct {
		Type results.Outcome `xml:"type,attr"`
	}
	var file struct {
		Failures []problem `xml:"testsuite>testcase>failure"`
		Errors   []problem `xml:"testsuite>testcase>error"`
	}
	err := xml.Unmarshal([]byte(ciFile(c.T, ci.JUnitName)), &file)
	if err != nil {
		c.Fatal(err)
	}
	worst := results.Pass
	for _, p := range append(file.Failures, file.Errors...) {
		worst = results.Worse(worst, p.Type)
	}
	c.same("JUnit of "+where, worst)
}

// seeds checks everything that takes several seeds of a file. It leaves the results of run in out.
func (c outcomeCheck) seeds(file string, n int) {
	c.Helper()
	// With this commit, the first seed of "mostly idle" passes.
	c.command(c.code, fmt.Sprintf("ci %s --seeds %d --commit 0000002 --repeat 0 --out out", file, n))
	c.junit("ci")
	c.last("summary of ci", ciFile(c.T, ci.SummaryName), `# lgos-sim: (\w+)`)
	const heading = `<h1[^>]*><span class="badge (\w+)`
	c.last("page of ci", ciFile(c.T, results.ReportName), heading)
	c.command(c.code, fmt.Sprintf("sweep %s --seeds %d --jobs 1 --repeat 0", file, n))
	c.last("page of sweep", contentOf(c.T, sweepDir+"/"+results.ReportName), heading)
	c.command(c.code, fmt.Sprintf("run %s --seeds 1..%d --device cpu --out out --junit out/junit.xml", file, n))
	c.junit("run")
	report := strings.ReplaceAll(ciFile(c.T, results.ReportName), "badge expected", "badge pass")
	c.last("report", report, heading)

	self, err := os.Executable()
	if err != nil {
		c.Fatal(err)
	}
	test := exec.CommandContext(c.Context(), self, "-test.run=^TestOneOutcome$")
	test.Env = append(os.Environ(), "LGOS_SIM_AS_COMMAND=", "SIMTEST_FILE="+file, fmt.Sprint("SIMTEST_SEEDS=1..", n))
	out, err := test.CombinedOutput()
	if err == nil {
		c.same("simtest", results.Pass)
		return
	}
	c.last("simtest", string(out), `\.go:\d+: (fail|vacuous|invalid|unknown): `)
}

// single checks everything that takes one run, whose record is in out.
func (c outcomeCheck) single(file string) {
	c.Helper()
	var record struct {
		Outcome, Grade results.Outcome
		Broke          string
	}
	err := json.Unmarshal([]byte(ciFile(c.T, results.FileName)), &record)
	if err != nil {
		c.Fatal(err)
	}
	c.same(results.FileName, cmp.Or(record.Grade, record.Outcome))
	c.command(c.code, "replay "+file+"@1")
	c.command(exitPass, "replay out") // it exits by the comparison, as twice does
	c.command(c.code, "sweep "+file+" --only 0")
	c.command(c.code, "twice "+file+" --workers 0 --judge")
	out := c.command(exitPass, "twice "+file+" --workers 0")
	if strings.Contains(out, "broke") != (record.Broke != "") {
		c.Errorf("the run broke with %q, and twice says:\n%s", record.Broke, out)
	}

	defer scenarios.AllowExec()()
	s, err := scenarios.Load(file)
	if err != nil {
		c.Fatal(err)
	}
	err = scenarios.Check(s, scenarios.Settings{Seed: 1})
	if err == nil {
		c.same("scenarios.Check", results.Pass)
		return
	}
	c.last("scenarios.Check", err.Error(), `^(\w+): `)
}

// TestOneOutcome takes each kind of run through every command, file format and Go function that gives its outcome.
func TestOneOutcome(t *testing.T) {
	if file := os.Getenv("SIMTEST_FILE"); file != "" { // in a process of its own, since it may fail
		defer scenarios.AllowExec()()
		simtest.Run(t, file, simtest.Options{Seeds: os.Getenv("SIMTEST_SEEDS"), Shrink: -1, Out: t.TempDir()})
		return
	}
	const (
		falseClaim = tinyScenario + "assert: [{metric: delivery p50, below: 1ms}]\n"
		lossy      = tinyScenario + "faults: [{kind: lossy, share: 1, loss: %v, begin: 2s, end: 3s}]\n"
		crashing   = "nodes: 2\nduration: 6s\ngroups: [{name: peers, command: [sh, dies.sh]}]\nwork: [{kind: history, type: set}]\n"
		dies       = "read hello; echo '{\"protocol\": 1}'; read boot; exit 7\n"
	)
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	for _, row := range []struct {
		name, scenario string
		seeds          int
		want           results.Outcome
		code           int
	}{
		{"passing", tinyScenario, 1, results.Pass, 0},
		{"failing", falseClaim, 1, results.Fail, 1},
		{"vacuous", "nodes: 2\nduration: 8s\ndurable: 0.5\nwork: [{kind: chat, operations: 10}]\n", 1, results.Vacuous, 2},
		{"invalid", tinyScenario + "faults: [{kind: gpu-loss}]\n", 1, results.Invalid, 2},
		{"crashing", crashing, 1, results.Fail, 1},
		{"expected failure", falseClaim + "expect: [fail assertions]\n", 1, results.Pass, 0},
		{"missing failure", tinyScenario + "expect: [fail policy]\n", 1, results.Fail, 1},
		{"sometimes idle", fmt.Sprintf(lossy, 0.04), 9, results.Pass, 0},
		{"mostly idle", fmt.Sprintf(lossy, 0.005), 15, results.Invalid, 2},
	} {
		t.Run(row.name, func(t *testing.T) {
			everyCommit := slices.Contains([]string{"passing", "failing", "vacuous", "expected failure"}, row.name)
			if testing.Short() && !everyCommit {
				t.Log("-short: make test-all runs this case")
				return
			}
			enterFolder(t, map[string]string{"often.yaml": row.scenario, "dies.sh": dies})
			c := outcomeCheck{t, row.want, row.code}
			c.seeds("often.yaml", row.seeds)
			if row.seeds == 1 {
				c.single("often.yaml")
			}
		})
	}
}

// interrupter collects output, and interrupts the command once that contains a text.
type interrupter struct {
	output strings.Builder
	after  string
	stop   func()
}

func (w *interrupter) Write(b []byte) (int, error) {
	w.output.Write(b)
	if strings.Contains(w.output.String(), w.after) {
		w.stop()
	}
	return len(b), nil
}

// TestOutcomeOfUnfinishedWork checks that an interruption neither shows as a pass nor hides a failure.
func TestOutcomeOfUnfinishedWork(t *testing.T) {
	const batch = " --seeds 1..3 --jobs 1 --device cpu --junit out/junit.xml"
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	for _, row := range []struct {
		line, after string
		want        results.Outcome
	}{
		{"run good.yaml" + batch, "digest", results.Unknown},
		{"run bad.yaml" + batch, "digest", results.Fail},
		{"ci good.yaml --seeds 3 --commit 0123456 --out out", "sweep…", results.Unknown},
		{"sweep good.yaml --seeds 3 --jobs 1", "sweep of", results.Unknown},
	} {
		enterFolder(t, map[string]string{"good.yaml": tinyScenario, "bad.yaml": tinyScenario + "expect: [fail policy]\n"})
		ctx, stop := context.WithCancel(t.Context())
		w := &interrupter{after: row.after, stop: stop}
		c := outcomeCheck{t, row.want, row.want.ExitCode()}
		code := execute(ctx, strings.Fields(row.line), w, w)
		stop()
		if code != c.code {
			t.Errorf("%s: want exit %d, got %d", row.line, c.code, code)
		}
		c.last(row.line, w.output.String(), outcomeLine)
		if !strings.HasPrefix(row.line, "sweep") {
			c.junit(row.line)
		}
	}
}
