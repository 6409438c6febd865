//go:build amd64 || arm64

package sandbox

import (
	"context"
	"syscall"

	"github.com/tetratelabs/wazero/experimental"
)

// withMappedMemory puts an instance's memory outside Go's heap. There, growing it would leave copies for the garbage
// collector that together take several times its size, which for a parser is hundreds of MiB.
func withMappedMemory(ctx context.Context) context.Context {
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(allocate))
}

func allocate(_, most uint64) experimental.LinearMemory {
	const flags = syscall.MAP_PRIVATE | syscall.MAP_ANON | syscall.MAP_NORESERVE // a page counts once it is touched
	mapped, err := syscall.Mmap(-1, 0, int(most), syscall.PROT_READ|syscall.PROT_WRITE, flags)
	if err != nil {
		return &heapMemory{}
	}
	return mappedMemory(mapped)
}

type mappedMemory []byte

func (m mappedMemory) Reallocate(size uint64) []byte { return m[:size] }
func (m mappedMemory) Free()                         { _ = syscall.Munmap(m) } // it fails only for what is not mapped

// heapMemory serves a process whose address space is limited.
type heapMemory struct{ bytes []byte }

func (m *heapMemory) Reallocate(size uint64) []byte {
	m.bytes = append(m.bytes, make([]byte, size-uint64(len(m.bytes)))...)
	return m.bytes
}

func (m *heapMemory) Free() {}
