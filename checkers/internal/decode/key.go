package decode

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
)

// Key is an id or a public key.
type Key = [32]byte

// ChainID names the operations of one life of one device.
type ChainID struct {
	Device      Key
	Incarnation uint64
}

// ShortID is the beginning of an id, for people.
func ShortID(id Key) string { return fmt.Sprintf("%x", id[:6]) }

// ToKey is b as a key, zero where the size is wrong.
func ToKey(b []byte) (k Key) {
	if len(b) == len(k) {
		copy(k[:], b)
	}
	return k
}

// SortedKeys are the keys of a map, ascending.
func SortedKeys[V any](m map[Key]V) []Key {
	return slices.SortedFunc(maps.Keys(m), func(a, b Key) int { return bytes.Compare(a[:], b[:]) })
}
