package decode

import "strings"

// IsCacheKey reports whether the key of a disk record belongs to a cache.
func IsCacheKey(key string) bool { return strings.HasPrefix(key, "cache/") }
