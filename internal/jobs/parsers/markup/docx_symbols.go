package markup

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// symbolPage is where Word puts the characters of symbol fonts, in Unicode's private area.
const symbolPage = 0xf000

// symbolEncoding has the characters of the font Symbol from 0x20 to 0x7e, and from 0xa0 to 0xfe.
var symbolEncoding = [2][]rune{
	[]rune(" !∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼"),
	[]rune("€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑⎛⎜⎝⎡⎢⎣⎧⎨⎩⎪\ufffd⟩∫⌠⎮⌡⎞⎟⎠⎤⎥⎦⎫⎬⎭"),
}

// fromSymbolFont returns what the font Symbol shows for a character: its m is μ.
func fromSymbolFont(r rune) rune {
	code := r &^ symbolPage
	switch {
	case r != code && r != symbolPage|code:
	case code >= 0x20 && code <= 0x7e:
		return symbolEncoding[0][code-0x20]
	case code >= 0xa0 && code <= 0xfe:
		return symbolEncoding[1][code-0xa0]
	}
	return r
}

// symbolOf returns the character of an element sym. Of Wingdings it knows the ticks and the boxes of forms.
func (x *docx) symbolOf(e element) rune {
	parsed, _ := strconv.ParseUint(e.attribute("char"), 16, 16)
	char, font := rune(parsed), e.attribute("font")
	code := char &^ symbolPage
	isPrivate := char >= 0xe000 && char <= 0xf8ff
	switch {
	case char > 0xff && !isPrivate:
		return char
	case font == "Symbol" && code >= 0x20 && code <= 0xfe:
		return fromSymbolFont(code)
	case font == "Wingdings" && code >= 0xfb && code <= 0xfe:
		return []rune("✗✓☒☑")[code-0xfb]
	case font == "Wingdings" && code == 0x78:
		return '☒'
	case font == "Wingdings" && strings.ContainsRune("\u006f\u0070\u0071\u0072\u00a8", code):
		return '☐'
	}
	x.Note("unknown characters of symbol fonts were replaced by U+FFFD")
	return utf8.RuneError
}
