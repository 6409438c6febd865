package results

import (
	"html/template"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/charts"
)

// timeline is a chart of series over virtual time, above the faults.
type timeline struct {
	series     []Series
	faults     []Fault
	violations []Seconds
	end        Seconds
	counts     bool // the values are whole numbers, and each holds until the next
}

func (t timeline) draw(id, title string, width float64) template.HTML {
	chart := charts.Timeline{Unit: t.series[0].Unit, Counts: t.counts, End: seconds(t.end)}
	for _, s := range t.series {
		xy := make(plotter.XYs, len(s.Y))
		for i := range s.Y {
			xy[i].X, xy[i].Y = seconds(s.At[i]), s.Y[i]
		}
		chart.Series = append(chart.Series, xy)
	}
	for _, f := range t.faults {
		chart.Windows = append(chart.Windows, charts.Window{Kind: f.Kind, Begin: seconds(f.Begin), End: seconds(f.End)})
	}
	for _, at := range t.violations {
		chart.Violations = append(chart.Violations, seconds(at))
	}
	return chart.SVG(charts.Frame{ID: id, Title: title, Description: describeSeries(t.series), Width: width})
}

// cumulative plots distributions. A curve ends below 100 % if some of the expected values were never measured.
func cumulative(id, title string, ds []Distribution) template.HTML {
	curves := make([]charts.Curve, len(ds))
	for i, d := range ds {
		curves[i].Values = d.Values
		for _, q := range d.Q {
			curves[i].Percent = append(curves[i].Percent, 100*q*float64(d.Count)/float64(max(d.Total, 1)))
		}
	}
	frame := charts.Frame{ID: id, Title: title, Description: describeDistributions(ds), Width: charts.HalfWidth, Height: charts.Height}
	return charts.Distributions(frame, ds[0].Unit, curves)
}

// bars plots traffic by kind, with lost bytes in a separate colour.
func bars(id, title string, rows []Traffic) template.HTML {
	var list []charts.Bar
	for _, r := range rows {
		lost := min(r.Lost, r.Bytes)
		list = append(list, charts.Bar{Name: r.Kind, Parts: []float64{float64(r.Bytes - lost), float64(lost)}})
	}
	return charts.Bars(charts.Frame{ID: id, Title: title, Description: describeTraffic(rows), Width: charts.HalfWidth}, "bytes", list)
}

func seconds(s Seconds) float64 { return float64(s) / 1e9 }
