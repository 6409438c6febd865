package pdf

import (
	"cmp"
	"slices"
	"strconv"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// line is a line of text, or an image. It keeps no glyphs, since those of a book would fill the memory.
type line struct {
	page           int32
	size, baseline int  // of most of its glyphs; of an image, only the baseline, which is its top
	bold           bool // all of it is
	cells          []cell
	image          string

	rightToLeft bool // its text is; otherwise it reads from left to right
	mirrored    bool // it begins at the right margin, as all lines of a right-to-left page do
	firstWord   int  // the width of that
}

// cell is a part of a line between wide gaps. A line has its cells from left to right.
type cell struct {
	left, right int
	spans       []span // in reading order
}

type span struct {
	text  string
	style flow.Style
}

// rowsOf splits a page's glyphs into those of its lines. It goes by their positions, since PDFium's breaks are wrong after
// a superscript and in turned text.
func rowsOf(glyphs []glyph) (rows [][]glyph) {
	for start, end := 0, 0; start < len(glyphs); start = end {
		largest := glyphs[start].font
		isBidirectional := false
		for end = start + 1; end < len(glyphs); end++ {
			last, g := &glyphs[end-1], &glyphs[end]
			isBidirectional = isBidirectional || isRightToLeftLetter(last.char) || isRightToLeftLetter(g.char)
			if g.font != last.font && !continuesRow(last, g, largest, isBidirectional) {
				break
			}
			if g.font.size > largest.size {
				largest = g.font
			}
		}
		if slices.ContainsFunc(glyphs[start:end], func(g glyph) bool { return !g.isSpace }) {
			rows = append(rows, glyphs[start:end:end])
		}
	}
	return rows
}

func continuesRow(last, g *glyph, largest *font, isBidirectional bool) bool {
	isLevel := func(f *font) bool { return 10*abs(g.font.baseline-f.baseline) < 6*max(g.font.size, f.size) }
	goesOn := g.left-last.right > -2*max(g.font.size, last.font.size)
	switch {
	case g.font.turn != last.font.turn:
		return false
	case isLevel(last.font):
		return goesOn || isBidirectional || !g.afterBreak && g.font.baseline == last.font.baseline
	case isLevel(largest):
		return goesOn || isBidirectional && largest.size < 2*g.font.size
	}
	return !g.afterBreak && isUnspaced(g.char) && g.left < last.right && last.left < g.right // vertical writing
}

func abs(n int) int { return max(n, -n) }

// isUnspaced reports whether a character is of a script that has no spaces between words.
func isUnspaced(r rune) bool {
	const firstThai = 0xe00
	isPunctuation := r >= 0x3000 && r <= 0x30ff || r >= 0xff00 && r <= 0xffef
	return r >= firstThai && (isPunctuation || unicode.In(r, unicode.Han, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

// fuelPerLine pays for arranging a line or an image, apart from its characters.
const fuelPerLine = 5000

// countLine refuses a file whose lines would fill the memory before its blocks are counted.
func (r *reader) countLine() {
	r.lines++
	if r.lines > ingest.MaxLines {
		flow.Refuse(ingest.TooLarge, "it has over "+strconv.Itoa(ingest.MaxLines)+" lines, cells and changes of font")
	}
}

// newLine converts a row that is in visual order.
func (r *reader) newLine(page int32, row []glyph, onRightToLeftPage bool) *line {
	r.Charge(fuelPerLine)
	f := medianFont(row)
	l := &line{page: page, size: f.size, baseline: f.baseline}
	l.bold = !slices.ContainsFunc(row, func(g glyph) bool { return !g.font.bold })
	l.rightToLeft = isRightToLeft(row) || onRightToLeftPage && hasRightToLeft(row)
	l.mirrored = l.rightToLeft || onRightToLeftPage
	markGaps(row)
	l.firstWord = widthOfFirstWord(row, l.rightToLeft)
	for start, end := 0, 0; start < len(row); start = end {
		c := cell{left: row[start].left, right: row[start].right}
		for end = start + 1; end < len(row) && row[end].left-c.right <= l.size; end++ {
			c.left, c.right = min(c.left, row[end].left), max(c.right, row[end].right)
		}
		c.spans = r.spansOf(inReadingOrder(row[start:end], l.rightToLeft || isRightToLeft(row[start:end])))
		l.cells = append(l.cells, c)
	}
	return l
}

// medianFont returns the font of the glyph whose size is the median.
func medianFont(glyphs []glyph) *font {
	fonts := make([]*font, len(glyphs))
	for i := range glyphs {
		fonts[i] = glyphs[i].font
	}
	slices.SortStableFunc(fonts, func(a, b *font) int { return cmp.Compare(a.size, b.size) })
	return fonts[len(fonts)/2]
}

// markGaps adds a space at each gap that is clearly wider than those between the row's letters. PDFium finds none within a
// string, although producers reach the next cell of a table by the spacing of characters.
func markGaps(row []glyph) {
	spacing, hasLetters := 0, false
	for i := 1; i < len(row); i++ {
		gap := max(row[i].left-row[i-1].right, 0)
		if !row[i].afterSpace && unicode.IsLetter(row[i].char) && (!hasLetters || gap < spacing) {
			spacing = gap
			hasLetters = true
		}
	}
	for i := 1; i < len(row); i++ {
		size := max(row[i].font.size, row[i-1].font.size)
		gap := row[i].left - row[i-1].right - min(spacing, size/2)
		isJustified := isUnspaced(row[i].char) || isUnspaced(row[i-1].char)
		if 4*gap > size && !isJustified || -gap > 2*size {
			row[i].afterSpace = true
		}
	}
}

func widthOfFirstWord(row []glyph, rightToLeft bool) int {
	first, last := 0, 0
	if rightToLeft {
		first, last = len(row)-1, len(row)-1
		for first > 0 && !row[first].afterSpace {
			first--
		}
	}
	for last+1 < len(row) && !row[last+1].afterSpace && !isUnspaced(row[last].char) {
		last++
	}
	return row[last].right - row[first].left
}

// spansOf joins the glyphs of a cell that have one style. A space between two styles has none.
func (r *reader) spansOf(glyphs []glyph) (spans []span) {
	var text []byte
	var style flow.Style
	end := func() {
		if len(text) > 0 {
			r.countLine()
			r.bytesOfText += len(text)
			flow.CheckText(r.bytesOfText)
			spans = append(spans, span{string(text), style})
			text = text[:0]
		}
	}
	body := bodyFont(glyphs)
	for i := range glyphs {
		g := &glyphs[i]
		next := flow.Style{Bold: g.font.bold, Italic: g.font.italic, Link: g.link, Script: scriptOf(g, body)}
		hasSpace := g.afterSpace && i > 0
		if next != style && hasSpace && style != (flow.Style{}) {
			end()
			style = flow.Style{}
		}
		if hasSpace {
			text = append(text, ' ')
		}
		if next != style {
			end()
			style = next
		}
		text = append(text, g.text...)
	}
	end()
	return spans
}

// bodyFont returns the font on whose baseline a cell's text stands: the largest, unless that is a drop cap's.
func bodyFont(glyphs []glyph) *font {
	limit := 2 * medianFont(glyphs).size
	var body *font
	for i := range glyphs {
		f := glyphs[i].font
		if f.size <= limit && (body == nil || f.size > body.size) {
			body = f
		}
	}
	return body
}

// scriptOf finds a superscript or a subscript: a smaller glyph off the baseline, or a digit that is far off it.
func scriptOf(g *glyph, body *font) flow.Script {
	rise := g.font.baseline - body.baseline
	isSmaller := 10*g.font.size <= 9*body.size
	isFarOff := 4*abs(rise) >= body.size && g.font.size <= body.size && unicode.IsDigit(g.char)
	switch {
	case rise > 0 && (isFarOff || isSmaller && 5*rise >= body.size):
		return flow.Superscript
	case rise < 0 && (isFarOff || isSmaller && -12*rise >= body.size):
		return flow.Subscript
	}
	return flow.Baseline
}

// start and end return a line's extent in its direction, so that start <= end.
func (l *line) start() int {
	if l.mirrored {
		return -l.cells[len(l.cells)-1].right
	}
	return l.cells[0].left
}

func (l *line) end() int {
	if l.mirrored {
		return -l.cells[0].left
	}
	return l.cells[len(l.cells)-1].right
}

// spans returns a line's text in reading order, with a space between its cells.
func (l *line) spans() (all []span) {
	for i := range l.cells {
		if i > 0 {
			all = append(all, span{text: " "})
		}
		if l.rightToLeft {
			i = len(l.cells) - 1 - i
		}
		all = append(all, l.cells[i].spans...)
	}
	return all
}

func (l *line) text() string {
	if len(l.cells) == 1 && len(l.cells[0].spans) == 1 {
		return l.cells[0].spans[0].text
	}
	return textOf(l.spans())
}
