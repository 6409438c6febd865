package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestIngestPrintsADocument(t *testing.T) {
	var r scenarios.Ingested
	const content = `{"type": "doc", "content": [
		{"type": "heading", "attrs": {"level": 2}, "content": [{"type": "text", "text": "Gear"}]},
		{"type": "orderedList", "attrs": {"start": 9}, "content": [{"type": "listItem", "content": [
			{"type": "paragraph", "content": [{"type": "text", "text": "Rope", "marks": [{"type": "link", "attrs": {"href": "#r"}}]}]},
			{"type": "image", "attrs": {"title": "rope.png", "alt": "coil"}}]}]},
		{"type": "table", "content": [{"type": "tableRow", "content": [
			{"type": "tableHeader", "attrs": {"colspan": 2, "rowspan": 1}, "content": [{"type": "paragraph", "content": [{"type": "text", "text": "a"}]}]},
			{"type": "tableCell", "content": [{"type": "paragraph", "content": [{"type": "text", "text": "b", "marks": [{"type": "bold"}]}]}]}]}]}]}`
	if err := json.Unmarshal([]byte(`{"format": "html", "title": "Notes", "content": `+content+`}`), &r); err != nil {
		t.Fatal(err)
	}
	const want = "format  html\ntitle   Notes\n\n## Gear\n\n9. [Rope](#r)\n   ![coil](rope.png)\n\n| a (2 wide, 1 high) | **b** |\n"
	if got := formatIngested(&r); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestIngestExitCodes(t *testing.T) {
	empty := filepath.Join(t.TempDir(), "empty.pdf")
	if code, _, stderr := command(t, "ingest", empty); code != exitUsage || !strings.Contains(stderr, "empty.pdf") {
		t.Errorf("a missing file gives %d: %s", code, stderr)
	}
	if err := os.WriteFile(empty, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	code, stdout, stderr := command(t, "ingest", empty, "--json")
	if code != exitFail || !strings.Contains(stdout, `"reason": "truncated"`) || !strings.Contains(stderr, "(truncated)") {
		t.Errorf("an empty file gives %d: %s%s", code, stdout, stderr)
	}
}
