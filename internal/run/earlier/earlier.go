// Package earlier runs another build of the command, with its own node and checkers, and reads what fails there. It reads the printed
// summary, which is all that replay leaves of a plan's run.
package earlier

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Result is how a run went in the other build.
type Result struct {
	Digest   string
	Violated []string // the ids of the properties
	Plan     []byte   // the plan that the build has made; only from Run

	rows []string // those of failures and invalid runs, each on one line
}

// Says reports whether the run has an outcome for a reason that begins with the first line of why.
func (r *Result) Says(outcome results.Outcome, why string) bool {
	first, _, _ := strings.Cut(why, "\n")
	want := unwrapped(string(outcome)+" "+first) + " "
	return slices.ContainsFunc(r.rows, func(row string) bool { return strings.HasPrefix(row+" ", want) })
}

// Has reports whether the run violates the property of a failure. If that has none, as a panic, any failure may be the same.
func (r *Result) Has(failure *results.Verdict) bool {
	if id := failure.FirstViolation().Property; id != "" {
		return slices.Contains(r.Violated, id)
	}
	return len(r.rows) > 0
}

// Replay runs a plan. An error means that the build gave no verdict.
func Replay(ctx context.Context, binary string, plan []byte) (*Result, error) {
	file, err := TemporaryPlan(plan)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(filepath.Dir(file))
	return execute(ctx, binary, "plan", "replay", file)
}

// Run runs the scenario of a record with its seed and settings. The build makes the plan, and has its own built-in scenarios.
func Run(ctx context.Context, binary string, like *results.Record) (*Result, error) {
	dir, err := os.MkdirTemp("", "lgos-before-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	args := []string{"run", "--seed", fmt.Sprint(like.Seed), "--nodes", fmt.Sprint(like.Nodes), "--device", "cpu", "--out", dir}
	if like.Luck != 0 {
		args = append(args, "--luck", fmt.Sprint(like.Luck))
	}
	if like.Against.Build != "" {
		args = append(args, "--against", like.Against.Build)
	}
	if like.Against.Share != 0 {
		args = append(args, "--against-share", fmt.Sprint(like.Against.Share))
	}
	if like.Bound != 0 {
		args = append(args, "--max-events", fmt.Sprint(like.Bound))
	}
	for _, s := range like.Settings {
		if !s.Default {
			args = append(args, "--set", s.Name+"="+s.Value)
		}
	}
	r, err := execute(ctx, binary, "scenario", append(args, "--", cmp.Or(like.Source, like.Scenario))...)
	if err != nil {
		return nil, err
	}
	r.Plan, _ = os.ReadFile(filepath.Join(dir, results.PlanName)) // without it, the plan is not known to be the same
	return r, nil
}

func execute(ctx context.Context, binary, what string, args ...string) (*Result, error) {
	output, err := exec.CommandContext(ctx, binary, args...).CombinedOutput()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	r := parse(string(output))
	if r.Digest == "" {
		first, _, _ := strings.Cut(string(output), "\n")
		return nil, errors.Join(fmt.Errorf("it cannot run the %s: %s", what, first), err)
	}
	return r, nil
}

const property = `([a-z-]+/[a-z0-9-]+)`

var (
	digestRow = regexp.MustCompile(`(?m)^digest  (\S+)`)
	// badRow matches the row of a failure or an invalid run, with its continuation lines.
	badRow        = regexp.MustCompile(`(?m)^(?:fail {4}|invalid ).*(?:\n {8}.*)*`)
	firstProperty = regexp.MustCompile(`^fail ` + property + `:`)
	// laterProperty matches an entry of the list that follows "also violated".
	laterProperty = regexp.MustCompile(`property ` + property)
	// laterClaim matches a failed step or assertion after the first.
	laterClaim = regexp.MustCompile(`\. ` + property + `: expected `)
	quoted     = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
)

func parse(summary string) *Result {
	r := &Result{}
	if digest := digestRow.FindStringSubmatch(summary); digest != nil {
		r.Digest = digest[1]
	}
	for _, row := range badRow.FindAllString(summary, -1) {
		row = unwrapped(row)
		r.rows = append(r.rows, row)
		first := firstProperty.FindStringSubmatch(row)
		if first == nil {
			continue
		}
		_, later, _ := strings.Cut(row, "also violated: ")
		withoutUsersText := quoted.ReplaceAllString(row, `""`)
		matches := slices.Concat([][]string{first}, laterProperty.FindAllStringSubmatch(later, -1), laterClaim.FindAllStringSubmatch(withoutUsersText, -1))
		for _, match := range matches {
			r.Violated = append(r.Violated, match[1])
		}
	}
	return r
}

func unwrapped(text string) string { return strings.Join(strings.Fields(text), " ") }
