package ci

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// maxStory limits an explanation in the summary, because CI systems truncate long ones.
const maxStory = 16 << 10

// Markdown returns the summary that a CI system shows beside the commit.
func (r *Report) Markdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s: %s\n\n", r.Shard.qualify("lgos-sim"), r.Outcome())
	fmt.Fprintf(&b, "Commit %s, seed %d, %s in %s (%s of CPU).\n", r.commitSpan(), r.Seed, r.budgetText(), results.Span(results.Seconds(r.Took)), results.Span(results.Seconds(r.CPU)))
	for _, remark := range r.remarks() {
		fmt.Fprintf(&b, "\n%s\n", cell(remark))
	}
	if r.Error != "" {
		fmt.Fprintf(&b, "\nci did not finish:\n\n%s", codeBlock(r.Error))
	}
	if !r.noSearch {
		r.writeTotals(&b)
	}
	r.writeNotPassed(&b)
	r.writeWarnings(&b)
	r.writeUnreached(&b)
	r.writeUntested(&b)
	r.performance.markdown(&b)
	r.writeNotes(&b)
	for i, f := range r.Finds {
		f.markdown(&b, fmt.Sprintf("Failure %d: %s", i+1, cell(f.Kind.Checker)))
	}
	for i, f := range r.Older {
		f.markdown(&b, fmt.Sprintf("Older finding %d: %s", i+1, cell(f.Kind.Checker)))
	}
	for i, f := range r.Compared.Changes {
		f.markdown(&b, fmt.Sprintf("Change %d from %s", i+1, cell(r.Compared.With)))
	}
	if r.Untold > 0 {
		fmt.Fprintf(&b, "\n%s, not shrunk or explained.\n", plural.Count(r.Untold, "more distinct failure"))
	}
	if len(r.Known) > 0 {
		b.WriteString("\n## Known failures\n\n| entry | failure | reason | status |\n|---|---|---|---|\n")
		for _, f := range r.Known {
			fmt.Fprintf(&b, "| %s:%d | %s in %s, seeds %s | %s | %s |\n", cell(f.Known.File), f.Known.Line, cell(f.Known.subject()), cell(f.Known.Scenario), f.Known.Seeds, cell(f.Known.Reason), cell(f.String()))
		}
	}
	if r.Needed > 0 {
		fmt.Fprintf(&b, "\nThe budget was too short: %s.\n", cell(r.advice()))
	}
	if len(r.Left) > 0 {
		fmt.Fprintf(&b, "\n## Unfinished\n\n%s.\n\n<details><summary>Which ones</summary>\n\n", cell(r.unfinished()))
		for _, l := range r.Left {
			fmt.Fprintf(&b, "- %s\n", cell(l))
		}
		b.WriteString("\n</details>\n")
	}
	return b.String()
}

// writeTotals writes a table with a row for each phase of the search.
func (r *Report) writeTotals(b *strings.Builder) {
	b.WriteString("\n| what | runs |\n|---|---|\n")
	fmt.Fprintf(b, "| regression plans | %s |\n", cell(phaseText(r.Plans)))
	fmt.Fprintf(b, "| scenarios, %s | %s |\n", r.sizeText(), cell(phaseText(r.Scenarios)))
	if len(r.Rounds) > 0 {
		fmt.Fprintf(b, "| scenarios with more seeds | %s |\n", cell(phaseText(r.Rounds)))
	}
	r.writeDirectedRows(b)
	sweep := "not started"
	if r.Swept {
		sweep = r.SweepText()
	}
	fmt.Fprintf(b, "| sweep | %s |\n", cell(sweep))
	if r.Compared.With != "" {
		fmt.Fprintf(b, "| behaviour | %s |\n", cell(r.Compared.String()))
	}
}

// writeNotPassed lists the plans and scenarios that did not pass, each with the command that reproduces it.
func (r *Report) writeNotPassed(b *strings.Builder) {
	head := "\n## Runs that did not pass\n\n| run | outcome | reason | replay |\n|---|---|---|---|\n"
	for _, list := range [][]Trial{r.Plans, r.Scenarios} {
		for i := range list {
			run := &list[i]
			if run.Outcome == results.Pass || run.unfinished {
				continue
			}
			why := run.Why
			if run.Excused() {
				why = strings.Join(sortedValues(run.Known), "; ")
			}
			b.WriteString(head)
			head = ""
			fmt.Fprintf(b, "| %s | %s | %s | %s |\n", cell(run.Name), run.label(), cell(why), strings.ReplaceAll(codeSpan(run.Line), "|", `\|`))
		}
	}
}

func (r *Report) writeNotes(b *strings.Builder) {
	for i, n := range r.allNotes() {
		if i == 0 {
			b.WriteString("\n## Notes\n\n")
		}
		fmt.Fprintf(b, "- %s: %s\n", n.label, cell(n.text))
	}
}

func (f *Find) markdown(b *strings.Builder, title string) {
	fmt.Fprintf(b, "\n## %s\n\n%s\n\n", title, cell(f.Why))
	if f.where() != "" {
		fmt.Fprintf(b, "- at %s\n", codeSpan(f.where()))
	}
	fmt.Fprintf(b, "- found %s\n", cell(f.Found()))
	for _, why := range f.also {
		fmt.Fprintf(b, "- also %s\n", cell(why))
	}
	if f.Expired != "" {
		fmt.Fprintf(b, "- expired: %s\n", cell(f.Expired))
	}
	if f.OnBase != "" {
		fmt.Fprintf(b, "- base: %s\n", cell(f.OnBase))
	}
	fmt.Fprintf(b, "- shrunk %s\n", cell(f.ShrinkText()))
	first := "replay from the commit alone"
	if f.onlyPlan {
		first = "replay the first run from the artifact"
	}
	fmt.Fprintf(b, "- %s: %s\n", first, codeSpan(f.Line))
	if f.Dir != "" {
		fmt.Fprintf(b, "- replay from the artifact: %s\n", codeSpan(f.Replay))
	}
	if f.Story == "" {
		fmt.Fprintf(b, "\nNo explanation: %s.\n", cell(f.Untold))
		return
	}
	story := f.Story
	if len(story) > maxStory {
		story = strings.ToValidUTF8(story[:maxStory], "") + "…\n"
	}
	fmt.Fprintf(b, "\n%s", codeBlock(story))
}

func (r *Report) commitSpan() string { return codeSpan(cmp.Or(r.Commit, "unknown")) }

// budgetText describes the time budget.
func (r *Report) budgetText() string {
	if r.Budget == 0 {
		return "no time limit"
	}
	return fmt.Sprintf("budget %v", r.Budget)
}
