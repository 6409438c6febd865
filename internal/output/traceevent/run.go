package traceevent

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Period is the part of a run that a trace shows, with both its ends.
type Period struct{ From, To time.Duration }

func (p Period) has(at time.Duration) bool { return p.From <= at && at <= p.To }

// faultLane is a track for faults of one kind. The slices of a track must not overlap, so a kind may have several.
type faultLane struct {
	kind string
	free time.Duration
}

// WriteFaults adds a slice for each fault that is active in a period, cut to that period.
func (w *Writer) WriteFaults(faults []results.Fault, p Period) {
	var lanes []faultLane
	for _, f := range slices.SortedStableFunc(slices.Values(faults), func(a, b results.Fault) int { return cmp.Compare(a.Begin, b.Begin) }) {
		begin, end := max(time.Duration(f.Begin), p.From), min(time.Duration(f.End), p.To)
		endedBefore := f.Begin < f.End && time.Duration(f.End) <= p.From
		if end < begin || endedBefore {
			continue
		}
		lane := slices.IndexFunc(lanes, func(l faultLane) bool { return l.kind == f.Kind && l.free < begin })
		if lane < 0 {
			lane = len(lanes)
			lanes = append(lanes, faultLane{kind: f.Kind})
			w.nameTrack(firstFaultTrack+lane, "fault: "+f.Kind, faultsRank)
		}
		lanes[lane].free = end
		duration := microseconds(end - begin)
		name, text := describeFault(f)
		w.put(&record{
			Name: name, Category: faultCategory, Phase: "X", At: microseconds(begin), Duration: &duration, Thread: firstFaultTrack + lane,
			Args: arguments{Text: text},
		})
	}
}

// describeFault returns a fault's kind with its hosts, and a text with its whole window and all its arguments.
func describeFault(f results.Fault) (name, text string) {
	hosts, all := []string{f.Kind}, []string{fmt.Sprintf("%s %v..%v", f.Kind, time.Duration(f.Begin), time.Duration(f.End))}
	for _, a := range f.Args {
		all = append(all, a.Name+"="+a.Value)
		if slices.Contains([]string{"host", "hosts", "from", "to"}, a.Name) {
			hosts = append(hosts, a.Name+"="+a.Value)
		}
	}
	return strings.Join(hosts, " "), strings.Join(all, " ")
}

// WriteViolations marks the violations in a period, those that known defects explain included.
func (w *Writer) WriteViolations(verdicts []results.Verdict, p Period) {
	named := false
	mark := func(name string, x results.Violation) {
		if !p.has(time.Duration(x.At)) {
			return
		}
		if !named {
			named = true
			w.nameTrack(violationsTrack, "violations", violationsRank)
		}
		text := x.What
		if x.Want != "" || x.Got != "" {
			text += fmt.Sprintf(" (want %s, got %s)", x.Want, x.Got)
		}
		w.put(&record{Name: name, Category: violationCategory, Phase: "i", Scope: "t", At: microseconds(x.At), Thread: violationsTrack, Args: arguments{Text: text}})
	}
	for _, v := range verdicts {
		violations := slices.Concat(v.Violations, v.Later)
		if v.Outcome == results.Fail && len(violations) == 0 { // the checker declares no properties
			violations = []results.Violation{{What: v.Why, At: v.At}}
		}
		for _, x := range violations {
			mark(cmp.Or(x.Property, v.Checker), x)
		}
		for _, k := range v.Known {
			mark(k.First.Property+" (known defect "+k.Defect+")", k.First)
		}
	}
}
