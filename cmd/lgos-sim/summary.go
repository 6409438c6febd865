package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// properties describes what each checker verifies. A line of the summary has room for 52 characters.
var properties = map[string]string{
	"compatibility":   "different releases work together",
	"convergence":     "honest nodes reach the same state",
	"policy":          "only authorized operations take effect",
	"agreement":       "honest nodes accept and reject the same operations",
	"no-framing":      "no honest device is blamed for a fork",
	"evidence":        "proof of a fork reaches every honest node",
	"compute":         "accepted compute results are correct",
	"delivery":        "operations reach every honest replica in time",
	"durability":      "writes confirmed as durable are not lost",
	"overlay":         "honest nodes stay connected to each other",
	"eclipse":         "Byzantine peers isolate no more nodes than expected",
	"conservation":    "broadcasts stay within their traffic budget",
	"reconciliation":  "nodes that catch up get exactly what they lack",
	"bounds":          "connections, queues and timers stay within limits",
	"agents":          "agents keep to their limits and their user's rights",
	"rollout":         "hosts run only what was published for them",
	"upgrade":         "older releases lose no work to a new charter",
	"migration":       "disks survive upgrades and rollbacks",
	"signaling":       "connection offers arrive unaltered",
	"availability":    "requests are served when a quorum is reachable",
	"finality":        "checkpoints form one chain, and fix verdicts",
	"linearizability": "quorum reads and writes are linearizable",
	"confidentiality": "encrypted data is readable only by members",
	"intent":          "documents show what their users meant",
	"kept":            "saved texts stay in their readers' views",
	"gone":            "deleted texts are erased in time",
	"secret":          "texts are read only by their audiences",
	"history":         "clients read what the system promises",
	"steps":           "the scenario's steps are answered as expected",
	"assertions":      "the scenario's assertions hold",
}

// supporting lists the checkers of protocol details. Those that pass share one line if a run has over maxCheckerLines checkers.
var supporting = []string{
	"agreement", "no-framing", "evidence", "overlay", "eclipse", "conservation", "reconciliation", "bounds", "signaling", "migration",
}

// secondary lists the checkers that join them if a run has over maxCheckerNames checkers. That line then counts them.
var secondary = []string{"compatibility", "confidentiality", "delivery", "linearizability", "availability", "rollout", "agents"}

const (
	maxCheckerLines = 14
	maxCheckerNames = 21
)

// isFolded reports whether a checker whose outcome is as expected shares its line with others.
func isFolded(r *results.Record, v results.Verdict) bool {
	isSupporting := slices.Contains(supporting, v.Checker)
	if len(r.Verdicts) > maxCheckerNames {
		return isSupporting || slices.Contains(secondary, v.Checker)
	}
	return len(r.Verdicts) > maxCheckerLines && isSupporting && v.Outcome == results.Pass
}

// foldedSummary returns the shared line. It always names the checkers that had nothing to check.
func foldedSummary(r *results.Record, folded []results.Verdict) string {
	var passed, idle []string
	for _, v := range folded {
		if v.Outcome == results.Pass {
			passed = append(passed, v.Checker)
		} else {
			idle = append(idle, v.Checker)
		}
	}
	if len(r.Verdicts) <= maxCheckerNames {
		return strings.Join(passed, ", ")
	}
	line := plural(len(passed), "more checker") + ", which -v lists"
	if len(idle) > 0 {
		line += "; nothing to check for " + strings.Join(idle, ", ")
	}
	return line
}

// summary prints the short form of a run: every problem in full, then the remaining checkers, one line for all faults,
// and the outcome.
func (p *printer) summary(r *results.Record) {
	grades := r.Grades()
	run := grades[len(grades)-1]
	if run.Outcome != results.Pass && run.Why != r.StrictError() { // the conclusion says that
		p.row(p.mark(run.Outcome, 8), run.Why)
	}
	var failed []string
	var folded []results.Verdict
	for _, i := range worstFirst(r, grades) {
		v, g := r.Verdicts[i], grades[i]
		head := func(mark string) string { return fmt.Sprintf("  %s %-15s  ", mark, v.Checker) }
		switch {
		case v.Outcome == results.Unknown && r.Cut != "":
			p.row(head(p.mark(v.Outcome, 7)), "undecided when the run stopped ("+plural(v.Checked, "check")+")")
		case g.Outcome != results.Pass:
			p.row(p.mark(g.Outcome, 8), results.Attribute(v.Checker, g.Why))
			if v.Event != "" {
				fmt.Fprintf(p, "        first at event %s\n", v.Event)
			}
			if g.Outcome == results.Fail {
				failed = append(failed, v.Checker)
			}
		case v.Outcome == results.Fail: // the scenario expects it
			p.row(head(p.mark(v.Outcome, 7)), g.Why)
		case isFolded(r, v):
			folded = append(folded, v)
		case v.Outcome == results.Vacuous:
			p.row(head("waived "), "nothing to check: "+v.Waived)
		default:
			p.row(head(p.mark(v.Outcome, 7)), passLine(r, v, results.Columns-len(head("pass   "))))
		}
	}
	if len(folded) > 0 {
		p.row("  "+p.mark(results.Pass, 8), foldedSummary(r, folded))
	}
	p.excused(r)
	p.against(r)
	if n := len(r.Releases()); n > 2 || n > 0 && r.Against.Build == "" { // otherwise the line above says it
		p.row("  builds  ", r.ReleaseSummary())
	}
	p.row("  faults  ", faultSummary(r))
	if len(folded) == 0 { // the summary of a run of everything has no room
		p.taskTimes(r)
	}
	p.published(r)
	p.scriptWarnings(r)
	p.deviceWarning(r)
	var others []string
	for _, w := range otherWarnings(r) {
		if strings.HasSuffix(w, results.SoftwareRenderer) || strings.HasSuffix(w, results.ProfileFallback) {
			p.row("  warning ", w)
		} else {
			others = append(others, w)
		}
	}
	switch {
	case len(others) == 1:
		p.row("  warning ", others[0])
	case len(others) > 1:
		p.row("  warning ", plural(len(others), "warning")+"; -v prints them")
	}
	if r.Cut != "" && run.Why != r.Cut {
		p.row("  cut     ", r.Cut)
	}
	p.row(p.mark(r.Grade().Outcome, 8), conclusion(r, failed))
}

// excused prints the violations that fail nothing: warnings, those that are waived, and those of known defects.
func (p *printer) excused(r *results.Record) {
	known := r.KnownDefects()
	for _, v := range r.Verdicts {
		for _, line := range v.RuleWarnings() {
			p.row("  warning ", line)
		}
		for _, line := range v.Excuses() {
			p.row("  waived  ", line)
		}
	}
	if p.verbose {
		for _, k := range known {
			p.row("  known   ", k.String())
		}
	} else if len(known) > 0 {
		p.row("  known   ", knownSummary(known))
	}
}

// knownSummary counts in one line the known defects that a run has shown.
func knownSummary(known []results.KnownDefect) string {
	violations := 0
	defects, builds := map[string]bool{}, map[string]bool{}
	for _, k := range known {
		violations += k.Count
		defects[k.Defect] = true
		builds[k.Build] = true
	}
	whose := strings.Join(slices.Sorted(maps.Keys(builds)), ", ")
	if len(builds) > maxNamedBuilds {
		whose = plural(len(builds), "old release")
	}
	return fmt.Sprintf("%s%s by %s of %s; -v lists them",
		plural(violations, "violation"), knownSpaces(known), plural(len(defects), "known defect"), whose)
}

// exceptKnown returns the clause that qualifies a pass in which known defects have shown, or "".
func exceptKnown(r *results.Record) string {
	known := r.KnownSummary()
	if known == "" {
		return ""
	}
	return ", apart from " + known
}

// explainKnown prints the command that explains the first violation by a known defect, if the run has one. run is its argument.
func (p *printer) explainKnown(head string, r *results.Record, run string) {
	for _, k := range r.KnownDefects() {
		if _, alsoFails := r.Failure(k.First.Property); !alsoFails { // or explain would show that failure
			fmt.Fprintln(p, head+withExec("lgos-sim explain "+run+" --checker "+shell.Join([]string{k.First.Property})))
			return
		}
	}
}

// knownSpaces says where known defects have shown, as in " in space town". It is empty unless each violation names its space.
func knownSpaces(known []results.KnownDefect) string {
	spaces := map[string]bool{}
	for _, k := range known {
		spaces[k.SpaceName] = true
	}
	names := strings.Join(slices.Sorted(maps.Keys(spaces)), ", ")
	switch {
	case spaces[""]:
		return ""
	case len(spaces) == 1:
		return " in space " + names
	case len(spaces) > maxNamedSpaces:
		return " in " + plural(len(spaces), "space")
	}
	return " in spaces " + names
}

const (
	maxNamedBuilds = 3
	maxNamedSpaces = 2
)

// extent says how much a checker checked. If it has topics, that includes how many of them had a case.
func extent(v results.Verdict) string {
	checks := plural(v.Checked, "check")
	topics := v.Topics()
	if len(topics) < 2 {
		return checks
	}
	reached := 0
	for _, t := range topics {
		if t.Checked() > 0 {
			reached++
		}
	}
	return fmt.Sprintf("%d of %d topics, %s", reached, len(topics), checks)
}

// propertyCounts prints a checker's properties by topic, and one line for all topics without a case.
func (p *printer) propertyCounts(v results.Verdict) {
	const margin = "            "
	var idle []string
	for _, t := range v.Topics() {
		switch {
		case t.Name == "":
			p.topicCounts(margin, v.Checker, t)
		case t.Idle():
			idle = append(idle, t.Name)
		default:
			p.row(margin+t.Name+": ", t.Counts())
			p.topicCounts(margin+"  ", v.Checker, t)
		}
	}
	if len(idle) > 0 {
		p.row(margin+"topics without cases: ", strings.Join(idle, ", "))
	}
}

// topicCounts prints a line for each property that was checked or skipped, and one line for all the others.
func (p *printer) topicCounts(margin, checker string, t results.Topic) {
	var unused []string
	for _, x := range t.Properties {
		name := strings.TrimPrefix(x.ID, checker+"/")
		if x.Checked == 0 && len(x.Skipped) == 0 {
			unused = append(unused, name)
			continue
		}
		p.row(fmt.Sprintf("%s%-26s ", margin, name), x.Counts())
	}
	if len(unused) > 0 {
		p.row(margin+"no cases: ", strings.Join(unused, ", "))
	}
}

// worstFirst orders the indexes of the verdicts: unexpected outcomes from worst to best, expected failures, the rest.
func worstFirst(r *results.Record, grades []results.Grade) []int {
	order := make([]int, len(r.Verdicts))
	for i := range order {
		order[i] = i
	}
	rank := func(i int) int {
		n := 2 * slices.Index(results.Outcomes(), grades[i].Outcome)
		if r.Verdicts[i].Outcome == results.Fail {
			n++
		}
		return n
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(rank(b), rank(a)) })
	return order
}

// conclusion explains the outcome of a run in one line. The reasons were printed above it.
func conclusion(r *results.Record, failed []string) string {
	switch outcome := r.Grade().Outcome; {
	case outcome == results.Pass && len(r.Expect) > 0:
		return "as expected: " + strings.ReplaceAll(strings.Join(r.Expect, ", "), "fail ", "") + " failed, and every other checker passed" + exceptKnown(r)
	case outcome == results.Pass:
		return r.Why + exceptKnown(r)
	case r.Problem.Hung():
		return "the watchdog ended the run; if the call is only slow, raise LGOS_HANG_LIMIT"
	case r.Problem.Code == string(sim.Livelock):
		return "virtual time stopped advancing"
	case r.Problem.Crashed():
		return "a node crashed: " + r.Problem.Subject
	case r.Broke != "":
		return "a process panicked, or an invariant of a node or of the simulator broke"
	case len(failed) > 1 && failed[0] == "compatibility":
		return "the releases are incompatible, which may explain the other failures: " + strings.Join(failed[1:], ", ")
	case len(failed) > 0:
		return fmt.Sprintf("%d of %s failed: %s", len(failed), plural(len(r.Verdicts), "checker"), strings.Join(failed, ", "))
	case outcome == results.Invalid && r.Grade().Why == r.StrictError():
		return r.StrictError()
	case outcome == results.Invalid:
		return "the run did not exercise everything that its scenario describes"
	case r.Problem.Code == results.Unmixed:
		return "the run says nothing about " + r.Problem.Subject
	case outcome == results.Vacuous:
		return "a checker had nothing to check, and the scenario does not waive it"
	case r.Cut != "":
		return "the run stopped before the checkers could decide"
	}
	return r.Grade().Why
}

// faultSummary describes all faults and Byzantine nodes in one line, with as many names of fault kinds as fit.
func faultSummary(r *results.Record) string {
	var kinds []string
	injected := 0
	for _, s := range results.SumFaults(r.Faults, r.Virtual) {
		if n := s.Windows - s.Ahead; n > 0 {
			injected += n
			kinds = append(kinds, s.Kind)
		}
	}
	byzantine := ""
	for _, c := range r.Cast {
		if c.Name == "liars" && c.N > 0 {
			byzantine = "; " + plural(int(c.N), "Byzantine node")
		}
	}
	if injected == 0 {
		return "none injected" + byzantine
	}
	for shown := len(kinds); ; shown-- {
		names := strings.Join(kinds[:shown], ", ")
		if shown < len(kinds) {
			names += " and " + plural(len(kinds)-shown, "more kind")
		}
		text := fmt.Sprintf("%s injected (%s)%s", results.Integer(injected), names, byzantine)
		if shown == 1 || results.Width("  faults  "+text) <= results.Columns {
			return text
		}
	}
}

// plural formats a count with a regular noun: "1 check", "1,200 checks".
func plural(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return results.Integer(n) + " " + noun
}
