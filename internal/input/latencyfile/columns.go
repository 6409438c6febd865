package latencyfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Names of the columns of a list of pairs.
var (
	fromColumn    = regexp.MustCompile(`(?i)^(from|source|src|origin)([-_ ]?(site|region|city|node|host|name|id))?$`)
	toColumn      = regexp.MustCompile(`(?i)^(to|target|dst|dest|destination)([-_ ]?(site|region|city|node|host|name|id))?$`)
	latencyColumn = regexp.MustCompile(`(?i)latency|rtt|ping|delay|round[-_ ]?trip|one[-_ ]?way|^(ms|us|s)$`)
)

// statistic is what the name of a column says about its numbers.
type statistic int

const (
	unstated statistic = iota
	medianOfSamples
	meanOfSamples
	extremeOfSamples // the minimum, the maximum or another percentile
	notALatency      // a spread, a count or a date
)

var (
	camelCase  = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	percentile = regexp.MustCompile(`^p\d+$`)
)

func statisticOf(column string) statistic {
	spaced := strings.ToLower(camelCase.ReplaceAllString(column, "$1 $2"))
	words := strings.FieldsFunc(spaced, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	has := func(names ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return slices.Contains(names, w) })
	}
	switch {
	case has("mdev", "dev", "std", "stdev", "stddev", "deviation", "variance", "jitter",
		"count", "num", "sent", "received", "lost", "loss", "size", "ttl", "id", "date", "timestamp"):
		return notALatency
	case has("median", "med", "p50"):
		return medianOfSamples
	case has("avg", "average", "mean"):
		return meanOfSamples
	case has("min", "minimum", "max", "maximum", "best", "worst"), slices.ContainsFunc(words, percentile.MatchString):
		return extremeOfSamples
	}
	return unstated
}

// column is a candidate for the column of the latencies.
type column struct {
	index     int
	name      string
	named     bool // like a latency
	statistic statistic
}

// columnPreferences returns the tests of which the first that exactly one column passes chooses it.
func columnPreferences() []func(column) bool {
	return []func(column) bool{
		func(c column) bool { return c.named && c.statistic != notALatency },
		func(c column) bool { return c.named && c.statistic == unstated },
		func(c column) bool { return c.named && c.statistic == medianOfSamples },
		func(c column) bool { return c.named && c.statistic == meanOfSamples },
		func(c column) bool { return c.statistic == medianOfSamples },
		func(c column) bool { return c.statistic == meanOfSamples },
	}
}

// findLatencyColumn returns the only column beside from and to, or else the one whose name fits best. It notes a choice
// among several columns of times.
func (m *measurements) findLatencyColumn(header row, from, to int) (int, error) {
	var others []column
	for i, name := range header.cells {
		if i != from && i != to && name != "" {
			others = append(others, column{i, name, latencyColumn.MatchString(name), statisticOf(name)})
		}
	}
	switch len(others) {
	case 0:
		return 0, fmt.Errorf("line %d: the header names no column for the latency", header.line)
	case 1:
		return others[0].index, nil
	}
	times := filter(others, func(c column) bool { return c.statistic != notALatency && (c.named || c.statistic != unstated) })
	for _, prefers := range columnPreferences() {
		found := filter(others, prefers)
		if len(found) != 1 {
			continue
		}
		if len(times) > 1 {
			m.notes = append(m.notes, fmt.Sprintf("of %s, the column %s is read; to read another, name it latency",
				listColumns(times), quote(found[0].name)))
		}
		return found[0].index, nil
	}
	if len(times) > 1 {
		others = times
	}
	return 0, fmt.Errorf("line %d: the latency could be in any of the columns %s; name one of them latency, and no other like it",
		header.line, listColumns(others))
}

func filter(columns []column, keep func(column) bool) []column {
	return slices.DeleteFunc(slices.Clone(columns), func(c column) bool { return !keep(c) })
}

// listColumns names the first few columns for a message.
func listColumns(columns []column) string {
	var names []string
	for _, c := range columns[:min(len(columns), 10)] {
		names = append(names, quote(c.name))
	}
	return strings.Join(names, ", ")
}
