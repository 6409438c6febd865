package ci

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Annotation is what a CI system shows beside the commit.
type Annotation struct {
	Level string // error, warning or notice
	Title string
	File  string // empty if it concerns no file
	Line  int
	Text  string
}

// Annotations returns findings as errors; as notices, what ran and the known failures that still fail; and as warnings: older findings,
// changed behaviour, stale or expired known failures, unfinished work, and changed lines that no run reached.
func (r *Report) Annotations() (list []Annotation) {
	for _, f := range r.allFindings() {
		a := Annotation{Level: "error", Title: fmt.Sprintf("%s fails in %s", f.Kind.Checker, f.Run), File: f.File, Text: fmt.Sprintf("%s\nshrunk %s\n%s\n%s", f.Why, f.ShrinkText(), f.Line, f.Replay)}
		switch {
		case f.older:
			a.Level, a.Title = "warning", "older finding: "+a.Title
		case f.difference != nil:
			a.Level, a.Title = "warning", fmt.Sprintf("%s behaves differently than in %s", f.Run, r.Compared.With)
		case f.Outcome != results.Fail:
			a.Title = fmt.Sprintf("%s is %s", f.Run, f.Outcome)
		}
		if a.File == "" && f.Dir != "" {
			a.File = relativePath(filepath.Join(f.Dir, results.PlanName))
		}
		if a.File != "" {
			a.Line = 1
		}
		if f.where() != "" {
			a.File, a.Line = f.source, f.line
		}
		list = append(list, a)
	}
	list = append(list, r.performance.regressions()...)
	if r.Tests.Failed() {
		list = append(list, Annotation{Level: "error", Title: "short tests fail", Text: r.Tests.String()})
	}
	if r.Untold > 0 {
		list = append(list, Annotation{Level: "error", Title: "more failures", Text: plural.Count(r.Untold, "more distinct failure") + ", not shrunk or explained"})
	}
	list = append(list, r.remarkAnnotations()...)
	for i := range r.Known {
		f := &r.Known[i]
		a := Annotation{Level: "notice", Title: fmt.Sprintf("known: %s in %s", f.Known.subject(), f.Known.Scenario), File: relativePath(f.Known.File), Line: f.Known.Line, Text: f.String() + "\n" + f.Known.Reason}
		if f.Stale() || f.Expired {
			a.Level = "warning"
		}
		list = append(list, a)
	}
	if r.Error != "" {
		list = append(list, Annotation{Level: "error", Title: "ci did not finish", Text: r.Error})
	}
	for _, text := range omittedTexts(r.Omitted) {
		list = append(list, Annotation{Level: "notice", Title: "scenarios left out", Text: text})
	}
	for _, w := range r.warnings() {
		title := fmt.Sprintf("warning about %s, line %d", w.source.Scenario.Name, w.line())
		list = append(list, Annotation{Level: "warning", Title: title, File: w.source.file(), Line: w.line(), Text: w.text})
	}
	list = append(list, r.warningAnnotations()...)
	if r.Swept && r.sweepOutcome() != results.Pass {
		list = append(list, Annotation{Level: "warning", Title: "the sweep covered too little", Text: r.SweepText()})
	}
	if len(r.Left) > 0 {
		list = append(list, Annotation{Level: "warning", Title: "unfinished runs", Text: strings.TrimSpace(r.unfinished() + "\n" + r.advice())})
	}
	return append(list, r.unreachedAnnotations()...)
}

// shownPerLevel is how many annotations of a level GitHub shows for a step. It drops the rest without a word.
const shownPerLevel = 10

// GitHubAnnotations returns as many Annotations as GitHub shows. If a level has more, its last one counts the rest.
func (r *Report) GitHubAnnotations() (list []Annotation) {
	all := r.Annotations()
	total, seen := map[string]int{}, map[string]int{}
	for _, a := range all {
		total[a.Level]++
	}
	for _, a := range all {
		seen[a.Level]++
		switch n := seen[a.Level]; {
		case n < shownPerLevel || total[a.Level] == shownPerLevel:
			list = append(list, a)
		case n == shownPerLevel:
			title := plural.Count(total[a.Level]-n+1, "more "+a.Level)
			text := fmt.Sprintf("GitHub shows only %d. See the job's summary, or %s.", shownPerLevel, results.ReportName)
			list = append(list, Annotation{Level: a.Level, Title: title, Text: text})
		}
	}
	return list
}

// allFindings returns the findings, followed by the older ones and the changes of behaviour.
func (r *Report) allFindings() []*Find { return slices.Concat(r.Finds, r.Older, r.Compared.Changes) }

// GitHub formats the annotation as a workflow command; see "Workflow commands for GitHub Actions".
func (a *Annotation) GitHub() string {
	data := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	property := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
	head := "::" + a.Level + " title=" + property.Replace(a.Title)
	if a.File != "" {
		head += fmt.Sprintf(",file=%s,line=%d", property.Replace(a.File), a.Line)
	}
	return head + "::" + data.Replace(a.Text)
}

// issue is an entry of GitLab's code quality report, see "Code Quality report format".
type issue struct {
	Description string   `json:"description"`
	Check       string   `json:"check_name"`
	Fingerprint string   `json:"fingerprint"` // the same for the same failure in another commit
	Severity    string   `json:"severity"`
	Location    location `json:"location"`
}

type location struct {
	Path  string `json:"path"`
	Lines struct {
		Begin int `json:"begin"`
	} `json:"lines"`
}

// codeQuality returns GitLab's report of all annotations. GitLab requires a file for each, so those without one get the
// summary.
func (r *Report) codeQuality() []issue {
	severity := map[string]string{"error": "critical", "warning": "minor", "notice": "info"}
	list := []issue{}
	for i, a := range r.Annotations() {
		e := issue{Description: a.Title + ": " + a.Text, Check: "lgos-sim", Severity: severity[a.Level]}
		key := a.Level + "\x00" + a.Title
		if told := r.allFindings(); i < len(told) {
			e.Check, key = "lgos-sim/"+told[i].Kind.Checker, told[i].Kind.String()
			if told[i].key.scenario != "" {
				key += " in " + told[i].key.scenario
			}
		}
		sum := sha256.Sum256([]byte(key))
		e.Fingerprint = hex.EncodeToString(sum[:16])
		if e.Location.Path = a.File; a.File == "" {
			e.Location.Path = SummaryName
		}
		e.Location.Lines.Begin = max(1, a.Line)
		list = append(list, e)
	}
	return list
}

// relativePath returns a path relative to the working folder and with slashes, as CI systems require.
func relativePath(file string) string {
	if filepath.IsAbs(file) {
		if here, err := os.Getwd(); err == nil {
			if near, err := filepath.Rel(here, file); err == nil && filepath.IsLocal(near) {
				file = near
			}
		}
	}
	return filepath.ToSlash(filepath.Clean(file))
}
