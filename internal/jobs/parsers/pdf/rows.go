package pdf

import (
	"cmp"
	"slices"
	"strings"
)

// maxCellLines keeps a column of a page from passing for a cell.
const maxCellLines = 20

// stack is a cell of a table, which may have several lines.
type stack struct {
	left, right int
	top, bottom int // baselines
	lines       [][]span
}

// row is the cells that stand beside each other, from left to right.
type row struct {
	first *line
	cells []stack
	lines int // how many of the page's lines it takes
}

func stackOf(l *line, c cell) stack {
	return stack{c.left, c.right, l.baseline, l.baseline, [][]span{c.spans}}
}

// isWrappedBelow reports whether a line is as close below a baseline as the next line of a paragraph would be.
func isWrappedBelow(baseline int, l *line) bool {
	down := baseline - l.baseline
	return 2*down > l.size && 20*down <= 27*l.size
}

// takes reports whether a part of a line is the next line of a cell, and keeps clear of the row's other cells.
func (r *row) takes(i int, l *line, c cell) bool {
	s := &r.cells[i]
	if l.size != r.first.size || !isWrappedBelow(s.bottom, l) || len(s.lines) == maxCellLines {
		return false
	}
	for j, other := range r.cells {
		overlaps := c.left <= other.right && other.left <= c.right
		if overlaps != (i == j) {
			return false
		}
	}
	return true
}

func (s *stack) add(l *line, c cell) {
	s.left, s.right = min(s.left, c.left), max(s.right, c.right)
	s.bottom = l.baseline
	s.lines = append(s.lines, c.spans)
}

// isNextCell reports whether a part of a line stands beside the row's last cell, in the direction of the text. A cell that is
// centred on the others, or level with their last lines, may begin above them.
func (r *row) isNextCell(l *line, c cell) bool {
	last := r.cells[len(r.cells)-1]
	gap := c.left - last.right
	if r.first.mirrored {
		gap = last.left - c.right
	}
	top, bottom := r.extent()
	const maxLinesAbove = 3
	return gap > l.size && l.baseline > bottom-l.size/2 && l.baseline <= top+maxLinesAbove*l.size
}

func (r *row) extent() (top, bottom int) {
	top, bottom = r.cells[0].top, r.cells[0].bottom
	for _, s := range r.cells {
		top, bottom = max(top, s.top), min(bottom, s.bottom)
	}
	return top, bottom
}

// rowAt returns the row that begins with the first line. Most programs draw a cell's lines one after another, and then the
// next cell. A row has no cells unless it has two.
func rowAt(lines []*line) row {
	if !mayBeginRow(lines) {
		return row{}
	}
	r := row{first: lines[0]}
	for _, l := range lines {
		if l.image != "" || l.page != r.first.page || !r.add(l) {
			break
		}
		r.lines++
	}
	if len(r.cells) < 2 {
		return row{}
	}
	slices.SortFunc(r.cells, func(a, b stack) int { return cmp.Compare(a.left, b.left) })
	return r
}

// mayBeginRow is a quick test that the lines of a paragraph fail: a second cell follows soon.
func mayBeginRow(lines []*line) bool {
	for i, l := range lines[:min(len(lines), maxCellLines+1)] {
		if len(l.cells) > 1 || i > 0 && l.baseline >= lines[i-1].baseline {
			return true
		}
		if i > 0 && !isWrappedBelow(lines[i-1].baseline, l) {
			break
		}
	}
	return false
}

// add adds a line, whose first part continues the last cell or begins another. It reports whether the line fits.
func (r *row) add(l *line) bool {
	parts := slices.Clone(l.cells)
	if r.first.mirrored {
		slices.Reverse(parts)
	}
	switch last := len(r.cells) - 1; {
	case last < 0:
	case l.bold == r.first.bold && r.takes(last, l, parts[0]), last > 0 && r.takes(last, l, parts[0]):
		r.cells[last].add(l, parts[0])
		parts = parts[1:]
	case !r.isNextCell(l, parts[0]):
		return false
	}
	for _, c := range parts {
		r.cells = append(r.cells, stackOf(l, c))
	}
	return true
}

// continueCell adds a line with one part to the cell above it, as programs that draw a table line by line need. It reports
// whether there is one. Below the first cell, the line may be a note on the table, unless another row follows.
func (r *row) continueCell(lines []*line) bool {
	l := lines[0]
	if len(l.cells) != 1 || l.page != r.first.page {
		return false
	}
	for i := range r.cells {
		isFirst := i == 0 && !l.mirrored || i == len(r.cells)-1 && l.mirrored
		if r.takes(i, l, l.cells[0]) && (!isFirst || rowAt(lines[1:]).lines > 0) {
			r.cells[i].add(l, l.cells[0])
			r.lines++
			return true
		}
	}
	return false
}

func textOf(spans []span) string {
	var text strings.Builder
	for _, s := range spans {
		text.WriteString(s.text)
	}
	return text.String()
}
