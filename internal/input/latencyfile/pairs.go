package latencyfile

import (
	"fmt"
	"slices"
	"strings"
)

// maxTitleRows is the number of rows among which the header of a list is looked for.
const maxTitleRows = 100

// readPairs reads rows of the form from, to, latency. It returns nil if the table is not of that form.
func readPairs(rows []row) (*measurements, error) {
	m := &measurements{labelled: true, samples: true}
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		from, to := slices.IndexFunc(r.cells, fromColumn.MatchString), slices.IndexFunc(r.cells, toColumn.MatchString)
		fits := func(next row) bool { return looksLikePair(next, r, from, to) }
		isSentence := to == from+2 && i+1 < len(rows) && isHeaderAt(rows, i+1) // "from here to there", split at its spaces
		if from >= 0 && to >= 0 && !isSentence && slices.ContainsFunc(rows[i+1:], fits) {
			value, err := m.findLatencyColumn(r, from, to)
			if err != nil {
				return nil, err
			}
			m.headings = append(m.headings, r.cells[value])
			return m, m.addPairs(rows[i+1:], r, from, to, value)
		}
		if isBarePair(r) && mostAre(rows[i:], isBarePair) {
			for i > 0 && len(rows[i-1].cells) >= 2 && namesSiteOf(rows[i-1], rows[i:]) { // no header, but a pair without a number
				i--
			}
			return m, m.addPairs(rows[i:], row{cells: make([]string, 3)}, 0, 1, 2)
		}
		m.headings = append(m.headings, r.text())
	}
	return nil, nil
}

// looksLikePair reports whether a row fits a header with these columns.
func looksLikePair(r, header row, from, to int) bool {
	return r.at(from) != "" && r.at(to) != "" && len(r.cells) <= len(header.cells) && slices.ContainsFunc(r.cells, isNumber)
}

// isHeaderAt reports whether a row has several cells, and neither a number nor the mark of a missing one.
func isHeaderAt(rows []row, i int) bool {
	r := rows[i]
	return len(r.cells) > 2 && !r.isComment() && !slices.ContainsFunc(r.cells, isNumber) && !isMissing(r.cells[len(r.cells)-1])
}

func isBarePair(r row) bool {
	isName := func(c string) bool { return !isNumber(c) && (c == "NA" || !isMissing(c)) }
	return len(r.cells) == 3 && isName(r.cells[0]) && isName(r.cells[1]) && isNumber(r.cells[2])
}

// namesSiteOf reports whether a row begins with a site that one of the pairs has.
func namesSiteOf(r row, pairs []row) bool {
	return slices.ContainsFunc(pairs, func(p row) bool {
		return slices.Contains(r.cells[:2], p.at(0)) || slices.Contains(r.cells[:2], p.at(1))
	})
}

func mostAre(rows []row, match func(row) bool) bool {
	n := 0
	for _, r := range rows {
		if match(r) {
			n++
		}
	}
	return 2*n > len(rows)
}

func (m *measurements) addPairs(rows []row, header row, from, to, value int) error {
	for i, r := range rows {
		isFootnote := i == len(rows)-1 && len(r.cells) == 1
		isFiller := strings.Trim(r.at(from)+r.at(to), "-–—") == "" && isMissing(r.at(value))
		switch {
		case r.isComment() || isFootnote || isFiller || slices.Equal(r.cells, header.cells):
			continue
		case len(r.cells) > len(header.cells):
			return fmt.Errorf("line %d: %d cells, but there are %d columns; put quotes around a name or a number that contains the separator",
				r.line, len(r.cells), len(header.cells))
		}
		if err := m.addPair(r.at(from), r.at(to), r.line, r.at(value)); err != nil {
			return err
		}
	}
	return nil
}
