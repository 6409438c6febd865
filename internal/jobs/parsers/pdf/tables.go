package pdf

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// column is the extent of the cells of a table that stand above each other.
type column struct{ left, right int }

// table is a series of rows whose gaps line up.
type table struct {
	rows    []row
	columns []column // from left to right, with gaps between them
	lines   int      // how many of the page's lines it takes
}

// tableAt returns the table that begins with the first line. It has no rows unless it has at least six cells: fewer may be
// chance in justified text.
func tableAt(lines []*line) table {
	const minCells = 6
	var t table
	cells := 0
	for t.lines < len(lines) && lines[t.lines].page == lines[0].page {
		r := rowAt(lines[t.lines:])
		if r.lines == 0 && t.lines > 0 && t.continueCell(lines[t.lines:]) {
			continue
		}
		columns := widened(t.columns, r)
		if columns == nil {
			break
		}
		t.columns = columns
		t.rows = append(t.rows, r)
		t.lines += r.lines
		cells += len(r.cells)
	}
	if len(t.rows) < 2 || cells < minCells {
		return table{}
	}
	return t
}

// continueCell adds the first line to a cell of the last row, and reports whether it belongs there.
func (t *table) continueCell(lines []*line) bool {
	last := t.rows[len(t.rows)-1]
	last.cells = slices.Clone(last.cells)
	if !last.continueCell(lines) {
		return false
	}
	columns := widened(t.columns, last)
	if columns == nil {
		return false
	}
	t.columns, t.rows[len(t.rows)-1] = columns, last
	t.lines++
	return true
}

// mayHaveSplitCells reports whether some rows are as close as the lines of a cell, and others are far apart. One wide gap may
// set off the header or a sum, unless it is not at either end.
func (t table) mayHaveSplitCells() bool {
	closeGaps, wideGaps := 0, 0
	for i := 1; i < len(t.rows); i++ {
		_, above := t.rows[i-1].extent()
		top, _ := t.rows[i].extent()
		switch size := t.rows[i].first.size; {
		case 20*(above-top) <= 27*size:
			closeGaps++
		case 2*(above-top) >= 3*size && i > 1 && i < len(t.rows)-1:
			wideGaps++
		}
	}
	return closeGaps > 0 && wideGaps > 0
}

// widened returns the columns of a table with another row, or nil if that does not fit. A row with a cell for each column
// fills them in order if it can. Otherwise a cell belongs to the column that it overlaps, or begins a new one.
func widened(columns []column, r row) []column {
	const maxColumns = 100
	if len(r.cells) == 0 {
		return nil
	}
	hasGaps := func(columns []column) bool {
		for i := 1; i < len(columns); i++ {
			if 2*(columns[i].left-columns[i-1].right) <= r.first.size {
				return false
			}
		}
		return true
	}
	if len(r.cells) == len(columns) {
		filled := slices.Clone(columns)
		for i, c := range r.cells {
			filled[i] = column{min(c.left, filled[i].left), max(c.right, filled[i].right)}
		}
		if hasGaps(filled) {
			return filled
		}
		return nil
	}
	var merged []column
	shared := 0
	for _, c := range r.cells {
		for len(columns) > 0 && columns[0].right < c.left {
			merged = append(merged, columns[0])
			columns = columns[1:]
		}
		own := column{c.left, c.right}
		if len(columns) > 0 && columns[0].left <= c.right {
			own = column{min(c.left, columns[0].left), max(c.right, columns[0].right)}
			columns = columns[1:]
			shared++
		}
		merged = append(merged, own)
	}
	merged = append(merged, columns...)
	isFirst := len(merged) == len(r.cells) && shared == 0
	if len(merged) > maxColumns || !hasGaps(merged) || shared < 2 && !isFirst {
		return nil
	}
	return merged
}

// add adds the table, with its columns in the direction of its text.
func (t table) add(f *flow.Flow, y *layout) {
	if t.mayHaveSplitCells() {
		f.Note("some rows of a table may be the lines of one cell")
	}
	rows := make([][]*flow.Cell, len(t.rows))
	mirrored := 0
	for i, r := range t.rows {
		cells := r.cells
		for _, column := range t.columns {
			c := f.NewCell()
			c.Header = i == 0 && r.cells[0].lines[0][0].style.Bold
			if len(cells) > 0 && cells[0].left <= column.right {
				y.addCell(c.Flow, cells[0].lines)
				cells = cells[1:]
			}
			rows[i] = append(rows[i], c)
		}
		if r.first.mirrored {
			mirrored++
		}
	}
	for i := 0; i < len(rows) && 2*mirrored > len(rows); i++ {
		slices.Reverse(rows[i])
	}
	f.Table(rows)
}

// addCell joins the lines of a cell as those of a paragraph.
func (y *layout) addCell(f *flow.Flow, lines [][]span) {
	for i, spans := range lines {
		if i+1 < len(lines) {
			spans = y.endLine(f, slices.Clone(spans), textOf(spans), textOf(lines[i+1]))
		}
		addSpans(f, spans)
	}
}
