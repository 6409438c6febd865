package codec

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
)

var (
	encoder     = newEncoder(cbor.NilContainerAsNull)
	viewEncoder = newEncoder(cbor.NilContainerAsEmpty)
)

func newEncoder(nilContainers cbor.NilContainersMode) cbor.EncMode {
	options := cbor.CoreDetEncOptions()
	options.NilContainers = nilContainers
	return must(options.EncMode())
}

// Encode returns the core-deterministic CBOR of a value. The node builds its values itself, so one that cannot be
// encoded is a bug, and Encode panics.
func Encode(value any) []byte { return must(encoder.Marshal(value)) }

// EncodeNilAsEmpty is like Encode, but encodes a nil slice or map as an empty one instead of null.
func EncodeNilAsEmpty(value any) []byte { return must(viewEncoder.Marshal(value)) }

// List returns the CBOR of a list of items that are encoded. Unlike Encode, it does not parse them again.
func List(items []cbor.RawMessage) cbor.RawMessage {
	head := crdt.AppendHead(nil, majorArray, uint64(len(items)))
	size := len(head)
	for _, item := range items {
		size += len(item)
	}
	list := append(make([]byte, 0, size), head...)
	for _, item := range items {
		list = append(list, item...)
	}
	return list
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
