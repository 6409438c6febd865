package markup

import (
	"cmp"
	"path"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// field is a computed part of the text, such as a page number or a link. Its instruction and its result are spread over runs.
type field struct {
	instruction []byte
	link        string // of its result
}

// addInline converts the content of a paragraph, with all tracked changes accepted.
func (x *docx) addInline(f *flow.Flow, parent *element, style flow.Style) {
	for _, e := range parent.children {
		if content, style := x.enter(f, e, style); content != nil {
			x.addInline(f, content, style)
		}
	}
}

// enter converts an element, or returns the one whose children stand for it, and their style.
func (x *docx) enter(f *flow.Flow, e *element, style flow.Style) (*element, flow.Style) {
	switch e.name {
	case "r":
		if e.child("rPr").toggle("vanish", false) {
			return nil, style
		}
		if strings.HasSuffix(e.value("rPr", "vertAlign"), "script") && e.child("t") != nil {
			f.Note(noteFlattened)
		}
		return e, x.styleOf(e, style)
	case "hyperlink":
		target := x.links.byID[e.attribute("id")].target
		if anchor := e.attribute("anchor"); anchor != "" {
			target += "#" + anchor
		}
		style.Link = f.Address(target)
	case "fldSimple":
		style.Link = cmp.Or(linkOf(f, e.attribute("instr")), style.Link)
	case "AlternateContent":
		return alternative(e), style
	case "pPr", "rPr", "sdtPr", "del", "moveFrom":
		return nil, style
	case "drawing", "pict", "object":
		x.addDrawing(f, e, "")
		return nil, style
	default:
		x.addLeaf(f, e, style)
	}
	return e, style
}

func (x *docx) addLeaf(f *flow.Flow, e *element, style flow.Style) {
	if len(x.fields) > 0 {
		style.Link = cmp.Or(x.fields[len(x.fields)-1].link, style.Link)
	}
	switch e.name {
	case "t":
		f.Text(strings.ReplaceAll(string(e.text), "\n", " "), style)
	case "tab", "ptab":
		f.Text("\t", style)
	case "br", "cr":
		f.Break()
	case "noBreakHyphen":
		f.Text("\u2011", style)
	case "softHyphen":
		f.Text("\u00ad", style)
	case "sym":
		f.Note("characters of symbol fonts were left out")
	case "commentReference":
		f.Note("comments were left out")
	case "footnoteReference", "endnoteReference":
		x.cite(f, e.name+e.attribute("id"))
	case "fldChar", "instrText":
		x.readField(f, e)
	}
}

// cite adds the number of a note, which the list at the end of the document has.
func (x *docx) cite(f *flow.Flow, key string) {
	n, exists := x.notes[key]
	if !exists {
		return
	}
	if n.number == 0 {
		n.number = len(x.cited) + 1
		x.notes[key], x.cited = n, append(x.cited, n)
	}
	f.Text("["+strconv.Itoa(n.number)+"]", flow.Style{})
}

func (x *docx) readField(f *flow.Flow, e *element) {
	kind := e.attribute("fldCharType")
	if kind == "begin" {
		x.fields = append(x.fields, field{})
	}
	if len(x.fields) == 0 {
		return
	}
	switch last := &x.fields[len(x.fields)-1]; {
	case kind == "end":
		x.fields = x.fields[:len(x.fields)-1]
	case kind == "separate":
		last.link, last.instruction = linkOf(f, string(last.instruction)), nil
	case e.name == "instrText":
		last.instruction = append(last.instruction, e.text...)
	}
}

// linkOf returns the target of an instruction HYPERLINK "address" or HYPERLINK \l "bookmark", or "".
func linkOf(f *flow.Flow, instruction string) string {
	parts := strings.SplitN(instruction, `"`, 3)
	if len(parts) < 3 || !strings.HasPrefix(strings.TrimSpace(parts[0]), "HYPERLINK") {
		return ""
	}
	if strings.Contains(parts[0], `\l`) {
		return f.Address("#" + parts[1])
	}
	return f.Address(parts[1])
}

// addDrawing converts the pictures and text boxes in a drawing.
func (x *docx) addDrawing(f *flow.Flow, e *element, alt string) {
	alt = cmp.Or(e.child("docPr").attribute("descr"), e.attribute("alt"), alt)
	switch e.name {
	case "txbxContent":
		x.boxes = append(x.boxes, e)
	case "blip", "imagedata":
		f.Image(x.imageOf(f, x.links.byID[cmp.Or(e.attribute("embed"), e.attribute("link"), e.attribute("id"))]), alt)
	case "chart", "relIds":
		f.Note("charts and diagrams were left out")
	default:
		for _, c := range e.children {
			x.addDrawing(f, c, alt)
		}
	}
}

// imageOf returns the address of the image that a relation leads to, or "".
func (x *docx) imageOf(f *flow.Flow, r relation) string {
	if r.external {
		return f.Address(r.target)
	}
	if x.images[r.target] == "" {
		if data := x.read(r.target); data != nil {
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
