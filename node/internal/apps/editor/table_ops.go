package editor

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// alignRow puts the cells of a new row under the columns that its author sees.
func (e *blockEdit) alignRow(row op.Element) {
	cells, columns := e.createdIn(row), e.block.Parent.Columns
	n := min(len(cells), len(columns))
	if n > 0 {
		e.record(document.Change{Action: document.Align, Blocks: cells[:n], Seen: columns[:n], To: e.document})
	}
}

// cellInsertion returns the insertion of a cell before the one with an index in a row.
func (e *blockEdit) cellInsertion(row *document.Block, index int, cell document.Node) document.Insertion {
	isReal := func(b *document.Block) bool { return !b.Placeholder }
	x := document.Insertion{Parent: row.ID, Blocks: []document.Node{cell}}
	for _, b := range slices.Backward(row.Children[:index]) {
		if isReal(b) {
			x.Position = e.positionBeside(b, false)
			return x
		}
	}
	x.Position = e.positionBeside(row.Children[slices.IndexFunc(row.Children, isReal)], true)
	return x
}

// writeCells adds cells to their rows. The change that assigns their column gets their ids.
func (e *blockEdit) writeCells(assignment document.Change, signature []byte, cells ...document.Insertion) error {
	err := e.write(cells...)
	for _, x := range cells {
		assignment.Blocks = append(assignment.Blocks, e.createdIn(x.Parent)...)
	}
	e.repair()
	e.keepEmptyRows(cells)
	e.record(assignment)
	e.record(document.Change{Action: document.Create, To: e.document, Data: signature})
	return err
}

// keepEmptyRows marks the empty rows that get cells as used. Another user may have inserted an equal row concurrently. The new cell
// shows this one in any case, so the other must not be shown too, as the first of two unused rows would be.
func (e *blockEdit) keepEmptyRows(cells []document.Insertion) {
	keep := document.Change{Action: document.Keep, To: e.document}
	for _, x := range cells {
		creation := x.Parent.Op()
		isCreated := func(leaf *document.Block) bool { return leaf.ID.Op() == creation }
		i := slices.IndexFunc(e.tree.Leaves, isCreated)
		if i < 0 || e.signatureOf(creation) == nil || e.hasTextOf(creation) {
			continue
		}
		if leaf := e.tree.Leaves[i].ID; !slices.Contains(keep.Blocks, leaf) {
			keep.Blocks = append(keep.Blocks, leaf)
		}
	}
	if len(keep.Blocks) > 0 {
		e.record(keep)
	}
}

// fill replaces a placeholder with a cell.
func (e *blockEdit) fill(placeholder *document.Block, cell document.Node) error {
	row := placeholder.Parent
	err := e.checkContent(row, []document.Node{cell})
	if err != nil {
		return err
	}
	assignment := document.Change{Action: document.Align, Seen: []op.Element{placeholder.Column}, To: e.document}
	var signature []byte
	if !cell.HasText() {
		signature = e.signature("fill", placeholder.ID, cell)
	}
	return e.writeCells(assignment, signature, e.cellInsertion(row, slices.Index(row.Children, placeholder), cell))
}

// insertCell adds a cell beside the block. It takes the place of a placeholder, or else begins a column.
func (e *blockEdit) insertCell(cell document.Node) error {
	row, before := e.block.Parent, e.args.Bool("before")
	index := slices.Index(row.Children, e.block)
	neighbour := index - 1
	if !before {
		index++
		neighbour = index
	}
	if 0 <= neighbour && neighbour < len(row.Children) && row.Children[neighbour].Placeholder {
		return e.fill(row.Children[neighbour], cell)
	}
	return e.writeCells(document.Change{Action: document.AddCell, To: e.block.Column, Before: before}, nil, e.cellInsertion(row, index, cell))
}

// fillPlaceholder applies a request to a placeholder or its paragraph, by creating the cell that results.
func (e *blockEdit) fillPlaceholder() error {
	placeholder := e.block.Flow()
	cell, err := e.filledCell(document.NewBlock(placeholder.Type, document.NewParagraph("")))
	if err != nil {
		return err
	}
	return e.fill(placeholder, cell)
}

// filledCell returns what the request makes of an empty cell.
func (e *blockEdit) filledCell(cell document.Node) (document.Node, error) {
	empty := cell.Content[0]
	switch name := e.args.Text("op"); name {
	case "type", "split":
		_, _, err := e.textRange()
		if name == "split" {
			cell.Content = append(cell.Content, empty)
		} else if e.args.Text("text") != "" {
			cell.Content[0] = document.NewParagraph(e.args.Text("text"))
		} else if err == nil {
			err = errNoChange()
		}
		return cell, err
	case "insert":
		blocks, err := e.insertedBlocks(e.block.Parent)
		if e.args.Bool("before") {
			cell.Content = append(blocks, empty)
		} else {
			cell.Content = append(cell.Content, blocks...)
		}
		return cell, err
	case "retype":
		node, err := e.newType()
		if document.IsCell(node.Type) {
			node.Content = cell.Content
			return node, err
		}
		cell.Content[0] = node
		return cell, err
	case "wrap":
		node, err := e.wrapperType()
		node.Content = []document.Node{empty}
		if document.IsList(node.Type) {
			node.Content = []document.Node{document.NewBlock(document.ListItem, empty)}
		}
		cell.Content[0] = node
		return cell, err
	case "delete":
		return cell, errNoChange()
	}
	return cell, errors.New("block is a placeholder for a cell that its row lacks; type into it first")
}

// table returns the table of the request's cell, and the cell's index in its row.
func (e *blockEdit) table() (*document.Block, int, error) {
	if !document.IsCell(e.block.Type) {
		return nil, 0, fmt.Errorf("block must be a cell, but is a %s", e.block.Type)
	}
	row := e.block.Parent
	if row.Parent.Columns == nil {
		return nil, 0, errors.New("the table has cells that span rows or columns; insert and delete its cells one by one")
	}
	return row.Parent, slices.Index(row.Children, e.block), nil
}

// insertColumn adds a column. The rows for which one operation has no room get placeholders.
func (e *blockEdit) insertColumn() error {
	table, index, err := e.table()
	if err != nil {
		return err
	}
	given, err := e.columnCells(table)
	if err != nil {
		return err
	}
	before := e.args.Bool("before")
	if !before {
		index++
	}
	var cells []document.Node
	var insertions []document.Insertion
	for i, row := range table.Children {
		cell := emptyCell(row)
		if i < len(given) {
			cell = given[i]
		}
		cells = append(cells, cell)
		if i >= len(given) && checkWeight(cells) != nil {
			break
		}
		insertions = append(insertions, e.cellInsertion(row, index, cell))
	}
	var signature []byte
	if !slices.ContainsFunc(given, document.Node.HasText) {
		signature = e.signature("column", table.Columns[max(index-1, 0):index], table.Columns[index:min(index+1, len(table.Columns))], given)
	}
	return e.writeCells(document.Change{Action: document.AddColumn, To: e.block.Column, Before: before}, signature, insertions...)
}

// columnCells returns the cells that the request gives for a new column.
func (e *blockEdit) columnCells(table *document.Block) ([]document.Node, error) {
	if !e.args.Has("content") {
		return nil, nil
	}
	row, err := document.ParseBlock([]byte(e.args.Text("content")))
	switch {
	case err != nil:
		return nil, fmt.Errorf("content: %w", err)
	case row.Type != document.TableRow || len(row.Content) > len(table.Children):
		return nil, fmt.Errorf("content must be a tableRow with at most %d cells, one for each row", len(table.Children))
	}
	return row.Content, e.checkContent(table.Children[0], row.Content)
}

// emptyCell returns a cell for a row. It is a header if all of the row's cells are.
func emptyCell(row *document.Block) document.Node {
	cellType := document.TableHeader
	if slices.ContainsFunc(row.Children, func(b *document.Block) bool { return b.Type == document.TableCell }) {
		cellType = document.TableCell
	}
	return document.NewBlock(cellType, document.NewParagraph(""))
}

func (e *blockEdit) deleteColumn() error {
	table, index, err := e.table()
	if err != nil {
		return err
	}
	var cells []*document.Block
	for _, row := range table.Children {
		cells = append(cells, row.Children[index])
	}
	err = e.remove(cells...)
	e.record(document.Change{Action: document.DeleteColumn, To: e.block.Column})
	return err
}
