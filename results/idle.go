package results

import (
	"fmt"
	"slices"
	"strings"
)

// Idle is a part of a scenario that had nothing to do in a run.
type Idle struct {
	Kind    IdleKind `json:"kind"`              // checker, script, fault, byzantine or workload
	Name    string   `json:"name"`              // the checker, the kind of fault, the strategy, or what the workload never did
	Cause   string   `json:"cause"`             // what did not happen, for people
	Remedy  string   `json:"remedy"`            // what to change in the scenario, for people
	Excused string   `json:"excused,omitempty"` // why a batch of seeds accepts it; a run's own record never has this
}

// IdleKind says what had nothing to do.
type IdleKind string

const (
	IdleChecker   IdleKind = "checker"   // makes the run vacuous
	IdleScript    IdleKind = "script"    // steps or assertions that were not checked; makes the run vacuous
	IdleFault     IdleKind = "fault"     // makes the run invalid, as do the following
	IdleByzantine IdleKind = "byzantine" // a strategy that never acted
	IdleWorkload  IdleKind = "workload"  // a workload that never did what it is there for
)

// String gives the cause and the remedy.
func (x Idle) String() string { return x.Cause + ". Remedy: " + x.Remedy }

// ofVerdict reports whether Name is the name of a verdict.
func (x Idle) ofVerdict() bool { return x.Kind == IdleChecker || x.Kind == IdleScript }

// excusable reports whether other seeds can make up for the part. Steps and assertions are claims about every seed.
func (x Idle) excusable() bool { return x.Kind != IdleScript }

// idleVerdict returns why a checker was vacuous. Older records do not say.
func (r *Record) idleVerdict(checker string) (Idle, bool) {
	i := slices.IndexFunc(r.Idle, func(x Idle) bool { return x.ofVerdict() && x.Name == checker })
	if i < 0 {
		return Idle{}, false
	}
	return r.Idle[i], true
}

// gradeInvalid grades an invalid run by its idle faults, strategies and workloads.
func (r *Record) gradeInvalid() Grade {
	var open, excused []string
	for _, x := range r.Idle {
		switch {
		case x.ofVerdict():
		case x.Excused != "":
			excused = append(excused, x.Excused)
		default:
			open = append(open, x.String())
		}
	}
	switch {
	case len(open) > 0:
		return Grade{Name: "run", Outcome: Invalid, Why: strings.Join(open, ". Also, ")}
	case len(excused) > 0:
		return Grade{Name: "run", Outcome: Pass, Why: strings.Join(excused, "; "), Excused: true}
	}
	return Grade{Name: "run", Outcome: Invalid, Why: r.Why}
}

// IdleCount says in which seeds of a scenario a checker, a kind of fault, a Byzantine strategy or a workload had nothing to do.
type IdleCount struct {
	Kind  IdleKind
	Name  string
	Seeds []uint64
	Runs  int // the runs that were not cut short; len(Seeds) <= Runs
}

// Minority reports whether those are fewer than half of the runs.
func (c IdleCount) Minority() bool { return minority(len(c.Seeds), c.Runs) }

func (c IdleCount) String() string {
	what := "had nothing to check"
	switch c.Kind {
	case IdleFault:
		what = "had no effect"
	case IdleByzantine:
		what = "never acted"
	case IdleWorkload:
		what = "did not occur"
	}
	return fmt.Sprintf("%s %s in %s of %s", c.Name, what, Integer(len(c.Seeds)), plural(c.Runs, "seed"))
}

// ExcuseMinorities takes the records of one scenario with different seeds. It counts the parts
// that had nothing to do, and marks as excused those for which that was so in fewer than half of the runs. Their grades
// are then passes. Steps and assertions are never excused.
func ExcuseMinorities(records []*Record) []IdleCount {
	records = slices.DeleteFunc(slices.Clone(records), func(r *Record) bool { return r.Cut != "" })
	var counts []IdleCount
	find := func(x Idle) int {
		return slices.IndexFunc(counts, func(c IdleCount) bool { return c.Kind == x.Kind && c.Name == x.Name })
	}
	for _, r := range records {
		for _, x := range r.Idle {
			if !x.excusable() {
				continue
			}
			if find(x) < 0 {
				counts = append(counts, IdleCount{Kind: x.Kind, Name: x.Name, Runs: len(records)})
			}
			c := &counts[find(x)]
			c.Seeds = append(c.Seeds, r.Seed)
		}
	}
	for _, r := range records {
		for i, x := range r.Idle {
			r.Idle[i].Excused = ""
			if at := find(x); at >= 0 && counts[at].Minority() {
				r.Idle[i].Excused = "excused: " + counts[at].String()
			}
		}
	}
	return counts
}
