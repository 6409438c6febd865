package markup

import (
	"strconv"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// symbolOf returns the character of an element sym.
func (x *docx) symbolOf(e element) rune {
	parsed, _ := strconv.ParseUint(e.attribute("char"), 16, 16)
	font := flow.SymbolFontNamed(e.attribute("font"))
	char := font.Decode(rune(parsed))
	isCode := font == 0 && char <= 0xff || unicode.In(char, unicode.Co, unicode.Cc, unicode.Cs)
	if isCode || char == utf8.RuneError {
		x.Note(flow.NoteUnknownSymbols)
		return utf8.RuneError
	}
	return char
}
