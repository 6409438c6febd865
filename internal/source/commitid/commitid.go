// Package commitid compares the commit hashes that builds are stamped with.
package commitid

import "strings"

// abbreviated is how many digits of its commit's hash a binary knows when it was built by go install.
const abbreviated = 12

// Same reports whether two stamps name the same source. A stamp with uncommitted changes equals only itself.
func Same(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	return a == b || len(a) == abbreviated && strings.HasPrefix(b, a) && !strings.HasSuffix(b, "-dirty")
}
