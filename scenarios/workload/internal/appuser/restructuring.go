package appuser

import (
	"slices"
	"time"
)

// The moves of this file need node release 5. An older node denies them.

func retypeBlock(s *Session, v View) Fields {
	block, _ := Pick(s, blocksOfType(v, "paragraph", "heading", "bulletList", "orderedList"))
	other := map[string]string{"paragraph": "heading", "heading": "paragraph", "bulletList": "orderedList", "orderedList": "bulletList"}
	f := blockOp(v, block, "retype")
	f["content"] = editorJSON(editorNode(other[block.Text("type")]))
	return f
}

// wrapBlock puts a block into a quote or a list, or takes the blocks out of one.
func wrapBlock(s *Session, v View) Fields {
	wrapper, ok := Pick(s, blocksOfType(v, "blockquote", "bulletList", "orderedList", "listItem"))
	if ok && s.Rand().IntN(3) == 0 {
		return blockOp(v, wrapper, "unwrap")
	}
	block, _ := pickParagraph(s, v)
	kind, _ := Pick(s, []string{"blockquote", "bulletList", "orderedList"})
	f := blockOp(v, block, "wrap")
	f["content"] = editorJSON(editorNode(kind))
	return f
}

func indentItem(s *Session, v View) Fields {
	item, ok := Pick(s, blocksOfType(v, "listItem"))
	if !ok {
		return wrapBlock(s, v)
	}
	op, _ := Pick(s, []string{"indent", "indent", "outdent"})
	return blockOp(v, item, op)
}

// moveBlock moves a paragraph, an item or a row next to another of its type.
func moveBlock(s *Session, v View) Fields {
	block, _ := pickParagraph(s, v)
	other, ok := Pick(s, blocksOfType(v, "listItem", "tableRow"))
	if ok && s.Rand().IntN(3) == 0 {
		block = other
	}
	alike := blocksOfType(v, block.Text("type"))
	anchor, _ := Pick(s, alike[:min(len(alike), 6)])
	f := blockOp(v, block, "move")
	f["to"], f["before"] = anchor.Bytes("block"), s.Rand().IntN(2) == 0
	return f
}

// deleteColumn leaves a table at least two columns.
func deleteColumn(s *Session, v View) Fields {
	row, _ := Pick(s, blocksOfType(v, "tableRow"))
	cells := childrenOf(v, row)
	if len(cells) <= 2 {
		return typeTokens(s, v)
	}
	cell, _ := Pick(s, cells)
	return blockOp(v, cell, "delete_column")
}

// sameChange returns a change of structure that depends only on the time and the view, so that users often make the same.
func sameChange(s *Session, v View) Fields {
	choice, texts, rows := int(s.Now()/(4*time.Second)), blocksOfType(v, "paragraph", "heading"), blocksOfType(v, "tableRow")
	block := texts[len(texts)-1]
	var cells []View // of the first row, which may have none
	if len(rows) > 0 {
		cells = childrenOf(v, rows[0])
	}
	f := blockOp(v, block, "split")
	switch {
	case choice%5 == 0:
		f["op"], f["content"] = "wrap", editorJSON(editorNode("orderedList"))
	case choice%5 == 1:
		f["op"], f["content"] = "insert", editorJSON(editorNode("paragraph"))
	case choice%5 == 2 && len(cells) > 0 && len(cells) < maxTableSide:
		f = blockOp(v, cells[0], "insert_column")
	case choice%5 == 3 && len(rows) > 0 && len(rows) < maxTableSide:
		f = blockOp(v, rows[0], "insert")
		f["content"] = editorJSON(editorNode("tableRow", slices.Repeat([]Fields{editorNode("tableCell")}, len(cells))...))
	default:
		f["at"] = min(1, len(block.Text("text")))
	}
	return f
}

// anyRestructuring returns a request about random blocks, which often does not fit them.
func anyRestructuring(s *Session, v View) Fields {
	sensible, _ := Pick(s, []func(*Session, View) Fields{retypeBlock, wrapBlock, indentItem, moveBlock, nil, nil})
	if sensible != nil && len(blocksOfType(v, "paragraph", "heading")) > 0 {
		return sensible(s, v)
	}
	blocks := v.Maps("blocks")
	i := s.Rand().IntN(len(blocks))
	near := func() []byte { return blocks[min(max(i+s.Rand().IntN(7)-3, 0), len(blocks)-1)].Bytes("block") }
	op, _ := Pick(s, []string{"retype", "wrap", "unwrap", "outdent", "reparent", "reparent", "reparent", "move", "insert_column", "delete_column"})
	content, _ := Pick(s, []Fields{
		nil, nil, editorNode("blockquote"), editorNode("listItem"), editorNode("bulletList", editorNode("listItem")), editorNode("codeBlock"),
		editorNode("tableHeader"),
	})
	f := blockOp(v, blocks[i], op)
	f["to"], f["before"] = near(), s.Rand().IntN(2) == 0
	if content != nil {
		f["content"] = editorJSON(content)
	}
	if s.Rand().IntN(4) == 0 {
		f["last"] = near()
	}
	return f
}

// undoEdits takes back the user's newest edit, or redoes the last undo, or types and takes that back by its id.
func undoEdits(s *Session, v View) {
	f := Fields{"document": v.Bytes("document")}
	switch choice := s.Rand().IntN(6); {
	case choice == 0:
		s.Write("undo_edit", f, func([]byte) { s.Write("redo_edit", f, nil) })
	case choice == 1:
		s.Write("redo_edit", f, nil)
	case choice == 2 && len(blocksOfType(v, "paragraph", "heading")) > 0:
		edit := typeTokens(s, v)
		edit["text"] = edit["text"].(string) + s.Canary()
		s.Write("apply_block_op", edit, func(created []byte) {
			s.Write("undo_edit", Fields{"document": v.Bytes("document"), "edits": [][]byte{created[:len(created)-1]}}, nil)
		})
	default:
		s.Write("undo_edit", f, nil)
	}
}

func restoreBlocks(s *Session, v View) {
	document := v.Bytes("document")
	s.Read("view_deleted_blocks", Fields{"document": document, "limit": 4}, func(deleted View) {
		deletion, ok := Pick(s, deleted.Maps("deletions"))
		if ok {
			s.Write("restore_blocks", Fields{"document": document, "edit": deletion.Bytes("edit")}, nil)
		}
	})
}
