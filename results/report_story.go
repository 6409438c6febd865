package results

import (
	"fmt"
	"html/template"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// story is a stack of charts over virtual time, above the fault windows.
type story struct {
	ID, Title string
	Summary   string  // what the charts show, in a few sentences
	Panels    []panel // the last has the faults and the axis
	Caption   string
	Empty     string // why there is nothing to draw

	axis  charts.Timeline
	width float64
}

// panel is one chart of a story.
type panel struct {
	Title     string
	Legend    []charts.Key
	SVG       template.HTML
	NarrowSVG template.HTML // the same chart for a phone, where scaling SVG down would make its text unreadable
}

// add appends a panel. draw is called for each width.
func (s *story) add(name, title, description string, legend []charts.Key, draw func(charts.Frame) template.HTML) {
	wide := charts.Frame{ID: s.ID + "-" + name, Title: title, Description: description, Width: s.width}
	narrow := wide
	narrow.ID, narrow.Width = wide.ID+"-narrow", charts.NarrowWidth
	s.Panels = append(s.Panels, panel{title, legend, draw(wide), draw(narrow)})
}

// chart returns the function that draws a panel of some height.
func (s *story) chart(height float64, p charts.Panel) func(charts.Frame) template.HTML {
	return func(f charts.Frame) template.HTML {
		f.Height = height
		return s.axis.Panel(f, p)
	}
}

// addFaults ends the story with the faults and the time axis. legend explains the axis's events.
func (s *story) addFaults(sums []FaultSum, legend ...charts.Key) {
	title := "No faults"
	if len(sums) > 0 {
		title = "Faults"
		legend = append(legend, charts.AreaKey(charts.Band, "any fault active"))
	}
	if from, factor := s.axis.Quiet(); factor > 0 {
		quiet := fmt.Sprintf("quiet from %s, compressed %s times", Amount(from, "s"), Figure(math.Round(factor)))
		legend = append(legend, charts.AreaKey(charts.Shade, quiet))
	}
	s.add("faults", title, describeFaults(sums), legend, s.axis.Faults)
}

// story tells which writes were lost, how far the replicas were behind, when they converged, and when requests were slow or failed.
func (v *runView) story() story {
	s := story{ID: v.ID + "-story", Title: "What happened", axis: v.axis(), width: charts.WideWidth}
	if len(v.Problems) > 0 { // it stands beside them
		s.width = charts.HalfWidth
	}
	losses, backlog, recovery := v.losses(), v.backlog(), v.recovery()
	var events []charts.Key
	if at, ok := recovery.convergedAt(); ok {
		s.axis.Events = append(s.axis.Events, charts.Event{At: at, Colour: charts.Good})
		events = append(events, charts.RuleKey(charts.Good, recovery.verb()))
	}
	for _, p := range v.Problems {
		if p.At > 0 {
			s.axis.Events = append(s.axis.Events, charts.Event{At: seconds(p.At), Colour: charts.Bad})
		}
	}
	if len(s.axis.Events) > len(events) {
		events = append(events, charts.RuleKey(charts.Bad, "violation"))
	}

	losses.addTo(&s)
	backlog.addTo(&s)
	if _, ok := recovery.convergedAt(); ok {
		s.Caption += " The replicas have " + recovery.verb() + " once each has all that was saved before the last fault ended."
	}
	s.addLatencies(v.Requests.Latencies)
	s.addFailures(v.Requests.Failures)
	if len(s.Panels) == 0 && len(v.Faults) == 0 {
		s.Empty = "This run has no faults, and measured neither replicas nor requests over time."
		return s
	}
	s.addFaults(v.Sums, events...)
	sentences := []string{losses.String(), recovery.String(), backlog.String()}
	s.Caption = strings.TrimSpace(s.Caption)
	s.Summary = strings.Join(slices.DeleteFunc(sentences, func(text string) bool { return text == "" }), " ")
	return s
}

// axis returns the run's time axis. It is busy until the faults have ended, the replicas have caught up, the backlog has
// stopped changing much, and 95 % of the requests have been made.
func (r *Record) axis() charts.Timeline {
	t := charts.Timeline{End: seconds(r.Virtual)}
	for _, f := range r.Faults {
		w := charts.Window{Kind: f.Kind, Begin: seconds(f.Begin), End: seconds(f.End)}
		if f.lasts() {
			w.End = t.End
			t.Busy = max(t.Busy, w.Begin)
		} else {
			t.Busy = max(t.Busy, w.End)
		}
		t.Windows = append(t.Windows, w)
	}
	converged, _ := r.recovery().convergedAt()
	t.Busy = max(t.Busy, converged, seconds(r.backlog().lastChange()), seconds(r.Requests.mostlyMadeBy()))
	return t
}

// lasts reports whether the fault never ends.
func (f Fault) lasts() bool {
	return slices.ContainsFunc(f.Args, func(a Setting) bool { return a.Name == LastingArg })
}

func (s Series) points() plotter.XYs {
	xy := make(plotter.XYs, len(s.Y))
	for i := range s.Y {
		xy[i] = plotter.XY{X: seconds(s.At[i]), Y: s.Y[i]}
	}
	return xy
}

func seconds(s Seconds) float64 { return float64(s) / 1e9 }
