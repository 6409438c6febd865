package lens

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
)

// MergedText returns the Get of a lens that makes a collaborative text of a register that holds a string. Each write
// stores the whole text. What it changed is derived by comparing words, and concurrent changes are all kept.
//
// The last writer wins if a concurrent value is not a string, or if a merged text would be empty or longer than maxBytes,
// because a client could not write such a text back.
func MergedText(maxBytes int) func(History) cbor.RawMessage {
	merge := func(base, earlier, later cbor.RawMessage) (cbor.RawMessage, bool) {
		from, _ := textOf(base)
		a, okA := textOf(earlier)
		b, okB := textOf(later)
		if !okA || !okB {
			return nil, false
		}
		text := mergeTexts(from, a, b)
		return append(crdt.AppendHead(nil, crdt.MajorText, uint64(len(text))), text...), text != "" && len(text) <= maxBytes
	}
	return func(h History) cbor.RawMessage { return h.Merge(merge) }
}

func textOf(value cbor.RawMessage) (text string, ok bool) {
	ok = len(value) > 0 && value[0]>>5 == crdt.MajorText && cbor.Unmarshal(value, &text) == nil
	return text, ok
}

// mergeTexts keeps the words of the base that both sides kept, and adds those that either side inserted.
func mergeTexts(base, earlier, later string) string {
	from := splitWords(base)
	a, b := diffWords(from, splitWords(earlier)), diffWords(from, splitWords(later))
	var merged []string
	for i := range len(from) + 1 {
		merged = appendBoth(merged, a[i].before, b[i].before)
		merged = appendBoth(merged, a[i].instead, b[i].instead)
		if a[i].kept && b[i].kept {
			merged = append(merged, from[i])
		}
	}
	return joinWords(merged)
}

// appendBoth appends two insertions at one place. The words with which both begin, or both end, are appended once.
func appendBoth(to, a, b []string) []string {
	start := commonPrefix(a, b)
	to, a, b = append(to, a[:start]...), a[start:], b[start:]
	end := 0
	for end < min(len(a), len(b)) && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return append(append(to, a[:len(a)-end]...), b...)
}

// splitWords cuts a text after each white-space character, and after each character of Chinese and Japanese, which have
// no spaces. It first appends a space, so that the last word is like any other. The rules use no Unicode tables, which
// change between releases.
func splitWords(text string) (words []string) {
	text += " "
	start := 0
	for i, r := range text {
		if isSpace(r) || '\u2e80' <= r && r <= '\u9fff' {
			end := i + utf8.RuneLen(r)
			words, start = append(words, text[start:end]), end
		}
	}
	return slices.Clip(words)
}

// joinWords is the inverse of splitWords.
func joinWords(words []string) string {
	text := strings.Join(words, "")
	if n := len(text); n > 0 && isSpace(rune(text[n-1])) {
		return text[:n-1]
	}
	return text
}

func isSpace(r rune) bool { return r == ' ' || r == '\n' || r == '\t' || r == '\r' }
