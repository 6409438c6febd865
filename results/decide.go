package results

import "slices"

// Result is what a run, or a piece of work that was not done, contributes to the outcome of a command.
type Result struct {
	Outcome Outcome // of a run, its grade
	Varied  bool    // the run was generated, or differs from its scenario in more than its seeds

	// If only one idle part kept the run from passing: that part was idle in Idle of the scenario's Seeds.
	Idle, Seeds int
}

// Decide returns the outcome of a command or a test, which its text, exit code and files then show. It is the worst of the
// results, and vacuous if there are none. A vacuous or invalid run does not count if it was varied, or if what it left
// untested was tested with more than half of the seeds.
func Decide(all ...Result) Outcome {
	if len(all) == 0 {
		return Vacuous
	}
	worst := Pass
	for _, r := range all {
		untested := r.Outcome == Vacuous || r.Outcome == Invalid
		if untested && (r.Varied || minority(r.Idle, r.Seeds)) {
			continue
		}
		worst = Worse(worst, r.Outcome)
	}
	return worst
}

// minority is the rule for idle seeds.
func minority(idle, seeds int) bool { return 2*idle < seeds }

// Result returns the result of a run of a scenario as it was written.
func (r *Record) Result() Result { return Result{Outcome: r.Grade().Outcome} }

// VariedResult returns the result of a generated or varied run. What Strict refuses counts there too.
func (r *Record) VariedResult() Result {
	return Result{Outcome: r.Grade().Outcome, Varied: r.StrictError() == ""}
}

// OnlyIdle reports whether the run does not pass, but would if other seeds excused its idle parts.
func (r *Record) OnlyIdle() bool {
	excused := *r
	excused.Idle = slices.Clone(r.Idle)
	for i, x := range excused.Idle {
		if x.excusable() {
			excused.Idle[i].Excused = "excused"
		}
	}
	return r.Grade().Outcome != Pass && excused.Grade().Outcome == Pass
}
