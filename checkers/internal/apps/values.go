package apps

import (
	"bytes"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Values is a CBOR map with text keys: the fields of a request, or a part of a reply. Each getter returns the zero value
// for an entry that is absent or has another type.
type Values map[string]cbor.RawMessage

// replyDecoder has valid options.
var replyDecoder, _ = cbor.DecOptions{MaxNestedLevels: step.MaxReplyDepth}.DecMode()

// As decodes a value, or returns the zero T. The raw messages in the result may share the bytes of raw.
func As[T any](raw cbor.RawMessage) T {
	var v T
	if len(raw) == 0 || decodePlain(raw, &v) {
		return v
	}
	return decodeAny[T](raw)
}

func decodeAny[T any](raw cbor.RawMessage) (zero T) {
	var v T
	if replyDecoder.Unmarshal(raw, &v) != nil {
		return zero
	}
	return v
}

// decodePlain decodes the most frequent types from their usual encoding, several times as fast as the library. It reports
// whether it could.
func decodePlain(raw cbor.RawMessage, target any) (ok bool) {
	isNull := len(raw) == 1 && raw[0] == model.CBORNull
	switch v := target.(type) {
	case *string:
		*v, ok = decode.PlainText(raw)
	case *Values:
		*v, ok = decode.SplitMap(raw)
	case *[]cbor.RawMessage:
		*v, ok = decode.SplitArray(raw)
	case *[]Values:
		*v, ok = splitMaps(raw)
	case *int64:
		n, isUint := decode.PlainUint(raw)
		ok = isUint && n <= math.MaxInt64
		if ok {
			*v = int64(n)
		}
	case *decode.ElementID:
		content, _ := decode.PlainBytes(raw)
		ok = copy(v[:], content) == len(v)
	case *decode.Key:
		content, _ := decode.PlainBytes(raw)
		ok = copy(v[:], content) == len(v)
	default:
		return false
	}
	return ok || isNull
}

func splitMaps(raw cbor.RawMessage) (list []Values, ok bool) {
	items, ok := decode.SplitArray(raw)
	if !ok {
		return nil, false
	}
	list = make([]Values, len(items))
	for i, item := range items {
		list[i], ok = decode.SplitMap(item)
		if !ok {
			return nil, false
		}
	}
	return list, true
}

func (v Values) Has(key string) bool      { return v[key] != nil }
func (v Values) Text(key string) string   { return As[string](v[key]) }
func (v Values) Int(key string) int64     { return As[int64](v[key]) }
func (v Values) Bool(key string) bool     { return As[bool](v[key]) }
func (v Values) Map(key string) Values    { return As[Values](v[key]) }
func (v Values) Maps(key string) []Values { return As[[]Values](v[key]) }

func (v Values) Element(key string) decode.ElementID { return As[decode.ElementID](v[key]) }
func (v Values) Identity(key string) decode.Key      { return As[decode.Key](v[key]) }

// Walk calls visit for v and for every map inside it.
func (v Values) Walk(visit func(Values)) {
	visit(v)
	for _, key := range slices.Sorted(maps.Keys(v)) {
		walk(v[key], visit)
	}
}

// The major types of CBOR's containers.
const majorArray, majorMap = 4, 5

func walk(raw cbor.RawMessage, visit func(Values)) {
	switch raw[0] >> 5 {
	case majorMap:
		As[Values](raw).Walk(visit)
	case majorArray:
		for _, item := range As[[]cbor.RawMessage](raw) {
			walk(item, visit)
		}
	}
}

var viewEncoder = newViewEncoder()

func newViewEncoder() cbor.EncMode {
	options := cbor.CoreDetEncOptions()
	options.NilContainers = cbor.NilContainerAsEmpty
	mode, _ := options.EncMode() // the options are valid
	return mode
}

// EncodeView returns the deterministic CBOR of an expected view.
func EncodeView(view any) cbor.RawMessage {
	b, err := viewEncoder.Marshal(view)
	if err != nil {
		panic(err)
	}
	return b
}

// firstDifference returns the path to the first part in which two different values differ, and that part of each.
func firstDifference(path string, want, got cbor.RawMessage) (_, _, _ string) {
	switch {
	case want == nil || got == nil || want[0]>>5 != got[0]>>5:
	case want[0]>>5 == majorMap:
		a, b := As[Values](want), As[Values](got)
		for _, key := range slices.Concat(slices.Sorted(maps.Keys(a)), slices.Sorted(maps.Keys(b))) {
			if !bytes.Equal(a[key], b[key]) {
				return firstDifference(path+"."+key, a[key], b[key])
			}
		}
	case want[0]>>5 == majorArray:
		a, b := As[[]cbor.RawMessage](want), As[[]cbor.RawMessage](got)
		if len(a) != len(b) {
			return path, describeList(a, b), describeList(b, a)
		}
		for i := range a {
			if !bytes.Equal(a[i], b[i]) {
				return firstDifference(fmt.Sprintf("%s[%d]", path, i), a[i], b[i])
			}
		}
	case want[0]>>5 == majorText:
		wanted, shown := describeTexts(As[string](want), As[string](got))
		return path, wanted, shown
	}
	return path, model.DiagnoseCBOR(want), model.DiagnoseCBOR(got)
}

func quoted(words []string) string { return `"` + strings.Join(words, `", "`) + `"` }
