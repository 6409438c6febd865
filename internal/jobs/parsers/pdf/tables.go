package pdf

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// column is the extent of the cells of a table that stand above each other.
type column struct{ left, right int }

// table is a series of lines whose gaps line up.
type table struct {
	rows    []*line
	columns []column // from left to right, with gaps between them
}

// tableAt returns the table that begins with the first line. It has no rows unless it has at least six cells: fewer may be
// chance in justified text.
func tableAt(lines []*line) table {
	const minCells = 6
	var t table
	cells := 0
	for _, l := range lines {
		if len(l.cells) < 2 || l.page != lines[0].page {
			break
		}
		columns := widened(t.columns, l)
		if columns == nil {
			break
		}
		t.columns = columns
		t.rows = append(t.rows, l)
		cells += len(l.cells)
	}
	if len(t.rows) < 2 || cells < minCells {
		return table{}
	}
	return t
}

// widened returns the columns of a table with another row, or nil if that does not fit. A row with a cell for each column
// fills them in order if it can. Otherwise a cell belongs to the column that it overlaps, or begins a new one.
func widened(columns []column, l *line) []column {
	const maxColumns = 100
	hasGaps := func(columns []column) bool {
		for i := 1; i < len(columns); i++ {
			if 2*(columns[i].left-columns[i-1].right) <= l.size {
				return false
			}
		}
		return true
	}
	if len(l.cells) == len(columns) {
		filled := slices.Clone(columns)
		for i, c := range l.cells {
			filled[i] = column{min(c.left, filled[i].left), max(c.right, filled[i].right)}
		}
		if hasGaps(filled) {
			return filled
		}
		return nil
	}
	var merged []column
	shared := 0
	for _, c := range l.cells {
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
	isFirst := len(merged) == len(l.cells) && shared == 0
	if len(merged) > maxColumns || !hasGaps(merged) || shared < 2 && !isFirst {
		return nil
	}
	return merged
}

// add adds the table, with its columns in the direction of its text.
func (t table) add(f *flow.Flow) {
	rows := make([][]*flow.Cell, len(t.rows))
	mirrored := 0
	for i, l := range t.rows {
		cells := l.cells
		for _, column := range t.columns {
			c := f.NewCell()
			c.Header = i == 0 && l.cells[0].spans[0].style.Bold
			if len(cells) > 0 && cells[0].left <= column.right {
				addSpans(c.Flow, cells[0].spans)
				cells = cells[1:]
			}
			rows[i] = append(rows[i], c)
		}
		if l.mirrored {
			mirrored++
		}
	}
	for i := 0; i < len(rows) && 2*mirrored > len(rows); i++ {
		slices.Reverse(rows[i])
	}
	f.Table(rows)
}
