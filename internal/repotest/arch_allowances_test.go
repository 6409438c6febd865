package repotest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// withoutAllowed removes the breaches of a rule in the files that have no more than a list allows.
func withoutAllowed(t *testing.T, found []breach, rule, list string) []breach {
	text, err := os.ReadFile(list)
	if err != nil {
		t.Fatal(err)
	}
	counts := map[string]int{}
	for _, b := range found {
		if b.rule == rule {
			counts[b.file]++
		}
	}
	allowed := map[string]int{}
	for line := range strings.Lines(string(text)) {
		file, limit := "", 0
		if _, err := fmt.Sscan(line, &file, &limit); err != nil {
			t.Fatalf("%s: want a file and a number, got %q", list, line)
		}
		allowed[file] = limit
		if counts[file] < limit {
			t.Errorf("%s has only %d breaches left: lower its number in %s", file, counts[file], list)
		}
	}
	return slices.DeleteFunc(found, func(b breach) bool { return b.rule == rule && counts[b.file] <= allowed[b.file] })
}
