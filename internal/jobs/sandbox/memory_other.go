//go:build !linux || !(amd64 || arm64)

package sandbox

import "context"

// withMappedMemory leaves an instance's memory in Go's heap on this platform.
func withMappedMemory(ctx context.Context) context.Context { return ctx }
