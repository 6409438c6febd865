package parsers

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// reading is a source and how a person reads it.
type reading struct {
	name, source string
	want         string // as outline gives it
	note         string // a part of one; without it, there must be none
}

// outline renders blocks on one line, without marks but with links: "a ¶ [1. b ¶ 2. c] ¶ {d | e}".
func outline(n *ingest.Node) string {
	parts := make([]string, len(n.Content))
	for i, child := range n.Content {
		parts[i] = outline(child)
		if n.Type == "orderedList" {
			parts[i] = n.Attrs.Label(n.Attrs.Start+i) + ". " + parts[i]
		} else if n.Type == "bulletList" {
			parts[i] = "- " + parts[i]
		}
	}
	switch n.Type {
	case "text":
		if len(n.Marks) > 0 && n.Marks[0].Type == "link" {
			return n.Text + "<" + n.Marks[0].Attrs.Href + ">"
		}
		return n.Text
	case "hardBreak":
		return "↵"
	case "image":
		return "image<" + n.Attrs.Title + ">"
	case "paragraph", "codeBlock":
		return strings.Join(parts, "")
	case "heading":
		return "# " + strings.Join(parts, "")
	case "orderedList", "bulletList":
		return "[" + strings.Join(parts, " ¶ ") + "]"
	case "tableRow":
		return "{" + strings.Join(parts, " | ") + "}"
	}
	return strings.Join(parts, " ¶ ")
}

func (c reading) check(t *testing.T, r *ingest.Result) {
	t.Helper()
	if r.Refusal != nil {
		t.Errorf("%s is refused: %v", c.name, r.Refusal)
		return
	}
	got := outline(r.Content)
	if got != c.want {
		t.Errorf("%s reads\n%s\nwant\n%s", c.name, got, c.want)
	}
	hasNote := slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, c.note) })
	if hasNote != (c.note != "") {
		t.Errorf("%s has the notes %q, want %q", c.name, r.Notes, c.note)
	}
}

// TestFilesThatWereMisread runs the compiled modules, while the cases of each format call the sources.
func TestFilesThatWereMisread(t *testing.T) {
	for _, c := range []reading{
		{name: "cells-run-together.pdf", want: "{Rope | 3 | 0 | sold} ¶ {Lamp | 7 | 5 | }"},
		{name: "deep-footer.html", want: "# Otters ¶ Otters live by rivers. ¶ {{{• See also: beavers}}}", note: "flattened"},
		{name: "drop-cap.docx", want: "Winter came early."},
		{name: "equation.docx", want: "Take 1/2 tablet.", note: "equations"},
		{name: "equation.html", want: "Take 1/2 tablet.", note: "equations"},
		{name: "filled-form.pdf", want: "Town: Lakeside", note: "form"},
		{name: "hyphen.pdf", note: "hyphens", want: "The committee met in the old town hall to discuss the reconstruction of the bridge " +
			"and agreed to meet again in the spring."},
		{name: "right-to-left.pdf", want: "הספרייה פתוחה היום עד הערב ¶ המחיר הוא 25 שקלים לכל ספר"},
		{name: "row-starts-late.docx", want: "{ | Net | Gross} ¶ {Rope | 10 | 12}"},
		{name: "superscript.pdf", want: "The hall seats 450¹ people.", note: "superscripts"},
		{name: "tracked-join.docx", want: "The gate opens at nine.", note: "tracked"},
	} {
		file, err := os.ReadFile(filepath.Join("testdata", "cases", c.name))
		if err != nil {
			t.Fatal(err)
		}
		c.check(t, sandboxed.Parse(file))
	}
}
