package ci

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Known is a failure that is not fixed yet. Runs of the scenario with these seeds may fail the checker, up to and
// including the expiry date.
type Known struct {
	Scenario string // its name, a regression plan's file name without .yaml, or drawn, which a file may also call generated
	Seeds    Seeds
	Checker  string
	Property string // id of the one property of the checker that may be violated; empty is any
	Reason   string
	Expiry   time.Time // the last day, at midnight UTC

	File string
	Line int // where its entry begins
}

// Seeds is an inclusive range of seeds.
type Seeds struct{ First, Last uint64 }

func (s Seeds) String() string {
	switch {
	case s == allSeeds():
		return "all"
	case s.First == s.Last:
		return strconv.FormatUint(s.First, 10)
	}
	return fmt.Sprintf("%d..%d", s.First, s.Last)
}

func allSeeds() Seeds { return Seeds{0, 1<<64 - 1} }

// parseSeeds reads all, 7, 1..50 or a list of these.
func parseSeeds(text string) (list []Seeds, _ error) {
	if strings.EqualFold(text, "all") {
		return []Seeds{allSeeds()}, nil
	}
	ranges, err := quantity.Ranges(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not a range of seeds: write 7, 1..50, 1,2,3 or all", text)
	}
	for _, r := range ranges {
		list = append(list, Seeds(r))
	}
	return list, nil
}

// covers reports whether the entry applies to a run.
func (k *Known) covers(scenario string, seed uint64) bool {
	return k.Scenario == scenario && seed >= k.Seeds.First && seed <= k.Seeds.Last
}

// matches reports whether the entry is about a kind of failure.
func (k *Known) matches(kind search.Kind) bool {
	usesOlderName := k.Checker == search.Ledger && kind.Checker == search.Crash // as up to v0.4
	return (k.Checker == kind.Checker || usesOlderName) && (k.Property == "" || k.Property == kind.Reason)
}

// subject returns the entry's property, or else its checker.
func (k *Known) subject() string { return cmp.Or(k.Property, k.Checker) }

// Expired reports whether the entry's last day is over.
func (k *Known) Expired(today time.Time) bool { return !today.UTC().Before(k.Expiry.AddDate(0, 0, 1)) }

func (k *Known) String() string {
	return fmt.Sprintf("%s of %s, seeds %s, until %s: %s", k.subject(), k.Scenario, k.Seeds, k.Expiry.Format(time.DateOnly), k.Reason)
}

// Limits of a file of known failures.
const (
	maxKnownFile = 1 << 20
	maxKnown     = 1000
)

// ReadKnown reads a file of known failures: a YAML list of {scenario, seeds, checker, reason, expiry}, each
// with an optional property. Entries may use the given scenario names and checkers. The error lists every mistake
// with its line. An entry with a list of seeds becomes one Known for each item.
// It takes any step or assertion for a property; Options.ReadKnown also checks that the scenario has it.
func ReadKnown(file string, names, checkers []string) ([]Known, error) {
	return knownScope{names: names, checkers: checkers}.read(file)
}

// ReadKnown is the function ReadKnown for the scenarios and plans of the options.
func (o *Options) ReadKnown(file string) ([]Known, error) {
	return knownScope{names: o.Names(), checkers: Judges(), scripted: o.scriptedProperties}.read(file)
}

// knownScope is what entries may name.
type knownScope struct {
	names, checkers []string

	// scripted returns the properties that a scenario's steps or assertions have, and whether it can know them. It may be nil.
	scripted func(scenario, checker string) (ids []string, known bool)
}

func (s knownScope) read(file string) ([]Known, error) {
	b, err := bounded.ReadFile(file, bounded.Limit{Bytes: maxKnownFile, Of: "a list of known failures"})
	if err != nil {
		return nil, err
	}
	return parseKnown(file, b, s)
}

// knownEntry is an entry as the file has it.
type knownEntry struct {
	Scenario string   `yaml:"scenario"`
	Seeds    []string `yaml:"seeds"`
	Checker  string   `yaml:"checker"`
	Reason   string   `yaml:"reason"`
	Expiry   string   `yaml:"expiry"`
	Property string   `yaml:"property"`
}

func parseKnown(file string, b []byte, scope knownScope) (list []Known, _ error) {
	var entries []knownEntry
	doc, ok := yamlfile.Decode(file, b, &entries, nil)
	if !ok {
		return nil, fmt.Errorf("%w; write a list of {scenario, seeds, checker, reason, expiry}, or [] for none", doc.Err())
	}
	for i, e := range entries[:min(len(entries), maxKnown+1)] {
		at := fmt.Sprintf("[%d]", i)
		k, seeds := e.check(scope, func(field, format string, args ...any) { doc.Fail(at+"."+field, format, args...) })
		k.File, k.Line = file, doc.Line(at)
		for _, k.Seeds = range seeds {
			list = append(list, k)
		}
	}
	if n := max(len(entries), len(list)); n > maxKnown {
		return nil, fmt.Errorf("%s: %d entries exceed the limit of %d", file, n, maxKnown)
	}
	if err := doc.Err(); err != nil {
		return nil, err
	}
	return list, nil
}

// check validates an entry, and calls fail for each mistake.
func (e *knownEntry) check(scope knownScope, fail func(field, format string, args ...any)) (k Known, seeds []Seeds) {
	names, checkers := scope.names, scope.checkers
	given := func(field, text string) bool {
		if strings.TrimSpace(text) == "" {
			fail(field, "missing; every entry has scenario, seeds, checker, reason, expiry")
		}
		return strings.TrimSpace(text) != ""
	}
	k = Known{Scenario: yamlfile.Match(e.Scenario, names), Checker: yamlfile.Match(e.Checker, checkers), Property: e.Property, Reason: strings.Join(strings.Fields(e.Reason), " ")}
	given("reason", e.Reason)
	if k.Scenario == "" && strings.EqualFold(e.Scenario, generatedName) {
		k.Scenario = yamlfile.Match(drawnName, names)
	}
	if given("scenario", e.Scenario) && k.Scenario == "" {
		fail("scenario", "there is no scenario or regression plan %q%s; lgos-sim list shows the scenarios", e.Scenario, suggest.Hint(e.Scenario, names))
	}
	if given("checker", e.Checker) && k.Checker == "" {
		fail("checker", "%s", suggest.Unknown("checker", e.Checker, checkers))
	}
	if mistake := scope.propertyMistake(&k); mistake != "" {
		fail("property", "%s", mistake)
	}
	var err error
	if text := strings.Join(e.Seeds, ","); given("seeds", text) {
		if seeds, err = parseSeeds(text); err != nil {
			fail("seeds", "%v", err)
		}
	}
	if given("expiry", e.Expiry) {
		if k.Expiry, err = parseDate(e.Expiry); err != nil {
			fail("expiry", "%q is not a date: write it as 2026-12-31", e.Expiry)
		}
	}
	return k, seeds
}

// generatedName is how the runs of drawnName are printed.
const generatedName = "generated"

// propertyMistake says why an entry's property is not one of its checker, or returns "".
func (s knownScope) propertyMistake(k *Known) string {
	if k.Checker == "" || k.Property == "" {
		return ""
	}
	isScripted := search.Kind{Checker: k.Checker}.Scripted()
	ids, known := search.PropertiesOf(k.Checker), !isScripted
	if isScripted && s.scripted != nil {
		ids, known = s.scripted(k.Scenario, k.Checker)
	}
	switch {
	case !known && !strings.HasPrefix(k.Property, k.Checker+"/"):
		return fmt.Sprintf("%q is no property of %s: write %[2]s/NAME, as a failing run prints it", k.Property, k.Checker)
	case !known || slices.Contains(ids, k.Property):
		return ""
	case isScripted && len(ids) == 0:
		return fmt.Sprintf("%s has no %s", k.Scenario, k.Checker)
	}
	return suggest.Unknown("property", k.Property, ids)
}

// parseDate reads the day of a date in one of the spellings that cannot confuse day and month. It ignores a time of day.
func parseDate(text string) (t time.Time, err error) {
	for _, layout := range []string{"2006-1-2", "2006/1/2", "2.1.2006", "2 Jan 2006", "2 January 2006", "Jan 2, 2006", "January 2, 2006", time.RFC3339, time.DateTime} {
		if t, err = time.Parse(layout, strings.TrimSpace(text)); err == nil {
			break
		}
	}
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC), err
}
