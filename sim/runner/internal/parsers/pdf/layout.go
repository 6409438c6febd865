package pdf

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// bookmark identifies a heading by its page and its letters, since a bookmark often lacks the section's number.
type bookmark struct {
	page    int32
	letters string
}

func bookmarkOf(page int32, title string) bookmark {
	return bookmark{page, strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return -1
		}
		return r
	}, title)}
}

func (l *line) left() int  { return l.glyphs[0].left }
func (l *line) right() int { return l.glyphs[len(l.glyphs)-1].right }

func textOf(glyphs []glyph) string {
	var text strings.Builder
	for _, g := range glyphs {
		text.WriteRune(g.char)
	}
	return text.String()
}

func (l *line) firstWord() []glyph {
	n := 1
	for n < len(l.glyphs) && !l.glyphs[n].afterSpace {
		n++
	}
	return l.glyphs[:n]
}

// marker reports whether a line begins like an item of a list, and returns its number, or 0 for a bullet.
func (l *line) marker() (number int, isItem bool) {
	word := textOf(l.firstWord())
	if len(l.firstWord()) == len(l.glyphs) {
		return 0, false
	}
	if digits := strings.TrimRight(word, ".)"); len(digits) == len(word)-1 && len(digits) <= 3 {
		n, err := strconv.ParseUint(digits, 10, 16)
		return int(n), err == nil && n > 0
	}
	return 0, len(l.firstWord()) == 1 && strings.Contains("•◦▪‣●○■\uf0b7\uf0a7", word) // the last two are Word's
}

// layout is what is known of the whole document.
type layout struct {
	outline      map[bookmark]int
	bodySize     int
	headingSizes []int       // from the largest on
	pitch        map[int]int // by size: the usual distance between two baselines
}

// commonest returns the key with the highest count, and the least of those.
func commonest(counts map[int]int) (best int) {
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		if counts[key] > counts[best] {
			best = key
		}
	}
	return best
}

func newLayout(lines []*line, outline map[bookmark]int) *layout {
	sizes, distances := map[int]int{}, map[int]map[int]int{}
	for i, l := range lines {
		if sizes[l.size] += len(l.glyphs); distances[l.size] == nil {
			distances[l.size] = map[int]int{}
		}
		if i > 0 && lines[i-1].size == l.size && lines[i-1].baseline > l.baseline {
			distances[l.size][lines[i-1].baseline-l.baseline]++
		}
	}
	y := &layout{outline: outline, bodySize: commonest(sizes), pitch: map[int]int{}}
	for _, size := range slices.Backward(slices.Sorted(maps.Keys(sizes))) {
		if 100*size >= 115*y.bodySize && len(y.headingSizes) < 6 {
			y.headingSizes = append(y.headingSizes, size)
		}
		y.pitch[size] = min(max(commonest(distances[size]), size), 2*size)
	}
	return y
}

// level returns the level of a heading, or 0. It is that of a bookmark to a line that stands out, or else the rank of a
// size that is well above the body's.
func (y *layout) level(l *line) int {
	key := bookmarkOf(l.page, textOf(l.glyphs))
	if key.letters == "" {
		return 0
	}
	if level := y.outline[key]; level > 0 && (l.bold || l.size > y.bodySize) {
		return level
	}
	return slices.Index(y.headingSizes, l.size) + 1
}

// continues reports whether a line belongs to the paragraph of the one before, whose lines reach to right.
func (y *layout) continues(before, l *line, right int) bool {
	if l.image != "" || l.size != before.size || y.level(l) != y.level(before) {
		return false
	}
	_, isItem := l.marker()
	word := l.firstWord()
	switch down := before.baseline - l.baseline; {
	case before.hyphenated:
		return true
	case isItem:
		return false
	case l.page != before.page || down < -l.size: // a new page or column, perhaps in the middle of a sentence
		return unicode.IsLower(word[0].char) && unicode.IsLetter(before.glyphs[len(before.glyphs)-1].char)
	case 4*down > 5*y.pitch[l.size]:
		return false
	case y.level(l) > 0:
		return true
	default: // the line before was full if the next word did not fit
		return before.right()+word[len(word)-1].right-l.left()+l.size > max(right, l.right())
	}
}

// paragraph returns the lines that form a paragraph with the first. An indented line begins another, except after the first
// line, which may hang.
func (y *layout) paragraph(lines []*line) []*line {
	n, right := 1, lines[0].right()
	for ; n < len(lines) && y.continues(lines[n-1], lines[n], right); n++ {
		if indent := lines[n].left() - lines[n-1].left(); n > 1 && 2*indent > lines[n].size && indent < 5*lines[n].size {
			break
		}
		if right = max(right, lines[n].right()); lines[n].baseline > lines[n-1].baseline {
			right = lines[n].right()
		}
	}
	return lines[:n]
}

// arrange adds the lines of all pages to the body, as headings, paragraphs, lists, tables and images.
func arrange(body *flow.Flow, lines []*line, outline map[bookmark]int) {
	y := newLayout(lines, outline)
	var items []*flow.Flow
	first := 0 // the number of the open list, or 0 if it has bullets
	endList := func() {
		body.List(first > 0, first, items)
		items = nil
	}
	for len(lines) > 0 {
		if lines[0].image != "" {
			endList()
			body.Image(lines[0].image, "")
			lines = lines[1:]
			continue
		}
		number, isItem := lines[0].marker()
		level := y.level(lines[0])
		if rows := tableAt(lines); len(rows) > 0 && !isItem && level == 0 {
			endList()
			addTable(body, rows)
			lines = lines[len(rows):]
			continue
		}
		paragraph := y.paragraph(lines)
		lines = lines[len(paragraph):]
		if !isItem || level > 0 {
			endList()
			body.Heading = level
			addLines(body, paragraph, 0)
			continue
		}
		if len(items) == 0 || number != first+min(first, 1)*len(items) {
			endList()
			first = number
		}
		items = append(items, body.NewFlow())
		addLines(items[len(items)-1], paragraph, len(paragraph[0].firstWord()))
	}
	endList()
}

// addLines adds a paragraph without its first glyphs. A hyphen at the end of a line stays, since the word may have one.
func addLines(f *flow.Flow, lines []*line, skip int) {
	for _, l := range lines {
		addGlyphs(f, l.glyphs[skip:], !l.hyphenated)
		skip = 0
	}
	f.End()
}

func addGlyphs(f *flow.Flow, glyphs []glyph, thenSpace bool) {
	var style flow.Style
	for i, g := range glyphs {
		next := flow.Style{Bold: g.font.bold && f.Heading == 0, Italic: g.font.italic}
		if g.link != nil {
			next.Link = *g.link
		}
		if next != style {
			style = flow.Style{} // for a space between two styles
		}
		if g.afterSpace && i > 0 {
			f.Words(" ", style)
		}
		style = next
		f.Words(string(g.char), style)
	}
	if thenSpace {
		f.Words(" ", style)
	}
}

// cellsOf splits a line at the gaps that are wider than its size.
func cellsOf(l *line) (cells [][]glyph) {
	start := 0
	for i := 1; i <= len(l.glyphs); i++ {
		if i == len(l.glyphs) || l.glyphs[i].left-l.glyphs[i-1].right > l.size {
			cells, start = append(cells, l.glyphs[start:i]), i
		}
	}
	return cells
}

// tableAt returns the rows of a table that begins with the first line, or nil. A table is a series of lines with equally
// many cells, whose gaps line up, and which has at least six cells: fewer may be chance in justified text.
func tableAt(lines []*line) (rows [][][]glyph) {
	const minCells = 6
	columns := len(cellsOf(lines[0]))
	ends, starts := slices.Repeat([]int{-1 << 30}, columns), slices.Repeat([]int{1 << 30}, columns) // of the gap before each
	for _, l := range lines {
		cells := cellsOf(l)
		fits := columns > 1 && len(cells) == columns && l.page == lines[0].page
		for i := 1; fits && i < columns; i++ {
			ends[i], starts[i] = max(ends[i], cells[i-1][len(cells[i-1])-1].right), min(starts[i], cells[i][0].left)
			fits = 2*(starts[i]-ends[i]) > l.size
		}
		if !fits {
			break
		}
		rows = append(rows, cells)
	}
	if len(rows) < 2 || len(rows)*columns < minCells {
		return nil
	}
	return rows
}

func addTable(f *flow.Flow, rows [][][]glyph) {
	table := make([][]*flow.Cell, len(rows))
	for i, row := range rows {
		for _, glyphs := range row {
			c := &flow.Cell{Flow: f.NewFlow(), Header: i == 0 && glyphs[0].font.bold}
			addGlyphs(c.Flow, glyphs, false)
			table[i] = append(table[i], c)
		}
	}
	f.Table(table)
}
