package editor

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// documentOf returns the live document of a proposal or a version, or zero.
func documentOf(s *apps.Scene, e apps.ID) (document apps.ID) {
	if s.Is(e, "Version") {
		document, _ = s.Target(e, "version_of", "Document")
	} else if s.Is(e, "Branch", "Suggestion") {
		document, _ = s.Target(e, "proposal_for", "Document")
	}
	return document
}

// lineIn returns the line that a field of a request names, if it exists.
func lineIn(s *apps.Scene, f apps.Values, field string) (state, bool) {
	document, line := f.Element("document"), f.Element("document")
	if f.Has(field) {
		line = f.Element(field)
	}
	if !s.Is(document, "Document") || f.Has(field) && documentOf(s, line) != document {
		return state{}, false
	}
	return rebuild(s, document, line), true
}

func statusOf(s *apps.Scene, proposal apps.ID) string {
	_, accepted := s.Target(proposal, "accepted_in", "Document")
	_, rejected := s.Target(proposal, "rejected_in", "Document")
	lost := accepted && mayHaveRivals(s, proposal) && superseded(s, documentOf(s, proposal))[proposal]
	switch {
	case lost && s.Is(proposal, "Branch"):
		return "conflict"
	case accepted && s.Is(proposal, "Branch"):
		return "merged"
	case lost:
		return "superseded"
	case accepted:
		return "accepted"
	case rejected:
		return "rejected"
	}
	return "open"
}

func reviewsOf(s *apps.Scene, branch apps.ID) (reviews []apps.Object) {
	for _, r := range s.Sources(branch, "review_of", "Review") {
		if author := s.Creator(r); author != s.Creator(branch) {
			reviews = append(slices.DeleteFunc(reviews, func(older apps.Object) bool { return older["author"] == author }),
				apps.Object{"review": r, "author": author, "verdict": s.OneOf(r, "verdict", "request_changes", "approve"), "text": s.Text(r, "text")})
		}
	}
	return reviews
}

// cards returns those of the newest elements of a list. more may add to each.
func cards(s *apps.Scene, f apps.Values, key string, all []apps.ID, more func(apps.ID, apps.Object)) (shown []apps.Object) {
	limit := s.PageLength(f, "limit")
	for i, e := range all {
		if len(all)-i <= limit {
			card := apps.Object{key: e, "title": s.Text(e, "title"), "author": s.Creator(e)}
			more(e, card)
			shown = append(shown, card)
		}
	}
	return shown
}

func resolved(s *apps.Scene, comment apps.ID) bool {
	return apps.As[bool](s.Graph.Register(comment, "resolved"))
}

func viewDocuments(s *apps.Scene, f apps.Values) apps.Object {
	closed := func(e apps.ID) bool { return statusOf(s, e) != "open" }
	return apps.Object{"total": len(s.All("Document")), "documents": cards(s, f, "document", s.All("Document"), func(e apps.ID, card apps.Object) {
		words := 0
		for _, l := range rebuild(s, e, e).leaves {
			words += len(strings.Fields(l.text()))
		}
		card["words"], card["links"], card["hints"] = words, s.Links(e), s.Hints(e)
		card["open_comments"] = len(slices.DeleteFunc(s.Sources(e, "comment_on", "Comment"), func(c apps.ID) bool { return resolved(s, c) }))
		card["open_suggestions"] = len(slices.DeleteFunc(s.Sources(e, "proposal_for", "Suggestion"), closed))
		card["open_branches"] = len(slices.DeleteFunc(s.Sources(e, "proposal_for", "Branch"), closed))
	})}
}

func (x state) content() apps.Object {
	return proseMirror(newBlock(apps.ID{}, "doc", nil), x.leaves, 0)
}

func viewDocument(s *apps.Scene, f apps.Values) apps.Object {
	e := f.Element("document")
	x, exists := lineIn(s, f, "as_of")
	if !exists {
		return apps.Object{"document": e, "exists": false}
	}
	var blocks, sections []apps.Object
	walk(x.leaves, 0, e, func(b block, parent apps.ID, text string) {
		card := apps.Object{"block": b.id, "type": b.kind, "parent": parent, "text": text, "links": s.Links(b.id)}
		if isPlaceholder(b) {
			card["placeholder"] = true
		}
		blocks = append(blocks, card)
		if b.kind == "heading" {
			var locks []apps.Object
			for _, lock := range locksOf(s, b.id) {
				locks = append(locks, apps.Object{"lock": lock, "holder": s.Creator(lock)})
			}
			sections = append(sections, apps.Object{"section": b.id, "title": text, "level": b.node["attrs"].(apps.Object)["level"], "locks": locks})
		}
	})
	return apps.Object{
		"document": e, "exists": true, "title": s.Text(e, "title"), "author": s.Creator(e), "links": s.Links(e), "hints": s.Hints(e),
		"content": apps.Exact(x.content()), "blocks": blocks, "sections": sections,
		"comments": cards(s, f, "comment", s.Sources(e, "comment_on", "Comment"), func(c apps.ID, card apps.Object) {
			delete(card, "title")
			card["text"], card["resolved"] = s.Text(c, "text"), resolved(s, c)
			card["block"], card["quote"] = x.quote(s, c)
		}),
		"suggestions": cards(s, f, "suggestion", s.Sources(e, "proposal_for", "Suggestion"), func(p apps.ID, card apps.Object) {
			card["status"] = statusOf(s, p)
		}),
		"branches": cards(s, f, "branch", s.Sources(e, "proposal_for", "Branch"), func(p apps.ID, card apps.Object) {
			changes, accepted := s.Out(p, "change_to", "Document"), acceptedBy(s, p, nil)
			if statusOf(s, p) == "conflict" {
				accepted = &opSet{}
			}
			card["status"], card["reviews"], card["changes"] = statusOf(s, p), reviewsOf(s, p), len(changes)
			card["unmerged"] = len(slices.DeleteFunc(changes, func(r apps.ID) bool { return accepted.has(s.Graph.Creator(r)) }))
		}),
		"versions": cards(s, f, "version", s.Sources(e, "version_of", "Version"), func(apps.ID, apps.Object) {}),
	}
}

func isPlaceholder(b block) bool { return isDerived(b.id) && !isWrapper(b.kind) }

// quote returns the first block of a comment's range, or nil, and the beginning of the text in that range. Within one leaf the
// range follows that leaf's text, and otherwise the body.
func (x state) quote(s *apps.Scene, comment apps.ID) (first any, quote string) {
	var ends [][2]int
	for _, prop := range []string{"from", "to"} {
		named := apps.As[[]byte](s.Graph.Register(comment, prop))
		if len(named) != model.CursorBytes {
			return nil, ""
		}
		place, known := x.placeOf(cursor(named))
		if !known {
			return nil, ""
		}
		ends = append(ends, place)
	}
	leaves := x.leaves
	for _, l := range x.leaves {
		from, to := l.offsetOf(ends[0]), l.offsetOf(ends[1])
		if from < 0 || to < 0 {
			continue
		}
		to += ends[1][1] - ends[1][0]
		if from < to {
			return l.id, shortened(leaf{chars: l.chars[from:to]}.text())
		} else if from == to {
			return nil, ""
		}
		leaves = []leaf{l}
		break
	}
	var parts []string
	for _, l := range leaves {
		l.chars = slices.DeleteFunc(slices.Clone(l.chars), func(c char) bool { return c.position < ends[0][0] || c.position >= ends[1][1] })
		if len(l.chars) > 0 {
			if parts = append(parts, l.text()); first == nil {
				first = l.id
			}
		}
	}
	return first, shortened(strings.Join(parts, "\n"))
}

// offsetOf returns where a range of the body starts in a leaf's text, or -1.
func (l leaf) offsetOf(place [2]int) (offset int) {
	for _, run := range l.runs {
		if run[0] <= place[0] && place[1] <= run[1] {
			return offset + place[0] - run[0]
		}
		offset += run[1] - run[0]
	}
	return -1
}

// shortened returns the characters of a text that fit in 200 bytes.
func shortened(text string) string {
	for len(text) > 200 {
		_, size := utf8.DecodeLastRuneInString(text)
		text = text[:len(text)-size]
	}
	return text
}

func subgraph(s *apps.Scene, f apps.Values) apps.Object {
	e := f.Element("document")
	var vertices, relations []apps.Object
	add := func(vertex apps.ID, vertexType, text, relation string, to apps.ID) {
		vertices = append(vertices, apps.Object{"vertex": vertex, "type": vertexType, "text": text})
		relations = append(relations, apps.Object{"from": vertex, "type": relation, "to": to})
	}
	if s.Is(e, "Document") {
		vertices = append(vertices, apps.Object{"vertex": e, "type": "Document", "text": s.Text(e, "title")})
		walk(rebuild(s, e, e).leaves, 0, e, func(b block, parent apps.ID, text string) {
			if b.id != e && !isPlaceholder(b) {
				add(b.id, b.vertexType(), text, "block_of", parent)
			}
		})
		for _, row := range []string{"Comment comment_on text", "Suggestion proposal_for title", "Branch proposal_for title", "Version version_of title"} {
			w := strings.Fields(row)
			for _, attached := range s.Sources(e, w[1], w[0]) {
				add(attached, w[0], s.Text(attached, w[2]), w[1], e)
			}
		}
	}
	return apps.Object{"document": e, "exists": s.Is(e, "Document"), "vertices": apps.Unordered(vertices), "relations": apps.Unordered(relations)}
}

func comparison(s *apps.Scene, f apps.Values) apps.Object {
	from, hasFrom := lineIn(s, f, "from")
	to, hasTo := lineIn(s, f, "to")
	if !hasFrom || !hasTo {
		from, to = state{}, state{}
	}
	from.leaves, to.leaves = withoutPlaceholders(from.leaves), withoutPlaceholders(to.leaves)
	var changes []apps.Object
	note := func(l leaf, change string, before, after leaf) {
		changes = append(changes, apps.Object{"block": l.id, "type": l.kind, "change": change, "before": before.text(), "after": after.text()})
	}
	for _, l := range from.leaves {
		if indexOf(to.leaves, l.id) < 0 {
			note(l, "removed", l, leaf{})
		}
	}
	for _, l := range to.leaves {
		if i := indexOf(from.leaves, l.id); i < 0 {
			note(l, "added", leaf{}, l)
		} else if old := from.leaves[i]; old.text() != l.text() {
			note(l, "edited", old, l)
		} else if isTextBlock(l.kind) && !bytes.Equal(apps.EncodeView(inline(old)), apps.EncodeView(inline(l))) ||
			!bytes.Equal(apps.EncodeView(old.node), apps.EncodeView(l.node)) {
			note(l, "formatted", old, l)
		} else if hasChanges(s) && (leafBefore(from, to, l.id) != leafBefore(to, from, l.id) ||
			!slices.EqualFunc(old.path, l.path, func(a, b block) bool { return a.kind == b.kind })) {
			note(l, "moved", old, l)
		}
	}
	return apps.Object{"document": f.Element("document"), "exists": hasFrom && hasTo, "changes": changes}
}

// leafBefore returns the leaf before another in a line, among those that a second line has too.
func leafBefore(x, other state, id apps.ID) (before apps.ID) {
	for _, l := range x.leaves[:indexOf(x.leaves, id)] {
		if indexOf(other.leaves, l.id) >= 0 {
			before = l.id
		}
	}
	return before
}

// indexOf returns the index of the first leaf that is a block or inside it, or -1.
func indexOf(leaves []leaf, id apps.ID) int {
	return slices.IndexFunc(leaves, func(l leaf) bool { return l.within(id) })
}
