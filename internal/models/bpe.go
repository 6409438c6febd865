package models

import (
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	textunicode "golang.org/x/text/encoding/unicode"
)

// wordPattern is GPT-2's split into words. Its last case is simplified, since Go has no lookahead; see nextWord.
const wordPattern = `^(?:'s|'t|'re|'ve|'m|'ll|'d| ?\pL+| ?\pN+| ?[^\t-\r\x85\pZ\pL\pN]+|[\t-\r\x85\pZ]+)`

// byteBPE is GPT-2's tokenizer: byte-pair encoding over the bytes of each word. Text that spells <|endoftext|> is
// ordinary text.
type byteBPE struct {
	words  *regexp.Regexp
	digits bool       // each digit is a word
	single [256]int64 // the token of each byte, or -1
	merges map[[2]int64]merge
	bytes  []string // by token
}

// merge is a rule that joins two adjacent tokens. The lowest rank applies first.
type merge struct {
	rank  int
	token int64
}

// byteRunes returns the printable characters with which the tokenizer's files write bytes.
func byteRunes() (runes [256]rune) {
	next := rune(256)
	for b := range rune(256) {
		if runes[b] = b; b <= ' ' || b >= 0x7F && b <= 0xA0 || b == 0xAD {
			runes[b] = next
			next++
		}
	}
	return runes
}

// newByteBPE reads a vocab.json, which maps tokens to ids, and a merges.txt, which has one rule per line.
func newByteBPE(vocabulary, merges []byte) (*byteBPE, error) {
	var ids map[string]int64
	if err := json.Unmarshal(vocabulary, &ids); err != nil {
		return nil, fmt.Errorf("vocab.json: %w", err)
	}
	return byteBPEOf(ids, strings.Split(string(merges), "\n"))
}

func byteBPEOf(ids map[string]int64, merges []string) (*byteBPE, error) {
	t := &byteBPE{words: regexp.MustCompile(wordPattern), merges: make(map[[2]int64]merge, len(ids)), bytes: make([]string, len(ids))}
	byteOf := map[rune]byte{}
	for b, r := range byteRunes() {
		id, ok := ids[string(r)]
		if !ok && b >= ' ' && b <= '~' {
			return nil, fmt.Errorf("vocab.json has no token for the byte %#02x", b)
		}
		if !ok { // SmolLM2 lacks some rare bytes, which its tokenizer drops
			id = -1
		}
		t.single[b], byteOf[r] = id, byte(b)
	}
	for token, id := range ids {
		if id < 0 || id >= int64(len(ids)) || t.bytes[id] != "" {
			return nil, fmt.Errorf("vocab.json: the id %d is out of range or used twice", id)
		}
		var raw []byte
		for _, r := range token {
			b, ok := byteOf[r]
			if !ok {
				return nil, fmt.Errorf("vocab.json: the token %q has a character that stands for no byte", token)
			}
			raw = append(raw, b)
		}
		t.bytes[id] = string(raw)
	}
	for i, line := range merges {
		if line == "" || i == 0 && strings.HasPrefix(line, "#version") {
			continue
		}
		left, right, _ := strings.Cut(line, " ")
		a, knownA := ids[left]
		b, knownB := ids[right]
		joined, known := ids[left+right]
		if !knownA || !knownB || !known {
			return nil, fmt.Errorf("merges.txt:%d: %q does not join two tokens of vocab.json into a third", i+1, line)
		}
		t.merges[[2]int64{a, b}] = merge{i, joined}
	}
	return t, nil
}

func (t *byteBPE) encode(text string) (tokens []int64) {
	for text != "" {
		word := t.nextWord(text)
		tokens, text = append(tokens, t.encodeWord(word)...), text[len(word):]
	}
	return tokens
}

// nextWord returns the first word of a text that is not empty. A run of white space leaves its last character to what
// follows.
func (t *byteBPE) nextWord(text string) string {
	if t.digits {
		text = untilDigit(text)
	}
	word := t.words.FindString(text)
	if last, n := utf8.DecodeLastRuneInString(word); unicode.IsSpace(last) && n < len(word) && len(word) < len(text) {
		return word[:len(word)-n]
	}
	return word
}

// untilDigit returns the first character of a text if that is a digit, and otherwise all that precedes the first digit.
func untilDigit(text string) string {
	at := strings.IndexFunc(text, unicode.IsNumber)
	switch at {
	case -1:
		return text
	case 0:
		_, size := utf8.DecodeRuneInString(text)
		return text[:size]
	default:
		return text[:at]
	}
}

// encodeWord starts from single bytes and applies the best rule, leftmost first, until none applies.
func (t *byteBPE) encodeWord(word string) []int64 {
	tokens := make([]int64, len(word))
	for i := range tokens {
		tokens[i] = t.single[word[i]]
	}
	tokens = slices.DeleteFunc(tokens, func(id int64) bool { return id < 0 })
	if len(tokens) == 0 {
		return nil
	}
	rank := func(i int) int { // of the rule that joins tokens i and i+1
		if i+1 < len(tokens) {
			if m, ok := t.merges[[2]int64(tokens[i:])]; ok {
				return m.rank
			}
		}
		return math.MaxInt
	}
	ranks := make([]int, len(tokens))
	for i := range ranks {
		ranks[i] = rank(i)
	}
	for {
		best := slices.Min(ranks)
		if best == math.MaxInt {
			return tokens
		}
		i := slices.Index(ranks, best)
		tokens[i] = t.merges[[2]int64(tokens[i:])].token
		tokens, ranks = slices.Delete(tokens, i+1, i+2), slices.Delete(ranks, i+1, i+2)
		if ranks[i] = rank(i); i > 0 {
			ranks[i-1] = rank(i - 1)
		}
	}
}

// decode returns the text of tokens. A token may end inside a character; each incomplete one becomes U+FFFD.
func (t *byteBPE) decode(tokens []int64) string {
	var b strings.Builder
	for _, id := range tokens {
		b.WriteString(t.bytes[id])
	}
	text, _ := textunicode.UTF8.NewDecoder().String(b.String()) // it replaces, and never fails
	return text
}
