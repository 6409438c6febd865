//go:build wasip1

// Package sha256 replaces crypto/sha256 in a compiled node, and leaves Sum256 to the host. The results are the same.
package sha256

import (
	"crypto/sha256"
	"hash"
	"unsafe"
)

const (
	Size      = sha256.Size
	BlockSize = sha256.BlockSize
)

//go:wasmimport lgos sha256
//go:noescape
func hostSum(data unsafe.Pointer, length uint32, sum unsafe.Pointer)

// New is sha256.New.
func New() hash.Hash { return sha256.New() }

// Sum256 is sha256.Sum256.
func Sum256(data []byte) (sum [Size]byte) {
	hostSum(unsafe.Pointer(unsafe.SliceData(data)), uint32(len(data)), unsafe.Pointer(&sum))
	return sum
}
