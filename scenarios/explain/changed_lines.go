package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ChangedLines repeats the run of a plan and its record, and returns for each of some steps the lines of an edit that ran in it, as
// FILE:LINE. A step's number counts the inputs of all hosts, from 0. A search.Director provides one.
type ChangedLines = func(plan *scenarios.PlanFile, rec *results.Record, steps []int) ([][]string, error)

// maxChangedShown limits how many changed lines are named beside one step.
const maxChangedShown = 3

// markChangedLines marks the story's steps in which a changed line ran. The story is complete by then, so the edit has no
// influence on which steps it shows. A failure to find the lines is only noted, since the story stands without them.
func (x *explainer) markChangedLines(r *Report) {
	var steps []int
	var lines []*Line // the first of each step, or the one that is marked as wrong
	for i := range r.Story {
		l := &r.Story[i]
		in := r.storyInputs[l.step]
		if in == nil || in.Host != l.Host || l.isCrash {
			continue
		}
		known := slices.Index(steps, int(l.step))
		if known < 0 {
			steps, lines = append(steps, int(l.step)), append(lines, l)
		} else if l.Wrong {
			lines[known] = l
		}
	}
	x.opts.Say("running again with probes")
	changed, err := x.opts.ChangedLines(x.plan, x.rec, steps)
	if err != nil {
		r.conclusions = append(r.conclusions, conclusion{"change", fmt.Sprintf("the changed lines are not marked: %v", err)})
		return
	}
	for i, l := range lines {
		l.Changed = changed[i]
	}
	if len(slices.Concat(changed...)) == 0 {
		r.conclusions = append(r.conclusions, conclusion{"change", "no step of this story ran a changed line"})
	}
}

// changedMark names the changed lines that ran in a line's step, or returns "" if none did.
func (l *Line) changedMark() string {
	if len(l.Changed) == 0 {
		return ""
	}
	shown := l.Changed[:min(len(l.Changed), maxChangedShown)]
	text := strings.Join(shown, ", ")
	if rest := len(l.Changed) - len(shown); rest > 0 {
		text += fmt.Sprintf(" and %d more", rest)
	}
	return "[changed code ran: " + text + "]"
}
