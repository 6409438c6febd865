package replycbor

import (
	"encoding/binary"
	"math/bits"
	"unicode/utf8"
)

// RuneCount is utf8.RuneCountInString for valid UTF-8, such as a text that was decoded from a reply. It reads eight bytes at
// a time.
func RuneCount(text string) int {
	n := len(text)
	for ; len(text) >= 8; text = text[8:] {
		word := binary.LittleEndian.Uint64([]byte(text[:8]))
		continuations := word &^ (word << 1) & 0x8080808080808080
		n -= bits.OnesCount64(continuations)
	}
	for i := range len(text) {
		if !utf8.RuneStart(text[i]) {
			n--
		}
	}
	return n
}
