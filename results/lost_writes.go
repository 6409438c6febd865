package results

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// The properties whose violations mean that an operation is missing at the end.
const (
	acknowledgedWrites = "convergence/acknowledged-writes"
	eventualDelivery   = "delivery/eventual-delivery"
)

// lostSeries names the convergence checker's running total of lost writes. Records up to v0.6 lack it.
const lostSeries = "acknowledged writes lost"

// violationCounts divides the cases in which a property did not hold.
type violationCounts struct {
	failing, known, excused int
}

// unexcused returns the cases that a correct node would have avoided.
func (c violationCounts) unexcused() int { return c.failing + c.known }

func (c violationCounts) total() int { return c.unexcused() + c.excused }

func (r *Record) countViolations(property string) (c violationCounts) {
	checker, _, _ := strings.Cut(property, "/")
	v, _ := r.Verdict(checker)
	p, _ := v.Property(property)
	c.failing = p.Violated
	for _, x := range p.Excused {
		c.excused += x.Count
	}
	for _, k := range v.Known {
		if k.First.Property == property {
			c.known += k.Count
		}
	}
	return c
}

// LostWrites returns the number of acknowledged writes that are missing at the end without an excuse. It includes those that a
// known defect explains.
func (r *Record) LostWrites() int { return r.countViolations(acknowledgedWrites).unexcused() }

// losses is the acknowledged writes that no replica has at the end.
type losses struct {
	violationCounts
	overTime Series // empty if the record does not say when they were lost
}

func (r *Record) losses() losses {
	return losses{r.countViolations(acknowledgedWrites), r.series("convergence", lostSeries)}
}

// String counts the lost writes, and says when they were lost. It is empty if there are none.
func (l losses) String() string {
	if l.total() == 0 {
		return ""
	}
	text := plural(l.total(), "acknowledged write") + " were lost"
	if l.total() == 1 {
		text = "1 acknowledged write was lost"
	}
	if at := l.overTime.At; len(at) > 0 {
		first, last := Span(at[0]), Span(at[len(at)-1])
		if first == last {
			text += " at " + first
		} else {
			text += " between " + first + " and " + last
		}
	}
	var parts []string
	if l.known > 0 {
		parts = append(parts, Integer(l.known)+" by a known defect")
	}
	if l.excused > 0 {
		parts = append(parts, Integer(l.excused)+" excused, since no node could have prevented it")
	}
	if len(parts) > 0 {
		text += " (" + strings.Join(parts, "; ") + ")"
	}
	return text + "."
}

// addTo adds the running total of lost writes to a story, if their times are known.
func (l losses) addTo(s *story) {
	if len(l.overTime.At) == 0 {
		return
	}
	colour := charts.Bad
	if l.unexcused() == 0 {
		colour = charts.Muted
	}
	layer := charts.Layer{Points: charts.RunningTotal(l.overTime.points(), s.axis.End), Colour: colour, Fill: colour}
	legend := []charts.Key{charts.AreaKey(colour, Integer(l.total())+" in all")}
	s.add("lost", "Acknowledged writes lost", l.String(), legend, s.chart(40, charts.Panel{Style: charts.Totals, Layers: []charts.Layer{layer}}))
	s.Caption += " A write is lost when the last host that has it goes down, and none gets it back."
}
