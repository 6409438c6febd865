package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ErrNothingToBisect means that the run does not fail, or that the two ends are not good and bad.
var ErrNothingToBisect = errors.New("nothing to bisect")

// Bisecting configures Bisect. Revisions are those of the git repository of the current folder.
type Bisecting struct {
	Context   context.Context    // may be nil
	Good, Bad string             // revisions; an empty Bad is HEAD
	Checker   string             // the checker or property whose failure is sought; empty is the run's first
	Base      scenarios.Settings // settings that do not affect a digest
	Jobs      int                // the most runs of one commit at once; 0 means 1

	Begin func(why string, commits int) // receives the failure, and the number of commits that change the node; may be nil
	Say   func(TriedCommit)             // receives each result; may be nil
}

// CommitVerdict is what a commit's node does with a plan.
type CommitVerdict string

// The verdicts on a commit.
const (
	GoodCommit    CommitVerdict = "good"    // the property was checked, and holds
	BadCommit     CommitVerdict = "bad"     // it is violated
	SkippedCommit CommitVerdict = "skipped" // the node does not compile, or cannot run the plan
)

// TriedCommit is a commit with its verdict.
type TriedCommit struct {
	Hash, Subject string
	Verdict       CommitVerdict
	Why           string // the violation, or the reason to skip it
}

// Bisected is the result of Bisect.
type Bisected struct {
	First   TriedCommit   // the earliest commit that is known to be bad
	Skipped []TriedCommit // those between it and the last good one, oldest first; any of them may be the first bad one
}

// Bisect finds the first commit whose node fails a plan as this build's does, or else as the bad revision's. It compiles the
// node of each commit that it tries, and gives it to all honest hosts that run the plan's newest release. Everything else is
// this build's, the checkers too.
func Bisect(p *scenarios.PlanFile, o Bisecting) (*Bisected, error) {
	if o.Context == nil {
		o.Context = context.Background()
	}
	if o.Bad == "" {
		o.Bad = "HEAD"
	}
	commits, err := wasmnode.History(o.Good, o.Bad)
	if err != nil {
		return nil, err
	}
	if len(commits) == 1 {
		return nil, fmt.Errorf("%w: no commit from %s to %s changes the node", ErrNothingToBisect, o.Good, o.Bad)
	}
	trial, err := newBuildTrial(p, &o, commits[len(commits)-1].Hash)
	if err != nil {
		return nil, err
	}
	if o.Begin != nil {
		o.Begin(trial.why, len(commits)-1)
	}
	return bisect(len(commits), func(i int) (TriedCommit, error) {
		c := TriedCommit{Hash: commits[i].Hash, Subject: commits[i].Subject}
		c.Verdict, c.Why = trial.try(c.Hash)
		if o.Context.Err() != nil {
			return c, scenarios.Stopped("interrupted")
		}
		if o.Say != nil {
			o.Say(c)
		}
		return c, nil
	})
}

// bisect searches n commits, of which the first is meant to be good and the last bad. It tries the first only if no later one
// is good, since each try takes a compilation.
func bisect(n int, try func(i int) (TriedCommit, error)) (*Bisected, error) {
	tried := make([]TriedCommit, n)
	good, bad := -1, n
	for next := n - 1; next >= 0; next = nextToTry(tried, good, bad) {
		c, err := try(next)
		if err != nil {
			return nil, err
		}
		tried[next] = c
		switch c.Verdict {
		case GoodCommit:
			good = next
		case BadCommit:
			bad = next
		}
	}
	switch last := tried[n-1]; {
	case bad == n && last.Verdict == GoodCommit:
		return nil, fmt.Errorf("%w: the plan does not fail on the node of %.7s. The cause may be an uncommitted change, "+
			"or lie in a launcher, a Byzantine host, an older release, the simulator or a checker", ErrNothingToBisect, last.Hash)
	case bad == n:
		return nil, fmt.Errorf("%w: no commit that can run the plan fails it", ErrNothingToBisect)
	case bad == 0:
		return nil, fmt.Errorf("%w: the plan already fails on the node of %.7s; give an earlier good revision", ErrNothingToBisect, tried[0].Hash)
	}
	return &Bisected{First: tried[bad], Skipped: slices.Clone(tried[good+1 : bad])}, nil
}

// nextToTry returns the untried commit that is nearest to the middle between a good and a bad one, or -1 if there is none.
// good is -1 while no commit is known to be good; commit 0 is then tried last.
func nextToTry(tried []TriedCommit, good, bad int) int {
	low := max(good, 0)
	middle := (low + bad) / 2
	for distance := range bad - low {
		for _, i := range []int{middle - distance, middle + distance} {
			if i > low && i < bad && tried[i].Verdict == "" {
				return i
			}
		}
	}
	if good < 0 && tried[0].Verdict == "" {
		return 0
	}
	return -1
}

// firstLines shortens an error, such as a compiler's, to its beginning on one line.
func firstLines(err error) string {
	lines := strings.Split(err.Error(), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "# ") }) // a package's name
	return strings.Join(lines[:min(2, len(lines))], ": ")
}

// violates reports whether a run has a failure, even if a known defect of a released build excuses it.
func violates(r *results.Record, k Kind) (why string, violated bool) {
	for _, other := range Failures(r) {
		if other == k || other.Checker == Panic && k.Checker == Panic { // a compiled node panics on another line
			return other.Why(r), true
		}
	}
	_, violated = r.Failure(k.Name())
	if violated {
		return k.Why(r), true
	}
	v, _ := r.Verdict(k.Checker)
	for _, known := range v.Known {
		if known.First.Property == k.Reason {
			return "a known defect of that release: " + known.What, true
		}
	}
	return "", false
}
