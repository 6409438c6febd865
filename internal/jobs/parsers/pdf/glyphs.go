package pdf

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// font is what the characters of one text object share.
type font struct {
	face
	size, baseline int
	turn           turn

	object, mode int32 // the text object, and its render mode
	order        int   // of that among the objects of the page
	suspicion    suspicion
	embedded     bool // the file has the shapes of the letters
}

type face struct {
	bold, italic bool
	symbols      flow.SymbolFont
}

// glyph is a character other than white space, or several that stay in their order: a ligature, a letter with its marks,
// or the value of a form. Its coordinates are those in which it is upright.
type glyph struct {
	text        string
	char        rune // the first of text, by which it is ordered
	left, right int
	font        *font
	link        string

	onPage box // in the page's own coordinates; if its font is suspect, only around its ink
	extent int // the longer side of its cell
	sight  flow.Sight

	afterSpace bool // in the order of the glyphs around it
	afterBreak bool // PDFium takes it for the start of a line
	isSpace    bool // only on pages with right-to-left text, until inVisualOrder
}

// fuelPerGlyph pays for arranging a character, apart from the calls that read it.
const fuelPerGlyph = 500

// textPage reads the characters of a page.
type textPage struct {
	*reader
	text  int32
	scene *scene
	links []link
	fonts map[int32]*font // by text object
	faces map[int32]face  // by PDFium's font
}

// readGlyphs returns the glyphs of a page in PDFium's order.
func (r *reader) readGlyphs(page int32, s *scene, links []link) []glyph {
	p := &textPage{reader: r, scene: s, links: links, fonts: map[int32]*font{}, faces: map[int32]face{}}
	p.text = r.Call("FPDFText_LoadPage", page)
	if p.text == 0 {
		flow.Refuse(ingest.Damaged, "PDFium cannot read the text of a page")
	}
	chars := make([]rune, max(r.Call("FPDFText_CountChars", p.text), 0))
	for i := range chars {
		chars[i] = r.Call("FPDFText_GetUnicode", p.text, int32(i))
	}
	glyphs := p.glyphsOf(chars)
	r.Call("FPDFText_ClosePage", p.text)
	return glyphs
}

func (p *textPage) glyphsOf(chars []rune) []glyph {
	glyphs := make([]glyph, 0, len(chars))
	var origins []int
	hasRightToLeft := slices.ContainsFunc(chars, isRightToLeftLetter)
	afterSpace, afterBreak := false, false
	for i := 0; i < len(chars); i++ {
		index, char := int32(i), chars[i]
		if utf16.IsSurrogate(char) && i+1 < len(chars) && utf16.IsSurrogate(chars[i+1]) {
			i++
			char = utf16.DecodeRune(char, chars[i])
		}
		switch {
		case char == '\r', char == '\n':
			afterBreak = true
			continue
		case char == 0xfeff, unicode.Is(unicode.Bidi_Control, char):
			continue
		case unicode.IsSpace(char) && (!hasRightToLeft || p.Call("FPDFText_GetTextObject", p.text, index) == 0): // PDFium's own has no place
			afterSpace = true
			continue
		}
		g := p.readGlyph(index, char)
		g.afterSpace, g.afterBreak = afterSpace, afterBreak
		glyphs = append(glyphs, g)
		afterSpace, afterBreak = false, false
		if hasRightToLeft {
			p.Call("FPDFText_GetCharOrigin", p.text, index, p.scratch, p.scratch+8)
			x, _ := g.font.turn.point(length(p.double(0)), length(p.double(1)))
			origins = append(origins, x)
		}
	}
	if hasRightToLeft {
		return clustered(glyphs, origins)
	}
	return glyphs
}

func (p *textPage) readGlyph(index int32, char rune) glyph {
	const hyphenAtBreak = 2 // PDFium reports this in place of the hyphen and the line break
	switch {
	case char == hyphenAtBreak && p.Call("FPDFText_IsHyphen", p.text, index) == 1:
		char = '-'
	case unicode.IsSpace(char):
	case unicode.IsControl(char), char == 0xfffe, !utf8.ValidRune(char):
		p.Note("characters that their fonts do not identify were replaced by U+FFFD")
		char = utf8.RuneError
	}
	object := p.Call("FPDFText_GetTextObject", p.text, index)
	f := p.fonts[object]
	if f == nil {
		f = p.readFont(object, index)
		p.fonts[object] = f
	}
	if unicode.Is(unicode.Co, char) || !f.symbols.HasLetters() { // PDFium itself decodes the letters of Symbol
		char = f.symbols.Decode(char)
	}
	if f.symbols != 0 && char == utf8.RuneError {
		p.Note(flow.NoteUnknownSymbols)
	}
	p.Charge(fuelPerGlyph)
	p.Call("FPDFText_GetLooseCharBox", p.text, index, p.scratch)
	onPage := p.box()
	b := f.turn.box(onPage)
	g := glyph{
		text: string(char), char: char, left: b.left, right: b.right, font: f,
		link: p.linkAt(onPage, p.links), isSpace: unicode.IsSpace(char),
		onPage: onPage, extent: max(b.right-b.left, b.top-b.bottom),
	}
	if f.suspicion.suspect {
		p.Call("FPDFText_GetCharBox", p.text, index, p.scratch, p.scratch+8, p.scratch+16, p.scratch+24)
		g.onPage = spanning(length(p.double(0)), length(p.double(2)), length(p.double(1)), length(p.double(3)))
	}
	return g
}

// readFont describes a text object, given one of its characters.
func (p *textPage) readFont(object, index int32) *font {
	size := p.CallFloat("FPDFText_GetFontSize", p.text, index)
	p.Call("FPDFText_GetMatrix", p.text, index, p.scratch)
	a, b, c, d := size*p.float(0), size*p.float(1), p.float(2), p.float(3)
	f := &font{size: max(length(math.Abs(size)*math.Sqrt(float64(c*c)+float64(d*d))), 1)}
	switch {
	case b > math.Abs(a):
		f.turn = 1
	case -b > math.Abs(a):
		f.turn = 3
	case a < 0:
		f.turn = 2
	}
	p.Call("FPDFText_GetCharOrigin", p.text, index, p.scratch, p.scratch+8)
	_, f.baseline = f.turn.point(length(p.double(0)), length(p.double(1)))
	f.object = object
	f.order = p.scene.texts[object].order
	f.mode = p.Call("FPDFTextObj_GetTextRenderMode", object)
	f.suspicion = p.suspicionOf(p.scene, object)
	if p.Call("FPDFText_HasUnicodeMapError", p.text, index) == 1 {
		p.Note("some fonts do not identify their characters, so the text in them may be wrong")
	}
	handle := p.Call("FPDFTextObj_GetFont", object)
	f.embedded = f.suspicion.suspect && p.Call("FPDFFont_GetIsEmbedded", handle) == 1
	known, seen := p.faces[handle]
	if !seen {
		known = p.readFace(index)
		p.faces[handle] = known
	}
	f.face = known
	return f
}

func (p *textPage) readFace(index int32) face {
	const italicFlag, boldFlag, maxName = 1 << 6, 1 << 18, 256
	n := p.Call("FPDFText_GetFontInfo", p.text, index, p.scratch+4, maxName, p.scratch)
	if n <= 0 || n > maxName {
		return face{}
	}
	name := strings.ToLower(string(p.Memory(p.scratch+4, n)))
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
	}
	return face{
		symbols: flow.SymbolFontNamed(name),
		bold:    p.word(0)&boldFlag != 0 || has("bold", "black", "cmbx", "sfbx"), // the last two are TeX's
		italic:  p.word(0)&italicFlag != 0 || has("italic", "oblique"),
	}
}
