package replycbor

import (
	"encoding/binary"
	"iter"
)

// Item is an encoded value. Its methods read a part of it in place, which is much cheaper than decoding a large view whole. They
// take only definite lengths, as replies have them, and treat a malformed value as an absent one.
type Item []byte

// The major types of CBOR.
const (
	majorUint, majorNegative, majorBytes, majorText, majorList, majorMap, majorTag, majorSimple = 0, 1, 2, 3, 4, 5, 6, 7
)

// MarshalCBOR implements cbor.Marshaler, so that a part of a reply can go into a request as it is.
func (x Item) MarshalCBOR() ([]byte, error) { return x, nil }

// head returns the major type and the argument of the first value, and what follows them.
func (x Item) head() (major byte, argument uint64, rest Item, ok bool) {
	if len(x) == 0 {
		return 0, 0, nil, false
	}
	major, info := x[0]>>5, x[0]&31
	if info < 24 {
		return major, uint64(info), x[1:], true
	}
	size := 1 << (info - 24)
	if info > 27 || len(x) <= size {
		return 0, 0, nil, false
	}
	for _, b := range x[1 : 1+size] {
		argument = argument<<8 | uint64(b)
	}
	return major, argument, x[1+size:], true
}

// cut returns the first value and what follows it. first is nil if that is malformed.
func (x Item) cut() (first, rest Item) {
	rest = x
	for due := uint64(1); due > 0; due-- {
		major, n, after, ok := rest.head()
		if !ok || majorBytes <= major && major <= majorMap && n > uint64(len(after)) {
			return nil, nil
		}
		rest = after
		switch major {
		case majorBytes, majorText:
			rest = rest[n:]
		case majorList:
			due += n
		case majorMap:
			due += 2 * n
		case majorTag:
			due++
		}
	}
	size := len(x) - len(rest)
	return x[:size:size], rest
}

// content returns the argument and what follows the head, if the value has a major type.
func (x Item) content(want byte) (n uint64, rest Item, ok bool) {
	major, n, rest, ok := x.head()
	if !ok || major != want || n > uint64(len(rest)) {
		return 0, nil, false
	}
	return n, rest, true
}

// IsMap reports whether the value is a map.
func (x Item) IsMap() bool {
	_, _, ok := x.content(majorMap)
	return ok
}

// IsList reports whether the value is a list.
func (x Item) IsList() bool {
	_, _, ok := x.content(majorList)
	return ok
}

// Bytes returns a string of bytes without copying it, or nil.
func (x Item) Bytes() []byte {
	n, rest, _ := x.content(majorBytes)
	return rest[:n:n]
}

// Text returns the bytes of a text without copying them, or nil.
func (x Item) Text() []byte {
	n, rest, _ := x.content(majorText)
	return rest[:n:n]
}

// IsTrue reports whether the value is true.
func (x Item) IsTrue() bool { return len(x) > 0 && x[0] == 0xf5 }

// Uint returns an integer that is not negative, and whether the value is one.
func (x Item) Uint() (uint64, bool) {
	major, n, _, ok := x.head()
	if !ok || major != majorUint {
		return 0, false
	}
	return n, true
}

// Items iterates over the items of a list.
func (x Item) Items() iter.Seq[Item] {
	return func(yield func(Item) bool) {
		n, rest, _ := x.content(majorList)
		for range n {
			var item Item
			item, rest = rest.cut()
			if item == nil || !yield(item) {
				return
			}
		}
	}
}

// Entries iterates over the keys and the values of a map.
func (x Item) Entries() iter.Seq2[Item, Item] {
	return func(yield func(key, value Item) bool) {
		n, rest, _ := x.content(majorMap)
		for range n {
			var key, value Item
			key, rest = rest.cut()
			value, rest = rest.cut()
			if value == nil || !yield(key, value) {
				return
			}
		}
	}
}

// appendHead appends the shortest head with a major type and an argument.
func appendHead(b []byte, major byte, n int) []byte {
	major <<= 5
	switch {
	case n < 24:
		return append(b, major|byte(n))
	case n < 1<<8:
		return append(b, major|24, byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(b, major|25), uint16(n))
	}
	return binary.BigEndian.AppendUint32(append(b, major|26), uint32(n))
}
