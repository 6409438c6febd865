package tests_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// editingStory returns a story in which Ann creates a document and views it as $v. Bob is cut off from 5 s to 9 s. In a
// step, EDIT and SUGGEST stand for those requests on the document.
func editingStory(build, content string, steps ...string) string {
	text := fmt.Sprintf(`duration: 16s
network: {latency: 20ms}
groups:
  - {name: ann, count: 1, role: owner%[1]s}
  - {name: bob, count: 1, role: member%[1]s}
  - {name: cat, count: 1, role: member%[1]s}
faults: [{kind: partition, groups: [bob], begin: 5s, end: 9s}]
steps:
  - {at: 2s, by: ann, do: create_document, as: d, with: {title: Notes, content: %[2]s}}
  - {at: 3s, by: ann, do: view_document, with: {document: $d}, as: v}
`, build, content)
	expand := strings.NewReplacer("EDIT {", "do: apply_block_op, with: {document: $d, ", "SUGGEST {", "do: suggest_block_op, with: {document: $d, title: x, ")
	for _, step := range steps {
		text += "  - {" + expand.Replace(step) + "}\n"
	}
	return text
}

func tableCell(text string) string {
	return "{type: tableCell, content: [{type: paragraph, content: [{type: text, text: " + text + "}]}]}"
}

func tableRow(left, right string) string {
	return "{type: tableRow, content: [" + tableCell(left) + ", " + tableCell(right) + "]}"
}

// TestIntent has a story for each fault of the editor in v0.2, where it must be a known defect. This build must
// avoid the fault.
func TestIntent(t *testing.T) {
	prices := "[{type: table, content: [" + tableRow("Rope", "10") + ", " + tableRow("Lamp", "20") + "]}]"
	const emptyRow = "{type: tableRow, content: [{type: tableCell}, {type: tableCell}]}"
	for _, c := range []struct {
		name, content string
		steps         []string
		violated      []string
	}{
		{"rival suggestions", "Pay 10 euros", []string{
			"at: 3500ms, by: bob, SUGGEST {block: $v.blocks.0.block, op: type, at: 4, length: 2, text: 25}, as: one",
			"at: 4s, by: cat, SUGGEST {block: $v.blocks.0.block, op: type, at: 4, length: 2, text: 47}, as: two",
			"by: ann, do: accept_suggestion, with: {suggestion: $one}",
			"by: ann, do: accept_suggestion, with: {suggestion: $two}, reply: any",
		}, []string{"rival-suggestions"}},
		{"rival suggestions accepted concurrently", "Pay 10 euros", []string{
			"at: 3500ms, by: bob, SUGGEST {block: $v.blocks.0.block, op: type, at: 4, length: 2, text: 25}, as: one",
			"at: 4s, by: cat, SUGGEST {block: $v.blocks.0.block, op: type, at: 4, length: 2, text: 47}, as: two",
			"at: 6s, by: ann, do: accept_suggestion, with: {suggestion: $one}",
			"by: bob, do: accept_suggestion, with: {suggestion: $two}",
		}, []string{"rival-suggestions"}},
		{"suggestion in a deleted block", `"Safety\nDo climb alone"`, []string{
			"by: cat, SUGGEST {block: $v.blocks.1.block, op: type, at: 2, text: ' not'}, as: one",
			"by: ann, EDIT {block: $v.blocks.1.block, op: delete}",
			"by: ann, do: accept_suggestion, with: {suggestion: $one}, reply: any",
		}, []string{"untouched-blocks"}},
		{"change after the approval", "Fee", []string{
			"by: cat, do: create_branch, with: {document: $d, title: fee}, as: b",
			"by: cat, EDIT {branch: $b, block: $v.blocks.0.block, op: type, at: 3, text: ' 10'}",
			"by: ann, do: review_branch, with: {branch: $b, verdict: approve}",
			"by: cat, EDIT {branch: $b, block: $v.blocks.0.block, op: type, at: 6, text: '000'}",
			"by: cat, do: merge_branch, with: {branch: $b}, reply: any",
		}, []string{"approved-only"}},
		{"typing in a deleted row", prices, []string{
			"at: 6s, by: ann, EDIT {block: $v.blocks.6.block, op: delete}",
			"at: 6s, by: bob, EDIT {block: $v.blocks.10.block, op: type, length: 2, text: 25}",
		}, []string{"typed-text-in-place", "untouched-blocks"}},
		{"a row and a column", prices, []string{
			"at: 6s, by: ann, EDIT {block: $v.blocks.2.block, op: insert, content: " + tableCell("red") + "}",
			"by: ann, EDIT {block: $v.blocks.7.block, op: insert, content: " + tableCell("blue") + "}",
			"by: bob, EDIT {block: $v.blocks.6.block, op: insert, content: " + tableRow("Tent", "30") + "}",
			"by: bob, do: view_document, with: {document: $d}, at: 8500ms",
		}, []string{"cells-under-columns", "rectangular-tables"}},
		{"the same split", "abcd", []string{
			"at: 6s, by: ann, do: view_document, with: {document: $d}",
			"at: 6s, by: ann, EDIT {block: $v.blocks.0.block, op: split, at: 2}",
			"at: 6s, by: bob, do: view_document, with: {document: $d}",
			"at: 6s, by: bob, EDIT {block: $v.blocks.0.block, op: split, at: 2}",
		}, []string{"same-change-once"}},
		{"the same row", prices, []string{
			"at: 6s, by: ann, do: view_document, with: {document: $d}",
			"at: 6s, by: ann, EDIT {block: $v.blocks.1.block, op: insert, content: " + emptyRow + "}",
			"at: 6s, by: bob, do: view_document, with: {document: $d}",
			"at: 6s, by: bob, EDIT {block: $v.blocks.1.block, op: insert, content: " + emptyRow + "}",
		}, []string{"same-change-once"}},
		{"a merge behind its user's unanswered insertion", `"ab\ncd"`, []string{
			"at: 4s, by: ann, EDIT {block: $v.blocks.1.block, op: type, text: x}",
			"at: 6s, by: ann, EDIT {block: $v.blocks.0.block, op: insert, content: ef}",
			"at: 6s, by: ann, do: view_document, with: {document: $d}",
			"at: 6s, by: ann, EDIT {block: $v.blocks.1.block, op: merge}",
		}, nil},
		{"a single cell", prices, []string{"by: ann, EDIT {block: $v.blocks.2.block, op: insert, content: " + tableCell("red") + "}"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			old, _ := passStory(t, editingStory(", build: v0.2", c.content, c.steps...), scenarios.Settings{}).Record.Verdict("intent")
			var known []results.Violation
			for _, k := range old.Known {
				known = append(known, k.First)
			}
			got := intentProperties(known)
			if !slices.Equal(got, c.violated) {
				t.Errorf("known defects of v0.2: %v, want %v", got, c.violated)
			}

			passStory(t, editingStory("", c.content, c.steps...), scenarios.Settings{})
		})
	}
}

func intentProperties(violations []results.Violation) (names []string) {
	for _, x := range violations {
		names = append(names, strings.TrimPrefix(x.Property, "intent/"))
	}
	slices.Sort(names)
	return names
}

// TestSuggestionIsOutdatedOnlyIfItsRangeChanged has Cat suggest an edit of the second of three paragraphs, and Ann edit the
// document before she accepts.
func TestSuggestionIsOutdatedOnlyIfItsRangeChanged(t *testing.T) {
	const (
		replace = "op: type, at: 2, length: 2, text: X"
		second  = "block: $v.blocks.1.block, "
	)
	for _, c := range []struct{ suggestion, edit, reply string }{
		{replace, second + "op: type, text: far", "accepted"},
		{replace, second + "op: type, at: 6, text: far", "accepted"},
		{replace, second + "op: annotate, at: 2, length: 2, mark: bold", "accepted"},
		{replace, second + "op: type, at: 2, text: before", "invalid"},
		{replace, second + "op: type, at: 3, text: inside", "invalid"},
		{replace, second + "op: type, at: 4, text: after", "invalid"},
		{replace, second + "op: split, at: 3", "invalid"},
		{"op: type, at: 6, text: X", second + "op: insert, content: New", "accepted"},
		{"op: type, at: 6, text: X", second + "op: type, at: 6, text: Y", "invalid"},
		{"op: insert, content: New", second + "op: type, at: 6, text: Y", "accepted"},
		{"op: delete", "block: $v.blocks.0.block, op: type, at: 3, text: Y", "accepted"},
		{"op: delete", second + "op: type, at: 6, text: Y", "invalid"},
		{"op: merge", "block: $v.blocks.0.block, op: delete", "invalid"},
	} {
		r := runStory(t, editingStory("", `"one\nabcdef\nthree"`,
			"by: cat, SUGGEST {"+second+c.suggestion+"}, as: s", "by: ann, EDIT {"+c.edit+"}",
			"by: ann, do: accept_suggestion, with: {suggestion: $s}, reply: "+c.reply), scenarios.Settings{}).Record
		if r.Outcome != results.Pass {
			t.Errorf("%s, then %s: %s", c.suggestion, c.edit, r.Why)
		}
	}
}
