package latencyfile

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

// layout is a matrix divided into its parts.
type layout struct {
	titles   []string
	header   row      // line 0 if there is none
	columns  []string // the sites that the header names
	body     []row
	labelled bool // the first cell of each row of the body names its site
}

// readMatrix reads a square matrix, with or without titles, a header row and a label column.
func readMatrix(rows []row) (*measurements, error) {
	l, err := findLayout(rows)
	if err != nil {
		return nil, err
	}
	m := &measurements{headings: l.titles, labelled: l.labelled || l.columns != nil}
	names := l.columns
	for i, r := range l.body {
		if l.columns == nil && l.labelled {
			names = append(names, r.at(0))
		} else if l.columns == nil {
			names = append(names, "site"+strconv.Itoa(i+1))
		}
	}
	for i, name := range names {
		line := l.header.line
		if l.columns == nil {
			line = l.body[i].line
		}
		if k, err := m.site(name, line); err != nil {
			return nil, err
		} else if k != i {
			return nil, fmt.Errorf("line %d: the site %s is named twice; a matrix names each once, and a list of pairs needs from, to and a latency on each line", line, quote(name))
		}
	}
	if err := l.checkWidths(len(names)); err != nil {
		return nil, err
	}
	for i, r := range l.body {
		from := i
		if l.labelled && l.columns != nil {
			var known bool
			if from, known = m.index[siteKey(r.at(0))]; !known {
				return nil, fmt.Errorf("line %d: the row %s has no column in the header on line %d%s; rows and columns must name the same sites",
					r.line, quote(r.at(0)), l.header.line, suggest.Hint(r.at(0), names))
			}
		}
		for to, text := range l.values(r) {
			m.add(from, to, r.line, text)
		}
	}
	return m, nil
}

// values returns the cells of a row of the body without its label.
func (l *layout) values(r row) []string {
	if l.labelled {
		return r.cells[1:]
	}
	return r.cells
}

// isData reports whether a row consists mostly of numbers, apart from its first cell.
func isData(r row) bool {
	numbers, others := 0, 0
	for i, c := range r.cells {
		if isNumber(c) {
			numbers++
		} else if i > 0 && !isMissing(c) {
			others++
		}
	}
	return numbers > 0 && numbers >= others && !r.isComment()
}

// hasNoValue reports whether a row has only marks of missing measurements after its first cell.
func hasNoValue(r row) bool {
	return r.width > 1 && !r.isComment() && !slices.ContainsFunc(r.cells[1:], func(c string) bool { return !isMissing(c) })
}

func findLayout(rows []row) (*layout, error) {
	first := slices.IndexFunc(rows, isData)
	if first < 0 {
		return nil, errors.New("no line has numbers separated by tabs, commas, semicolons or spaces")
	}
	if next := slices.IndexFunc(rows[first+1:], isData); next > 0 && isHeaderAt(rows, first+next) { // a title such as "Year,2024"
		first += 1 + next
	}
	last := len(rows) - 1
	for !isData(rows[last]) && !(len(rows[last].cells) > 1 && hasNoValue(rows[last])) && rows[last].width != rows[first].width {
		last-- // a footnote
	}
	l := &layout{body: slices.DeleteFunc(slices.Clone(rows[first:last+1]), row.isComment)}
	above := rows[:first]
	if isNumberedHeader(l.body) {
		above, l.body, l.labelled = rows[:first+1], l.body[1:], true
	} else {
		l.labelled = mostAre(l.body, func(r row) bool { return !isNumber(r.at(0)) && (r.at(0) == "NA" || !isMissing(r.at(0))) })
	}
	if n := len(above) - 1; n >= 0 && l.isEmptyFirstRow(above) {
		above, l.body = above[:n], slices.Insert(l.body, 0, above[n])
	}
	if n := len(above) - 1; n >= 0 && l.takeHeader(above[n]) {
		above = above[:n]
	}
	for i, r := range above {
		l.titles = slices.Insert(l.titles, i, r.text())
	}
	if l.columns != nil && l.labelled { // rows of filler, and footnotes that a spreadsheet has padded
		l.body = slices.DeleteFunc(l.body, func(r row) bool {
			return r.at(0) == "" && hasNoValue(r) || len(r.cells) == 1 && !slices.Contains(l.columns, r.at(0))
		})
	}
	return l, nil
}

// isEmptyFirstRow reports whether the last of the rows above the body belongs to it, as the first row of a triangle may.
func (l *layout) isEmptyFirstRow(above []row) bool {
	n := len(above) - 1
	if len(above[n].cells) > 1 {
		return hasNoValue(above[n])
	}
	return l.labelled && n > 0 && len(above[n-1].cells) > 1 && slices.Contains(above[n-1].cells, above[n].at(0))
}

// isNumberedHeader reports whether the first row and the first column number the sites, as data frames do. Numbers from 1
// could also be latencies beside an empty diagonal.
func isNumberedHeader(rows []row) bool {
	header := rows[0]
	start, err := strconv.Atoi(header.at(1))
	if err != nil || start < 0 || start > 1 || isNumber(header.at(0)) || len(header.cells) != len(rows) || len(rows) < 3 {
		return false
	}
	for i, r := range rows[1:] {
		if n := strconv.Itoa(start + i); r.at(0) != n || header.at(i+1) != n {
			return false
		}
	}
	return start == 0 || !isMissing(header.at(0)) || !isMissing(rows[1].at(1))
}

var unitSuffix = regexp.MustCompile(`\s*[(\[](\p{L}+)[)\]]$`)

// takeHeader takes the row above the body as the names of the columns, unless it is a title.
func (l *layout) takeHeader(r row) bool {
	names := slices.Clone(r.cells)
	if names[0] = strings.TrimSpace(strings.TrimPrefix(names[0], "#")); !l.labelled && names[0] == "" {
		names = names[1:]
	}
	var headings []string
	for i, name := range names {
		if m := unitSuffix.FindStringSubmatch(name); m != nil && statedUnit(m[:1]) != "" {
			names[i], headings = strings.TrimSuffix(name, m[0]), append(headings, m[0])
		}
	}
	if l.labelled {
		labels := map[string]bool{}
		for _, r := range l.body {
			labels[siteKey(r.at(0))] = true
		}
		isLabel := func(name string) bool { return labels[siteKey(name)] }
		if !isLabel(names[0]) { // the corner
			names, headings = names[1:], append(headings, r.cells[0])
		}
		known := 0
		for _, name := range names {
			if isLabel(name) {
				known++
			}
		}
		if 2*known < len(names) || known == 0 {
			if len(names) != len(l.body) || known == 0 && l.hasEmptyDiagonal() {
				return false // a title, or other names for the rows' sites
			}
		}
	} else if len(names) != len(l.body) && len(names) != len(l.body[0].cells) || r.isComment() && len(names) != len(l.body) {
		return false
	}
	l.header, l.columns, l.titles = r, names, headings
	return true
}

func (l *layout) hasEmptyDiagonal() bool {
	for i, r := range l.body {
		if digits, _ := splitUnit(row{cells: l.values(r)}.at(i)); !isGap(digits) && strings.Trim(digits, "0.,") != "" {
			return false
		}
	}
	return true
}

// checkWidths checks that each row has a cell for each of k sites. Cells may be left out only where that cannot shift the
// others: above the diagonal in every row, or on an empty diagonal in the last row.
func (l *layout) checkWidths(k int) error {
	label := 0
	if l.labelled {
		label = 1
	}
	if byName := l.labelled && l.columns != nil; !byName && len(l.body) != k {
		return fmt.Errorf("line %d: the header names %d sites, but %d rows follow", l.header.line, k, len(l.body))
	}
	triangle := true
	for i, r := range l.body {
		triangle = triangle && len(l.values(r)) <= i+1 && r.width-label >= i
	}
	if triangle && k > 1 && l.body[0].width-label < k && l.columns == nil && !l.hasEmptyDiagonal() {
		return fmt.Errorf("line %d: this triangle may or may not include the diagonal; add a header row, or a diagonal of zeros", l.body[0].line)
	}
	for i, r := range l.body {
		n := len(l.values(r))
		emptyCorner := i == k-1 && n == k-1 && isMissing(l.body[0].at(label))
		if n <= k && (r.width-label >= k || triangle || emptyCorner) {
			continue
		}
		if l.columns != nil {
			return fmt.Errorf("line %d: %d values, but the header on line %d names %d sites%s", r.line, n, l.header.line, k, widthHint(n, k))
		}
		return fmt.Errorf("line %d: %d values, but the matrix has %d rows and must be square%s", r.line, n, k, widthHint(n, k))
	}
	return nil
}

func widthHint(values, sites int) string {
	switch {
	case values > sites:
		return "; if commas separate both cells and decimals, use decimal points or semicolons"
	case values == 3:
		return "; if each line is a pair of sites and its latency, add the header from,to,latency"
	}
	return "; mark a missing measurement with -"
}
