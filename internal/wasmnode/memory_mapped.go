//go:build (linux || darwin) && (amd64 || arm64)

package wasmnode

import (
	"context"
	"syscall"

	"github.com/tetratelabs/wazero/experimental"
)

// withMemoryAllocator keeps linear memories outside Go's heap. There they grow in place, only the pages that a node has
// touched are resident, and the garbage collector does not set aside as much again.
func withMemoryAllocator(ctx context.Context) context.Context {
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(func(_, most uint64) experimental.LinearMemory {
		reserved, err := syscall.Mmap(-1, 0, int(most), syscall.PROT_NONE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
		if err != nil { // as under ulimit -v
			return new(heapMemory)
		}
		return &mappedMemory{reserved}
	}))
}

type mappedMemory struct{ reserved []byte }

func (m *mappedMemory) Reallocate(size uint64) []byte {
	if size > 0 && syscall.Mprotect(m.reserved[:size], syscall.PROT_READ|syscall.PROT_WRITE) != nil {
		return nil
	}
	return m.reserved[:size]
}

func (m *mappedMemory) Free() { syscall.Munmap(m.reserved) }

type heapMemory []byte

func (m *heapMemory) Reallocate(size uint64) []byte {
	*m = append(*m, make([]byte, int(size)-len(*m))...)
	return *m
}

func (m *heapMemory) Free() { *m = nil }
