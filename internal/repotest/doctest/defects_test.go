package doctest

import (
	"flag"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// defectsTable is the page with the commands. The manual links to it.
const defectsTable = "scenarios/testdata/defects/README.md"

// shownDefect is a defect of one release, with the command that the manual gives for it.
type shownDefect struct {
	release, name, command string
	named                  string // the release that the manual names, in the command or in its plan
}

// TestKnownDefectsAreShown checks that the manual has a command for each defect of a release, and runs those commands: under
// -short, one of each release. The defects come from the generated table of released builds, which the tests of package
// checkers compare with the code.
func TestKnownDefectsAreShown(t *testing.T) {
	var shown []shownDefect
	var got, want []string
	for _, row := range tableUnder(t, defectsTable, "Known defects") {
		releases := strings.Split(row[0], ", ")
		for _, release := range releases {
			shown = append(shown, shownDefect{release, row[1], strings.ReplaceAll(row[3], releases[0], release), releases[0]})
			got = append(got, release+" "+row[1])
		}
	}
	missingFeatures := []string{ // these violate no property
		"no-denial-codes", "no-read-only-views", "no-deleted-view", "ignores-device-field",
		"restores-into-trash", "shows-deleted-parts", "restores-moderated",
		"notifies-of-read-messages", "omits-creators", "no-links-between-spaces", "accepts-invalid-inputs", "no-freivalds", "no-operands",
	}
	for _, row := range tableUnder(t, "docs/reference/checkers.md", "Released builds") {
		if !slices.Contains(missingFeatures, row[1]) {
			want = append(want, row[0]+" "+row[1])
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("%s has commands for\n%q, want\n%q", defectsTable, got, want)
	}

	for _, d := range slow.OnePer(t, shown, func(d shownDefect) string { return d.release }) {
		t.Run(d.release+"/"+d.name, func(t *testing.T) {
			if r := d.run(t); !d.isIn(r) {
				t.Errorf("%s does not show the defect; its outcome is %+v", d.command, r.Grade())
			}
		})
	}
}

// isIn reports whether a run has shown the defect.
func (d shownDefect) isIn(r *results.Record) bool {
	if d.name == string(checkers.SignInPanics) { // a panic violates no property, so the run only warns of its cause
		return slices.ContainsFunc(r.Warnings, func(w string) bool { return strings.HasPrefix(w, d.release+" has a known defect") })
	}
	isDefect := func(k results.KnownDefect) bool { return k.Build == d.release && k.Defect == d.name }
	return slices.ContainsFunc(r.Verdicts, func(v results.Verdict) bool { return slices.ContainsFunc(v.Known, isDefect) })
}

// run does what the defect's command does. A plan names its builds itself, so it gets the release in their place.
func (d shownDefect) run(t *testing.T) *results.Record {
	file, replays := strings.CutPrefix(d.command, "lgos-sim replay -v ")
	if !replays {
		return runShown(t, d.command)
	}
	text := strings.ReplaceAll(string(readFromCheckout(t, file)), "build: "+d.named, "build: "+d.release)
	plan, err := scenarios.ReadPlan(file, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	o, err := plan.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return &o.Record
}

// runShown does what a command of the form "lgos-sim run -v SCENARIO FLAG…" does at the root of the checkout.
func runShown(t *testing.T, command string) *results.Record {
	rest, ok := strings.CutPrefix(command, "lgos-sim run -v ")
	if !ok {
		t.Fatalf("%q does not begin with lgos-sim run -v", command)
	}
	args := strings.Fields(rest)
	set := scenarios.Settings{Seed: 1}
	flags := flag.NewFlagSet(command, flag.ContinueOnError)
	flags.IntVar(&set.Nodes, "nodes", 0, "")
	flags.StringVar(&set.Against, "against", "", "")
	flags.Float64Var(&set.AgainstShare, "against-share", 0, "")
	err := flags.Parse(args[1:])
	if err != nil {
		t.Fatal(err)
	}
	s, builtIn := scenarios.Find(args[0])
	if !builtIn {
		if s, err = scenarios.Load(filepath.Join(checkout(t), args[0])); err != nil {
			t.Fatal(err)
		}
	}
	o, err := scenarios.Run(s, set)
	if err != nil {
		t.Fatal(err)
	}
	return &o.Record
}

// tableUnder returns the body of the table in a section of a page, without the backquotes around its cells.
func tableUnder(t *testing.T, path, heading string) (rows [][]string) {
	_, section, _ := strings.Cut(string(readFromCheckout(t, path)), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for line := range strings.Lines(section) {
		if !strings.HasPrefix(line, "| ") {
			continue
		}
		var cells []string
		for cell := range strings.SplitSeq(strings.Trim(line, "|\n"), "|") {
			cells = append(cells, strings.Trim(cell, " `"))
		}
		rows = append(rows, cells)
	}
	if len(rows) < 2 {
		t.Fatalf("%s has no table under the heading %q", path, heading)
	}
	return rows[1:]
}
