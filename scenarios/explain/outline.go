package explain

import (
	"fmt"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Outline is the text of a report in parts, for a tool that links each line to its step.
type Outline struct {
	Failure     string
	Context     []string // the cause, a known defect, and the faults and the Byzantine hosts that take part
	Lines       []OutlineLine
	Conclusions []string
}

// OutlineLine is one line of the story.
type OutlineLine struct {
	At    time.Duration
	Host  sim.HostID // 0 is the run as a whole
	Text  string
	Mark  string // says that this is the first wrong step or the first thing missing; empty for other lines
	End   bool   // the violation
	Input *Input // nil if the line is about no single step
}

// Input identifies a step by its host and the time of its input.
type Input struct {
	Host    sim.HostID
	At      time.Duration
	Earlier int // how many inputs the host handled before it at the same time
}

// HasFailure reports whether Run would find something to explain in the run with this record.
func HasFailure(r *results.Record) bool {
	return (&explainer{}).earliest(r) != nil || earliestDefect(r, "") != nil
}

// inputsOf identifies the steps of a story, by their index in the trace.
func (t *trace) inputsOf(story []Line) map[int32]*Input {
	inputs := map[int32]*Input{}
	for _, l := range story {
		if l.step < 0 {
			continue
		}
		p := t.steps[l.step]
		in := &Input{Host: sim.HostID(p.host), At: time.Duration(p.at)}
		for i := p.before; i >= 0 && t.steps[i].at == p.at; i = t.steps[i].before {
			in.Earlier++
		}
		inputs[l.step] = in
	}
	return inputs
}

// Outline returns the report's story, with what Text prints before and after it.
func (r *Report) Outline() Outline {
	o := Outline{Failure: r.stage.NameSpaces(results.Attribute(r.Verdict.Checker, r.Verdict.Why))}
	if r.Cause != "" {
		o.Context = append(o.Context, "Cause: "+r.Cause)
	}
	if r.defect != nil {
		o.Context = append(o.Context, r.describeDefect())
	}
	for _, w := range r.faults {
		o.Context = append(o.Context, fmt.Sprintf("%s from %s to %s: %s", w.kind, clock(w.begin), clock(w.end), w.text))
	}
	if hosts := r.byzantineHosts(); hosts != "" {
		o.Context = append(o.Context, hosts)
	}
	for i := range r.Story {
		o.Lines = append(o.Lines, r.outlineLine(&r.Story[i]))
	}
	for _, c := range r.conclusions {
		o.Conclusions = append(o.Conclusions, c.text)
	}
	if d := r.Differ; d != nil {
		o.Conclusions = append(o.Conclusions, fmt.Sprintf("states first differ at %s: %s", clock(d.At), d.How))
		o.Conclusions = append(o.Conclusions, d.Orders...)
	}
	return o
}

func (r *Report) outlineLine(l *Line) OutlineLine {
	out := OutlineLine{At: l.At, Host: l.Host, Text: strings.TrimSpace(l.Text + " " + l.byzantineMark()), End: l.End}
	if in := r.storyInputs[l.step]; in != nil && in.Host == l.Host {
		out.Input = in
	}
	switch {
	case l.End:
		out.Text = r.endText()
	case l.Lacks:
		out.Mark = "the first thing missing"
	case l.Wrong:
		out.Mark = r.keyStepName()
	}
	return out
}
