package doctest

import (
	"bytes"
	"fmt"
	"path"
	"strings"
	"testing"
)

func TestReadmeLength(t *testing.T) {
	const maxLines = 160
	lines := bytes.Count(readFromCheckout(t, "README.md"), []byte("\n"))
	if lines > maxLines {
		t.Errorf("README.md has %d lines, want at most %d: move reference material to docs/", lines, maxLines)
	}
}

// TestGuideLength checks that the guide can be read in about an hour, at 230 words a minute. Like wc -w, it counts code
// blocks and tables too. To get under the limit, leave a topic out: do not compress sentences.
func TestGuideLength(t *testing.T) {
	const maxWords = 14_000
	total := 0
	var counts []string
	for _, p := range manual(t) {
		if !strings.HasPrefix(p.path, "docs/guide/") {
			continue
		}
		words := len(bytes.Fields(readFromCheckout(t, p.path)))
		total += words
		counts = append(counts, fmt.Sprintf("%s %d", path.Base(p.path), words))
	}
	if total == 0 {
		t.Fatal("docs/guide has no pages")
	}
	if total > maxWords {
		t.Errorf("docs/guide has %d words, want at most %d: move details to docs/reference (%s)",
			total, maxWords, strings.Join(counts, ", "))
	}
}
