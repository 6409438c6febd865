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
// This definition is part of the graph format. A head is an effective edit that no other follows.
//
//  1. Edits are ordered by their stamps, and only an operation's last write counts. The sent text precedes all edits. An
//     edit that loses to it is ignored.
//  2. Heads are merged in pairs, from the last writer down. The base of a merge is the text that results, by the same
//     definition, from the edits that both sides follow.
//  3. Words end after a space, tab, carriage return or line feed, and after each character from U+2E80 to U+9FFF (Chinese
//     and Japanese). A space is appended before the merge, and one white-space character is removed from the end after it.
//  4. Each side is compared with the base. It keeps the common prefix and a longest common subsequence of the rest. That is
//     chosen from the end: equal words are kept, and where both are as good a deletion is preferred to an insertion.
//  5. The result has the words of the base that both sides kept, and the insertions of both. An insertion that replaces
//     words stands at the first of them. Of two at one place the earlier writer's comes first, and words with which both
//     begin or end appear once. So if both sides replace one word differently, both replacements are shown.
//
// The last writer wins in these cases:
//
//   - A head is not a string. A base that is not a string counts as empty.
//   - A merged text would be empty or longer than maxBytes, so that a client could not write it back.
//   - The budget of merges is too small. A read has 64, which allows 65 heads. What the heads do not need is divided equally
//     among their bases.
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
