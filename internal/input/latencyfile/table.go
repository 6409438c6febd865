package latencyfile

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// row is a line of a table that is not blank.
type row struct {
	line  int
	cells []string // without the empty ones at the end
	width int      // with them
}

func newRow(line int, cells []string) row {
	r := row{line, cells, len(cells)}
	for i := range cells {
		cells[i] = clean(cells[i])
	}
	for len(r.cells) > 0 && r.cells[len(r.cells)-1] == "" {
		r.cells = r.cells[:len(r.cells)-1]
	}
	return r
}

// clean removes what is invisible around a cell, and gives spaces, accents and full-width characters one spelling.
func clean(text string) string {
	text = strings.TrimFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.In(r, unicode.Cf, unicode.Cc) })
	if !strings.ContainsFunc(text, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return text
	}
	return norm.NFC.String(width.Fold.String(strings.Join(strings.Fields(text), " ")))
}

// at returns a cell, or "" if the row is shorter.
func (r row) at(i int) string {
	if i < len(r.cells) {
		return r.cells[i]
	}
	return ""
}

func (r row) text() string { return strings.TrimSpace(strings.Join(r.cells, " ")) }

func (r row) isComment() bool {
	return strings.HasPrefix(r.at(0), "//") || strings.HasPrefix(r.at(0), "#") && !isMissing(r.at(0))
}

// readTable reads a matrix, or a list of pairs, with any of the usual separators.
func readTable(b []byte) (*measurements, error) {
	rows, err := splitRows(b, findSeparator(b))
	if err != nil {
		return nil, err
	}
	return fromRows(rows)
}

func fromRows(rows []row) (*measurements, error) {
	if len(rows) == 0 {
		return nil, errors.New("the file is empty")
	}
	var units []string
	if i := slices.IndexFunc(rows, isUnitRow); i > 0 {
		units = rows[i].cells
		rows = slices.Delete(rows, i, i+1)
	}
	m, err := readPairs(rows)
	if m == nil && err == nil {
		m, err = readMatrix(rows)
	}
	if err != nil {
		return nil, err
	}
	m.headings = append(m.headings, units...)
	return m, nil
}

// isUnitRow reports whether a row holds only the unit of the columns above it.
func isUnitRow(r row) bool {
	return len(r.cells) > 1 && r.cells[0] == "" && !slices.ContainsFunc(r.cells, func(c string) bool {
		return c != "" && (c != r.cells[len(r.cells)-1] || statedUnit([]string{c}) == "" || isNumber(c))
	})
}

// separatorSample is the number of lines that decide the separator.
const separatorSample = 50

var decimalCommaWord = regexp.MustCompile(`^"?[\d.]+,\d+\p{L}*"?$`)

// findSeparator returns the separator that most of the first lines with a digit have. Commas do not count in a line
// where all are within numbers that stand between spaces.
func findSeparator(b []byte) rune {
	const candidates = "\t;|,"
	var votes [len(candidates)]int
	lines := 0
	for line := range bytes.Lines(b) {
		if line = line[:min(len(line), 1024)]; !bytes.ContainsAny(line, "0123456789") || line[0] == '#' {
			continue
		}
		words := bytes.Fields(line)
		separatesWords := len(words) < 2 || slices.ContainsFunc(words[:len(words)-1], func(w []byte) bool {
			return bytes.ContainsRune(w, ',') && !decimalCommaWord.Match(w)
		}) || bytes.Count(words[len(words)-1], []byte(",")) > 1 || hasLabelBeforeComma(words[len(words)-1])
		for i, c := range candidates {
			if bytes.ContainsRune(line, c) && (c != ',' || separatesWords) {
				votes[i]++
			}
		}
		if lines++; lines == separatorSample {
			break
		}
	}
	for i, c := range candidates {
		if votes[i] > 0 && 2*votes[i] >= lines {
			return c
		}
	}
	return ' '
}

func hasLabelBeforeComma(word []byte) bool {
	before, _, found := bytes.Cut(word, []byte(","))
	return found && bytes.ContainsFunc(before, unicode.IsLetter)
}

// splitRows splits a table into cells. A space as the separator stands for any run of spaces.
func splitRows(b []byte, separator rune) ([]row, error) {
	if separator == ' ' {
		b = bytes.ReplaceAll(b, []byte("\t"), []byte(" "))
	} else if bytes.Count(b, []byte{byte(separator)}) > maxCells {
		return nil, errTooManyCells
	}
	r := csv.NewReader(bytes.NewReader(b))
	r.Comma, r.FieldsPerRecord, r.LazyQuotes, r.TrimLeadingSpace = separator, -1, true, separator != '\t'
	var rows []row
	for total := 0; ; {
		cells, err := r.Read()
		if err == io.EOF {
			return withoutEmptyColumns(rows), nil
		} else if err != nil {
			return nil, err
		}
		if total += len(cells); total > maxCells {
			return nil, errTooManyCells
		}
		if separator == ' ' {
			cells = joinUnits(cells)
		}
		line, _ := r.FieldPos(0)
		if row := newRow(line, cells); len(row.cells) > 0 && !isRule(row) {
			rows = append(rows, row)
		}
	}
}

var errTooManyCells = fmt.Errorf("more values than a matrix of %d sites has, the limit", maxSites)

// isRule reports whether a row only underlines the header, as in Markdown.
func isRule(r row) bool {
	return !slices.ContainsFunc(r.cells, func(c string) bool { return c != "" && (len(c) < 3 || strings.Trim(c, "-=:+") != "") })
}

// joinUnits reunites numbers with the units that a space separated from them, and drops the cell after a trailing space.
func joinUnits(words []string) (cells []string) {
	for i, w := range words {
		if n := len(cells) - 1; n >= 0 && UnitName(w) != "" && isNumber(cells[n]) {
			cells[n] += " " + w
		} else if w != "" || i < len(words)-1 {
			cells = append(cells, w)
		}
	}
	return cells
}

// withoutEmptyColumns drops the columns that are empty throughout, if the table has a header. Without one, such a column
// may be part of a triangle.
func withoutEmptyColumns(rows []row) []row {
	var used []bool
	hasHeader := false
	for i, r := range rows {
		hasHeader = hasHeader || isHeaderAt(rows, i)
		for k, c := range r.cells {
			if k == len(used) {
				used = append(used, false)
			}
			used[k] = used[k] || c != ""
		}
	}
	for i := 0; hasHeader && i < len(rows); i++ {
		r := &rows[i]
		kept := r.cells[:0]
		for k := range min(r.width, len(used)) {
			if !used[k] {
				r.width--
			} else if k < len(r.cells) {
				kept = append(kept, r.cells[k])
			}
		}
		r.cells = kept
	}
	return rows
}
