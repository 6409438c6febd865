// Package gotest runs the short tests of some of the module's packages, and reports the result as a search's outputs need it.
package gotest

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Result is the result of Short.
type Result struct {
	Packages []string        // as go test takes them
	Outcome  results.Outcome // unknown if the tests were stopped before any had failed
	Took     time.Duration   // wall time, with their build

	failedTests, failedPackages []string
	output                      string
}

var (
	failedTest    = regexp.MustCompile(`(?m)^--- FAIL: (\S+)`)
	failedPackage = regexp.MustCompile(`(?m)^FAIL\t(\S+)`)
)

// Short runs go test -short for those of a module's folders that have tests, and returns nil if none has. Property tests get the seed
// of make test unless RAPID_SEED is set, so that a commit always has the same result. Tests of the page are left out, since they
// need packages from the network and a browser.
func Short(ctx context.Context, root string, folders []string, jobs int) *Result {
	r := &Result{Outcome: results.Pass}
	for _, folder := range folders {
		files, _ := os.ReadDir(filepath.Join(root, filepath.FromSlash(folder))) // it may have been removed
		if slices.ContainsFunc(files, func(f os.DirEntry) bool { return strings.HasSuffix(f.Name(), "_test.go") }) {
			r.Packages = append(r.Packages, "./"+folder)
		}
	}
	if len(r.Packages) == 0 {
		return nil
	}
	args := []string{"test", "-short", "-vet=off", "-buildvcs=false", "-p", strconv.Itoa(jobs)}
	if deadline, ok := ctx.Deadline(); ok { // to kill the go command does not end a test that it has started
		args = append(args, "-timeout", max(time.Until(deadline)+time.Second, time.Second).String())
	}
	cmd := exec.CommandContext(ctx, "go", append(args, r.Packages...)...)
	cmd.Dir, cmd.WaitDelay = root, time.Second
	cmd.Env = append(gobuild.Env(), "RAPID_SEED="+cmp.Or(os.Getenv("RAPID_SEED"), "1"), "RAPID_NOFAILFILE=true", "BROWSER=off")
	began := time.Now()
	out, err := cmd.CombinedOutput()
	r.Took = time.Since(began)
	if err == nil {
		return r
	}
	r.output = cmp.Or(string(out), err.Error())
	r.failedTests, r.failedPackages = captures(failedTest, r.output), captures(failedPackage, r.output)
	r.Outcome = results.Fail
	if ctx.Err() != nil && len(r.failedTests) == 0 {
		r.Outcome = results.Unknown
	}
	return r
}

func captures(pattern *regexp.Regexp, text string) (list []string) {
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		list = append(list, match[1])
	}
	return list
}

// Failed reports whether a test has failed, or could not be built. r may be nil.
func (r *Result) Failed() bool { return r != nil && r.Outcome == results.Fail }

// String says in a sentence what has happened.
func (r *Result) String() string {
	const mostNames = 5
	what, took := "the short tests of "+plural.Count(len(r.Packages), "changed package"), results.Span(results.Seconds(r.Took))
	switch r.Outcome {
	case results.Pass:
		return fmt.Sprintf("%s pass, in %s", what, took)
	case results.Unknown:
		return fmt.Sprintf("%s were stopped after %s, and do not count", what, took)
	}
	if names := r.failedTests; len(names) > mostNames {
		what = fmt.Sprintf("%s and %d more", strings.Join(names[:mostNames], ", "), len(names)-mostNames)
	} else if len(names) > 0 {
		what = strings.Join(names, ", ")
	}
	packages := r.failedPackages
	if len(packages) == 0 {
		packages = r.Packages
	}
	return fmt.Sprintf("%s failed; repeat with go test -short %s", what, strings.Join(packages, " "))
}

// Details returns the beginning of the output of failing tests, indented, or "".
func (r *Result) Details() string {
	const mostLines = 40
	if !r.Failed() {
		return ""
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimSpace(r.output), "\n"), func(line string) bool { return strings.HasPrefix(line, "ok  \t") })
	if len(lines) > mostLines {
		lines = append(lines[:mostLines], "…")
	}
	var b strings.Builder
	for _, line := range lines {
		b.WriteString("        | " + logtext.OneLine(strings.ReplaceAll(line, "\t", "    ")) + "\n") // the bar keeps a CI service from taking a line for a command
	}
	return b.String()
}

// Case returns the result as a JUnit case, which is skipped if the tests were stopped.
func (r *Result) Case(class string) results.Case {
	c := results.Case{Class: class, Name: "short tests", Outcome: r.Outcome, Took: results.Seconds(r.Took), Why: r.String()}
	c.Text = c.Why + "\n" + r.Details()
	if r.Outcome == results.Unknown {
		c.Known = c.Why
	}
	return c
}
