package models

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// maxWordRunes is the length above which BERT treats a word as unknown.
const maxWordRunes = 100

// wordPiece is the tokenizer of uncased BERT models. Text that spells a special token, such as [SEP], is ordinary text.
type wordPiece struct {
	ids                 map[string]int64
	start, end, unknown int64
}

// newWordPiece reads a vocab.txt, which has one token per line in the order of their ids.
func newWordPiece(vocabulary []byte) (*wordPiece, error) {
	w := &wordPiece{ids: make(map[string]int64, len(vocabulary)/8)}
	var id int64
	for line := range strings.Lines(string(vocabulary)) {
		w.ids[strings.TrimSuffix(line, "\n")] = id
		id++
	}
	for token, field := range map[string]*int64{"[CLS]": &w.start, "[SEP]": &w.end, "[UNK]": &w.unknown} {
		var ok bool
		if *field, ok = w.ids[token]; !ok {
			return nil, fmt.Errorf("vocab.txt lacks the token %s", token)
		}
	}
	return w, nil
}

// encode returns at most limit tokens, including those that mark the start and the end.
func (w *wordPiece) encode(text string, limit int) []int64 {
	tokens := []int64{w.start}
	for _, word := range bertWords(bertNormalizer{true, true, true, true}.apply(text)) {
		if tokens = w.appendWord(tokens, word); len(tokens) >= limit {
			tokens = tokens[:limit-1]
			break
		}
	}
	return append(tokens, w.end)
}

// appendWord splits a word into the longest pieces from the left. If that fails, the whole word is one unknown token.
func (w *wordPiece) appendWord(tokens []int64, word string) []int64 {
	if utf8.RuneCountInString(word) > maxWordRunes {
		return append(tokens, w.unknown)
	}
	before := len(tokens)
	for prefix := ""; word != ""; prefix = "##" {
		n := len(word)
		for ; n > 0; n-- {
			if id, ok := w.ids[prefix+word[:n]]; ok {
				tokens = append(tokens, id)
				break
			}
		}
		if n == 0 {
			return append(tokens[:before], w.unknown)
		}
		word = word[n:]
	}
	return tokens
}

// bertNormalizer says what to do with a text before it is split into words.
type bertNormalizer struct {
	clean       bool // drop control characters and invalid UTF-8
	chinese     bool // put spaces around Chinese characters, which are words by themselves
	dropAccents bool
	lowerCase   bool
}

func (n bertNormalizer) apply(text string) string {
	var b strings.Builder
	for _, r := range text {
		switch {
		case n.clean && (r == '\t' || r == '\n' || r == '\r'):
			b.WriteByte(' ')
		case n.clean && (r == utf8.RuneError || unicode.In(r, unicode.Cc, unicode.Cf, unicode.Co)):
		case n.chinese && isChinese(r): // decided before decomposition, which moves some characters between the blocks
			b.WriteString(" " + string(r) + " ")
		default:
			b.WriteRune(r)
		}
	}
	text = b.String()
	if n.dropAccents {
		text = withoutAccents(norm.NFD.String(text))
	}
	if n.lowerCase {
		text = strings.ToLower(text)
	}
	return text
}

func withoutAccents(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, text)
}

// bertWords splits a text at white space. Each punctuation mark is a word by itself.
func bertWords(text string) []string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsPunct(r) || r < utf8.RuneSelf && unicode.IsSymbol(r) {
			b.WriteString(" " + string(r) + " ")
		} else {
			b.WriteRune(r)
		}
	}
	return strings.Fields(b.String())
}

// isChinese reports whether r is in one of the blocks of CJK ideographs that BERT knows.
func isChinese(r rune) bool {
	for _, block := range [...][2]rune{
		{0x3400, 0x4DBF}, {0x4E00, 0x9FFF}, {0xF900, 0xFAFF}, {0x20000, 0x2A6DF}, {0x2A700, 0x2B81F}, {0x2B920, 0x2CEAF}, {0x2F800, 0x2FA1F},
	} {
		if r <= block[1] {
			return r >= block[0]
		}
	}
	return false
}
