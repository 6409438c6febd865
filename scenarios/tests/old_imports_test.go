package tests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestImportsOnV02 gives the node of v0.2 what only later parsers produce. Its two defects must be counted and fail
// nothing, and old and new hosts must show the same documents, whoever imported them.
func TestImportsOnV02(t *testing.T) {
	slow.Skip(t)
	const story = `duration: 10s
groups:
  - {name: ann, count: 1, role: owner, device: laptop}
  - {name: bob, count: 1, role: member, device: laptop, build: v0.2}
steps:
  - {at: 3s, by: bob, do: ingest_file, with: {file: "<ol type=a><li>Rope</ol>"}, as: old}
  - {by: ann, do: ingest_file, with: {file: "<ol type=a><li>Rope</ol>"}, as: new}
  - {by: bob, do: ingest_file, with: {file: %q}, reply: failed}
assert:
  - {view: view_document, with: {document: $new.document}, field: content.content.0.attrs.type, equals: a}
  - {view: view_document, with: {document: $old.document}, field: content, agree: true}
`
	long := "<a href=" + strings.Repeat("x", 1000) + ">" + strings.Repeat("x<br>", 17_000) // each line repeats the address
	o := passStory(t, fmt.Sprintf(story, long), scenarios.Settings{})
	verdict, _ := o.Record.Verdict("convergence")
	var got []string
	for _, known := range verdict.Known {
		got = append(got, known.First.Property)
	}
	slices.Sort(got)
	want := []string{"convergence/ingest-ends", "convergence/ingest-whole-document"}
	if !slices.Equal(got, want) {
		t.Errorf("known defects of v0.2: %v, want %v", got, want)
	}
}
