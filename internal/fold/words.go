package fold

import (
	"iter"
	"strings"
	"unicode"

	"github.com/clipperhouse/uax29/v2/words"
)

// Words iterates over the folded words by which a text is found. A word is a segment of UAX #29 with a letter or a digit,
// and ends at an apostrophe. In a script without spaces, each character and each pair of neighbours is a word.
func Words(text string) iter.Seq[string] { return split(text, true) }

// Terms is Words for the phrase of a search that ranks by any of its words. It leaves out the single characters of a longer
// run without spaces, which would match nearly every text.
func Terms(phrase string) iter.Seq[string] { return split(phrase, false) }

func split(text string, withSingles bool) iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := Text(text); rest != ""; {
			var spaced, run string
			spaced, rest = cutBefore(rest, isUnspaced)
			run, rest = cutBefore(rest, func(r rune) bool { return !isUnspaced(r) })
			if !yieldSegments(spaced, yield) || !yieldPairs([]rune(run), withSingles, yield) {
				return
			}
		}
	}
}

func cutBefore(text string, matches func(rune) bool) (before, rest string) {
	at := strings.IndexFunc(text, matches)
	if at < 0 {
		return text, ""
	}
	return text[:at], text[at:]
}

// isUnspaced reports whether a character is a letter of a script that has no spaces between words. Korean has them, but
// not before its particles.
func isUnspaced(r rune) bool {
	const firstUnspaced, longVowel = '\u0E00', 'ー'
	if r < firstUnspaced || !unicode.In(r, unicode.L, unicode.M) {
		return false
	}
	return r == longVowel ||
		unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}

func yieldSegments(text string, yield func(string) bool) bool {
	isLetterOrDigit := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }
	for part := words.FromString(strings.ReplaceAll(text, "'", " ")); part.Next(); {
		if strings.ContainsFunc(part.Value(), isLetterOrDigit) && !yield(part.Value()) {
			return false
		}
	}
	return true
}

func yieldPairs(run []rune, withSingles bool, yield func(string) bool) bool {
	withSingles = withSingles || len(run) == 1
	for i := range run {
		if withSingles && !yield(string(run[i])) {
			return false
		}
		if i+1 < len(run) && !yield(string(run[i:i+2])) {
			return false
		}
	}
	return true
}
