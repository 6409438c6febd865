package node

import (
	"fmt"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
)

// partialKey is true in each view from an excerpt, and absent from all others.
const partialKey = "partial"

// markPartial adds partialKey to an encoded view. Of a patch it changes only one that replaces the whole view, since the client's
// view has the key already.
func markPartial(reply []byte) []byte {
	fields := decodeOwn[map[string]cbor.RawMessage](reply)
	patch, isPatch := fields["patch"]
	if !isPatch {
		fields[partialKey] = codec.Encode(true)
		return codec.Encode(fields)
	}
	edits := decodeOwn[[]cbor.RawMessage](patch)
	if !slices.ContainsFunc(edits, replacesView) {
		return reply
	}
	restore := struct {
		Path  []string `cbor:"path"`
		Value bool     `cbor:"value"`
	}{[]string{partialKey}, true}
	fields["patch"] = codec.Encode(append(edits, codec.Encode(restore)))
	return codec.Encode(fields)
}

// replacesView reports whether an edit of a patch has an empty path.
func replacesView(edit cbor.RawMessage) bool {
	path := decodeOwn[map[string]cbor.RawMessage](edit)["path"]
	return len(decodeOwn[[]cbor.RawMessage](path)) == 0
}

// decodeOwn decodes what this node has encoded, however large or deep that is.
func decodeOwn[T any](encoded []byte) (value T) {
	decoder, err := cbor.DecOptions{MaxNestedLevels: math.MaxUint16, MaxArrayElements: math.MaxInt32, MaxMapPairs: math.MaxInt32}.DecMode()
	if err == nil {
		err = decoder.Unmarshal(encoded, &value)
	}
	if err != nil {
		panic(fmt.Errorf("an excerpt's reply is malformed: %w", err))
	}
	return value
}
