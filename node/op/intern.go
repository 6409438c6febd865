package op

import (
	"unique"
	"unsafe"
)

// Intern returns bytes equal to b, usually shared with other callers that interned equal bytes. They must not be
// modified. Converged replicas keep equal results, and ten thousand of them in one process need only one copy. Do not
// intern data derived from a secret.
func Intern(b []byte) []byte {
	s := unique.Make(unsafe.String(unsafe.SliceData(b), len(b))).Value()
	return unsafe.Slice(unsafe.StringData(s), len(s))
}
