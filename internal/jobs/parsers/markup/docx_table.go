package markup

import (
	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

func (x *docx) addTable(f *flow.Flow, table element) {
	outer := x.table
	x.table = x.styleOf(table.value("tblPr", "tblStyle"))
	around, base := x.ground, x.tableGround(table)
	var rows [][]*flow.Cell
	var above map[int]*flow.Cell
	for _, row := range x.collect(nil, table, func(name string) bool { return name == "tr" }) {
		switch properties := row.child("trPr"); {
		case properties.child("del").exists():
			x.Note(noteTracked)
		case properties.child("hidden").isOn():
			x.Note(flow.NoteHidden)
		default:
			var cells []*flow.Cell
			g := x.shade(base, row.child("tblPrEx", "shd"))
			g.displaced = g.displaced || isFlat(properties.child("trHeight"), "hRule", "val")
			cells, above = x.cellsOf(row, g, above)
			rows = append(rows, cells)
		}
	}
	x.table = outer
	x.ground = around
	f.Table(rows)
}

// cellsOf returns the cells that begin in a row, and all that it has by their first columns. A cell that spans rows is
// stored as one cell in each, of which the later ones continue it. Columns that the row skips become empty cells.
func (x *docx) cellsOf(row element, g ground, above map[int]*flow.Cell) (cells []*flow.Cell, byColumn map[int]*flow.Cell) {
	properties := row.child("trPr")
	skip := func(property string) {
		for range min(number(properties.value(property)), ingest.MaxSpan) {
			cells = append(cells, x.NewCell())
		}
	}
	skip("gridBefore")
	column := len(cells)
	byColumn = map[int]*flow.Cell{}
	for _, e := range x.collect(nil, row, func(name string) bool { return name == "tc" }) {
		own := e.child("tcPr")
		if own.child("cellDel").exists() {
			x.Note(noteTracked)
			continue
		}
		c, merge := above[column], own.child("vMerge")
		if c == nil || !merge.exists() || merge.attribute("val") == "restart" {
			c = x.NewCell()
			c.Header = properties.child("tblHeader").isOn()
			c.Columns = max(number(own.value("gridSpan")), 1)
			cells = append(cells, c)
		}
		x.ground = x.shade(g, own.child("shd"))
		x.addBlocks(c.Flow, e)
		c.Rows++
		byColumn[column] = c
		column += min(c.Columns, ingest.MaxSpan)
	}
	skip("gridAfter")
	return cells, byColumn
}
