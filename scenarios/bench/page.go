package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Result is the table of any benchmark, or a Comparison.
type Result interface {
	fmt.Stringer
	sheet() sheet.Sheet
}

// Setup says how a result came about. Empty fields are left out of its page.
type Setup struct {
	results.Baseline // the build, the machine and the time, without rows
	Command          string
	Warning          string
}

// Draw returns a result's page if the format is html, or else an image of its setup and charts: svg or png.
func Draw(r Result, setup Setup, format string) ([]byte, error) {
	s := r.sheet()
	s.Table = r.String()
	s.Facts = slices.DeleteFunc(append(s.Facts, setup.facts()...), func(f sheet.Fact) bool { return f.Value == "" })
	if busy := BusyWarning(setup.Baseline); busy != "" {
		s.Warnings = slices.Insert(s.Warnings, 0, capitalize(busy)+".")
	}
	if setup.Warning != "" {
		s.Warnings = slices.Insert(s.Warnings, 0, setup.Warning)
	}
	return s.Render(format)
}

// drawHere draws a result that this process has measured.
func drawHere(r Result, format string) ([]byte, error) {
	return Draw(r, Setup{Baseline: Baseline("", "")}, format)
}

func (s Setup) facts() []sheet.Fact {
	commit := cmp.Or(s.Build.Commit, "unknown")
	if s.Build.Dirty {
		commit += ", with uncommitted changes"
	}
	machine := []string{cmp.Or(s.Machine.CPU, "unknown CPU"), plural.Count(s.Machine.Cores, "core")}
	if s.Machine.Memory > 0 {
		machine = append(machine, results.Bytes(s.Machine.Memory))
	}
	if s.Load > 0 {
		machine = append(machine, fmt.Sprintf("load %.1f", s.Load))
	}
	if made, err := time.Parse(time.RFC3339, s.Made); err == nil {
		machine = append(machine, "on "+made.Format("2006-01-02 at 15:04 UTC"))
	}
	return []sheet.Fact{
		{Name: "Commit", Value: fmt.Sprintf("%s (%s, %s)", commit, s.Build.Go, s.Build.Target)},
		{Name: "Machine", Value: strings.Join(machine, ", ")},
		{Name: "Command", Value: s.Command},
	}
}

// seedsFact names the consecutive seeds that each case was run with.
func seedsFact(first uint64, runs int) sheet.Fact {
	if runs == 1 {
		return sheet.Fact{Name: seedsName, Value: fmt.Sprintf("%d, for one run of each case", first)}
	}
	return sheet.Fact{Name: seedsName, Value: fmt.Sprintf("%d to %d, for %d runs of each case", first, first+uint64(runs)-1, runs)}
}

const seedsName = "Seeds"

// styles gives each name the same style in all charts of a page.
type styles []string

func (s *styles) of(name string) int {
	*s = appendNew(*s, name)
	return slices.Index(*s, name)
}

// groupBy splits a list by a key, in the order of each key's first item.
func groupBy[T any, K comparable](list []T, key func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, item := range list {
		i, known := index[key(item)]
		if !known {
			i = len(groups)
			index[key(item)] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], item)
	}
	return groups
}

// where returns the items of a list that meet a condition.
func where[T any](list []T, is func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !is(item) })
}

// sharedWords returns the words that all names have.
func sharedWords(names [][]string) []string {
	if len(names) == 0 {
		return nil
	}
	return where(names[0], func(word string) bool {
		return !slices.ContainsFunc(names, func(name []string) bool { return !slices.Contains(name, word) })
	})
}

// without returns a name's words other than the given ones.
func without(name, words []string) []string {
	return where(name, func(word string) bool { return !slices.Contains(words, word) })
}

func capitalize(text string) string {
	return strings.ToUpper(text[:min(1, len(text))]) + text[min(1, len(text)):]
}

func appendNew[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
