package trend

import (
	"encoding/xml"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// The files of ci that are read. Every release writes both.
const (
	junitName   = "junit.xml"
	summaryName = "summary.md"
)

// summaryHead matches the start of a summary: the outcome and the commit.
var summaryHead = regexp.MustCompile("^# lgos-sim.*: ([a-z]+)\\s+Commit `([^`]*)`")

// shardSuffix ends the name of a phase in one shard of several.
var shardSuffix = regexp.MustCompile(`, shard \d+/\d+$`)

var commitForm = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// ciRun is one folder of ci, which may be one shard of a commit's.
type ciRun struct {
	origin
	outcome results.Outcome
	suites  []suite
}

// suite is a plan, a scenario or a phase.
type suite struct {
	Name    string  `xml:"name,attr"`
	Seconds float64 `xml:"time,attr"`
	Started string  `xml:"timestamp,attr"`
	Cases   []struct {
		Name    string   `xml:"name,attr"`
		Failure *problem `xml:"failure"`
		Error   *problem `xml:"error"`
		Skipped *problem `xml:"skipped"`
	} `xml:"testcase"`
}

type problem struct {
	Message string `xml:"message,attr"`
}

// status is the state of a suite at a commit. A greater one is worse.
type status int

const (
	absent status = iota
	passed
	skipped   // a known failure, or a scenario that was left out
	undecided // vacuous, unknown or invalid
	failed
)

// status returns the worst of the cases, and the reason for it.
func (s *suite) status() (worst status, why string) {
	worst = passed
	for _, c := range s.Cases {
		for i, p := range []*problem{c.Skipped, c.Error, c.Failure} {
			is := skipped + status(i)
			if p != nil && is > worst {
				worst = is
				why = c.Name + ": " + p.Message
			}
		}
	}
	return worst, why
}

// readRun reads a JUnit file and the summary beside it, which has the commit that ci was given.
func (r *Results) readRun(path string, text []byte, modified time.Time) error {
	summary, _, err := readText(filepath.Join(filepath.Dir(path), summaryName))
	head := summaryHead.FindSubmatch(summary)
	if err != nil || head == nil {
		r.note("%s has no %s of ci beside it", path, summaryName)
		return nil
	}
	run := ciRun{origin: origin{file: path, commit: strings.ToLower(string(head[2]))}, outcome: results.Outcome(head[1])}
	if !commitForm.MatchString(run.commit) || !slices.Contains(results.Outcomes(), run.outcome) {
		r.note("%s is of a ci that had no commit, or no known outcome", path)
		return nil
	}
	var all struct {
		XMLName xml.Name `xml:"testsuites"`
		Suites  []suite  `xml:"testsuite"`
	}
	err = xml.Unmarshal(text, &all)
	if err != nil {
		return fmt.Errorf("%s is damaged: %w", path, err)
	}
	run.suites = all.Suites
	for _, s := range run.suites {
		if !(s.Seconds >= 0 && s.Seconds < 1e9) {
			return fmt.Errorf("%s is damaged: %s took %v seconds", path, s.Name, s.Seconds)
		}
		started, err := time.Parse("2006-01-02T15:04:05", s.Started)
		if err == nil && started.After(run.made) {
			run.made = started
		}
	}
	if run.made.IsZero() { // no scenario ran
		run.made = modified.UTC()
	}
	r.runs = append(r.runs, run)
	r.Files = append(r.Files, path)
	return nil
}
