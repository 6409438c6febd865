// Package firstdiff describes where a failing run first differs from that of a base, and which changed lines ran there.
//
// A node is deterministic. Up to the first event that differs, each host has had the same inputs in both builds. So only changed
// code that ran in that step or before it can have made the difference.
package firstdiff

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// maxLines limits how many changed lines are named for one step.
const maxLines = 3

// Facts is what is known of a failure that the base does not have.
type Facts struct {
	Base    string // its name
	Failure *results.Verdict
	Change  *change.Change // nil if the changed lines are not known
	Run     *probed.Result // without a Change, it has only Compared
}

// Cause describes the first difference. If the facts show none, the error says what they do show.
func (f *Facts) Cause() (string, error) {
	d := f.Run.Compared.Difference
	if d == nil {
		return f.hiddenDifference()
	}
	text := fmt.Sprintf("the first difference from %s is at %s, on %s", f.Base, results.Span(results.Seconds(d.At)), d.What)
	if f.Change == nil {
		return text, nil
	}
	inStep := f.uses(func(u probed.Use) bool { return u.Last.Event == d.Step })
	if lines := f.linesOf(inStep); lines != "" {
		text += ". Changed in that step: " + lines
	}
	if slices.ContainsFunc(inStep, f.differs) {
		return text, nil
	}
	hosts := []int{d.Host}
	if value := f.firstOtherValue(hosts); value != "" {
		return text + ". Before that, " + value, nil
	}
	if len(inStep) == 0 {
		text += ". That step ran no changed line; " + f.lastRun(hosts)
	}
	return text, nil
}

// hiddenDifference is Cause for builds whose events are all the same, so that only state or checkers can differ.
func (f *Facts) hiddenDifference() (string, error) {
	same := fmt.Sprintf("%s does not have this failure, although all its events are the same", f.Base)
	if f.Change == nil {
		return "", fmt.Errorf("%s, so only a host's state or a checker differs", same)
	}
	hosts := f.Failure.FirstViolation().Hosts
	if value := f.firstOtherValue(hosts); value != "" {
		return fmt.Sprintf("the first known difference from %s is within a step: %s", f.Base, value), nil
	}
	return "", fmt.Errorf("%s; %s", same, f.lastRun(hosts))
}

// firstOtherValue describes the first step in which a changed expression had another value than its old version, or returns "".
func (f *Facts) firstOtherValue(hosts []int) string {
	uses := preferring(hosts, f.uses(f.differs))
	if len(uses) == 0 {
		return ""
	}
	first := slices.MinFunc(uses, func(a, b probed.Use) int { return a.First.Number - b.First.Number })
	e := f.expressionOf(first)
	what := fmt.Sprintf("`%s` had another value than the old code", e.Text)
	if e.Deleted {
		what = fmt.Sprintf("the deleted `%s` would have had an effect", e.Text)
	}
	return fmt.Sprintf("%s (%s:%d) %s", what, e.File, e.Line, describe(first.First))
}

// lastRun describes the last step that ran a changed line.
func (f *Facts) lastRun(hosts []int) string {
	uses := preferring(hosts, f.Run.History)
	if len(uses) > 0 {
		last := slices.MaxFunc(uses, func(a, b probed.Use) int { return a.Last.Number - b.Last.Number }).Last
		inStep := f.uses(func(u probed.Use) bool { return u.Last == last })
		return fmt.Sprintf("the changed %s last ran %s", f.linesOf(inStep), describe(last))
	}
	for _, reach := range f.Run.Reached {
		uses = append(uses, probed.Use{Block: reach.Block})
	}
	if len(uses) == 0 {
		return "no changed line of the node ran at all"
	}
	return fmt.Sprintf("the changed %s ran only later or outside the steps, as for a job or a checker's query", f.linesOf(uses))
}

func describe(s probed.Step) string {
	return fmt.Sprintf("on host %d at %s, while handling %s", s.Host, results.Span(results.Seconds(s.At)), earlier.Handling(s.Input))
}

func (f *Facts) uses(keep func(probed.Use) bool) []probed.Use {
	return slices.DeleteFunc(slices.Clone(f.Run.History), func(u probed.Use) bool { return !keep(u) })
}

// preferring returns the uses on some hosts, or all if those have none.
func preferring(hosts []int, all []probed.Use) []probed.Use {
	isElsewhere := func(u probed.Use) bool { return !slices.Contains(hosts, int(u.Last.Host)) }
	if there := slices.DeleteFunc(slices.Clone(all), isElsewhere); len(there) > 0 {
		return there
	}
	return all
}

// differs reports whether a block runs when an expression has another value than its old version.
func (f *Facts) differs(u probed.Use) bool { return f.Change.Blocks[u.Block].Kind == change.Difference }

// expressionOf returns the expression of a block for which differs holds.
func (f *Facts) expressionOf(u probed.Use) change.Expression {
	i := slices.IndexFunc(f.Change.Expressions, func(e change.Expression) bool { return e.Differs == u.Block })
	return f.Change.Expressions[i]
}

// linesOf lists the changed lines of some blocks, beginning with those whose value differed.
func (f *Facts) linesOf(uses []probed.Use) string {
	var places []string
	add := func(file string, line int) {
		if place := fmt.Sprintf("%s:%d", file, line); !slices.Contains(places, place) {
			places = append(places, place)
		}
	}
	for _, u := range uses {
		if f.differs(u) {
			e := f.expressionOf(u)
			add(e.File, e.Line)
		}
	}
	for _, l := range f.Change.Lines {
		if slices.ContainsFunc(uses, func(u probed.Use) bool { return slices.Contains(l.Blocks, u.Block) }) {
			add(l.File, l.Number)
		}
	}
	if rest := len(places) - maxLines; rest > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(places[:maxLines], ", "), rest)
	}
	return strings.Join(places, ", ")
}
