package pdf

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// PDFium's types of objects, and how deep it reads forms.
const (
	textObject = 1 + iota
	pathObject
	imageObject
	shadingObject
	formObject

	maxForms = 64
)

// scene is what a page paints besides text, as far as that can conceal text.
type scene struct {
	bounds box // of the page
	texts  map[int32]placement
	fills  []patch // in the order of painting, as are the images
	images []patch
	count  int // of the objects so far
}

// placement is the place of a text object.
type placement struct {
	order int // among all objects
	form  *form
}

// form is a group of objects. The page itself is one without an object.
type form struct {
	object int32
	matrix matrix // from its coordinates to the page's
	depth  int
}

// patch is an area that a path, a shading or an image paints.
type patch struct {
	box
	object   int32
	order    int
	color    flow.Color
	hasColor bool
}

func (b box) overlaps(c box) bool {
	return b.left <= c.right && c.left <= b.right && b.bottom <= c.top && c.bottom <= b.top
}

func (b box) union(c box) box {
	return box{min(b.left, c.left), max(b.top, c.top), max(b.right, c.right), min(b.bottom, c.bottom)}
}

// matrix is an FS_MATRIX. Each product is converted, since some processors would otherwise fuse it with the sum.
type matrix [6]float64

func (m matrix) point(x, y float64) (float64, float64) {
	return float64(m[0]*x) + float64(m[2]*y) + m[4], float64(m[1]*x) + float64(m[3]*y) + m[5]
}

// within returns the matrix that applies m, and then outer.
func (m matrix) within(outer matrix) (product matrix) {
	product[4], product[5] = outer.point(m[4], m[5])
	outer[4], outer[5] = 0, 0
	product[0], product[1] = outer.point(m[0], m[1])
	product[2], product[3] = outer.point(m[2], m[3])
	return product
}

// boundsOf returns the box of an object on the page, given the matrix of its form.
func (r *reader) boundsOf(object int32, m matrix) box {
	r.Call("FPDFPageObj_GetBounds", object, r.scratch, r.scratch+4, r.scratch+8, r.scratch+12)
	corner := func(x, y int32) box {
		onPageX, onPageY := m.point(r.float(x), r.float(y))
		return spanning(length(onPageX), length(onPageY), length(onPageX), length(onPageY))
	}
	return corner(0, 1).union(corner(0, 3)).union(corner(2, 1)).union(corner(2, 3))
}

// colorOf returns an object's colour of a kind, which is Fill or Stroke.
func (r *reader) colorOf(object int32, kind string) (c flow.Color, known bool) {
	known = r.Call("FPDFPageObj_Get"+kind+"Color", object, r.scratch, r.scratch+4, r.scratch+8, r.scratch+12) != 0
	return flow.Color{R: uint8(r.word(0)), G: uint8(r.word(1)), B: uint8(r.word(2)), A: uint8(r.word(3))}, known
}

func (r *reader) readScene(page int32) *scene {
	r.Call("FPDF_GetPageBoundingBox", page, r.scratch)
	s := &scene{bounds: r.box(), texts: map[int32]placement{}}
	r.addObjects(s, "FPDFPage", page, &form{matrix: matrix{1, 0, 0, 1, 0, 0}})
	return s
}

func (r *reader) addObjects(s *scene, kind string, parent int32, in *form) {
	const thinnest = 20 // a rule conceals nothing
	for i := range r.Call(kind+"_CountObjects", parent) {
		object := r.Call(kind+"_GetObject", parent, i)
		s.count++
		objectType := r.Call("FPDFPageObj_GetType", object)
		switch objectType {
		case textObject:
			s.texts[object] = placement{s.count, in}
		case imageObject:
			s.images = append(s.images, patch{box: r.boundsOf(object, in.matrix), object: object, order: s.count})
		case pathObject, shadingObject:
			p := patch{box: r.boundsOf(object, in.matrix), order: s.count}
			paints := min(p.right-p.left, p.top-p.bottom) >= thinnest
			if paints && objectType == pathObject {
				paints = r.readPath(object, &p)
			}
			if paints {
				s.fills = append(s.fills, p)
			}
		case formObject:
			if in.depth < maxForms {
				r.Call("FPDFPageObj_GetMatrix", object, r.scratch)
				inner := matrix{r.float(0), r.float(1), r.float(2), r.float(3), r.float(4), r.float(5)}
				r.addObjects(s, "FPDFFormObj", object, &form{object, inner.within(in.matrix), in.depth + 1})
			}
		}
	}
}

// readPath sets the colour of a path, and reports whether it is filled or has a wide stroke.
func (r *reader) readPath(object int32, p *patch) bool {
	const wide = 3 // points
	r.Call("FPDFPath_GetDrawMode", object, r.scratch, r.scratch+4)
	kind := "Fill"
	if r.word(0) == 0 {
		kind = "Stroke"
		r.Call("FPDFPageObj_GetStrokeWidth", object, r.scratch)
		if r.float(0) < wide {
			return false
		}
	}
	p.color, p.hasColor = r.colorOf(object, kind)
	p.hasColor = p.hasColor && p.color.A == 255
	return true
}

// suspicion is why a text object may be hidden. Objects with the same one are rendered together. It is zero for most.
type suspicion struct {
	suspect     bool
	color       flow.Color
	form, layer int32
	cover       int // the order of the last fill that is painted over it, or 0
}

// suspicionOf decides whether only rendering can tell that a text object is seen. PDFium does not report which layers are
// off, nor whether a form is in one.
func (r *reader) suspicionOf(s *scene, object int32) suspicion {
	const maxCompared = 2000
	at, placed := s.texts[object]
	if !placed { // PDFium has generated the character
		return suspicion{}
	}
	ink, known := r.colorOf(object, "Fill")
	why := suspicion{color: ink, form: at.form.object, layer: r.layerOf(object)}
	isFaint := func(back flow.Color) bool { return flow.SightOf(ink.Contrast(back)) != flow.Seen }
	why.suspect = why.form != 0 || why.layer != 0 || known && isFaint(flow.White) || len(s.fills) > maxCompared ||
		r.Call("FPDFTextObj_GetTextRenderMode", object) != fillMode || r.Call("FPDFPageObj_HasTransparency", object) != 0 ||
		r.Call("FPDFClipPath_CountPaths", r.Call("FPDFPageObj_GetClipPath", object)) > 0
	if len(s.fills) > 0 && len(s.fills) <= maxCompared {
		r.Charge(10 * len(s.fills))
		b := r.boundsOf(object, at.form.matrix)
		for _, fill := range s.fills {
			if fill.order > at.order && fill.overlaps(b) {
				why.suspect = true
				why.cover = fill.order
			} else if fill.overlaps(b) && (!fill.hasColor || isFaint(fill.color)) {
				why.suspect = true
			}
		}
	}
	if !why.suspect {
		return suspicion{}
	}
	return why
}

// layerOf returns the innermost mark that makes an object optional content, or 0.
func (r *reader) layerOf(object int32) (layer int32) {
	const name, size = "O\x00C\x00\x00\x00", 16
	for i := range r.Call("FPDFPageObj_CountMarks", object) {
		mark := r.Call("FPDFPageObj_GetMark", object, i)
		r.Call("FPDFPageObjMark_GetName", mark, r.scratch+4, size, r.scratch)
		if r.word(0) == uint32(len(name)) && string(r.Memory(r.scratch+4, int32(len(name)))) == name {
			layer = mark
		}
	}
	return layer
}

// imagesAt reports whether an image is painted at a glyph's place before it, and whether one is after it.
func (r *reader) imagesAt(s *scene, g *glyph) (below, above bool) {
	r.Charge(10 * len(s.images))
	x, y := (g.onPage.left+g.onPage.right)/2, (g.onPage.top+g.onPage.bottom)/2
	has := func(isAbove bool) bool {
		return slices.ContainsFunc(s.images, func(image patch) bool {
			return image.order > g.font.order == isAbove && image.overlaps(box{x, y, x, y})
		})
	}
	return has(false), has(true)
}
