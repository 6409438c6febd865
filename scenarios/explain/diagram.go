package explain

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Dimensions of the diagram, in SVG units.
const (
	diagramWidth = 1120
	firstLane    = 150
	laneWidth    = 84
	maxLanes     = 6
	lineHeight   = 17
	headHeight   = 48
	lineRadius   = 9 // of the mark for a line of the story
	packetRadius = 3 // of the mark for an end of an arrow that has no line
)

// The colours of the diagram.
var (
	wayColour       = charts.Hue(0).Var()
	byzantineColour = charts.Hue(3).Var()
	wrongColour     = charts.Bad.Var()
)

// diagram is a story with its layout.
type diagram struct {
	*Report
	svg    strings.Builder
	lanes  []sim.HostID
	rows   []laneRow
	textX  int
	height int
}

// Lanes draws the story as an SVG sequence diagram: a lane per host, time downwards, an arrow from each packet's sending to
// its arrival, fault windows shaded, and the first wrong step and the violation marked. Each event has its own row, with its
// text in a column beside the lanes, so labels never overlap. The colours are the variables of the pages' style sheet.
func (r *Report) Lanes() string {
	d := &diagram{Report: r, lanes: r.lanes()}
	d.textX = firstLane + laneWidth*max(0, len(d.lanes)-1) + 64
	d.addRows()
	d.printf(`<svg viewBox="0 0 %d %d" role="img" xmlns="http://www.w3.org/2000/svg" font-size="13"><title>Events by host</title><desc>%s</desc>`,
		diagramWidth, d.height, html.EscapeString(results.Attribute(r.Verdict.Checker, r.Verdict.Why)))
	const head = `<marker id="%s" viewBox="0 0 10 10" refX="%d" refY="5" markerUnits="userSpaceOnUse" markerWidth="10" markerHeight="10" orient="auto">` +
		`<path d="M0 0 L10 5 L0 10 z" fill="%s"/></marker>`
	d.printf(`<defs>`+head+head+`</defs>`, "to-line", 10+lineRadius, wayColour, "to-packet", 10+packetRadius, wayColour)
	d.drawFaults()
	d.drawLanes()
	d.drawArrows()
	for i := range d.rows {
		d.drawRow(&d.rows[i])
	}
	d.printf(`</svg>`)
	return d.svg.String()
}

func (d *diagram) printf(format string, args ...any) { fmt.Fprintf(&d.svg, format, args...) }

func (d *diagram) x(h sim.HostID) int { return firstLane + laneWidth*slices.Index(d.lanes, h) }

func (d *diagram) drawFaults() {
	for i := range d.faults {
		top, bottom := headHeight, d.height
		for _, row := range d.rows {
			switch {
			case row.fault != &d.faults[i]:
			case row.end:
				bottom = row.y
			default:
				top = row.y
			}
		}
		inset := 6 * (i % 4) // so that overlapping windows can be told apart
		d.printf(`<rect x="%d" y="%d" width="%d" height="%d" fill="%s" fill-opacity="0.7"/>`,
			firstLane-40+inset, top, d.textX-firstLane+16-2*inset, bottom-top, charts.Band.Var())
	}
}

func (d *diagram) drawLanes() {
	for _, h := range d.lanes {
		colour := charts.Ink.Var()
		if slices.Contains(d.byzantine, h) {
			colour = byzantineColour
			d.printf(`<text x="%d" y="%d" text-anchor="middle" font-size="11" fill="%s">Byzantine</text>`, d.x(h), headHeight-6, colour)
		}
		d.printf(`<text x="%d" y="%d" text-anchor="middle" fill="%s" font-weight="600">%s</text>`, d.x(h), headHeight-21, colour, hostName(h))
		d.printf(`<line x1="%d" y1="%d" x2="%[1]d" y2="%[3]d" stroke="%s" stroke-width="2"/>`, d.x(h), headHeight, d.height-8, charts.Grid.Var())
	}
}

func (d *diagram) drawArrows() {
	for _, l := range d.linesWithArrows() {
		from, to := d.rowAt(l.Arrow.From, l.Arrow.Sent), d.rowAt(l.Host, l.Arrow.Received)
		dashes, head := "none", "to-line"
		if len(l.via) > 0 {
			dashes = "5 4"
		}
		if to.line == nil {
			head = "to-packet"
		}
		d.printf(`<line x1="%d" y1="%d" x2="%d" y2="%d" stroke="%s" stroke-width="1.6" stroke-dasharray="%s" marker-end="url(#%s)"/>`,
			d.x(from.host), from.y, d.x(to.host), to.y, wayColour, dashes, head)
	}
}

func (d *diagram) drawRow(row *laneRow) {
	d.printf(`<text x="100" y="%d" text-anchor="end" fill="%s">%s</text>`, row.y+5, charts.Muted.Var(), clock(row.at))
	l := row.line
	ink, fill, weight := charts.Ink.Var(), wayColour, "600"
	switch {
	case l == nil:
		ink, weight = charts.Muted.Var(), "400"
	case l.Wrong || l.End:
		ink, fill = wrongColour, wrongColour
	case l.byzantine != "":
		ink, fill = byzantineColour, byzantineColour
	default:
		weight = "400"
	}
	for i, text := range row.text {
		d.printf(`<text x="%d" y="%d" fill="%s" font-weight="%s">%s</text>`, d.textX, row.y+5+lineHeight*i, ink, weight, html.EscapeString(text))
	}
	if row.fault != nil || !slices.Contains(d.lanes, row.host) {
		return
	}
	x := d.x(row.host)
	if l == nil {
		d.printf(`<circle cx="%d" cy="%d" r="%d" fill="%s"/>`, x, row.y, packetRadius, fill)
		return
	}
	if l.byzantine != "" {
		d.printf(`<path d="M%d %d l15 15 l-15 15 l-15 -15 z" fill="%s"/>`, x, row.y-15, byzantineColour)
	}
	d.printf(`<circle cx="%d" cy="%d" r="%d" fill="%s"/>`, x, row.y, lineRadius, fill)
	d.printf(`<text x="%d" y="%d" text-anchor="middle" font-size="11" fill="var(--paper)">%d</text>`, x, row.y+4, row.n)
	if l.End {
		d.printf(`<circle cx="%d" cy="%d" r="13" fill="none" stroke="%s" stroke-width="2"/>`, x, row.y, wrongColour)
	}
}

// lanes returns at most maxLanes hosts of the story, in order of appearance. Hosts at which something went wrong take
// precedence; hosts that do not fit appear only in the text.
func (r *Report) lanes() (hosts []sim.HostID) {
	add := func(h sim.HostID) {
		if len(hosts) < maxLanes && !slices.Contains(hosts, h) {
			hosts = append(hosts, h)
		}
	}
	for _, l := range r.Story {
		if l.Wrong || l.End {
			add(l.Host)
		}
	}
	for _, l := range r.Story {
		for _, h := range l.From {
			add(h)
		}
		add(l.Host)
	}
	first := func(h sim.HostID) int {
		return slices.IndexFunc(r.Story, func(l Line) bool { return l.Host == h || slices.Contains(l.From, h) })
	}
	slices.SortStableFunc(hosts, func(a, b sim.HostID) int { return cmp.Compare(first(a), first(b)) })
	return hosts
}
