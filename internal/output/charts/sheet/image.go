package sheet

import (
	"bytes"
	"fmt"
	"image/color"
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Dimensions of an image, in points.
const (
	margin     = 16
	lineHeight = 16
	columnGap  = charts.WideWidth - 2*charts.HalfWidth
)

// layout places the parts of an image from top to bottom. It must know the height before a canvas can be made, so it
// collects what is to be drawn.
type layout struct {
	y     vg.Length // of the next part, from the top
	parts []func(*draw.Canvas)
}

func (s Sheet) image(format string) ([]byte, error) {
	l := &layout{y: margin}
	l.text(s.Title, margin, charts.WideWidth, charts.Ink, 18)
	for _, f := range s.Facts {
		l.text(f.Name+": "+f.Value, margin, charts.WideWidth, charts.Muted, 11.5)
	}
	for _, warning := range s.Warnings {
		l.text(warning, margin, charts.WideWidth, charts.Bad, 11.5)
	}
	for _, section := range s.Sections {
		if !section.Detail && len(section.Figures) > 0 {
			l.section(section)
		}
	}
	width, height := vg.Length(charts.WideWidth+2*margin), l.y+margin
	canvas, err := draw.NewFormattedCanvas(width, height, format)
	if err != nil {
		return nil, err
	}
	c := draw.NewCanvas(lightTheme{canvas}, width, height)
	c.SetColor(color.White)
	c.Fill(c.Rectangle.Path())
	for _, part := range l.parts {
		part(&c)
	}
	var b bytes.Buffer
	_, err = canvas.WriteTo(&b)
	return b.Bytes(), err
}

// text adds a paragraph, wrapped to a width.
func (l *layout) text(paragraph string, x, width vg.Length, colour charts.Colour, size vg.Length) {
	style := charts.TextStyle(colour, text.XLeft, text.YTop)
	style.Font.Size = size
	for words := strings.Fields(paragraph); len(words) > 0; {
		n := 1
		for n < len(words) && style.Width(strings.Join(words[:n+1], " ")) <= width {
			n++
		}
		line, y := strings.Join(words[:n], " "), l.y
		l.parts = append(l.parts, func(c *draw.Canvas) { c.FillText(style, vg.Point{X: x, Y: c.Max.Y - y}, line) })
		l.y += 1.4 * size
		words = words[n:]
	}
}

// section adds figures in two columns. A wide one has a row to itself.
func (l *layout) section(s Section) {
	l.y += lineHeight
	l.text(s.Title, margin, charts.WideWidth, charts.Ink, 15)
	l.text(s.Note, margin, charts.WideWidth, charts.Muted, 11.5)
	top, bottom, inSecondColumn := l.y, l.y, false
	for _, f := range s.Figures {
		width, _ := f.Chart.size()
		isWide := width > charts.HalfWidth
		x := vg.Length(margin + charts.HalfWidth + columnGap)
		if isWide || !inSecondColumn {
			x, top = margin, bottom+lineHeight/2
		}
		l.y = top
		l.figure(f, x)
		bottom = max(bottom, l.y)
		inSecondColumn = !isWide && x == margin
	}
	l.y = bottom
}

func (l *layout) figure(f Figure, x vg.Length) {
	w, h := f.Chart.size()
	width, height := vg.Length(w), vg.Length(h)
	l.text(f.Title, x, width, charts.Ink, 13)
	l.legend(f.Chart.legend(), x, width)
	top := l.y
	l.parts = append(l.parts, func(c *draw.Canvas) {
		area := vg.Rectangle{Min: vg.Point{X: x, Y: c.Max.Y - top - height}, Max: vg.Point{X: x + width - 22, Y: c.Max.Y - top - 8}}
		f.Chart.plot().Draw(draw.Canvas{Canvas: c.Canvas, Rectangle: area})
	})
	l.y += height + 4
	l.text(f.Caption, x, width, charts.Muted, 11.5)
}

func (l *layout) legend(keys []key, left, width vg.Length) {
	const gap = 6
	style := charts.TextStyle(charts.Muted, text.XLeft, text.YCenter)
	next := left
	for _, k := range keys {
		room := sampleWidth + gap + style.Width(k.name)
		if next > left && next+room > left+width {
			next = left
			l.y += lineHeight
		}
		x, y := next, l.y+lineHeight/2
		l.parts = append(l.parts, func(c *draw.Canvas) {
			k.draw(c, vg.Point{X: x + sampleWidth/2, Y: c.Max.Y - y})
			c.FillText(style, vg.Point{X: x + sampleWidth + gap, Y: c.Max.Y - y}, k.name)
		})
		next += room + 2*gap
	}
	if len(keys) > 0 {
		l.y += lineHeight
	}
}

// lightTheme is a canvas that draws each role in the colour that the pages' light theme gives it.
type lightTheme struct{ vg.Canvas }

// SetColor implements vg.Canvas.
func (c lightTheme) SetColor(colour color.Color) {
	if role, isRole := colour.(charts.Colour); isRole {
		variable := strings.TrimSuffix(strings.TrimPrefix(role.Var(), "var("), ")")
		_, value, _ := strings.Cut(charts.CSS, variable+":") // the light theme comes first
		rgb := color.RGBA{A: 255}
		_, _ = fmt.Sscanf(strings.TrimSpace(value), "#%02x%02x%02x", &rgb.R, &rgb.G, &rgb.B) // a test has every role
		colour = rgb
	}
	c.Canvas.SetColor(colour)
}
