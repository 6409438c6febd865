package codec

import "github.com/fxamacker/cbor/v2"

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

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
