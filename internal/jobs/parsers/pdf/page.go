package pdf

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// readPage returns the lines of a page in the order in which it draws them. An image, and a value of a form that is on no
// line, come before the first line below their tops.
func (r *reader) readPage(number int32) (all []*line, isScan bool) {
	page := r.Call("FPDF_LoadPage", r.pdf, number)
	if page == 0 {
		flow.Refuse(ingest.Damaged, fmt.Sprintf("PDFium cannot read its page %d", number+1))
	}
	links := r.readLinks(page)
	upright := turn(r.Call("FPDFPage_GetRotation", page) & 3)
	s := r.readScene(page)
	read := func() []glyph {
		r.Call("FPDFPage_SetRotation", page, int32(upright))
		return r.readGlyphs(page, s, links)
	}
	glyphs := read()
	t := prevailingTurn(glyphs, upright)
	if t != upright { // PDFium orders the parts of a line as the page is displayed
		upright = t
		glyphs = read()
	}
	floating := r.readImages("FPDFPage", page, upright, nil, 0)
	r.noteFlatText(s, glyphs)
	glyphs = r.visible(page, s, glyphs, maxRounds, read)
	rows := rowsOf(glyphs)
	isScan = len(floating) > 0 && len(rows) == 0
	rightToLeft := isRightToLeft(glyphs)
	for i, row := range rows {
		rows[i] = inVisualOrder(row, rightToLeft)
	}
	for _, value := range r.readValues(page, s.bounds, upright) {
		if !r.insert(rows, value) {
			floating = append(floating, r.newLine(number, []glyph{value.glyph}, rightToLeft))
		}
	}
	r.Call("FPDF_ClosePage", page)
	slices.SortStableFunc(floating, func(a, b *line) int { return cmp.Compare(b.baseline, a.baseline) })
	for _, row := range rows {
		l := r.newLine(number, row, rightToLeft)
		for len(floating) > 0 && floating[0].baseline > l.baseline+l.size {
			all = append(all, floating[0])
			floating = floating[1:]
		}
		all = append(all, l)
	}
	return append(all, floating...), isScan
}

// prevailingTurn returns the turn of most glyphs, or the page's own if none has more.
func prevailingTurn(glyphs []glyph, own turn) turn {
	var counts [4]int
	for i := range glyphs {
		counts[glyphs[i].font.turn]++
	}
	for t := range turn(4) {
		if counts[t] > counts[own] {
			own = t
		}
	}
	return own
}

type link struct {
	box
	address string
}

// readLinks returns a page's links to addresses. Those to other pages mean nothing in a document without pages.
func (r *reader) readLinks(page int32) (links []link) {
	const position, handle = 16, 20 // in the scratch space, after a rectangle
	r.Store(r.scratch+position, make([]byte, 4))
	for r.Call("FPDFLink_Enumerate", page, r.scratch+position, r.scratch+handle) != 0 {
		annotation := int32(r.word(handle / 4))
		address := r.Address(r.text("FPDFAction_GetURIPath", r.pdf, r.Call("FPDFLink_GetAction", annotation)))
		if address != "" && r.Call("FPDFLink_GetAnnotRect", annotation, r.scratch) != 0 {
			links = append(links, link{r.box(), address})
		}
	}
	return links
}

func (r *reader) linkAt(b box, links []link) string {
	r.Charge(10 * len(links))
	x, y := (b.left+b.right)/2, (b.top+b.bottom)/2
	for i := range links {
		if l := &links[i]; l.left <= x && x <= l.right && l.bottom <= y && y <= l.top {
			return l.address
		}
	}
	return ""
}

// readImages returns the images of a page or of a form. An image's bytes are those of its
// stream, not decoded, so that only a JPEG is a file of its own. One in a form takes the form's place on the page.
func (r *reader) readImages(kind string, parent int32, upright turn, top *int, depth int) (images []*line) {
	const maxRuleSegments, fuelPerByte = 16, 10
	for i := range r.Call(kind+"_CountObjects", parent) {
		object := r.Call(kind+"_GetObject", parent, i)
		objectType, y := r.Call("FPDFPageObj_GetType", object), top
		if objectType == pathObject && r.Call("FPDFPath_CountSegments", object) > maxRuleSegments {
			r.Note(flow.NoteDrawings)
		}
		if objectType != imageObject && objectType != formObject {
			continue
		}
		if y == nil {
			r.Call("FPDFPageObj_GetBounds", object, r.scratch, r.scratch+4, r.scratch+8, r.scratch+12)
			y = new(upright.box(r.box()).top)
		}
		if objectType == formObject && depth < maxForms {
			images = append(images, r.readImages("FPDFFormObj", object, upright, y, depth+1)...)
			continue
		}
		data := r.bytes("FPDFImageObj_GetImageDataRaw", object)
		if data != nil {
			r.Charge(fuelPerByte*len(data) + fuelPerLine)
			types := map[string]string{"DCTDecode": "image/jpeg", "JPXDecode": "image/jp2"}
			mediaType := cmp.Or(types[r.text("FPDFImageObj_GetImageFilter", object, 0)], ingest.UnknownType)
			r.countLine()
			images = append(images, &line{baseline: *y, image: r.Embed(data, mediaType)})
		}
	}
	return images
}
