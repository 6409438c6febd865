package decode

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
)

// Key is an id or a public key.
type Key = [32]byte

// ChainID identifies the chain of operations of one incarnation of a device.
type ChainID struct {
	Device      Key
	Incarnation uint64
}

// ShortID abbreviates an id for a message.
func ShortID(id Key) string { return fmt.Sprintf("%x", id[:6]) }

// ToKey converts b to a key, or returns zero if its size is wrong.
func ToKey(b []byte) (k Key) {
	if len(b) == len(k) {
		copy(k[:], b)
	}
	return k
}

// SortedKeys returns the keys of a map, ascending.
func SortedKeys[V any](m map[Key]V) []Key {
	return slices.SortedFunc(maps.Keys(m), func(a, b Key) int { return bytes.Compare(a[:], b[:]) })
}
