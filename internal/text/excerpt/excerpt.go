// Package excerpt shortens texts of any length, such as a compiler's output, for a report.
package excerpt

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// Clip shortens a text to n characters, of which the last then is an ellipsis.
func Clip(s string, n int) string {
	if r := []rune(s); len(r) > n {
		return string(r[:n-1]) + "…"
	}
	return s
}

// Wrap writes the first few lines of a text, each after a margin.
func Wrap(b *strings.Builder, margin, text string) {
	for i, line := range results.Wrap(margin, margin, text, results.Columns) {
		if i < 6 {
			b.WriteString(Clip(line, results.Columns) + "\n")
		}
	}
}
