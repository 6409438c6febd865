package appuser

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	editorMerged   = "merged branches seen"
	editorAccepted = "accepted suggestions seen"
	editorCompared = "comparisons with changes seen"
	editorAssisted = "documents outlined by an agent"
)

// editorRoutine writes a few shared documents, and reviews what others propose.
func editorRoutine() Routine {
	return Routine{
		App: "editor", Claims: []string{editorAccepted, editorCompared}, AgentClaims: []string{editorAssisted},
		New: func() func(*Session) { return new(editorUser).move },
	}
}

type editorUser struct{ assisted, watchesCarets bool }

func (u *editorUser) move(s *Session) {
	s.Watch("view_documents", Fields{"limit": 6}, func(overview View) {
		cards := slices.DeleteFunc(overview.Maps("documents"), func(card View) bool { return card.Int("words") == 0 && s.Rand().IntN(8) > 0 })
		if len(cards) == 0 || s.Rand().IntN(50) == 0 {
			editorCreate(s)
			return
		}
		card := cards[min(s.Rand().IntN(len(cards)), s.Rand().IntN(2))] // most users work on the same two
		s.Watch("view_document", Fields{"document": card.Bytes("document"), "limit": 6}, func(v View) {
			if v.Bool("exists") {
				u.work(s, v)
			}
		})
	})
}

func editorCreate(s *Session) {
	content := editorNode("doc", editorHeading(s), editorParagraph(s), editorBlock(s), editorHeading(s), editorBlock(s))
	s.Write("create_document", Fields{"title": editorWords(s, 2) + s.Canary(), "content": editorJSON(content)}, func(document []byte) {
		if s.Rand().IntN(6) == 0 {
			s.Write("delete_document", Fields{"document": document}, nil)
			s.Read("view_document", Fields{"document": document}, func(View) {})
		} else {
			s.Link(document, "plan", "Task", "Goal", "Event", "Channel")
		}
	})
}

func (u *editorUser) work(s *Session, v View) {
	countProposals(s, v)
	document := v.Bytes("document")
	if block, ok := Pick(s, editorTextBlocks(v)); ok && s.Agents && !u.assisted {
		u.assisted = true
		s.RunAgent("writer", Fields{"document": document, "block": block.Bytes("block")}, func(View) {
			s.Count(editorAssisted)
			s.RunAgent("linker", Fields{"element": document}, nil)
		})
	}
	switch choice := s.Rand().IntN(44); {
	case choice == 40:
		restoreBlocks(s, v)
	case choice == 41:
		undoEdits(s, v)
	case choice < 15, choice > 41:
		s.Write("apply_block_op", editorBlockOp(s, v), nil)
	case choice < 20:
		editorSuggest(s, v)
	case choice < 28:
		editorBranch(s, v)
	case choice < 31:
		editorComment(s, v)
		u.showPresence(s, v)
	case choice < 34:
		editorLock(s, v)
		editorImage(s, v)
	case choice < 38:
		editorVersion(s, v)
	case choice == 38:
		s.Read("get_document_subgraph", Fields{"document": document}, func(View) {})
		s.Write("rename_document", Fields{"document": document, "title": editorWords(s, 2) + s.Canary()}, nil)
	default:
		block, _ := Pick(s, editorTextBlocks(v))
		s.Find(func(target []byte) {
			s.Write("apply_block_op", Fields{
				"document": document, "block": block.Bytes("block"), "op": "annotate", "length": 1, "mark": "link", "target": target,
			}, nil)
		}, "Task", "Goal", "Event", "Channel", "Channel")
	}
}

// editorTextBlocks returns the blocks that have text or, if there are none, all blocks. A document has at least one.
func editorTextBlocks(v View) []View {
	if written := slices.DeleteFunc(v.Maps("blocks"), func(b View) bool { return b.Text("text") == "" }); len(written) > 0 {
		return written
	}
	return v.Maps("blocks")
}

// editorRange returns the fields that name a random range of a random block's text.
func editorRange(s *Session, v View) Fields {
	block, _ := Pick(s, editorTextBlocks(v))
	size := utf8.RuneCountInString(block.Text("text"))
	at := s.Rand().IntN(size + 1)
	return Fields{"document": v.Bytes("document"), "block": block.Bytes("block"), "at": at, "length": min(size-at, 1+s.Rand().IntN(12))}
}

func editorBlockOp(s *Session, v View) Fields {
	f := editorRange(s, v)
	block, _ := Pick(s, v.Maps("blocks"))
	switch choice := s.Rand().IntN(16); {
	case choice >= 12:
		return anyRestructuring(s, v)
	case choice < 3:
		f["op"], f["text"], f["length"] = "type", " "+editorWords(s, 2)+s.Canary(), f["length"].(int)*(choice/2)
	case choice < 5:
		mark, _ := Pick(s, []string{"bold", "bold", "italic", "code", "link", "strike", "underline"})
		f["op"], f["mark"], f["remove"], f["href"] = "annotate", mark, s.Rand().IntN(4) == 0, editorURL(s)
		if f["at"].(int)%3 == 0 && block.Text("text") != "" {
			f["last"], f["length"] = block.Bytes("block"), 1
		}
	case choice < 7:
		f["op"] = "split"
	case choice < 8:
		f["op"] = "merge"
	case choice < 9:
		f["op"], f["block"] = "delete", block.Bytes("block")
		next, ok := nextSibling(v, block)
		if ok && f["at"].(int)%3 == 0 {
			f["last"] = next.Bytes("block")
		}
	default:
		content := editorBlock(s)
		switch kind := block.Text("type"); kind {
		case "listItem", "tableCell", "tableHeader":
			content = editorNode(kind, editorParagraph(s))
			if kind == "listItem" && f["at"].(int)%2 == 0 {
				content = editorNode("bulletList", content, editorNode(kind))
			}
		case "tableRow":
			content = editorNode(kind, editorNode("tableCell", editorParagraph(s)), editorNode("tableCell"))
		}
		f["op"], f["block"], f["content"], f["before"] = "insert", block.Bytes("block"), editorJSON(content), s.Rand().IntN(4) == 0
	}
	return f
}

func nextSibling(v View, block View) (View, bool) {
	siblings := slices.DeleteFunc(v.Maps("blocks"), func(b View) bool { return !bytes.Equal(b.Bytes("parent"), block.Bytes("parent")) })
	i := slices.IndexFunc(siblings, func(b View) bool { return bytes.Equal(b.Bytes("block"), block.Bytes("block")) })
	if i < 0 || i+1 == len(siblings) {
		return nil, false
	}
	return siblings[i+1], true
}

// countProposals counts the suggestions and branches that a document's view shows as taken into it.
func countProposals(s *Session, v View) {
	for _, p := range slices.Concat(v.Maps("suggestions"), v.Maps("branches")) {
		switch p.Text("status") {
		case "merged":
			s.Count(editorMerged)
		case "accepted":
			s.Count(editorAccepted)
		}
	}
}

// editorOpen returns the oldest open proposal of a list or, rarely, any of them.
func editorOpen(s *Session, proposals []View) (View, bool) {
	if i := slices.IndexFunc(proposals, func(p View) bool { return p.Text("status") == "open" }); i >= 0 {
		return proposals[i], true
	}
	p, ok := Pick(s, proposals)
	return p, ok && s.Rand().IntN(8) == 0
}

// editorCompare compares a line of a document with the main one. The field is from or to.
func editorCompare(s *Session, v View, field string, line []byte, then func()) {
	s.Read("compare_versions", Fields{"document": v.Bytes("document"), field: line}, func(comparison View) {
		if len(comparison.Maps("changes")) > 0 {
			s.Count(editorCompared)
		}
		then()
	})
}

func editorSuggest(s *Session, v View) {
	open, ok := editorOpen(s, v.Maps("suggestions"))
	if !ok || s.Rand().IntN(3) == 0 {
		f := editorBlockOp(s, v)
		f["title"] = fmt.Sprint(f["op"], " here") + s.Canary()
		s.Write("suggest_block_op", f, nil)
		return
	}
	editorCompare(s, v, "to", open.Bytes("suggestion"), func() {
		do, _ := Pick(s, []string{"accept_suggestion", "accept_suggestion", "accept_suggestion", "reject_suggestion"})
		s.Write(do, Fields{"suggestion": open.Bytes("suggestion")}, nil)
	})
}

func editorBranch(s *Session, v View) {
	document := v.Bytes("document")
	change := func(branch []byte) {
		s.Read("view_document", Fields{"document": document, "as_of": branch, "limit": 1}, func(line View) {
			if line.Bool("exists") {
				f := editorBlockOp(s, line)
				f["branch"] = branch
				s.Write("apply_block_op", f, nil)
			}
		})
	}
	open, ok := editorOpen(s, v.Maps("branches"))
	if !ok {
		s.Write("create_branch", Fields{"document": document, "title": editorWords(s, 2) + s.Canary()}, change)
		return
	}
	f, reviews := Fields{"branch": open.Bytes("branch")}, open.Maps("reviews")
	objection := slices.IndexFunc(reviews, func(r View) bool { return r.Text("verdict") != "approve" })
	switch choice := s.Rand().IntN(12); {
	case choice < 4:
		change(open.Bytes("branch"))
	case objection >= 0 && !bytes.Equal(reviews[objection].Bytes("author"), s.Me) && choice > 5:
		s.Write("reject_branch", f, nil)
	case len(reviews) > 0 && objection < 0 && choice < 10 || choice == 4: // otherwise it renews an approval
		s.Write("merge_branch", f, nil)
	default:
		editorCompare(s, v, "to", open.Bytes("branch"), func() {
			f["verdict"], _ = Pick(s, []string{"approve", "approve", "approve", "approve", "request_changes"})
			f["text"] = editorWords(s, 3) + s.Canary()
			s.Write("review_branch", f, nil)
		})
	}
}

func editorComment(s *Session, v View) {
	comment, ok := Pick(s, v.Maps("comments"))
	switch f := (Fields{"comment": comment.Bytes("comment")}); {
	case !ok || s.Rand().IntN(2) == 0:
		f = editorRange(s, v)
		f["text"] = editorWords(s, 4) + s.Canary()
		s.Write("add_comment", f, nil)
	case comment.Bool("resolved") || bytes.Equal(comment.Bytes("author"), s.Me):
		s.Write("delete_comment", f, nil)
	default:
		f["resolved"] = true
		s.Write("resolve_comment", f, nil)
	}
}

// showPresence shares a caret, and follows those of the others. Releases before 5 deny both.
func (u *editorUser) showPresence(s *Session, v View) {
	if !u.watchesCarets {
		u.watchesCarets = true
		s.Request("view_carets", Fields{"subscribe": true}, func(r *step.Reply) bool { return r.Status != step.Shown })
	}
	s.Read("share_caret", Fields{"document": v.Bytes("document"), "caret": fmt.Sprint("at ", s.Now()) + s.Canary()}, func(View) {})
}

// editorImage fetches the image of a block that editorImage has added, or else adds one. Releases before 5 deny both.
func editorImage(s *Session, v View) {
	document := v.Bytes("document")
	for _, block := range v.Map("content").Maps("content") {
		if block.Map("attrs").Text("alt") == "photo" {
			fetchContent(s, "fetch_image", Fields{"document": document, "src": block.Map("attrs").Text("src")}, func() { s.Count(imagesFetched) })
			return
		}
	}
	anchor, ok := Pick(s, v.Maps("blocks"))
	if !ok {
		return
	}
	data := fileData(s, 20_000)
	s.Write("add_image", Fields{"document": document, "data": data}, func([]byte) {
		image := editorWith(Fields{"src": fmt.Sprintf("sha256:%x", sha256.Sum256(data)), "alt": "photo"}, editorNode("image"))
		s.Write("apply_block_op", Fields{"document": document, "block": anchor.Bytes("block"), "op": "insert", "content": editorJSON(image)}, nil)
	})
}

func editorLock(s *Session, v View) {
	section, ok := Pick(s, v.Maps("sections"))
	if lock, locked := Pick(s, section.Maps("locks")); locked && s.Rand().IntN(3) > 0 {
		s.Write("unlock_logical_section", Fields{"lock": lock.Bytes("lock")}, nil)
	} else if ok {
		s.Write("lock_logical_section", Fields{"section": section.Bytes("section")}, func(lock []byte) {
			if s.Rand().IntN(3) == 0 {
				s.Write("unlock_logical_section", Fields{"lock": lock}, nil)
			}
		})
	}
}

func editorVersion(s *Session, v View) {
	version, ok := Pick(s, v.Maps("versions"))
	if !ok || s.Rand().IntN(4) == 0 {
		s.Write("save_version", Fields{"document": v.Bytes("document"), "title": fmt.Sprint("v", len(v.Maps("versions"))+1) + s.Canary()}, nil)
		return
	}
	editorCompare(s, v, "from", version.Bytes("version"), func() {
		s.Read("view_document", Fields{"document": v.Bytes("document"), "as_of": version.Bytes("version"), "limit": 3}, func(View) {})
	})
}

func editorWords(s *Session, n int) string {
	vocabulary := strings.Fields("the release plan needs a review of each replica and its journal before we ship план 🙂")
	start, words := s.Rand().IntN(len(vocabulary)), make([]string, n)
	for i := range words {
		words[i] = vocabulary[(start+i)%len(vocabulary)]
	}
	return strings.Join(words, " ")
}

// editorURL returns a URL that is sometimes too long for the value of a mark.
func editorURL(s *Session) string {
	return "https://example.org/" + strings.Repeat("p/", 150*s.Rand().IntN(2))
}

func editorJSON(node Fields) string {
	text, _ := json.Marshal(node) // it has only texts, integers, lists and maps
	return string(text)
}

func editorNode(kind string, content ...Fields) Fields {
	return Fields{"type": kind, "content": content}
}

func editorWith(attrs, node Fields) Fields {
	node["attrs"] = attrs
	return node
}

func editorText(s *Session, marks ...Fields) Fields {
	return Fields{"type": "text", "text": editorWords(s, 3) + s.Canary() + " ", "marks": marks}
}

func editorHeading(s *Session) Fields {
	return editorWith(Fields{"level": 1 + s.Rand().IntN(3)}, editorNode("heading", editorText(s)))
}

func editorParagraph(s *Session) Fields {
	marks := []Fields{{"type": "bold"}, {"type": "link", "attrs": Fields{"href": editorURL(s)}}}
	return editorNode("paragraph", editorText(s), editorText(s, marks[:s.Rand().IntN(3)]...))
}

func editorBlock(s *Session) Fields {
	switch p := editorParagraph(s); s.Rand().IntN(10) {
	case 0:
		return editorHeading(s)
	case 1:
		return editorNode("blockquote", p)
	case 2, 3:
		return editorNode("bulletList", editorNode("listItem", p), editorNode("listItem", editorNode("orderedList", editorNode("listItem"))))
	case 4, 5:
		return editorNode("table", editorNode("tableRow", editorWith(Fields{"colspan": 2}, editorNode("tableHeader", p))),
			editorNode("tableRow", editorWith(Fields{"rowspan": 2, "colspan": 2}, editorNode("tableCell"))), editorNode("tableRow"))
	case 6:
		return editorWith(Fields{"language": "go"}, editorNode("codeBlock", editorText(s)))
	case 7:
		return editorWith(Fields{"src": fmt.Sprintf("sha256:%064x", s.Rand().Uint64()), "alt": "diagram"}, editorNode("image"))
	default:
		return p
	}
}
