//go:build !unix && !wasm

package native

import "os"

// unlock does nothing on a system that releases a lock when its file is closed.
func unlock(*os.File) {}
