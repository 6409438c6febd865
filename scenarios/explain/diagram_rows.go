package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// laneRow is one row of the diagram: a line of the story, the start or end of a fault, or an end of an arrow at whose
// time its host has no line.
type laneRow struct {
	at    time.Duration
	host  sim.HostID
	label string

	line  *Line
	n     int // number of the line in the story, from 1
	fault *faultWindow
	end   bool // of the fault

	text []string // the label, wrapped
	y    int      // of its first line of text
}

// addRows creates the rows, sorts them by time and places them.
func (d *diagram) addRows() {
	for i := range d.faults { // first, so that a fault stands above what it does at once
		f := &d.faults[i]
		d.rows = append(d.rows, laneRow{at: f.begin, label: f.kind + " begins: " + f.text, fault: f})
	}
	var last time.Duration
	for i := range d.Story {
		l := &d.Story[i]
		row := laneRow{at: l.At, host: l.Host, label: l.Text, line: l, n: i + 1}
		if !l.End {
			row.label = fmt.Sprintf("%s %s %s %s", d.hosts.name(l.Host), l.Text, l.byzantineMark(), l.changedMark())
		}
		d.rows = append(d.rows, row)
		last = max(last, l.At)
	}
	for _, l := range d.linesWithArrows() {
		d.addArrowEnd(l.Arrow.From, l.Arrow.Sent, "sends", l)
		d.addArrowEnd(l.Host, l.Arrow.Received, "receives", l)
	}
	for i := range d.faults {
		f := &d.faults[i]
		if f.end <= last {
			d.rows = append(d.rows, laneRow{at: f.end, label: f.kind + " ends", fault: f, end: true})
		}
	}
	slices.SortStableFunc(d.rows, func(a, b laneRow) int { return cmp.Compare(a.at, b.at) })

	const characterWidth = 7
	d.height = headHeight + 28
	for i := range d.rows {
		row := &d.rows[i]
		row.text = results.Wrap("", "", row.label, (diagramWidth-d.textX-8)/characterWidth)
		row.y = d.height
		d.height += lineHeight*len(row.text) + 15
	}
}

// linesWithArrows returns the lines whose arrows are between two lanes. Of those that share a packet, it returns the first.
func (d *diagram) linesWithArrows() (lines []*Line) {
	for i := range d.Story {
		l := &d.Story[i]
		if l.Arrow == nil || !slices.Contains(d.lanes, l.Arrow.From) || !slices.Contains(d.lanes, l.Host) {
			continue
		}
		if !slices.ContainsFunc(lines, func(drawn *Line) bool { return drawn.Host == l.Host && *drawn.Arrow == *l.Arrow }) {
			lines = append(lines, l)
		}
	}
	return lines
}

// addArrowEnd adds a row for the sending or the arrival of a line's packet, unless the host has one at that time.
func (d *diagram) addArrowEnd(h sim.HostID, at time.Duration, verb string, of *Line) {
	if d.rowAt(h, at) != nil {
		return
	}
	n := d.rows[slices.IndexFunc(d.rows, func(row laneRow) bool { return row.line == of })].n
	d.rows = append(d.rows, laneRow{at: at, host: h, label: fmt.Sprintf("%s %s the packet that leads to line %d", d.hosts.name(h), verb, n)})
}

// rowAt returns a host's first row at a time, or nil.
func (d *diagram) rowAt(h sim.HostID, at time.Duration) *laneRow {
	i := slices.IndexFunc(d.rows, func(row laneRow) bool { return row.host == h && row.at == at })
	if i < 0 {
		return nil
	}
	return &d.rows[i]
}
