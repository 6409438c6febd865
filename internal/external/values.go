package external

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Clients and tools read requests and replies as CBOR, and a process as JSON. These options are valid, so neither can fail.
var (
	requestDecoder, _ = cbor.DecOptions{DefaultMapType: reflect.TypeFor[map[string]any]()}.DecMode()
	replyEncoder, _   = cbor.CoreDetEncOptions().EncMode()
)

// replyBody returns the body of a reply, whose value was decoded with json.Number.
func replyBody(value any, why string) ([]byte, error) {
	value, err := withNumbers(value, 1)
	if err != nil {
		return nil, err
	}
	return replyEncoder.Marshal(struct {
		Value any    `cbor:"value"`
		Why   string `cbor:"why,omitempty"`
	}{value, why})
}

// withNumbers replaces each json.Number in place: with an integer if it is one, as 2.0 is, and otherwise with a float.
func withNumbers(value any, depth int) (_ any, err error) {
	if depth >= step.MaxReplyDepth {
		return nil, fmt.Errorf("it nests deeper than %d levels", step.MaxReplyDepth)
	}
	switch v := value.(type) {
	case json.Number:
		n, err := v.Int64()
		if err == nil {
			return n, nil
		}
		x, err := v.Float64()
		if err == nil && x == math.Trunc(x) && math.Abs(x) <= 1<<53 {
			return int64(x), nil
		}
		return x, err
	case []any:
		for i := range v {
			v[i], err = withNumbers(v[i], depth+1)
			if err != nil {
				return nil, err
			}
		}
	case map[string]any:
		for key := range v {
			v[key], err = withNumbers(v[key], depth+1)
			if err != nil {
				return nil, err
			}
		}
	}
	return value, nil
}
