package device

import (
	"encoding/binary"
	"math/bits"
	"unsafe"
)

// word is a 32-bit element of an input or an output.
type word interface{ uint32 | int32 | float32 }

// littleEndian is whether this machine stores words as inputs and outputs do.
var littleEndian = binary.NativeEndian.Uint16([]byte{1, 0}) == 1

// reinterpret returns the same memory as words of another type.
func reinterpret[To, From word](x []From) []To {
	return unsafe.Slice((*To)(unsafe.Pointer(unsafe.SliceData(x))), len(x))
}

// asWords returns the little-endian words in b. It copies them only if b is misaligned or the machine is big-endian, so
// the caller must not change them.
func asWords(b []byte) []uint32 {
	if p := unsafe.Pointer(unsafe.SliceData(b)); littleEndian && len(b) > 0 && uintptr(p)%4 == 0 {
		return unsafe.Slice((*uint32)(p), len(b)/4)
	}
	x := make([]uint32, len(b)/4)
	copy(memoryOf(x), b)
	swapIfBigEndian(x)
	return x
}

// asBytes turns x into its little-endian encoding, in place.
func asBytes[T word](x []T) []byte {
	words := reinterpret[uint32](x)
	swapIfBigEndian(words)
	return memoryOf(words)
}

func memoryOf(x []uint32) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(x))), 4*len(x))
}

func swapIfBigEndian(x []uint32) {
	if !littleEndian {
		for i, v := range x {
			x[i] = bits.ReverseBytes32(v)
		}
	}
}
