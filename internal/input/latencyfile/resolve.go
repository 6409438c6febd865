package latencyfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// withinSite is the one-way latency inside a named site for which the file has no measurement, unless another site is
// nearer than that.
const withinSite = time.Millisecond

// resolve reads the numbers and completes the matrix.
func (m *measurements) resolve(o Options) (*File, error) {
	if len(m.names) < 2 && !m.graph {
		return nil, errors.New("the file has fewer than two sites")
	}
	f := &File{Times: m.times(o)}
	latencies, err := m.latencies(o, f)
	if err != nil {
		return nil, err
	}
	var oneWay [][]time.Duration
	if m.graph {
		oneWay, err = m.shortestPaths(latencies)
	} else {
		oneWay, err = m.matrix(latencies)
	}
	if err != nil {
		return nil, err
	}
	m.fillDiagonal(oneWay)
	f.Sites, f.Notes = m.sites(oneWay), m.notes
	for i, r := range m.rates {
		if r.up == "" && r.down == "" {
			continue
		}
		if f.Rates == nil {
			f.Rates = map[string]Rates{}
		}
		f.Rates[m.names[i]] = r
	}
	return f, nil
}

func (m *measurements) times(o Options) string {
	stated := statedTimes(m.headings)
	if o.Times != "" && stated != "" && o.Times != stated {
		m.notes = append(m.notes, fmt.Sprintf("its heading says %s, but it is read as %s because of network.times", stated, o.Times))
	}
	if m.graph {
		return cmp.Or(o.Times, OneWay)
	}
	return cmp.Or(o.Times, stated, RoundTrip)
}

// latencies returns the one-way latency of each cell, and sets f.Unit. It is 0 for a cell that is 0.
func (m *measurements) latencies(o Options, f *File) ([]time.Duration, error) {
	marks := findDecimalMarks(m.cells)
	values, units := make([]float64, len(m.cells)), make([]time.Duration, len(m.cells))
	var bare []float64 // the measurements between sites that have no unit
	firstBare, withUnit := -1, -1
	for i, c := range m.cells {
		digits, unit := splitUnit(c.text)
		v, err := marks.parse(digits)
		if err != nil {
			return nil, m.errorAt(c, "%v", err)
		}
		values[i], units[i] = v, unitLength(unit)
		switch {
		case v == 0 || c.from == c.to && !m.labelled:
			values[i] = 0
		case unit != "":
			withUnit = i
		default:
			if firstBare < 0 {
				firstBare = i
			}
			if c.from != c.to {
				bare = append(bare, v)
			}
		}
	}
	if firstBare >= 0 {
		stated := statedUnit(m.headings)
		switch f.Unit = cmp.Or(o.Unit, stated); {
		case f.Unit == "" && m.graph:
			f.Unit = "s"
			m.notes = append(m.notes, fmt.Sprintf("a latency without a unit, such as %s on line %d, is read in seconds, as Shadow does; "+
				"add its unit, or set unit: under network", quote(m.cells[firstBare].text), m.cells[firstBare].line))
		case f.Unit == "" && withUnit >= 0:
			return nil, m.errorAt(m.cells[firstBare], "%s has no unit, but others such as %s do; add one, or set network.unit",
				quote(m.cells[firstBare].text), quote(m.cells[withUnit].text))
		case f.Unit == "" && len(bare) > 0:
			f.Unit = m.guessUnit(bare, o, f.Times)
		case stated != "" && stated != f.Unit:
			m.notes = append(m.notes, fmt.Sprintf("its heading says %s, but it is read in %s because of network.unit", stated, f.Unit))
		}
	}
	out := make([]time.Duration, len(m.cells))
	for i, v := range values {
		oneWay := float64(v * float64(cmp.Or(units[i], unitLength(f.Unit))))
		if f.Times == RoundTrip {
			oneWay /= 2
		}
		if !(oneWay <= float64(maxLatency)) {
			return nil, m.errorAt(m.cells[i], "%s is over %v one way, the limit; check the unit", quote(m.cells[i].text), maxLatency)
		}
		if v > 0 {
			out[i] = max(minLatency, time.Duration(oneWay))
		}
	}
	return out, nil
}

// guessUnit chooses the unit in which the median is a likely time for a network, and notes that it did.
func (m *measurements) guessUnit(values []float64, o Options, times string) string {
	slices.Sort(values)
	median, unit := values[len(values)/2], "ms"
	switch {
	case median < 1, o.FirstGuess && median < 10:
		unit = "s"
	case median >= 10_000 && !o.FirstGuess:
		unit = "us"
	}
	m.notes = append(m.notes, fmt.Sprintf("it states no unit, so %s is assumed, which makes the median %s time %.4g %[1]s; "+
		"set unit: to s, ms or us under network, and times: to round-trip or one-way", unit, times, median))
	return unit
}

func newMatrix(k int) [][]time.Duration {
	rows := make([][]time.Duration, k)
	for i := range rows {
		rows[i] = make([]time.Duration, k)
	}
	return rows
}

// arrange returns the latency of each direction, or 0 if it has none. Of several samples it takes the median.
func (m *measurements) arrange(latencies []time.Duration) ([][]time.Duration, error) {
	rows := newMatrix(len(m.names))
	repeated := map[[2]int32][]time.Duration{}
	var example *cell // the first that differs from an earlier sample
	for i, c := range m.cells {
		first, d := rows[c.from][c.to], latencies[i]
		switch {
		case d == 0:
		case first == 0:
			rows[c.from][c.to] = d
		case m.samples:
			direction := [2]int32{c.from, c.to}
			repeated[direction] = append(repeated[direction], d)
			if example == nil && d != first {
				example = &m.cells[i]
			}
		case d != first:
			earlier := m.cells[slices.IndexFunc(m.cells, func(o cell) bool { return o.from == c.from && o.to == c.to })]
			return nil, m.errorAt(c, "%s contradicts %s on line %d; keep one measurement for each direction, or list the samples as from,to,latency",
				quote(c.text), quote(earlier.text), earlier.line)
		}
	}
	for direction, later := range repeated {
		at := &rows[direction[0]][direction[1]]
		samples := append(later, *at)
		slices.Sort(samples)
		*at = (samples[(len(samples)-1)/2] + samples[len(samples)/2]) / 2
	}
	if example != nil {
		m.notes = append(m.notes, fmt.Sprintf("it has several samples for %d of its directions, such as from %s to %s; each gets the median of its samples",
			len(repeated), quote(m.names[example.from]), quote(m.names[example.to])))
	}
	return rows, nil
}

// matrix completes the cells' latencies. A missing one is taken from the opposite direction, or else is the median.
func (m *measurements) matrix(latencies []time.Duration) ([][]time.Duration, error) {
	rows, err := m.arrange(latencies)
	if err != nil {
		return nil, err
	}
	var measured []time.Duration
	for i, row := range rows {
		for j, d := range row {
			if i != j && d != 0 {
				measured = append(measured, d)
			}
		}
	}
	if len(measured) == 0 {
		return nil, errors.New("the file has no measurement between two different sites")
	}
	slices.Sort(measured)
	median, unmeasured, example := measured[len(measured)/2], 0, ""
	for i := range rows {
		for j := range i {
			if rows[i][j] == 0 && rows[j][i] == 0 {
				if unmeasured++; example == "" {
					example = quote(m.names[j]) + " and " + quote(m.names[i])
				}
			}
			rows[i][j], rows[j][i] = cmp.Or(rows[i][j], rows[j][i], median), cmp.Or(rows[j][i], rows[i][j], median)
		}
	}
	if unmeasured > 0 && m.labelled {
		m.notes = append(m.notes, fmt.Sprintf("it has no measurement for %d of its pairs of sites, such as %s; they get the median, %v one way", unmeasured, example, median))
	}
	return rows, nil
}

// fillDiagonal sets the latencies within sites that the file does not give. A site without a name is a measured machine,
// and hosts that share it are as near as its nearest peer.
func (m *measurements) fillDiagonal(rows [][]time.Duration) {
	for i, row := range rows {
		if row[i] != 0 {
			continue
		}
		if row[i] = maxLatency; m.labelled {
			row[i] = withinSite
		}
		row[i] = slices.Min(row)
	}
}

// sites sorts named sites, so that a run does not depend on the order or the format of its file.
func (m *measurements) sites(rows [][]time.Duration) *netsim.Sites {
	if !m.labelled {
		return &netsim.Sites{Names: m.names, OneWay: rows}
	}
	order := make([]int, len(m.names))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(m.names[a], m.names[b]) })
	s := &netsim.Sites{OneWay: newMatrix(len(order))}
	for i, from := range order {
		s.Names = append(s.Names, m.names[from])
		for j, to := range order {
			s.OneWay[i][j] = rows[from][to]
		}
	}
	return s
}
