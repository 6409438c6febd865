//go:build unix

package native

import (
	"os"
	"syscall"
)

// unlock releases bbolt's lock on a file. Closing the file does not, for as long as it is mapped.
func unlock(f *os.File) {
	_ = syscall.Flock(int(f.Fd()), syscall.LOCK_UN) // after a failure, the lock ends with the process
}
