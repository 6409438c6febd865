package decode

import "strings"

func IsCacheKey(key string) bool { return strings.HasPrefix(key, "cache/") }
