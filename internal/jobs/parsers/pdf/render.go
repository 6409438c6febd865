package pdf

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// Limits on rendering. Beyond them, suspect text counts as doubtful.
const (
	maxPixels     = 4 << 20
	maxRenderFuel = 40_000_000_000 // for a file
)

// tenthsPerPixel is the resolution, of about 100 pixels for an inch.
const tenthsPerPixel = 7

// view is a part of a page, in pixels from the page's top left corner.
type view struct {
	page          int32
	bounds        box // of the page
	x, y          int32
	width, height int32
}

func pixelsFor(tenths int) int32 { return int32(max((tenths+tenthsPerPixel-1)/tenthsPerPixel, 1)) }

// pixelsOf returns the pixels that a box on the page touches, from x0 and y0 to before x1 and y1.
func (v *view) pixelsOf(b box) (x0, y0, x1, y1 int32) {
	scale := func(offset, side int) int32 {
		return int32(int64(min(max(offset, 0), side)) * int64(pixelsFor(side)) / int64(max(side, 1)))
	}
	width, height := v.bounds.right-v.bounds.left, v.bounds.top-v.bounds.bottom
	return scale(b.left-v.bounds.left, width), scale(v.bounds.top-b.top, height),
		scale(b.right-v.bounds.left, width) + 1, scale(v.bounds.top-b.bottom, height) + 1
}

// render returns a view with four bytes for a pixel, or nil if PDFium has no room for it.
func (r *reader) render(v *view) []byte {
	const white = -1
	bitmap := r.Call("FPDFBitmap_Create", v.width, v.height, 0)
	if bitmap == 0 {
		return nil
	}
	r.Call("FPDFBitmap_FillRect", bitmap, 0, 0, v.width, v.height, white)
	r.Call("FPDF_RenderPageBitmap", bitmap, v.page, -v.x, -v.y,
		pixelsFor(v.bounds.right-v.bounds.left), pixelsFor(v.bounds.top-v.bounds.bottom), 0, 0)
	pixels := bytes.Clone(r.Memory(r.Call("FPDFBitmap_GetBuffer", bitmap), 4*v.width*v.height))
	r.Call("FPDFBitmap_Destroy", bitmap)
	return pixels
}

// middleOf returns the part of a glyph's box that its neighbours in the line do not reach. It has a margin, since PDFium
// moves a glyph to whole pixels, which would take a dash out of its box.
func middleOf(g *glyph) box {
	const margin = tenthsPerPixel
	b := g.onPage
	x, y := margin, margin // added to each side
	if g.font.turn%2 == 0 {
		x = max(margin-(b.right-b.left)/2, -(b.right-b.left)/4)
	} else {
		y = max(margin-(b.top-b.bottom)/2, -(b.top-b.bottom)/4)
	}
	return box{b.left - x, b.top + y, b.right + x, b.bottom - y}
}

// contrast returns the greatest difference between two renderings in the middle of a glyph.
func (r *reader) contrast(v *view, with, without []byte, g *glyph) (most int) {
	x0, y0, x1, y1 := v.pixelsOf(middleOf(g))
	r.Charge(int(20 * (x1 - x0) * (y1 - y0)))
	for y := y0 - v.y; y < y1-v.y; y++ {
		for i := 4 * (y*v.width + x0 - v.x); i < 4*(y*v.width+x1-v.x); i += 4 {
			for channel := i; channel < i+3; channel++ {
				most = max(most, abs(int(with[channel])-int(without[channel])))
			}
		}
	}
	return most
}

// probe renders the page with and without glyphs of one suspicion, and so finds which of them leave a trace. That covers
// layers, clipping, colours, transparency and what is painted over them.
func (r *reader) probe(page int32, s *scene, glyphs []*glyph) {
	area := middleOf(glyphs[0])
	var objects []int32
	for _, g := range glyphs {
		area = area.union(middleOf(g))
		objects = append(objects, g.font.object)
	}
	slices.Sort(objects)
	objects = slices.Compact(objects)
	v := &view{page: page, bounds: s.bounds}
	x0, y0, x1, y1 := v.pixelsOf(area)
	v.x, v.y, v.width, v.height = x0, y0, x1-x0, y1-y0

	var with, without []byte
	fuel := r.FuelLeft()
	defer func() { r.renderFuel += fuel - r.FuelLeft() }()
	if int64(v.width)*int64(v.height) <= maxPixels && r.renderFuel < maxRenderFuel {
		with = r.render(v)
		r.setActive(objects, 0)
		without = r.render(v)
		r.setActive(objects, 1)
	}
	var onImages []*glyph
	for _, g := range glyphs {
		if with == nil || without == nil {
			g.sight = flow.Doubtful
			continue
		}
		g.sight = flow.SightOf(r.contrast(v, with, without, g))
		below, _ := r.imagesAt(s, g)
		if g.sight == flow.Hidden && below {
			onImages = append(onImages, g)
		}
	}
	if len(onImages) > 0 {
		r.probeInContrast(v, objects, without, onImages)
	}
}

// probeInContrast renders blank glyphs that lie on images in the opposite colour. If they show then, only their own colour
// hid them, and against the image, which is not rendered, it may well stand out.
func (r *reader) probeInContrast(v *view, objects []int32, without []byte, glyphs []*glyph) {
	own := glyphs[0].font.suspicion.color
	opposite := func(channel uint8) uint8 { return 255 * (1 - channel/128) }
	fill := func(c flow.Color) {
		for _, object := range objects {
			r.Call("FPDFPageObj_SetFillColor", object, int32(c.R), int32(c.G), int32(c.B), int32(c.A))
		}
	}
	fill(flow.Color{R: opposite(own.R), G: opposite(own.G), B: opposite(own.B), A: 255})
	with := r.render(v)
	fill(own)
	for _, g := range glyphs {
		if with == nil || g.font.mode != fillMode || flow.SightOf(r.contrast(v, with, without, g)) != flow.Hidden {
			g.sight = flow.Doubtful
		}
	}
}

func (r *reader) setActive(objects []int32, active int32) {
	for _, object := range objects {
		r.Call("FPDFPageObj_SetIsActive", object, active)
	}
}
