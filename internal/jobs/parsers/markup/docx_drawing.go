package markup

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// addDrawing converts the pictures and text boxes of a drawing or an embedded object.
func (x *docx) addDrawing(f *flow.Flow, e element) {
	f.Separate()
	if !x.addShapes(f, e, "", ground{backdrop: backdrop{color: flow.White, unknown: true}}) { // a shape has its own fill
		f.Note(flow.NoteDrawings)
	}
}

// addShapes reports whether it has found anything that it knows.
func (x *docx) addShapes(f *flow.Flow, e element, alt string, g ground) (found bool) {
	properties := e.child("docPr")
	alt = cmp.Or(properties.attribute("descr"), e.attribute("alt"), alt)
	if isHiddenShape(e) {
		f.Note(flow.NoteHidden)
		return true
	}
	g = x.boxGround(g, e)
	switch e.name() {
	case "txbxContent":
		x.boxes = append(x.boxes, textBox{e, g})
	case "blip", "imagedata":
		x.addPicture(f, e, alt)
	case "textpath": // WordArt
		f.Apart(e.attribute("string"), flow.Style{})
		return e.attribute("string") != ""
	case "chart", "relIds":
		f.Note("charts and diagrams were left out")
	case "OLEObject", "objectEmbed", "control":
		f.Note("of embedded objects, such as equations of Equation Editor, only the pictures were kept")
	case "t":
		f.Apart(e.text(), flow.Style{})
	case "AlternateContent":
		return x.addShapes(f, alternative(e), alt, g)
	default:
		for c := e.first(); c.exists(); c = c.next() {
			found = x.addShapes(f, c, alt, g) || found
		}
		return found
	}
	return true
}

// isHiddenShape knows the properties of DrawingML, and the style of VML.
func isHiddenShape(e element) bool {
	hidden := e.child("docPr").attribute("hidden")
	return hidden == "1" || hidden == "true" || slices.ContainsFunc(declarationsOf(e.attribute("style")), removes)
}

func (x *docx) addPicture(f *flow.Flow, e element, alt string) {
	id := cmp.Or(e.attribute("embed"), e.attribute("link"), e.attribute("id"))
	f.Image(x.imageOf(f, x.links.byID[id]), alt)
}

// imageOf returns the address of the image that a relation leads to, or "".
func (x *docx) imageOf(f *flow.Flow, r relation) string {
	if r.external {
		return f.Address(r.target)
	}
	if x.images[r.target] == "" {
		data := x.read(r.target, nil)
		if data != nil {
			x.images[r.target] = f.Embed(data, mediaTypeOf(r.target))
		} else {
			f.Note(noteLostImage)
		}
	}
	return x.images[r.target]
}

func mediaTypeOf(name string) string {
	switch extension := strings.TrimPrefix(strings.ToLower(path.Ext(name)), "."); extension {
	case "png", "gif", "bmp", "tiff", "jpeg", "webp", "emf", "wmf":
		return "image/" + extension
	case "jpg":
		return "image/jpeg"
	case "svg":
		return "image/svg+xml"
	}
	return ingest.UnknownType
}
