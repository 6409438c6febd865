//go:build !(cgo && !nogpu && (linux || darwin) && (amd64 || arm64))

package device

import (
	"io"
	"os"
)

const workerBuilt = false

// ServeWorker returns ErrNotBuilt: this build has no GPU worker.
func ServeWorker(io.Reader, io.Writer) error { return ErrNotBuilt }

// sharedMemory is never made in this build.
type sharedMemory struct{ file *os.File }

func newSharedMemory() (*sharedMemory, error) { return nil, ErrNotBuilt }

func (*sharedMemory) grow(int) ([]byte, error) { return nil, ErrNotBuilt }

func (*sharedMemory) close() {}
