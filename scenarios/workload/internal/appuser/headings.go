package appuser

import "unicode/utf8"

// headingsActivity links to the blocks of one document, and changes those in every way that the editor has. Most such changes
// leave the block's vertex as it is, so a link must read the document.
func headingsActivity(f *Focused) activity {
	return activity{setUp: createOutline, move: func(s *Session) {
		s.Find(func(document []byte) {
			s.Watch("view_links", Fields{"element": document}, ignoreView)
			s.Read("view_document", Fields{"document": document}, func(v View) {
				if v.Bool("exists") {
					f.changeOutline(s, v)
				}
			})
		}, "Document")
	}}
}

// createOutline creates a document that links to each of its blocks.
func createOutline(s *Session) {
	content := editorNode("doc", editorHeading(s), editorParagraph(s), editorHeading(s), editorNode("blockquote", editorHeading(s)))
	s.Write("create_document", Fields{"title": "Outline", "content": editorJSON(content)}, func(document []byte) {
		s.Read("view_document", Fields{"document": document}, func(v View) {
			for _, block := range v.Maps("blocks") {
				s.Write("add_link", Fields{"from": document, "to": block.Bytes("block")}, nil)
			}
		})
	})
}

func (f *Focused) changeOutline(s *Session, v View) {
	document := v.Bytes("document")
	block, found := Pick(s, blocksOfType(v, "heading", "paragraph"))
	if !found {
		return
	}
	switch f.pickKind(s, "suggest", "edit", "undo", "restore", "branch", "link") {
	case "suggest":
		suggestAndAccept(s, headingEdit(s, document, block))
	case "edit":
		s.Write("apply_block_op", headingEdit(s, document, block), nil)
	case "undo":
		s.Write("apply_block_op", headingEdit(s, document, block), func([]byte) { undoEdits(s, v) })
	case "restore":
		restoreBlocks(s, v)
	case "branch":
		editorBranch(s, v)
	case "link":
		s.Write("add_link", Fields{"from": document, "to": block.Bytes("block")}, nil)
	}
}

// suggestAndAccept makes an edit by way of a suggestion. Sometimes the user then has its deleted text erased.
func suggestAndAccept(s *Session, edit Fields) {
	edit["title"] = "change"
	s.Write("suggest_block_op", edit, func(suggestion []byte) {
		s.Write("accept_suggestion", Fields{"suggestion": suggestion}, func([]byte) {
			if s.Rand().IntN(3) == 0 {
				s.Write("erase_text", Fields{"element": edit["document"]}, nil)
			}
		})
	})
}

// headingEdit returns the fields of an edit that removes a block, changes its text, or changes whether it is a heading.
func headingEdit(s *Session, document []byte, block View) Fields {
	f := Fields{"document": document, "block": block.Bytes("block")}
	length := utf8.RuneCountInString(block.Text("text"))
	switch s.Rand().IntN(9) {
	case 0, 1:
		f["op"] = "delete"
	case 2, 3:
		f["op"], f["at"], f["length"], f["text"] = "type", 0, length, editorWords(s, 2)+s.Canary()
	case 4:
		f["op"], f["at"], f["text"] = "type", length, " "+editorWords(s, 1)
	case 5:
		f["op"], f["at"] = "split", s.Rand().IntN(length+1)
	case 6:
		f["op"] = "merge"
	case 7:
		f["op"], f["content"] = "insert", editorJSON(editorHeading(s))
	default:
		other := "heading"
		if block.Text("type") == other {
			other = "paragraph"
		}
		f["op"], f["content"] = "retype", editorJSON(Fields{"type": other})
	}
	return f
}
