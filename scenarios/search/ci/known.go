package ci

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Known is a failure that is not fixed yet. Runs of the scenario with these seeds may fail the checker, up to and
// including the expiry date.
type Known struct {
	Scenario string // its name, a regression plan's file name without .yaml, or drawn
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

// parseSeeds reads all, 7 or 1..50.
func parseSeeds(text string) (Seeds, error) {
	if text == "all" {
		return allSeeds(), nil
	}
	first, last, ranged := strings.Cut(text, "..")
	if !ranged {
		last = first
	}
	a, errA := strconv.ParseUint(first, 10, 64)
	b, errB := strconv.ParseUint(last, 10, 64)
	if errA != nil || errB != nil || a > b {
		return Seeds{}, fmt.Errorf("%q is not a range of seeds: write 7, 1..50 or all", text)
	}
	return Seeds{a, b}, nil
}

// covers reports whether the entry applies to a run.
func (k *Known) covers(scenario string, seed uint64) bool {
	return k.Scenario == scenario && seed >= k.Seeds.First && seed <= k.Seeds.Last
}

// matches reports whether the entry is about a kind of failure.
func (k *Known) matches(kind search.Kind) bool {
	return k.Checker == kind.Checker && (k.Property == "" || k.Property == kind.Reason)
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

// ReadKnown strictly reads a file of known failures: a YAML list of {scenario, seeds, checker, reason, expiry}, each
// with an optional property. Entries may use the given scenario names and checkers. Errors name the file and the line.
func ReadKnown(file string, names, checkers []string) ([]Known, error) {
	info, err := os.Stat(file)
	if err != nil {
		return nil, err
	}
	if info.Size() > maxKnownFile {
		return nil, fmt.Errorf("%s: over %d bytes", file, maxKnownFile)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return parseKnown(file, b, names, checkers)
}

func parseKnown(file string, b []byte, names, checkers []string) (list []Known, err error) {
	f, err := scenarios.ParseYAML(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	const want = "write a list of {scenario, seeds, checker, reason, expiry}, or [] for none"
	if len(f.Docs) != 1 || f.Docs[0].Body == nil {
		return nil, fmt.Errorf("%s:1: expected a list: %s", file, want)
	}
	list, line := nil, 1
	seq, ok := f.Docs[0].Body.(*ast.SequenceNode)
	if !ok {
		return nil, fmt.Errorf("%s:%d: expected a list: %s", file, f.Docs[0].Body.GetToken().Position.Line, want)
	}
	if len(seq.Values) > maxKnown {
		return nil, fmt.Errorf("%s: %d entries exceed the limit of %d", file, len(seq.Values), maxKnown)
	}
	for _, v := range seq.Values {
		line = v.GetToken().Position.Line
		entry, ok := v.(ast.MapNode)
		if !ok {
			return nil, fmt.Errorf("%s:%d: an entry must be a mapping: %s", file, line, want)
		}
		k, err := knownEntry(entry, file, names, checkers)
		if err != nil {
			return nil, err
		}
		list = append(list, k)
	}
	return list, nil
}

// knownEntry reads one entry. A missing field is reported at the entry's first line.
func knownEntry(entry ast.MapNode, file string, names, checkers []string) (k Known, err error) {
	k.File = file
	fields := []string{"scenario", "seeds", "checker", "reason", "expiry"}
	seen, propertyLine := map[string]bool{}, 0
	for it := entry.MapRange(); it.Next(); {
		name, line := it.Key().String(), it.Key().GetToken().Position.Line
		fail := func(format string, args ...any) (Known, error) {
			return k, fmt.Errorf("%s:%d: %s: %w", file, line, name, fmt.Errorf(format, args...))
		}
		if k.Line == 0 {
			k.Line = line
		}
		text, ok := scalar(it.Value())
		switch {
		case !slices.Contains(fields, name) && name != "property":
			return fail("unknown field; an entry has %s, and optionally property", strings.Join(fields, ", "))
		case seen[name]:
			return fail("the field is given twice")
		case !ok || strings.TrimSpace(text) == "":
			return fail("expected text")
		}
		seen[name] = true
		switch name {
		case "scenario":
			if k.Scenario = text; !slices.Contains(names, text) {
				return fail("there is no scenario or regression plan %q; there are %s", text, strings.Join(names, ", "))
			}
		case "seeds":
			if k.Seeds, err = parseSeeds(text); err != nil {
				return fail("%w", err)
			}
		case "checker":
			if k.Checker = text; !slices.Contains(checkers, text) {
				return fail("%q is not one of %s", text, strings.Join(checkers, ", "))
			}
		case "property":
			k.Property, propertyLine = text, line
		case "reason":
			k.Reason = strings.Join(strings.Fields(text), " ")
		case "expiry":
			if k.Expiry, err = time.Parse(time.DateOnly, text); err != nil {
				return fail("%q is not a date: write it as 2026-12-31", text)
			}
		}
	}
	for _, name := range fields {
		if !seen[name] {
			return k, fmt.Errorf("%s:%d: %s: missing; every entry has %s", file, max(1, k.Line), name, strings.Join(fields, ", "))
		}
	}
	if k.Property != "" {
		if ids := search.PropertiesOf(k.Checker); !slices.Contains(ids, k.Property) {
			return k, fmt.Errorf("%s:%d: property: %q is not one of the properties of %s: %v", file, propertyLine, k.Property, k.Checker, ids)
		}
	}
	return k, nil
}

// scalar returns the text of a scalar YAML value.
func scalar(n ast.Node) (string, bool) {
	switch n := n.(type) {
	case *ast.LiteralNode:
		return n.Value.Value, true
	case *ast.StringNode:
		return n.Value, true
	case *ast.IntegerNode, *ast.FloatNode:
		return n.GetToken().Value, true
	}
	return "", false
}
