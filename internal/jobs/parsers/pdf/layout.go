package pdf

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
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

// marker returns what a line begins with if it is like an item of a list, and the length of that in bytes, or 0.
func (l *line) marker() (m flow.Marker, size int) {
	const bullets = "•◦▪‣●○■\uf0b7\uf0a7" // the last two are Word's
	word, _, hasMore := strings.Cut(l.text(), " ")
	digits := strings.TrimRight(word, ".)")
	switch {
	case !hasMore || word == "":
	case len(digits) == len(word)-1 && len(digits) <= 3:
		n, err := strconv.ParseUint(digits, 10, 16)
		if err == nil && n > 0 && digits[0] != '0' {
			return flow.Marker{Ordered: true, Number: int(n)}, len(word)
		}
	case utf8.RuneCountInString(word) == 1 && strings.Contains(bullets, word):
		return flow.Marker{}, len(word)
	}
	return flow.Marker{}, 0
}

// layout is what is known of the whole document.
type layout struct {
	outline      map[bookmark]int
	bodySize     int
	headingSizes []int       // from the largest on
	pitch        map[int]int // by size: the usual distance between two baselines
	words        func() vocabulary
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
		sizes[l.size] += utf8.RuneCountInString(l.text())
		if distances[l.size] == nil {
			distances[l.size] = map[int]int{}
		}
		if i > 0 && lines[i-1].size == l.size && lines[i-1].baseline > l.baseline {
			distances[l.size][lines[i-1].baseline-l.baseline]++
		}
	}
	y := &layout{outline: outline, bodySize: commonest(sizes), pitch: map[int]int{}}
	y.words = sync.OnceValue(func() vocabulary { return vocabularyOf(lines) })
	for _, size := range slices.Backward(slices.Sorted(maps.Keys(sizes))) {
		if 100*size >= 115*y.bodySize && len(y.headingSizes) < 6 {
			y.headingSizes = append(y.headingSizes, size)
		}
		usual := commonest(distances[size])
		y.pitch[size] = min(max(usual, size), 2*size)
		if distances[size][usual] < 2 { // it may be the distance between two paragraphs
			y.pitch[size] = min(y.pitch[size], 3*size/2)
		}
	}
	return y
}

// level returns the level of a heading, or 0. It is that of a bookmark to a line that stands out, or else the rank of a
// size that is well above the body's.
func (y *layout) level(l *line) int {
	if !l.bold && l.size <= y.bodySize {
		return 0
	}
	key := bookmarkOf(l.page, l.text())
	if key.letters == "" {
		return 0
	}
	if y.outline[key] > 0 {
		return y.outline[key]
	}
	return slices.Index(y.headingSizes, l.size) + 1
}

// continues reports whether a line belongs to the paragraph of the one before, whose lines reach to end.
func (y *layout) continues(before, l *line, end int) bool {
	if l.image != "" || l.size != before.size || l.mirrored != before.mirrored || y.level(l) != y.level(before) {
		return false
	}
	_, markerSize := l.marker()
	_, hyphenated := cutHyphen(before.text())
	first, last := firstRune(l.text()), lastRune(before.text())
	switch down := before.baseline - l.baseline; {
	case l.page != before.page || down < -l.size: // a new page or column, perhaps in the middle of a sentence
		return unicode.IsLetter(first) && !unicode.IsUpper(first) && (hyphenated || unicode.IsLetter(last) && unicode.IsLower(first))
	case 4*down > 5*y.pitch[l.size]:
		return hyphenated && unicode.IsLower(first) && down < 3*l.size
	case hyphenated && len(before.cells) == 1:
		return true
	case markerSize > 0:
		return false
	case y.level(l) > 0:
		return true
	default: // the line before was full if the next word did not fit
		return before.end()+l.firstWord+l.size > max(end, l.end())
	}
}

// paragraph returns the lines that form a paragraph with the first. An indented line begins another, except after the first
// line, which may hang. So does a table.
func (y *layout) paragraph(lines []*line) []*line {
	n, end := 1, lines[0].end()
	for ; n < len(lines) && y.continues(lines[n-1], lines[n], end); n++ {
		indent := lines[n].start() - lines[n-1].start()
		if n > 1 && 2*indent > lines[n].size && indent < 5*lines[n].size || len(y.tableAt(lines[n:]).rows) > 0 {
			break
		}
		end = max(end, lines[n].end())
		if lines[n].baseline > lines[n-1].baseline {
			end = lines[n].end()
		}
	}
	return lines[:n]
}

// tableAt is the function tableAt, unless the first line is an item or a heading.
func (y *layout) tableAt(lines []*line) table {
	if !mayBeginRow(lines) {
		return table{}
	}
	_, markerSize := lines[0].marker()
	if markerSize > 0 || y.level(lines[0]) > 0 {
		return table{}
	}
	return tableAt(lines)
}

// arrange adds the lines of all pages to the body, as headings, paragraphs, lists, tables and images.
func arrange(body *flow.Flow, lines []*line, outline map[bookmark]int) {
	y := newLayout(lines, outline)
	var items []*flow.Item
	endList := func() {
		body.List(items)
		items = nil
	}
	for len(lines) > 0 {
		if lines[0].image != "" {
			endList()
			body.Image(lines[0].image, "")
			lines = lines[1:]
			continue
		}
		t := y.tableAt(lines)
		if len(t.rows) > 0 {
			endList()
			t.add(body, y)
			lines = lines[t.lines:]
			continue
		}
		marker, markerSize := lines[0].marker()
		paragraph, level := y.paragraph(lines), y.level(lines[0])
		lines = lines[len(paragraph):]
		if markerSize == 0 || level > 0 {
			endList()
			body.Heading = level
			y.addLines(body, paragraph, 0)
			body.Heading = 0
			continue
		}
		items = append(items, body.NewItem(marker))
		y.addLines(items[len(items)-1].Flow, paragraph, markerSize)
	}
	endList()
}

// addLines adds a paragraph without its first bytes.
func (y *layout) addLines(f *flow.Flow, lines []*line, skip int) {
	for i, l := range lines {
		spans := l.spans()
		for j := 0; skip > 0; j++ {
			n := min(skip, len(spans[j].text))
			spans[j].text = spans[j].text[n:]
			skip -= n
		}
		if len(l.cells) > 2 {
			f.Note("text in columns that form no table was joined with spaces")
		}
		if i+1 < len(lines) {
			spans = y.endLine(f, spans, l.text(), lines[i+1].text())
		}
		addSpans(f, spans)
	}
	f.End()
}

// endLine returns the spans of a line as they precede the next: with a space, with their hyphen, or without either.
func (y *layout) endLine(f *flow.Flow, spans []span, text, next string) []span {
	rest, hyphenated := cutHyphen(text)
	last := &spans[len(spans)-1]
	switch {
	case hyphenated && (strings.HasSuffix(text, softHyphen) || y.words().dividesWord(rest, next)):
		f.Note("words that hyphens divide at the ends of lines were joined")
		last.text = strings.TrimSuffix(last.text, text[len(rest):])
	case !hyphenated && !(isUnspaced(lastRune(text)) && isUnspaced(firstRune(next))):
		last.text += " "
	}
	return spans
}

func addSpans(f *flow.Flow, spans []span) {
	for _, s := range spans {
		s.style.Bold = s.style.Bold && f.Heading == 0
		f.Words(s.text, s.style)
	}
}
