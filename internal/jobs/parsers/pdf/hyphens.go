package pdf

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

const hyphens, softHyphen = "-\u2010", "\u00ad"

func firstRune(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

func isWordPart(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsMark(r) || strings.ContainsRune(hyphens, r)
}

// cutHyphen returns a line's text without its last character, if that is a hyphen directly after a word or a number.
func cutHyphen(text string) (rest string, found bool) {
	last, size := utf8.DecodeLastRuneInString(text)
	rest = text[:len(text)-size]
	before := lastRune(rest)
	return rest, strings.ContainsRune(hyphens+softHyphen, last) && (unicode.IsLetter(before) || unicode.IsMark(before) || unicode.IsDigit(before))
}

// vocabulary holds the words that a document has within its lines, in lower case and with their hyphens.
type vocabulary map[string]bool

func vocabularyOf(lines []*line) vocabulary {
	words := vocabulary{}
	afterHyphen := false
	for _, l := range lines {
		text := strings.ToLower(l.text())
		if afterHyphen {
			text = strings.TrimLeftFunc(text, isWordPart)
		}
		_, afterHyphen = cutHyphen(text)
		if afterHyphen {
			text = strings.TrimRightFunc(strings.TrimSuffix(text, softHyphen), isWordPart)
		}
		for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !isWordPart(r) }) {
			words[word] = true
		}
	}
	return words
}

// dividesWord reports whether a hyphen between two lines only divides a word, as opposed to being a part of the text. The
// document's own spelling decides where it can.
func (v vocabulary) dividesWord(before, after string) bool {
	head := before[len(strings.TrimRightFunc(before, isWordPart)):]
	tail := after[:len(after)-len(strings.TrimLeftFunc(after, isWordPart))]
	if head == "" || tail == "" {
		return false
	}
	changesCase := unicode.IsUpper(firstRune(tail)) != unicode.IsUpper(lastRune(head))
	head, tail = strings.ToLower(head), strings.ToLower(tail)
	switch {
	case v[head+tail]:
		return true
	case v[head+"-"+tail], changesCase, strings.ContainsAny(head+tail, hyphens):
		return false
	}
	const shortest = 4 // shorter words, such as "in" and "for", are also the starts of many others
	return !(v[head] && v[tail] && utf8.RuneCountInString(head) >= shortest)
}
