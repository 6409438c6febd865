package decode

import "strings"

// IsCacheKey reports whether the key of a disk record belongs to a cache.
func IsCacheKey(key string) bool { return strings.HasPrefix(key, "cache/") }

// IsJournalKey reports whether the key of a disk record belongs to the journal, in any disk format.
func IsJournalKey(key string) bool { return strings.HasPrefix(key, "op/") || IsFormat2Key(key) }

// IsFormat2Key reports whether a key is that of a journal record which a release of disk format 1 ignores.
func IsFormat2Key(key string) bool { return strings.HasPrefix(key, "op2/") }
