package editor

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
)

func invariants() []apps.Invariant {
	document := []string{"view_document"}
	return []apps.Invariant{
		{
			Name: "editor-no-orphans", Views: document, Check: checkNoOrphans,
			Statement: "Each block of a document is shown once, under a container that is shown and may hold it, whatever was deleted concurrently.",
		},
		{
			Name: "editor-schema", Views: document,
			Check:     func(_ *apps.Scene, _ string, _, got apps.Values) string { return checkSchema(got.Map("content")) },
			Statement: "A document's content is valid in TipTap's schema.",
		},
		{
			Name: "editor-proposals", Views: document, Check: checkLine(false),
			Statement: "A document has the text of a suggestion or a branch exactly as far as that was accepted, or is being previewed.",
		},
		{
			Name: "editor-versions", Views: document, Check: checkLine(true),
			Statement: "A version has the text of the main line in its causal past, whatever was written or merged later.",
		},
		{
			Name: "editor-locks", Views: document, Check: checkLocks,
			Statement: "A locked section shows its oldest lock as the holder, and a released lock is not shown.",
		},
	}
}

func checkNoOrphans(s *apps.Scene, _ string, f, got apps.Values) string {
	document, kinds := f.Element("document"), map[apps.ID]string{}
	for _, b := range got.Maps("blocks") {
		id, container := b.Element("block"), kinds[b.Element("parent")]
		if b.Element("parent") == document {
			container = "doc"
		}
		if kinds[id] != "" || !allows(container, b.Text("type")) {
			return fmt.Sprintf("showed the %s %.6x twice, or without a container that may hold it", b.Text("type"), id)
		}
		kinds[id] = b.Text("type")
	}
	x, _ := lineIn(s, f, "as_of")
	for _, l := range x.leaves {
		for _, container := range l.path {
			if kinds[l.id] != "" && kinds[container.id] == "" {
				return fmt.Sprintf("showed the %s %.6x without its %s", l.kind, l.id, container.kind)
			}
		}
	}
	return ""
}

// checkSchema checks a node of ProseMirror JSON and its descendants.
func checkSchema(node apps.Values) string {
	kind, content := node.Text("type"), node.Maps("content")
	if len(content) == 0 && node != nil && !isLeaf(kind) || kind == "listItem" && content[0].Text("type") != "paragraph" {
		return fmt.Sprintf("showed a %s without the content that it requires", kind)
	}
	for _, child := range content {
		inner, marks := child.Text("type"), child.Maps("marks")
		isCode := func(m apps.Values) bool { return m.Text("type") == "code" }
		switch {
		case allows(kind, inner):
			if why := checkSchema(child); why != "" {
				return why
			}
		case !isTextBlock(kind) || child.Text("text") == "" && (inner != "hardBreak" || kind == "codeBlock"):
			return fmt.Sprintf("showed a %s in a %s", inner, kind)
		case len(marks) > 0 && kind == "codeBlock", len(marks) > 1 && slices.ContainsFunc(marks, isCode):
			return "showed code with other marks"
		}
	}
	return ""
}

// checkLine returns the check of the texts of versions, or of the other lines.
func checkLine(ofVersions bool) func(*apps.Scene, string, apps.Values, apps.Values) string {
	return func(s *apps.Scene, _ string, f, got apps.Values) string {
		x, exists := lineIn(s, f, "as_of")
		if !exists || s.Is(f.Element("as_of"), "Version") != ofVersions {
			return ""
		}
		var want, shown []string
		walk(x.leaves, 0, f.Element("document"), func(b block, _ apps.ID, text string) {
			if isLeaf(b.kind) {
				want = append(want, text)
			}
		})
		for _, b := range got.Maps("blocks") {
			if isLeaf(b.Text("type")) {
				shown = append(shown, b.Text("text"))
			}
		}
		for i := range min(len(want), len(shown)) {
			if want[i] != shown[i] {
				return fmt.Sprintf("showed the text %.80q where the line has %.80q", shown[i], want[i])
			}
		}
		if len(want) != len(shown) {
			return fmt.Sprintf("showed %d texts where the line has %d", len(shown), len(want))
		}
		return ""
	}
}

// locksOf returns the locks of a heading's section, the one that holds first.
func locksOf(s *apps.Scene, heading apps.ID) []apps.ID {
	return s.Graph.ByHeight(s.Sources(s.SectionOf(heading), "lock_on", "SectionLock"))
}

func checkLocks(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, section := range got.Maps("sections") {
		want, shown := locksOf(s, section.Element("section")), section.Maps("locks")
		if len(want) != len(shown) || len(want) > 0 && shown[0].Identity("holder") != s.Creator(want[0]) {
			return fmt.Sprintf("showed the wrong locks of the section %.60q", section.Text("title"))
		}
	}
	return ""
}
