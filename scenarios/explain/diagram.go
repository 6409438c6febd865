package explain

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strings"
	"time"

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
)

// laneRow is one row of the diagram: a line of the story, or the start or end of a fault.
type laneRow struct {
	at    time.Duration
	line  *Line // nil for a fault
	n     int   // number of the line in the story, from 1
	fault int
	end   bool
	text  []string
	y     int // of its first line of text
}

// Lanes draws the story as an SVG sequence diagram: a lane per host, time downwards, an arrow per packet, fault windows
// shaded, and the first wrong step and the violation marked. Each event has its own row, with its text in a column
// beside the lanes, so labels never overlap.
func (r *Report) Lanes() string {
	hosts := r.lanes()
	rows := r.rows()
	textX := firstLane + laneWidth*max(0, len(hosts)-1) + 64
	y := headHeight + 28
	for i := range rows {
		rows[i].text = results.Wrap("", "", rows[i].label(r), (diagramWidth-textX-8)/8)
		rows[i].y = y
		y += lineHeight*len(rows[i].text) + 17
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<svg viewBox="0 0 %d %d" role="img" xmlns="http://www.w3.org/2000/svg" font-size="13"><title>Events by host</title><desc>%s</desc>`, diagramWidth, y, html.EscapeString(results.Attribute(r.Verdict.Checker, r.Verdict.Why)))
	b.WriteString(`<defs><marker id="head" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0 L8 4 L0 8 z" fill="var(--way)"/></marker></defs>`)
	x := func(h sim.HostID) int { return firstLane + laneWidth*slices.Index(hosts, h) }
	for i := range r.faults {
		top, bottom := headHeight, y
		for j := range rows {
			if rows[j].line == nil && rows[j].fault == i {
				if rows[j].end {
					bottom = rows[j].y
				} else {
					top = rows[j].y
				}
			}
		}
		fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="%d" fill="var(--band)" fill-opacity="0.7"/>`, firstLane-40+6*i, top-5, textX-firstLane+16-12*i, bottom-top)
	}
	for _, h := range hosts {
		colour := "var(--ink)"
		if slices.Contains(r.byzantine, h) {
			colour = "var(--byzantine)"
			fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="middle" font-size="11" fill="%s">Byzantine</text>`, x(h), headHeight-6, colour)
		}
		fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="middle" fill="%s" font-weight="600">%s</text>`, x(h), headHeight-21, colour, hostName(h))
		fmt.Fprintf(&b, `<line x1="%d" y1="%d" x2="%d" y2="%d" stroke="var(--grid)" stroke-width="2"/>`, x(h), headHeight, x(h), y-8)
	}
	for i := range rows {
		rows[i].draw(&b, x, hosts, textX)
	}
	b.WriteString(`</svg>`)
	return b.String()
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

func (r *Report) rows() (rows []laneRow) {
	for i := range r.Story {
		rows = append(rows, laneRow{at: r.Story[i].At, line: &r.Story[i], n: i + 1})
	}
	last := r.Story[len(r.Story)-1].At
	for i, f := range r.faults {
		rows = append(rows, laneRow{at: f.begin, fault: i})
		if f.end <= last {
			rows = append(rows, laneRow{at: f.end, fault: i, end: true})
		}
	}
	slices.SortStableFunc(rows, func(a, b laneRow) int { return cmp.Compare(a.at, b.at) })
	return rows
}

func (w *laneRow) label(r *Report) string {
	if w.line == nil {
		f := r.faults[w.fault]
		if w.end {
			return f.kind + " ends"
		}
		return f.kind + " begins: " + f.text
	}
	if w.line.End {
		return w.line.Text
	}
	return fmt.Sprintf("%s %s %s", r.hosts.name(w.line.Host), w.line.Text, w.line.byzantineMark())
}

func (w *laneRow) draw(b *strings.Builder, x func(sim.HostID) int, hosts []sim.HostID, textX int) {
	fmt.Fprintf(b, `<text x="100" y="%d" text-anchor="end" fill="var(--quiet)">%s</text>`, w.y+5, clock(w.at))
	colour, weight := "var(--ink)", "400"
	if w.line == nil {
		colour = "var(--quiet)"
	} else if w.line.Wrong || w.line.End {
		colour, weight = "var(--wrong)", "600"
	} else if w.line.byzantine != "" {
		colour, weight = "var(--byzantine)", "600"
	}
	for i, line := range w.text {
		fmt.Fprintf(b, `<text x="%d" y="%d" fill="%s" font-weight="%s">%s</text>`, textX, w.y+5+lineHeight*i, colour, weight, html.EscapeString(line))
	}
	if w.line == nil || !slices.Contains(hosts, w.line.Host) {
		return
	}
	to, dashes := x(w.line.Host), "none"
	if len(w.line.via) > 0 {
		dashes = "5 4"
	}
	for _, h := range w.line.From {
		if slices.Contains(hosts, h) && h != w.line.Host {
			from, tip := x(h), to-11
			if from > to {
				tip = to + 11
			}
			fmt.Fprintf(b, `<line x1="%d" y1="%d" x2="%d" y2="%d" stroke="var(--way)" stroke-width="1.6" stroke-dasharray="%s" marker-end="url(#head)"/>`, from, w.y-14, tip, w.y-2, dashes)
		}
	}
	fill := "var(--way)"
	if w.line.byzantine != "" {
		fill = "var(--byzantine)"
		fmt.Fprintf(b, `<path d="M%d %d l15 15 l-15 15 l-15 -15 z" fill="%s"/>`, to, w.y-15, fill)
	}
	if w.line.Wrong || w.line.End {
		fill = "var(--wrong)"
	}
	fmt.Fprintf(b, `<circle cx="%d" cy="%d" r="9" fill="%s"/><text x="%d" y="%d" text-anchor="middle" font-size="11" fill="var(--paper)">%d</text>`, to, w.y, fill, to, w.y+4, w.n)
	if w.line.End {
		fmt.Fprintf(b, `<circle cx="%d" cy="%d" r="13" fill="none" stroke="var(--wrong)" stroke-width="2"/>`, to, w.y)
	}
}
