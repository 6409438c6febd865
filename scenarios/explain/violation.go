package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Limits of the first row, in words.
const (
	maxHeadline = 39
	maxValue    = 11 // of what was wanted, and of what was got
)

// describeViolation returns what went wrong in a few words, with what was wanted and what was got. rest names the property and
// has what the headline leaves out: the property's statement and the further violations, or the checker's whole message.
func (r *Report) describeViolation() (headline, rest string) {
	v, x := &r.Verdict, r.Verdict.FirstViolation()
	message := results.Attribute(v.Checker, v.Why)
	property, _ := v.Property(x.Property)
	statement := property.Statement
	what, _, _ := strings.Cut(r.stage.NameSpaces(cmp.Or(x.What, v.Why)), "\n")
	var values string
	switch {
	case x.Want != "" || x.Got != "":
		values = fmt.Sprintf(" (want %s, got %s)", clipWords(x.Want, maxValue), clipWords(x.Got, maxValue))
	case statement != "" && countWords(what)+countWords(statement) < maxHeadline:
		values = " (want: " + strings.TrimSuffix(statement, ".") + ")"
	}
	headline = clipWords(what, maxHeadline-countWords(values)) + values
	_, others, _ := strings.Cut(message, x.What)
	others = strings.TrimPrefix(others, fmt.Sprintf(" (want %s, got %s)", x.Want, x.Got))
	if statement == "" || isScripted(v.Checker) && others != "" || strings.Contains(headline, "…") {
		return headline, r.stage.NameSpaces(message)
	}
	return headline, r.stage.NameSpaces(x.Property + ": " + statement + others)
}

func countWords(text string) int { return len(strings.Fields(text)) }

func clipWords(text string, n int) string {
	if words := strings.Fields(text); len(words) > n {
		return strings.Join(words[:n], " ") + "…"
	}
	return text
}
