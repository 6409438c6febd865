package ci

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Fate is the status of a known failure after all runs.
type Fate struct {
	Known   *Known
	Expired bool
	Failed  int // covered runs that failed this way
	Passed  int // covered runs that did not

	claims [2]string // the alphabetically first steps or assertions that failed this way
}

// addClaim notes that the entry matched the failure of a step or an assertion.
func (f *Fate) addClaim(property string) {
	all := []string{property, f.claims[0], f.claims[1]}
	all = slices.DeleteFunc(all, func(id string) bool { return id == "" })
	slices.Sort(all)
	copy(f.claims[:], slices.Compact(all))
}

// breadth warns of an entry that excuses unrelated failures, or returns "".
func (f *Fate) breadth() string {
	if f.claims[1] == "" {
		return ""
	}
	return fmt.Sprintf("; it excuses both %s and %s, and any other: give each its own entry, with a property", f.claims[0], f.claims[1])
}

// Stale reports whether the entry can be removed: it covered some runs, and none failed this way.
func (f *Fate) Stale() bool { return f.Failed == 0 && f.Passed > 0 }

func (f *Fate) String() string {
	day := f.Known.Expiry.Format(time.DateOnly)
	switch {
	case f.Stale():
		return fmt.Sprintf("no longer fails (%s): remove the entry", plural.Count(f.Passed, "run"))
	case f.Expired && f.Failed > 0:
		return fmt.Sprintf("expired after %s and still fails (%s): the failure counts again", day, plural.Count(f.Failed, "run"))
	case f.Expired:
		return fmt.Sprintf("expired after %s: fix the failure or extend the expiry", day)
	case f.Failed > 0:
		return fmt.Sprintf("fails in %d of %s; excused until %s", f.Failed, plural.Count(f.Failed+f.Passed, "run"), day) + f.breadth()
	}
	return "no run matched this entry"
}

// excuse returns why a failure does not count, or "" if it does.
func (r *runner) excuse(kind search.Kind, scenario string, seed uint64) string {
	return r.matchingEntry(kind, scenario, seed, false)
}

// excusedOnce describes the entry that would excuse a failure had it not expired, or returns "" if there is none.
func (r *runner) excusedOnce(kind search.Kind, scenario string, seed uint64) string {
	return r.matchingEntry(kind, scenario, seed, true)
}

func (r *runner) matchingEntry(kind search.Kind, scenario string, seed uint64, expired bool) string {
	for _, f := range r.known {
		if k := f.Known; f.Expired == expired && k.matches(kind) && k.covers(scenario, seed) {
			return fmt.Sprintf("known until %s: %s (%s:%d)", k.Expiry.Format(time.DateOnly), k.Reason, k.File, k.Line)
		}
	}
	return ""
}

// countForKnown counts a run for each entry that covers it, as failed or passed. A run that was cut short cannot pass.
func (r *runner) countForKnown(kinds []search.Kind, rec *results.Record, scenario string, seed uint64) {
	for i := range r.known {
		switch k := r.known[i].Known; {
		case !k.covers(scenario, seed):
		case slices.ContainsFunc(kinds, k.matches):
			r.known[i].Failed++
			for _, kind := range kinds {
				if kind.Scripted() && k.matches(kind) {
					r.known[i].addClaim(kind.Reason)
				}
			}
		case rec.Cut == "":
			r.known[i].Passed++
		}
	}
}
