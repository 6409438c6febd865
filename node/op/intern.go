package op

import (
	"unique"
	"unsafe"
)

// Intern gives bytes equal to b, which must not be altered: mostly the very ones that others were given for theirs. Replicas
// that agree keep equal answers, and ten thousand of them in one process need not keep ten thousand copies. It is not for
// what a secret went into.
func Intern(b []byte) []byte {
	s := unique.Make(unsafe.String(unsafe.SliceData(b), len(b))).Value()
	return unsafe.Slice(unsafe.StringData(s), len(s))
}
