//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"math/bits"
	"os"

	"golang.org/x/sys/unix"
)

// sharedMemory is a file without a name that a program and its worker both map. It goes when both have ended.
type sharedMemory struct {
	file   *os.File
	mapped []byte
}

func newSharedMemory() (*sharedMemory, error) {
	file, err := namelessFile()
	return &sharedMemory{file: file}, err
}

// inheritedMemory returns the worker's end, which is the first of its extra files.
func inheritedMemory() *sharedMemory { return &sharedMemory{file: os.NewFile(3, "shared memory")} }

// grow returns the memory, which then has at least the given size. Pages take room only once they are used.
func (m *sharedMemory) grow(size int) ([]byte, error) {
	if size <= len(m.mapped) {
		return m.mapped, nil
	}
	size = 1 << bits.Len(uint(max(size, 1<<20)-1))
	if err := m.file.Truncate(int64(size)); err != nil {
		return nil, err
	}
	return m.view(size)
}

// view returns the memory, whose file has the given size.
func (m *sharedMemory) view(size int) (_ []byte, err error) {
	if size != len(m.mapped) {
		m.unmap()
		m.mapped, err = unix.Mmap(int(m.file.Fd()), 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	}
	return m.mapped, err
}

func (m *sharedMemory) unmap() {
	if m.mapped != nil {
		_ = unix.Munmap(m.mapped) // it fails only for a slice that Mmap did not return
		m.mapped = nil
	}
}

func (m *sharedMemory) close() {
	m.unmap()
	m.file.Close()
}
