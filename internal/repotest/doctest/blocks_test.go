package doctest

import (
	"slices"
	"strings"
	"testing"
)

// TestBlocks checks that every code block is of a kind that the tests know, and that excerpts match their files.
func TestBlocks(t *testing.T) {
	for _, p := range manual(t) {
		for i, b := range p.blocks {
			from, title := b.attrs["from"], b.attrs["title"]
			usesFile := func(later block) bool { return later.language == "console" && strings.Contains(later.text, title) }
			switch {
			case from != "":
				if !strings.Contains(unindented(string(readFromCheckout(t, from))), unindented(b.text)) {
					t.Errorf("%s: the block is not an excerpt of %s", p.at(b.line), from)
				}
			case title != "":
				if !slices.ContainsFunc(p.blocks[i+1:], usesFile) {
					t.Errorf("%s: no later console block uses %s, so nothing tests it", p.at(b.line), title)
				}
			case !slices.Contains([]string{"console", "sh", "text", "mermaid"}, b.language):
				t.Errorf("%s: nothing tests a %q block: see the kinds of block in internal/repotest/doctest/doc.go", p.at(b.line), b.language)
			}
		}
	}
}

// unindented strips the space around each line, and puts a line break at both ends so that only whole lines match.
func unindented(text string) string {
	var b strings.Builder
	b.WriteByte('\n')
	for line := range strings.Lines(strings.TrimSpace(text)) {
		b.WriteString(strings.TrimSpace(line) + "\n")
	}
	return b.String()
}
