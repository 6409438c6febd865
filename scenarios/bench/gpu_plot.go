package bench

import (
	"bytes"
	"cmp"
	"errors"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Plot draws a panel for each kernel: the median time of a job against its work, with a line for each device and library.
// The format is svg or png.
func (t GPUTable) Plot(format string) ([]byte, error) {
	rows := slices.DeleteFunc(slices.Concat(t.Rows, t.Peers), func(r GPURow) bool { return r.single() || r.Work == 0 || r.Median <= 0 })
	var kernels, lines []string
	for _, r := range rows {
		kernels = appendNew(kernels, r.Kernel)
		lines = appendNew(lines, r.label())
	}
	if len(rows) == 0 {
		return nil, errors.New("there is no time to plot")
	}
	const width, height = 400, 280
	tiles := draw.Tiles{Cols: min(len(kernels), 3), Rows: (len(kernels) + 2) / 3, PadTop: 8, PadLeft: 8, PadRight: 16, PadBottom: 8, PadX: 24, PadY: 16}
	canvas, err := draw.NewFormattedCanvas(vg.Length(width*tiles.Cols), vg.Length(height*tiles.Rows), format)
	if err != nil {
		return nil, err
	}
	for i, kernel := range kernels {
		p, err := kernelPanel(slices.DeleteFunc(slices.Clone(rows), func(r GPURow) bool { return r.Kernel != kernel }), lines)
		if err != nil {
			return nil, err
		}
		p.Draw(tiles.At(draw.New(canvas), i%tiles.Cols, i/tiles.Cols))
	}
	var b bytes.Buffer
	_, err = canvas.WriteTo(&b)
	return b.Bytes(), err
}

// label names a row's line in the legend.
func (r GPURow) label() string {
	if r.Software {
		return r.Device + " (software)"
	}
	return r.Device
}

// kernelPanel draws the rows of one kernel on logarithmic axes. A line has the same style in every panel.
func kernelPanel(rows []GPURow, lines []string) (*plot.Plot, error) {
	slices.SortStableFunc(rows, func(a, b GPURow) int { return cmp.Compare(a.Work, b.Work) })
	p := plot.New()
	p.Title.Text = rows[0].Kernel
	p.X.Label.Text = rows[0].Unit
	p.Y.Label.Text = "median time of a job, ms"
	p.Legend.Top, p.Legend.Left, p.Legend.XOffs = true, true, 6
	for k, name := range lines {
		var points plotter.XYs
		for _, r := range rows {
			if r.label() == name {
				points = append(points, plotter.XY{X: float64(r.Work), Y: 1e3 * r.Median})
			}
		}
		if len(points) == 0 {
			continue
		}
		line, marks, err := plotter.NewLinePoints(points)
		if err != nil {
			return nil, err
		}
		marks.GlyphStyle = glyph(k)
		line.Color = marks.Color
		p.Add(line, marks)
		p.Legend.Add(name, line, marks)
	}
	for _, axis := range []*plot.Axis{&p.X, &p.Y} {
		axis.Scale = plot.LogScale{}
		axis.Tick.Marker = plot.LogTicks{Prec: -1}
		axis.Min = math.Pow(10, math.Floor(math.Log10(axis.Min)))
		axis.Max = math.Pow(10, math.Floor(math.Log10(axis.Max))+1)
	}
	return p, nil
}
