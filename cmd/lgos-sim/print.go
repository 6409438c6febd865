package main

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/results"
)

// warningsShown is how many warnings the detailed output prints.
const warningsShown = 4

// printer writes human-readable output.
type printer struct {
	io.Writer
	colour  bool
	verbose bool // print runs in detail instead of as a summary

	warned map[string]bool // see scriptWarnings
}

func newPrinter(w io.Writer) *printer {
	colour := isTerminal(w) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	return &printer{Writer: w, colour: colour, warned: map[string]bool{}}
}

// Write keeps users' text from acting as a command to a CI system.
func (p *printer) Write(b []byte) (int, error) { return logtext.Writer{To: p.Writer}.Write(b) }

// withVerbose adds -v to a command that prints runs with printerOf.
func withVerbose(cmd *cobra.Command) *cobra.Command {
	cmd.Flags().BoolP("verbose", "v", false, "print each checker's counters and each fault's effects")
	return cmd
}

// printerOf returns a printer for the command's output that honours its -v flag.
func printerOf(cmd *cobra.Command) *printer {
	p := newPrinter(cmd.OutOrStdout())
	p.verbose, _ = cmd.Flags().GetBool("verbose") // false for a command without the flag
	return p
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// row prints a head and wraps the text behind it, with the next lines indented as far or by the given margin.
func (p *printer) row(head, text string, margin ...string) {
	io.WriteString(p, results.Row(head, text, margin...))
}

// mark pads an outcome to n columns, coloured on a terminal.
func (p *printer) mark(o results.Outcome, n int) string {
	text := fmt.Sprintf("%-*s", n, o)
	if !p.colour {
		return text
	}
	code := "33"
	switch o {
	case results.Pass:
		code = "32"
	case results.Fail:
		code = "31;1"
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// run prints the result of one run. Tools parse its digest and replay lines.
func (p *printer) run(r *results.Record, replay string) {
	if p.verbose {
		p.details(r)
	} else {
		p.summary(r)
	}
	p.row("cost    ", cost(r, p.verbose))
	p.row("digest  ", r.Digest)
	fmt.Fprintln(p, "replay  "+withExec(replay))
}

// details prints every checker's counters and every fault kind's effects, failures first.
func (p *printer) details(r *results.Record) {
	var participants []string
	for _, c := range r.Cast {
		if c.N > 0 && !strings.Contains(c.Name, ": ") { // counts by strategy and by kind are only in the record
			participants = append(participants, results.Label("participants", c.Name)+" ×"+results.Integer(c.N))
		}
	}
	if len(participants) > 0 {
		p.row("  setup   ", strings.Join(participants, ", "))
	}
	grades := r.Grades()
	for _, i := range worstFirst(r, grades) {
		v := r.Verdicts[i]
		why := v.Why
		if v.Outcome == results.Vacuous || grades[i].Outcome == results.Pass && v.Outcome != results.Pass {
			why = grades[i].Why
		}
		if v.Event != "" {
			why += " First: event " + v.Event
		}
		p.row(fmt.Sprintf("  %s %s %*s  ", p.mark(v.Outcome, 7), v.Checker, 21-len(v.Checker), results.Integer(v.Checked)), why)
		p.propertyCounts(v)
	}
	p.excused(r)
	p.against(r)
	for _, s := range results.SumFaults(r.Faults, r.Virtual) {
		var effects []string
		for _, e := range s.Effects {
			effects = append(effects, results.Amount(float64(e.N), e.Unit)+" "+results.Label("effects", e.Name))
		}
		if len(effects) == 0 && s.Idle > 0 {
			effects = append(effects, "no effect")
		}
		text := strings.Join(effects, ", ")
		if remark := s.Remark(); remark != "" {
			text = strings.TrimPrefix(text+"; "+remark, "; ")
		}
		p.row(fmt.Sprintf("  fault   %-12s %9s  ", s.Kind, fmt.Sprintf("×%d", s.Windows)), text)
	}
	p.delays(r)
	p.taskTimes(r)
	p.published(r)
	p.scriptWarnings(r)
	p.deviceWarning(r)
	others := otherWarnings(r)
	for i, w := range others {
		if i == warningsShown && len(others) > i+1 {
			p.row("  warning ", fmt.Sprintf("and %d more, in the record", len(others)-i))
			break
		}
		p.row("  warning ", w)
	}
	g := r.Grade()
	if r.Cut != "" && g.Why != r.Cut {
		p.row("  cut     ", r.Cut)
	}
	text := g.Why
	if len(r.Expect) > 0 && g.Outcome == results.Pass {
		text = "as expected: " + r.Why
	}
	p.row(p.mark(g.Outcome, 8), text)
}

// scriptWarnings prints in full each warning about steps and assertions that it has not yet printed for this scenario.
func (p *printer) scriptWarnings(r *results.Record) {
	for _, w := range r.ScriptWarnings() {
		key := r.Scenario + " " + w
		if !p.warned[key] {
			p.warned[key] = true
			p.row("  warning ", w)
		}
	}
}

// otherWarnings returns the warnings that are not about steps, assertions, conformance rules or the device.
func otherWarnings(r *results.Record) []string {
	shown := []string{r.Device.Fallback}
	for _, v := range r.Verdicts {
		shown = append(shown, v.RuleWarnings()...)
	}
	return slices.DeleteFunc(slices.Clone(r.Warnings), func(w string) bool { return results.AboutScript(w) || slices.Contains(shown, w) })
}

// published prints this run's metrics beside those of the paper that the scenario reproduces.
func (p *printer) published(r *results.Record) {
	for _, f := range r.Published {
		p.row("  paper   ", fmt.Sprintf("%s: %.6g here, %.6g in %s", f.Name, f.Ours, f.Theirs, f.Source))
	}
}

// head prints what is about to run.
func (p *printer) head(r string, nodes int, device string) {
	fmt.Fprintf(p, "%s · %s nodes · device %s\n", r, results.Integer(nodes), device)
}

// cost describes the resources that a run used. The verbose form adds rates and the name of the adapter.
func cost(r *results.Record, verbose bool) string {
	wall := time.Duration(r.Cost.Wall).Seconds()
	text := fmt.Sprintf("%s events, %s virtual in %s", results.Integer(r.Events), results.Span(r.Virtual), results.Span(r.Cost.Wall))
	if verbose && wall > 0 {
		text += fmt.Sprintf(" (%s×, %s events/s)", results.Figure(time.Duration(r.Virtual).Seconds()/wall), short(float64(r.Events)/wall))
	}
	if r.Cost.Peak > 0 {
		text += ", " + results.Bytes(r.Cost.Peak) + " of memory"
	}
	if r.Device.Name != "" {
		text += ", device " + r.Device.Name
		if r.Device.Fallback != "" {
			text += " and cpu"
		}
		if verbose && r.Device.Adapter != "" && r.Device.Name != "cpu" {
			text += " (" + r.Device.Adapter + ")"
		}
	}
	return text
}

// line prints one of several runs in a line, followed by its problems.
func (p *printer) line(r *results.Record, replay string) {
	g := r.Grade()
	fmt.Fprintf(p, "%s %-26s %6s nodes  digest %.12s  %8s  %s\n", p.mark(g.Outcome, 7), r.Name(), results.Integer(r.Nodes), r.Digest, results.Span(r.Cost.Wall), short(float64(r.Events))+" events")
	p.excused(r)
	p.scriptWarnings(r)
	p.deviceWarning(r)
	if len(r.Against.Notes) > 0 {
		p.against(r)
	}
	if g.Outcome == results.Pass {
		return
	}
	for _, g := range r.Grades() {
		if g.Outcome != results.Pass {
			p.row(fmt.Sprintf("        %s ", p.mark(g.Outcome, 7)), results.Attribute(g.Name, g.Why))
		}
	}
	fmt.Fprintln(p, "        replay  "+withExec(replay))
}

// short formats a count with three significant digits and an SI prefix.
func short(v float64) string {
	switch {
	case v >= 1e9:
		return results.Figure(v/1e9) + " G"
	case v >= 1e6:
		return results.Figure(v/1e6) + " M"
	case v >= 1e3:
		return results.Figure(v/1e3) + " k"
	}
	return results.Figure(v)
}
