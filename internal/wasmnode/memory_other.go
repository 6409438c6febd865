//go:build !((linux || darwin) && (amd64 || arm64))

package wasmnode

import "context"

// withMemoryAllocator leaves linear memories in Go's heap.
func withMemoryAllocator(ctx context.Context) context.Context { return ctx }
