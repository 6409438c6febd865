package appuser

import (
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Coeditor is a user who works with others on the few blocks of one document. All that it types are tokens: characters
// that are unlikely to be typed again, so that the checker intent can follow them. It reads the document just before each
// edit, which tells that checker what the edit's positions mean.
type Coeditor struct {
	Edits []string // its kinds of move, among CoeditorMoves

	created bool // it has asked for the document
}

func coeditorMoves() map[string]func(*Session, View) {
	direct := func(edit func(*Session, View) Fields) func(*Session, View) {
		return func(s *Session, v View) { s.Write("apply_block_op", edit(s, v), nil) }
	}
	return map[string]func(*Session, View){
		"type": direct(typeTokens), "replace": direct(replaceTokens), "split": direct(splitBlock), "merge": direct(mergeBlock),
		"insert": direct(insertBlock), "delete": direct(deleteBlock), "row": insertRow, "column": insertColumn,
		"suggest": suggestReplacement, "accept": acceptSuggestion, "branch": workOnBranch,
		"retype": direct(retypeBlock), "wrap": direct(wrapBlock), "indent": direct(indentItem), "move": direct(moveBlock),
		"delete-column": direct(deleteColumn), "same": direct(sameChange), "undo": undoEdits, "restore": restoreBlocks,
		RivalBranches: workOnRivalBranches,
	}
}

// CoeditorMoves returns the names of the kinds of move.
func CoeditorMoves() []string { return slices.Sorted(maps.Keys(coeditorMoves())) }

// RivalBranches is the kind of move that DefaultCoeditorMoves leaves out, so that stored plans keep their meaning.
const RivalBranches = "rival-branches"

// DefaultCoeditorMoves returns the names of those that are made unless a scenario lists others.
func DefaultCoeditorMoves() []string {
	return slices.DeleteFunc(CoeditorMoves(), func(name string) bool { return name == RivalBranches })
}

// Move makes one move in the oldest document, which the first user creates if it sees none.
func (u *Coeditor) Move(s *Session) {
	s.Watch("view_documents", Fields{"limit": 1000}, func(overview View) {
		documents := overview.Maps("documents")
		switch {
		case len(documents) > 0:
			u.edit(s, documents[0].Bytes("document"))
		case s.First && !u.created:
			u.created = true
			createSharedDocument(s)
		}
	})
}

func (u *Coeditor) edit(s *Session, document []byte) {
	name, _ := Pick(s, u.Edits)
	s.Read("view_document", Fields{"document": document}, func(v View) {
		if len(firstParagraphs(v, 1)) > 0 {
			coeditorMoves()[name](s, v)
		}
	})
}

// The tokens are the ideographs of Unicode's extension B.
const (
	firstToken = 0x20000
	tokenCount = 0xA6E0
)

func tokens(s *Session, n int) string {
	text := make([]rune, n)
	for i := range text {
		text[i] = rune(firstToken + s.Rand().IntN(tokenCount))
	}
	return string(text)
}

func tokenParagraph(s *Session) Fields {
	return editorNode("paragraph", Fields{"type": "text", "text": tokens(s, 3)})
}

func tokenCell(s *Session) Fields { return editorNode("tableCell", tokenParagraph(s)) }

func tokenRow(s *Session, cells int) Fields {
	var content []Fields
	for range cells {
		content = append(content, tokenCell(s))
	}
	return editorNode("tableRow", content...)
}

func createSharedDocument(s *Session) {
	list := editorNode("bulletList", editorNode("listItem", tokenParagraph(s)), editorNode("listItem", tokenParagraph(s)))
	content := editorNode("doc", tokenParagraph(s), tokenParagraph(s), list, editorNode("table", tokenRow(s, 2), tokenRow(s, 2)))
	s.Write("create_document", Fields{"title": "Shared", "content": editorJSON(content)}, nil)
}

func blocksOfType(v View, kinds ...string) []View {
	return slices.DeleteFunc(v.Maps("blocks"), func(b View) bool { return !slices.Contains(kinds, b.Text("type")) })
}

// firstParagraphs returns up to n paragraphs and headings.
func firstParagraphs(v View, n int) (first []View) {
	for b := range v.eachMap("blocks") {
		if len(first) == n {
			break
		}
		if b.Text("type") == "paragraph" || b.Text("type") == "heading" {
			first = append(first, b)
		}
	}
	return first
}

func childrenOf(v, parent View) []View {
	return slices.DeleteFunc(v.Maps("blocks"), func(b View) bool { return !slices.Equal(b.Bytes("parent"), parent.Bytes("block")) })
}

func blockOp(v, block View, op string) Fields {
	return Fields{"document": v.Bytes("document"), "block": block.Bytes("block"), "op": op}
}

// pickParagraph prefers the first blocks that hold text, so that users meet. A document always has one.
func pickParagraph(s *Session, v View) (block View, length int) {
	block, _ = Pick(s, firstParagraphs(v, 1+s.Rand().IntN(16)))
	return block, utf8.RuneCountInString(block.Text("text"))
}

func typeTokens(s *Session, v View) Fields {
	block, length := pickParagraph(s, v)
	f := blockOp(v, block, "type")
	f["at"], f["text"] = s.Rand().IntN(length+1), tokens(s, 1+s.Rand().IntN(2))
	return f
}

func replaceTokens(s *Session, v View) Fields {
	block, length := pickParagraph(s, v)
	f := blockOp(v, block, "type")
	f["at"], f["length"], f["text"] = s.Rand().IntN(max(min(length, 2), 1)), min(length, 1), tokens(s, 1)
	return f
}

func splitBlock(s *Session, v View) Fields {
	block, length := pickParagraph(s, v)
	f := blockOp(v, block, "split")
	f["at"] = length / 2
	return f
}

func mergeBlock(s *Session, v View) Fields {
	block, _ := pickParagraph(s, v)
	return blockOp(v, block, "merge")
}

func insertBlock(s *Session, v View) Fields {
	block, _ := pickParagraph(s, v)
	f := blockOp(v, block, "insert")
	f["content"] = editorJSON(tokenParagraph(s))
	return f
}

// deleteBlock deletes a paragraph, a list item or a row, and no part of a cell.
func deleteBlock(s *Session, v View) Fields {
	top := childrenOf(v, View{"block": v.Bytes("document")})
	top = slices.DeleteFunc(top, func(b View) bool { return b.Text("type") != "paragraph" })
	rows := blocksOfType(v, "tableRow")
	block, ok := Pick(s, slices.Concat(top[min(len(top), 1):], blocksOfType(v, "listItem"), rows[min(len(rows), 2):]))
	if !ok {
		return typeTokens(s, v)
	}
	return blockOp(v, block, "delete")
}

// maxTableSide limits the rows and the columns of a table.
const maxTableSide = 5

func insertRow(s *Session, v View) {
	rows := blocksOfType(v, "tableRow")
	row, ok := Pick(s, rows)
	if ok && len(rows) < maxTableSide {
		f := blockOp(v, row, "insert")
		f["content"] = editorJSON(tokenRow(s, len(childrenOf(v, row))))
		s.Write("apply_block_op", f, nil)
	}
}

// insertColumn inserts a column after the first. A node that knows no columns gets a request for each row.
func insertColumn(s *Session, v View) {
	rows := blocksOfType(v, "tableRow")
	if len(rows) == 0 {
		return
	}
	cells := childrenOf(v, rows[0])
	if len(cells) == 0 || len(cells) >= maxTableSide {
		return
	}
	f := blockOp(v, cells[0], "insert_column")
	f["content"] = editorJSON(tokenRow(s, len(rows)))
	s.Request("apply_block_op", f, func(r *step.Reply) bool {
		if r.Status == step.Denied && Decode(r.Body).Text("code") == string(step.DenyInvalid) {
			insertCells(s, v)
		}
		return true
	})
}

func insertCells(s *Session, v View) {
	for _, row := range blocksOfType(v, "tableRow") {
		cells := childrenOf(v, row)
		if len(cells) == 0 || len(cells) >= maxTableSide {
			return
		}
		f := blockOp(v, cells[0], "insert")
		f["content"] = editorJSON(tokenCell(s))
		s.Write("apply_block_op", f, nil)
	}
}

// suggestReplacement often proposes to replace the document's first character, so that suggestions have rivals.
func suggestReplacement(s *Session, v View) {
	f := replaceTokens(s, v)
	if s.Rand().IntN(3) > 0 {
		f["block"], f["at"], f["length"] = editorTextBlocks(v)[0].Bytes("block"), 0, 1
	}
	f["title"] = "Replace"
	s.Write("suggest_block_op", f, nil)
}

func openProposals(v View, key string) []View {
	return slices.DeleteFunc(v.Maps(key), func(p View) bool { return p.Text("status") != "open" })
}

// acceptSuggestion accepts the newest open suggestions one after the other, without a look at what they do.
func acceptSuggestion(s *Session, v View) {
	var accept func(open []View)
	accept = func(open []View) {
		if len(open) > 0 {
			s.Write("accept_suggestion", Fields{"suggestion": open[0].Bytes("suggestion")}, func([]byte) { accept(open[1:]) })
		}
	}
	open := openProposals(v, "suggestions")
	slices.Reverse(open)
	accept(open[:min(len(open), 4)])
}

// workOnBranch creates, changes, approves or merges the oldest open branch.
func workOnBranch(s *Session, v View) {
	open := openProposals(v, "branches")
	if len(open) == 0 {
		s.Write("create_branch", Fields{"document": v.Bytes("document"), "title": "Change"}, nil)
		return
	}
	branch := open[0].Bytes("branch")
	s.Read("view_document", Fields{"document": v.Bytes("document"), "as_of": branch}, func(line View) {
		switch choice := s.Rand().IntN(3); {
		case !line.Bool("exists"):
		case choice == 0 || open[0].Int("changes") == 0:
			f := typeTokens(s, line)
			f["branch"] = branch
			s.Write("apply_block_op", f, nil)
		case choice == 1 || len(open[0].Maps("reviews")) == 0:
			s.Write("review_branch", Fields{"branch": branch, "verdict": "approve"}, nil)
		default:
			s.Write("merge_branch", Fields{"branch": branch}, nil)
		}
	})
}

// workOnRivalBranches opens a branch that replaces the document's first character, or approves and merges another user's.
func workOnRivalBranches(s *Session, v View) {
	theirs := slices.DeleteFunc(openProposals(v, "branches"), func(b View) bool { return slices.Equal(b.Bytes("author"), s.Me) })
	other, found := Pick(s, theirs)
	if !found || len(theirs) == 1 && s.Rand().IntN(2) == 0 {
		s.Write("create_branch", Fields{"document": v.Bytes("document"), "title": "Rival"}, func(branch []byte) {
			editBranch(s, v, branch, replaceFirstToken, func([]byte) {
				further, _ := Pick(s, []func(*Session, View) Fields{typeTokens, splitBlock, insertBlock, deleteBlock, mergeBlock})
				editBranch(s, v, branch, further, nil)
			})
		})
		return
	}
	branch := other.Bytes("branch")
	s.Write("review_branch", Fields{"branch": branch, "verdict": "approve"}, func([]byte) {
		s.Request("merge_branch", Fields{"branch": branch}, func(r *step.Reply) bool {
			if r.Status == step.Denied {
				s.Write("reject_branch", Fields{"branch": branch}, nil)
			}
			return true
		})
	})
}

// editBranch reads a branch of a document, and edits it.
func editBranch(s *Session, v View, branch []byte, edit func(*Session, View) Fields, then func([]byte)) {
	s.Read("view_document", Fields{"document": v.Bytes("document"), "as_of": branch}, func(line View) {
		if len(blocksOfType(line, "paragraph", "heading")) > 0 {
			f := edit(s, line)
			f["branch"] = branch
			s.Write("apply_block_op", f, then)
		}
	})
}

func replaceFirstToken(s *Session, v View) Fields {
	f := blockOp(v, editorTextBlocks(v)[0], "type")
	f["at"], f["length"], f["text"] = 0, 1, tokens(s, 1)
	return f
}
