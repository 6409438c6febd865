package decode

import (
	"bytes"
	"encoding/binary"

	"github.com/fxamacker/cbor/v2"
)

// NewDecMode configures the generic decoder with limits on nesting and length. It does not check that its input is
// canonical; IsCanonical does.
func NewDecMode(depth, entries int) cbor.DecMode {
	m, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, MaxNestedLevels: depth, IndefLength: cbor.IndefLengthForbidden,
		MaxArrayElements: entries, MaxMapPairs: entries,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return m
}

// AscendingIDs reports whether ids are 32 bytes each and strictly ascending.
func AscendingIDs(ids [][]byte) bool {
	for i, id := range ids {
		if len(id) != 32 || i > 0 && bytes.Compare(ids[i-1], id) >= 0 {
			return false
		}
	}
	return true
}

// AppendCBORHead writes the head of a CBOR item.
func AppendCBORHead(b []byte, major byte, n uint64) []byte {
	switch {
	case n < 24:
		return append(b, major<<5|byte(n))
	case n < 1<<8:
		return append(b, major<<5|24, byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(b, major<<5|25), uint16(n))
	case n < 1<<32:
		return binary.BigEndian.AppendUint32(append(b, major<<5|26), uint32(n))
	}
	return binary.BigEndian.AppendUint64(append(b, major<<5|27), n)
}

// encoder has valid options.
var encoder, _ = cbor.CoreDetEncOptions().EncMode()

// Encode writes core-deterministic CBOR.
func Encode(v any) []byte {
	b, err := encoder.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// Field returns the value of a key in a map of fewer than 256 keys, or nil. It reads no further than that value, so it is cheap
// for an early key of a large view.
func Field(mode cbor.DecMode, encoded []byte, key string) (value cbor.RawMessage) {
	const emptyMap, longMap = 0xa0, 0xb8 // the second is followed by a byte with the number of keys
	if len(encoded) < 2 || encoded[0] < emptyMap || encoded[0] > longMap {
		return nil
	}
	keys, rest := encoded[0]-emptyMap, encoded[1:]
	if encoded[0] == longMap {
		keys, rest = encoded[1], encoded[2:]
	}
	for range keys {
		var name string
		after, err := mode.UnmarshalFirst(rest, &name)
		if err == nil {
			rest, err = mode.UnmarshalFirst(after, &value)
		}
		if err != nil {
			return nil
		}
		if name == key {
			return value
		}
	}
	return nil
}
