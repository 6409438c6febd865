package decode

import (
	"encoding/hex"
	"strings"
)

// IsCacheKey reports whether the key of a disk record belongs to a cache.
func IsCacheKey(key string) bool { return strings.HasPrefix(key, "cache/") }

// IsJournalKey reports whether the key of a disk record belongs to the journal, in any disk format.
func IsJournalKey(key string) bool { return strings.HasPrefix(key, "op/") || IsFormat2Key(key) }

// IsFormat2Key reports whether a key is that of a journal record which a release of disk format 1 ignores.
func IsFormat2Key(key string) bool { return strings.HasPrefix(key, "op2/") }

// ContentKey decodes the key of a record of content: "content/", the id of an operation and, for a block, "/" and its hash.
func ContentKey(key string) (op Key, isBlock, ok bool) {
	rest, found := strings.CutPrefix(key, "content/")
	if !found {
		return op, false, false
	}
	name, _, isBlock := strings.Cut(rest, "/")
	id, err := hex.DecodeString(name)
	if err != nil || len(id) != len(op) {
		return op, false, false
	}
	return Key(id), isBlock, true
}
