package editor

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func newContent(s *apps.Scene, f apps.Values) ([]leaf, string) {
	return parseContent(s, cmp.Or(f.Text("content"), `{"type":"doc"}`), nil, true)
}

func badDocument(s *apps.Scene, f apps.Values) string {
	_, why := newContent(s, f)
	return why
}

func created(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	e := model.ElementOf(o, 0)
	if !after.Is(e, "Document") || after.Text(e, "title") != f.Text("title") {
		return "that creates no document with the title"
	}
	want, _ := newContent(after, f)
	return difference(want, rebuild(after, e, e).leaves)
}

// difference says how a line differs from the expected one, or returns "". An expected block without an id is a new one,
// and an expected character without a map of marks was typed, and may have any. Placeholders do not count.
func difference(want, got []leaf) string {
	want, got = withoutPlaceholders(want), withoutPlaceholders(got)
	if len(want) != len(got) {
		return fmt.Sprintf("that leaves %d leaf blocks instead of %d", len(got), len(want))
	}
	same := func(w, g block) bool {
		// Cells that users added to one column at once are shown as one, with the id of the first that still has a block.
		sameCell := isCell(w.kind) && w.column != apps.ID{} && w.column == g.column
		return (w.id == apps.ID{} || isDerived(w.id) || w.id == g.id || sameCell) && bytes.Equal(apps.EncodeView(w.node), apps.EncodeView(g.node))
	}
	for i, w := range want {
		g := got[i]
		if !same(w.block, g.block) || len(w.path) != len(g.path) || w.text() != g.text() {
			return fmt.Sprintf("that leaves the %s %.60q at depth %d instead of the %s %.60q at depth %d", g.kind, g.text(), len(g.path), w.kind, w.text(), len(w.path))
		}
		for depth, container := range w.path {
			if !same(container, g.path[depth]) {
				return fmt.Sprintf("that leaves the %s %.60q in the %s %.6x instead of the %s %.6x, at depth %d",
					g.kind, g.text(), g.path[depth].kind, g.path[depth].id, container.kind, container.id, depth)
			}
		}
		if i > 0 && sharedDepth(want[i-1], w) != sharedDepth(got[i-1], g) {
			return fmt.Sprintf("that leaves the %s %.60q in %d containers of the leaf before it, instead of %d",
				g.kind, g.text(), sharedDepth(got[i-1], g), sharedDepth(want[i-1], w))
		}
		for k, c := range w.chars {
			if a, b := w.shownMarks(c), g.shownMarks(g.chars[k]); c.marks != nil && !bytes.Equal(apps.EncodeView(a), apps.EncodeView(b)) {
				return fmt.Sprintf("that gives character %d of %.60q the wrong marks (%d instead of %d)", k, g.text(), len(b), len(a))
			}
		}
	}
	return ""
}

func withoutPlaceholders(leaves []leaf) []leaf {
	return slices.DeleteFunc(slices.Clone(leaves), func(l leaf) bool { return l.placeholder })
}

// sharedDepth returns the number of containers that are around both of two leaves.
func sharedDepth(a, b leaf) (n int) {
	for n < min(len(a.path), len(b.path)) && a.path[n].is(b.path[n]) {
		n++
	}
	return n
}

// lineFor returns the line that a block operation starts from.
func lineFor(f apps.Values) apps.ID {
	if f.Has("branch") {
		return f.Element("branch")
	}
	return f.Element("document")
}

func badBlockOp(s *apps.Scene, f apps.Values) string {
	if branch := f.Element("branch"); f.Has("branch") && (documentOf(s, branch) != f.Element("document") || statusOf(s, branch) != "open") {
		return "its branch is no open one of the document"
	}
	_, why := perform(s, rebuild(s, f.Element("document"), lineFor(f)).leaves, f)
	return why
}

// edited checks a block operation against the same edit of a plain list of leaves. A proposed one must leave the main
// line as it is.
func edited(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	document, line := f.Element("document"), lineFor(f)
	want, _ := perform(before, rebuild(before, document, line).leaves, f)
	if f.Has("title") {
		if line = model.ElementOf(o, 0); documentOf(after, line) != document || after.Text(line, "title") != f.Text("title") {
			return "that creates no suggestion with the title"
		}
	}
	if why := difference(rebuild(before, document, document).leaves, rebuild(after, document, document).leaves); why != "" && line != document {
		return "it changes the main line: " + why
	}
	if f.Has("target") && f.Text("op") == "annotate" && f.Text("mark") == "link" && !f.Bool("remove") &&
		len(after.Links(f.Element("block"))) <= len(before.Links(f.Element("block"))) {
		return "that adds no Reference"
	}
	got := rebuild(after, document, line).leaves
	want = withoutPlaceholders(want)
	if len(want) == 0 && len(got) == 1 && got[0].id == document && len(got[0].chars) == 0 {
		return ""
	}
	return difference(withoutEmptyLead(want, document), got)
}

// perform returns the leaves after a block operation, or why it must be denied.
func perform(s *apps.Scene, leaves []leaf, f apps.Values) (_ []leaf, why string) {
	isLater := among(f.Text("op"), laterOps)
	if !hasChanges(s) && (isLater || f.Has("last") || f.Has("to")) {
		return nil, "its schema has no such edit"
	}
	f = withCurrentIDs(leaves, f)
	id, document := f.Element("block"), f.Element("document")
	i := indexOf(leaves, id)
	if i < 0 {
		return nil, "its block is not in the document"
	}
	leaves = slices.Clone(leaves)
	l := &leaves[i]
	if l.placeholder && (l.id == id || l.cell() == id) {
		why = fillPlaceholder(l, f)
		if why != "" {
			return nil, why
		}
	}
	if isLater {
		return restructured(s, leaves, f)
	}
	switch f.Text("op") {
	case "insert":
		return inserted(s, leaves, i, f)
	case "delete":
		if id == document && len(l.chars) == 0 {
			return nil, "the document is empty"
		}
		r := newRestructuring(s, leaves, f)
		if !r.extend() {
			return nil, refused
		}
		if !hasChanges(s) { // a container that another block interrupts has the same id in all its pieces
			return slices.DeleteFunc(leaves, func(l leaf) bool { return l.within(id) }), ""
		}
		return slices.Delete(leaves, r.first, r.end), ""
	case "merge":
		if l.id != id || id == document || i == 0 || !isTextBlock(l.kind) || !isTextBlock(leaves[i-1].kind) || l.cell() != leaves[i-1].cell() {
			return nil, "its block cannot be merged"
		}
		leaves[i-1].chars = slices.Concat(leaves[i-1].chars, l.chars)
		return slices.Delete(leaves, i, i+1), ""
	}
	if f.Text("op") == "annotate" && f.Has("last") {
		return leaves, annotateSeveral(leaves[i:], f)
	}
	at, end, why := rangeIn(*l, f)
	switch {
	case why != "":
		return nil, why
	case f.Text("op") == "annotate":
		return leaves, annotate(l, at, end, f)
	case f.Text("op") == "type":
		if l.chars = slices.Concat(l.chars[:at], charsOf(f.Text("text"), nil), l.chars[end:]); at == end && f.Text("text") == "" {
			return nil, "it changes nothing"
		}
		return leaves, ""
	case !isTextBlock(l.kind):
		return nil, "its block cannot be split"
	}
	rest := leaf{block: block{kind: l.kind, node: l.node}, path: l.path, chars: l.chars[at:]}
	if l.chars = l.chars[:at]; l.kind == "heading" && len(rest.chars) == 0 {
		rest.block = newBlock(apps.ID{}, "paragraph", nil)
	}
	return slices.Insert(leaves, i+1, rest), ""
}

// cell returns the innermost table cell around a leaf, or zero.
func (l leaf) cell() (id apps.ID) {
	for _, b := range l.path {
		if isCell(b.kind) {
			id = b.id
		}
	}
	return id
}

func rangeIn(l leaf, f apps.Values) (at, end int, why string) {
	if l.id != f.Element("block") || !isTextBlock(l.kind) && len(l.chars) == 0 || f.Int("at")+f.Int("length") > int64(len(l.chars)) {
		return 0, 0, "its block has no such range of text"
	}
	return int(f.Int("at")), int(f.Int("at") + f.Int("length")), ""
}

// inserted performs an insertion beside the block whose first leaf is at an index.
func inserted(s *apps.Scene, leaves []leaf, first int, f apps.Values) ([]leaf, string) {
	id, path, at := f.Element("block"), leaves[first].path, first
	if depth := slices.IndexFunc(path, func(b block) bool { return b.id == id }); depth >= 0 {
		path = path[:depth]
	}
	if f.Bool("before") && id == f.Element("document") {
		return nil, "nothing can precede the text before the first marker"
	}
	for i, l := range leaves {
		if l.within(id) && !f.Bool("before") {
			at = i + 1
		}
	}
	content, why := parseContent(s, f.Text("content"), path, false)
	return slices.Insert(leaves, at, content...), why
}

func annotate(l *leaf, at, end int, f apps.Values) (why string) {
	name, href := f.Text("mark"), f.Text("href")
	if at == end || name == "" || l.kind == "codeBlock" {
		return "it marks nothing"
	}
	if name == "link" && !f.Bool("remove") && (f.Has("href") == f.Has("target") || f.Has("target") && f.Has("branch")) {
		return "its link needs one destination"
	}
	if f.Has("target") {
		href = fmt.Sprintf("lgos:%x", f.Element("target"))
	}
	l.chars = slices.Clone(l.chars)
	for i := at; i < end; i++ {
		marks := maps.Clone(l.chars[i].marks)
		if marks[name], _ = typed(name, apps.Values{"href": apps.EncodeView(href)}); f.Bool("remove") {
			delete(marks, name)
		}
		l.chars[i].marks = marks
	}
	return ""
}

// annotateSeveral marks the paragraphs and headings from a position in the first of some leaves to one in the request's last.
func annotateSeveral(leaves []leaf, f apps.Values) (why string) {
	takesMarks := func(l leaf) bool { return among(l.kind, "paragraph heading") && !l.placeholder }
	last := slices.IndexFunc(leaves, func(l leaf) bool { return l.id == f.Element("last") })
	if last < 1 || leaves[0].id != f.Element("block") || !takesMarks(leaves[0]) || !takesMarks(leaves[last]) ||
		f.Int("at") > int64(len(leaves[0].chars)) || f.Int("length") > int64(len(leaves[last].chars)) {
		return "its blocks have no such range of text"
	}
	why = "it marks nothing"
	for i := range leaves[:last+1] {
		at, end := 0, len(leaves[i].chars)
		if i == 0 {
			at = int(f.Int("at"))
		} else if i == last {
			end = int(f.Int("length"))
		}
		if takesMarks(leaves[i]) && at < end {
			why = annotate(&leaves[i], at, end, f)
		}
	}
	return why
}

// commentedText returns the text that a new comment is about, or "".
func commentedText(s *apps.Scene, f apps.Values) string {
	leaves := rebuild(s, f.Element("document"), f.Element("document")).leaves
	f = withCurrentIDs(leaves, f)
	for _, l := range leaves {
		if at, end, why := rangeIn(l, f); why == "" {
			return leaf{chars: l.chars[at:end]}.text()
		}
	}
	return ""
}

func badComment(s *apps.Scene, f apps.Values) string {
	if commentedText(s, f) == "" {
		return "it is about no text"
	}
	return ""
}

func commented(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	document, comment := f.Element("document"), model.ElementOf(o, 0)
	if !slices.Contains(after.Sources(document, "comment_on", "Comment"), comment) || after.Text(comment, "text") != f.Text("text") {
		return "that does not add the comment"
	}
	if _, quote := rebuild(after, document, document).quote(after, comment); quote != shortened(commentedText(before, f)) {
		return fmt.Sprintf("that comments on %q", quote)
	}
	return ""
}

func badLock(s *apps.Scene, f apps.Values) string {
	section := s.SectionOf(f.Element("section"))
	if !s.Is(section, "Section") || len(s.In(section, "lock_on", "SectionLock")) > 0 {
		return "its section is none, or is locked"
	}
	return ""
}

func locked(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	if !slices.Equal(after.Sources(after.SectionOf(f.Element("section")), "lock_on", "SectionLock"), []apps.ID{model.ElementOf(o, 0)}) {
		return "that does not lock the section"
	}
	return ""
}

func notOpen(s *apps.Scene, proposal apps.ID) string {
	if documentOf(s, proposal) == (apps.ID{}) || statusOf(s, proposal) != "open" {
		return "the proposal is not open"
	}
	return ""
}

func badReview(s *apps.Scene, f apps.Values) string {
	if s.Creator(f.Element("branch")) == s.User {
		return "the branch is the user's own"
	}
	branch := f.Element("branch")
	why := notOpen(s, branch)
	if why != "" || f.Text("verdict") != "approve" {
		return why
	}
	x := rebuild(s, documentOf(s, branch), branch)
	if slices.ContainsFunc(x.concealed(), func(c char) bool { return x.history.proposals[c.inserter] == branch }) {
		return "the reviewer cannot see all of the branch's text"
	}
	return ""
}

// mayBeOutdated reports whether a branch has a change that each of its reviews missed, or whether a block of a suggestion's
// document has been edited since. The checker intent verifies that such a proposal does no harm.
func mayBeOutdated(s *apps.Scene, proposal apps.ID) bool {
	if s.Is(proposal, "Branch") {
		return mayBeOvertaken(s, proposal) || !slices.ContainsFunc(reviewsOf(s, proposal), func(r apps.Object) bool {
			seen := pastOf(s, r["review"].(apps.ID))
			return !slices.ContainsFunc(s.Out(proposal, "change_to", "Document"), func(c apps.ID) bool { return !seen.has(s.Graph.Creator(c)) })
		})
	}
	document := documentOf(s, proposal)
	now := rebuild(s, document, document)
	return !slices.Equal(rebuildWithin(s, document, document, pastOf(s, proposal)).visible, now.visible) || now.history.hasRival(proposal)
}

// decision describes the request that gives a proposal a status. Afterwards the main line must be the proposal's line if
// that is accepted, and as before otherwise.
func decision(field, proposalType, status string) apps.WriteSpec {
	return apps.WriteSpec{
		Required: apps.Fields{field: apps.ElementID}, Names: map[string][]string{field: {proposalType}},
		Denial: func(s *apps.Scene, f apps.Values) string {
			reviews := reviewsOf(s, f.Element(field))
			if status == "merged" && (len(reviews) == 0 || slices.ContainsFunc(reviews, func(r apps.Object) bool { return r["verdict"] != "approve" })) {
				return "the branch is not approved"
			}
			why := notOpen(s, f.Element(field))
			if why == "" && status == "merged" && isInConflict(s, f.Element(field)) {
				return "the branch is in conflict with an accepted proposal"
			}
			return why
		},
		MayDeny: func(s *apps.Scene, f apps.Values) bool {
			return status != "rejected" && mayBeOutdated(s, f.Element(field))
		},
		Effect: func(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
			line := f.Element(field)
			document := documentOf(before, line)
			if got := statusOf(after, line); got != status {
				return "that leaves the proposal " + got
			}
			if status == "rejected" {
				line = document
			}
			return difference(rebuild(before, document, line).leaves, rebuild(after, document, document).leaves)
		},
	}
}
