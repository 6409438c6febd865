package sandbox

import (
	"context"
	"slices"
	"sync"

	"github.com/tetratelabs/wazero/experimental"
)

// freeMemories holds the *pooledMemory of closed instances. Every step of an agent needs a fresh instance of several MiB.
var freeMemories = sync.Pool{New: func() any { return new(pooledMemory) }}

// withPooledMemory lets an instance reuse the memory of an earlier one.
func withPooledMemory(ctx context.Context) context.Context {
	allocate := func(_, _ uint64) experimental.LinearMemory { return freeMemories.Get().(*pooledMemory) }
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(allocate))
}

// pooledMemory is a linear memory. Beyond its length, its bytes may be those of an earlier instance.
type pooledMemory struct{ bytes []byte }

func (m *pooledMemory) Reallocate(size uint64) []byte {
	used := len(m.bytes)
	m.bytes = slices.Grow(m.bytes, int(size)-used)[:size]
	clear(m.bytes[used:])
	return slices.Clip(m.bytes)
}

func (m *pooledMemory) Free() { freeMemories.Put(&pooledMemory{m.bytes[:0]}) }
