// Package fold compares texts as users do, for every search, mention and reaction. Two texts are the same if their folded
// forms are. A folded text is only compared: what is stored and shown stays as it was typed.
//
// The page has a copy of Text in node/browser/page/fold.ts. Both are tested with testdata/texts.json.
package fold

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Text returns a text without its letter case, its accents, its invisible characters and the differences between
// compatibility forms and between apostrophes. Marks that make another letter stay, as in й, が and कि.
func Text(text string) string {
	if isASCII(text) {
		return strings.ReplaceAll(strings.ToLower(text), "`", "'")
	}
	var folded strings.Builder
	var base rune // the last character that is no mark
	for _, r := range norm.NFKD.String(strings.Map(unifyApostrophe, text)) {
		switch {
		case isInvisible(r):
		case !unicode.Is(unicode.Mn, r):
			base = unicode.ToLower(unicode.ToUpper(r)) // through upper case, so that ς is σ and ı is i
			writeLetter(&folded, base)
		case !isAccent(base, r):
			folded.WriteRune(r)
		}
	}
	return norm.NFC.String(folded.String())
}

// Emoji returns an emoji without the selectors of text or emoji presentation, which keyboards add or leave out. Skin tones
// and joined sequences stay distinct.
func Emoji(emoji string) string {
	return strings.NewReplacer("\uFE0E", "", "\uFE0F", "").Replace(emoji)
}

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf })
}

func unifyApostrophe(r rune) rune {
	if strings.ContainsRune("`´‘’‛ʻʼ′＇", r) {
		return '\''
	}
	return r
}

// isInvisible reports whether a character only affects layout. The zero-width space stays, since it separates words.
func isInvisible(r rune) bool {
	const zeroWidthSpace, tatweel = '\u200B', '\u0640'
	return r == tatweel || r != zeroWidthSpace && unicode.In(r, unicode.Cf, unicode.Variation_Selector)
}

// isAccent reports whether writers may leave out a mark on a letter.
func isAccent(base, mark rune) bool {
	const grave, acute, diaeresis = '\u0300', '\u0301', '\u0308'
	if unicode.Is(unicode.Cyrillic, base) {
		return mark == grave || mark == acute || mark == diaeresis && base == 'е'
	}
	return unicode.In(base, unicode.Latin, unicode.Greek, unicode.Hebrew, unicode.Arabic)
}

// writeLetter writes a letter in lower case or, for one that Unicode does not decompose, what users type in its place.
func writeLetter(folded *strings.Builder, r rune) {
	switch r {
	case 'ß':
		folded.WriteString("ss")
	case 'æ':
		folded.WriteString("ae")
	case 'œ':
		folded.WriteString("oe")
	case 'ø':
		folded.WriteByte('o')
	case 'ł':
		folded.WriteByte('l')
	case 'đ':
		folded.WriteByte('d')
	case 'ħ':
		folded.WriteByte('h')
	default:
		folded.WriteRune(r)
	}
}
