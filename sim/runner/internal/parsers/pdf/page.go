package pdf

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// font is what the characters of one text object share.
type font struct {
	size, baseline int
	bold, italic   bool
}

// glyph is a character other than white space.
type glyph struct {
	char        rune
	left, right int
	afterSpace  bool
	font        *font
	link        *string // nil if there is none
}

// line is a line of text, or an image.
type line struct {
	page       int32
	glyphs     []glyph
	hyphenated bool
	font       // of most of its glyphs; of an image, only the baseline, which is its top
	image      string
}

type link struct {
	box
	address string
}

// fuelPerGlyph pays for arranging a character, apart from the calls that read it.
const fuelPerGlyph = 500

// readPage returns the lines of a page in the order in which it draws them, with each image before the first line below
// its top. It adds to a count of characters.
func (r *reader) readPage(number int32, characters *int) (all []*line, hasText, hasImages bool) {
	page := r.Call("FPDF_LoadPage", r.pdf, number)
	text := r.Call("FPDFText_LoadPage", page)
	if text == 0 {
		flow.Refuse(ingest.Damaged, fmt.Sprintf("PDFium cannot read its page %d", number+1))
	}
	lines := r.readLines(number, text, r.readLinks(page), characters)
	images := r.readImages("FPDFPage", page, nil, 0)
	r.Call("FPDFText_ClosePage", text)
	r.Call("FPDF_ClosePage", page)
	hasText, hasImages = len(lines) > 0, len(images) > 0
	slices.SortStableFunc(images, func(a, b *line) int { return cmp.Compare(b.baseline, a.baseline) })
	for _, l := range lines {
		for len(images) > 0 && images[0].baseline > l.baseline+l.size {
			all, images = append(all, images[0]), images[1:]
		}
		all = append(all, l)
	}
	return append(all, images...), hasText, hasImages
}

func (r *reader) readLines(page, text int32, links []link, characters *int) (lines []*line) {
	const hyphenAtBreak = 2 // PDFium reports this in place of the hyphen and the line break
	current, afterSpace, afterBreak := &line{page: page}, false, false
	end := func() {
		if len(current.glyphs) > 0 {
			current.font = prevailingFont(current.glyphs)
			lines, current = append(lines, current), &line{page: page}
		}
	}
	fonts := map[int32]*font{}
	for i, count := int32(0), r.Call("FPDFText_CountChars", text); i < count; i++ {
		char := r.Call("FPDFText_GetUnicode", text, i)
		if utf16.IsSurrogate(char) {
			if pair := utf16.DecodeRune(char, r.Call("FPDFText_GetUnicode", text, i+1)); pair != unicode.ReplacementChar {
				char, i = pair, i+1
			}
		}
		hyphenated := false
		switch {
		case char == '\r', char == '\n':
			afterBreak = true
			continue
		case unicode.IsSpace(char):
			afterSpace = true
			continue
		case char == hyphenAtBreak:
			char, hyphenated = '-', true
		case char < ' ' || char == 0xfffe:
			r.Note("characters that their fonts do not identify were left out")
			continue
		}
		if *characters++; *characters > ingest.MaxText {
			flow.Refuse(ingest.TooLarge, fmt.Sprintf("it has over %d MiB of text", ingest.MaxText>>20))
		}
		object := r.Call("FPDFText_GetTextObject", text, i)
		if fonts[object] == nil {
			fonts[object] = r.readFont(text, i)
		}
		r.Call("FPDFText_GetLooseCharBox", text, i, r.scratch)
		b := r.box()
		g := glyph{char, b.left, b.right, afterSpace, fonts[object], r.linkAt(b, links)}
		if afterBreak && !current.isContinuedBy(g) {
			end()
		}
		current.glyphs, current.hyphenated, afterSpace, afterBreak = append(current.glyphs, g), hyphenated, false, false
		if r.Charge(fuelPerGlyph); hyphenated {
			end()
		}
	}
	end()
	return lines
}

// isContinuedBy reports whether a glyph directly follows a line. PDFium reports a break after a superscript too.
func (l *line) isContinuedBy(g glyph) bool {
	if len(l.glyphs) == 0 {
		return false
	}
	last := l.glyphs[len(l.glyphs)-1]
	size, rise, gap := max(last.font.size, g.font.size), g.font.baseline-last.font.baseline, g.left-last.right
	return 2*max(rise, -rise) < size && 2*max(gap, -gap) < size && last.font.size != g.font.size
}

// readFont describes the text object of a character.
func (r *reader) readFont(text, i int32) *font {
	const italicFlag, boldFlag, maxName = 1 << 6, 1 << 18, 256
	f, size := &font{}, r.CallFloat("FPDFText_GetFontSize", text, i)
	r.Call("FPDFText_GetMatrix", text, i, r.scratch)
	c, d := r.float(2), r.float(3)
	f.size = max(length(math.Abs(size)*math.Sqrt(float64(c*c)+float64(d*d))), 1)
	r.Call("FPDFText_GetCharOrigin", text, i, r.scratch, r.scratch+8)
	f.baseline = length(math.Float64frombits(uint64(r.word(2)) | uint64(r.word(3))<<32))
	if n := r.Call("FPDFText_GetFontInfo", text, i, r.scratch+4, maxName, r.scratch); n > 0 && n <= maxName {
		name := strings.ToLower(string(r.Memory(r.scratch+4, n)))
		has := func(parts ...string) bool {
			return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
		}
		f.bold = r.word(0)&boldFlag != 0 || has("bold", "black", "cmbx", "sfbx") // the last two are TeX's
		f.italic = r.word(0)&italicFlag != 0 || has("italic", "oblique")
	}
	return f
}

// prevailingFont returns the font of the glyph whose size is the median, and bold only if all are.
func prevailingFont(glyphs []glyph) font {
	sorted := slices.SortedStableFunc(slices.Values(glyphs), func(a, b glyph) int { return cmp.Compare(a.font.size, b.font.size) })
	f := *sorted[len(sorted)/2].font
	f.bold = !slices.ContainsFunc(glyphs, func(g glyph) bool { return !g.font.bold })
	return f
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

func (r *reader) linkAt(b box, links []link) *string {
	r.Charge(10 * len(links))
	x, y := (b.left+b.right)/2, (b.top+b.bottom)/2
	for i := range links {
		if l := &links[i]; l.left <= x && x <= l.right && l.bottom <= y && y <= l.top {
			return &l.address
		}
	}
	return nil
}

// readImages returns the images of a page or of a form, which is a group of objects. An image's bytes are those of its
// stream, not decoded, so that only a JPEG is a file of its own. One in a form takes the form's place on the page.
func (r *reader) readImages(kind string, parent int32, top *int, depth int) (images []*line) {
	const imageObject, formObject, maxForms, fuelPerByte = 3, 5, 16, 10
	for i := range r.Call(kind+"_CountObjects", parent) {
		object := r.Call(kind+"_GetObject", parent, i)
		objectType, y := r.Call("FPDFPageObj_GetType", object), top
		if objectType != imageObject && objectType != formObject {
			continue
		}
		if y == nil {
			r.Call("FPDFPageObj_GetBounds", object, r.scratch, r.scratch+4, r.scratch+8, r.scratch+12)
			y = new(r.box().top)
		}
		if objectType == formObject && depth < maxForms {
			images = append(images, r.readImages("FPDFFormObj", object, y, depth+1)...)
		} else if data := r.bytes("FPDFImageObj_GetImageDataRaw", object); data != nil {
			r.Charge(fuelPerByte*len(data) + fuelPerGlyph)
			types := map[string]string{"DCTDecode": "image/jpeg", "JPXDecode": "image/jp2"}
			mediaType := cmp.Or(types[r.text("FPDFImageObj_GetImageFilter", object, 0)], ingest.UnknownType)
			images = append(images, &line{font: font{baseline: *y}, image: r.Embed(data, mediaType)})
		}
	}
	return images
}
