package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
)

// Plot draws for each kernel the time of a job against its size, with a line for each device and library, and the phases on
// each device that runs shaders. The format is html, svg or png.
func (t GPUTable) Plot(format string) ([]byte, error) { return drawHere(t, format) }

func (t GPUTable) sheet() sheet.Sheet {
	s := sheet.Sheet{Title: "Compute kernels", Lead: "The time of one job on each device, with decoding, validation and transfers."}
	if len(t.Peers) > 0 {
		s.Lead += " The libraries' times have none of these: their inputs are decoded beforehand."
	}
	rows := where(slices.Concat(t.Rows, t.Peers), func(r GPURow) bool { return !r.single() && r.Median > 0 })
	for _, ofDevice := range groupBy(rows, GPURow.hardware) {
		r := ofDevice[0]
		s.Facts = append(s.Facts, sheet.Fact{Name: r.Device, Value: t.describeDevice(r)})
		if r.Software {
			s.Warnings = append(s.Warnings, "The device "+r.Device+" is a software renderer. It runs on the CPU, so its times say nothing about a real GPU.")
		}
		if slices.ContainsFunc(where(t.Rows, func(x GPURow) bool { return x.hardware() == r.Device }), GPURow.differs) {
			s.Warnings = append(s.Warnings, "The output of "+r.Device+" differs from the reference.")
		}
	}
	var devices styles
	for _, ofKernel := range groupBy(rows, func(r GPURow) string { return r.Kernel }) {
		s.Sections = append(s.Sections, t.kernelSection(ofKernel, &devices))
	}
	return s
}

func (r GPURow) differs() bool { return !r.Equal && !r.Close }

// describeDevice names the adapter or the library of a row, with its peaks if they were measured.
func (t GPUTable) describeDevice(r GPURow) string {
	text := r.Adapter
	if r.Backend != "" {
		text += ", with " + r.Backend
	}
	if a := t.adapter(r.Device); a.PeakGFLOPS > 0 {
		text += fmt.Sprintf("; peaks of %s GFLOP/s and %s GB/s", significant(a.PeakGFLOPS), significant(a.PeakGBPS))
	}
	return text
}

// label names a row's line in the legend.
func (r GPURow) label() string {
	if r.Software {
		return r.Device + " (software)"
	}
	return r.Device
}

func timeBySize() sheet.XY {
	return sheet.XY{X: sheet.Axis{Label: "size of the input", Log: true}, Y: sheet.Axis{Unit: "s", Log: true}}
}

// point returns a median time and its spread, at the row's size. The tables of older builds have no spread.
func (r GPURow) point(median float64, spread Spread) sheet.Point {
	time := sheet.Estimate{Value: median, Low: spread.P10, High: spread.P90}
	if spread == (Spread{}) {
		time = sheet.Exactly(median)
	}
	return sheet.Point{X: sheet.Exactly(float64(r.Size)), Y: time}
}

// kernelSection draws the rows of one kernel.
func (t GPUTable) kernelSection(rows []GPURow, devices *styles) sheet.Section {
	slices.SortStableFunc(rows, func(a, b GPURow) int { return cmp.Compare(a.Size, b.Size) })
	jobs := timeBySize()
	var phases []sheet.Figure
	for _, ofDevice := range groupBy(rows, GPURow.label) {
		name := ofDevice[0].label()
		line := sheet.Series{Name: name, Style: devices.of(name)}
		for _, r := range ofDevice {
			line.Points = append(line.Points, r.point(r.Median, r.Spread))
		}
		jobs.Series = append(jobs.Series, line)
		if ofDevice[0].Phases.Runs > 0 {
			phases = append(phases, t.phasesFigure(ofDevice))
		}
	}
	whole := sheet.Figure{Title: "Time of a job", Chart: jobs}
	for _, c := range t.Crossovers {
		if c.Kernel == rows[0].Kernel {
			whole.Caption += "Crossover: " + c.String() + ". "
		}
	}
	return sheet.Section{
		Title: rows[0].Kernel, Figures: append([]sheet.Figure{whole}, phases...),
		Note: "A mark is the median of the runs, and its bar goes from their 10th to their 90th percentile.",
	}
}

// phasesFigure draws the rows of one kernel on one device.
func (t GPUTable) phasesFigure(rows []GPURow) sheet.Figure {
	chart := timeBySize()
	for style, name := range []string{"upload", "compute", "readback", "host"} {
		line := sheet.Series{Name: name, Style: style}
		for _, r := range rows {
			p := r.Phases
			median := [...]float64{p.Upload, p.Compute, p.Readback, p.Host}[style]
			spread := [...]Spread{p.UploadSpread, p.ComputeSpread, p.ReadbackSpread, p.HostSpread}[style]
			if median > 0 { // a coarse clock may not have advanced
				line.Points = append(line.Points, r.point(median, spread))
			}
		}
		chart.Series = append(chart.Series, line)
	}
	r := rows[0]
	var variants []string
	for _, ofVariant := range groupBy(rows, func(r GPURow) string { return r.Variant }) {
		variants = append(variants, ofVariant[0].Variant)
	}
	caption := fmt.Sprintf("%s, shader variant %s. Host is validating, copying and encoding.", r.Adapter, strings.Join(variants, " or "))
	return sheet.Figure{Title: "Phases on " + r.label(), Caption: caption, Chart: chart}
}
