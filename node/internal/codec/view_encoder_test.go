package codec

import (
	"bytes"
	"math"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestViewEncoderAgreesWithTheLibrary(t *testing.T) {
	type base struct {
		ID    op.Element `cbor:"id"`
		Count int64      `cbor:"count,omitempty"`
	}
	type tree struct {
		base
		Longer   string          `cbor:"a_longer_name,omitempty"`
		Children []*tree         `cbor:"z,omitempty"`
		Raw      cbor.RawMessage `cbor:"raw"`
		Any      any             `cbor:"any"`
		Average  *int64          `cbor:"average"`
	}
	type array struct {
		_    struct{} `cbor:",toarray"`
		A, B int
	}
	type untagged struct{ A, b int }
	type shadowing struct {
		base
		ID string `cbor:"id"`
	}
	leaf := tree{base: base{op.Element{1}, -300}, Longer: "é", Children: []*tree{}, Raw: Encode([]int{1}), Any: op.Key{2}, Average: new(int64(0))}
	var e ViewEncoder
	for _, value := range []any{
		nil, true, false, 0, -1, 23, 24, math.MinInt64, uint64(math.MaxUint64), uint8(7), op.Admin, 1.5, "", time.Unix(1, 0), time.Second,
		[]byte(nil), []byte{1}, op.ID{1}, []op.Key{{1}}, [2]string{"a", "b"}, []int(nil), cbor.RawMessage(nil), []cbor.RawMessage{nil, {1}},
		map[string]any(nil), map[string]int{"bb": 1, "c": -2}, map[int]string{2: "", 1: ""}, []map[string]any{{"bb": nil, "c": []any{1, "x"}, "a": leaf}},
		tree{}, leaf, &leaf, (*tree)(nil), tree{Children: []*tree{&leaf, nil}}, array{A: 1}, untagged{1, 2}, shadowing{ID: "x"}, cbor.Tag{Number: 300, Content: 1},
	} {
		got, want := e.Encode(value), EncodeNilAsEmpty(value)
		if !bytes.Equal(got, want) {
			t.Errorf("%#v is encoded as %x, want %x", value, got, want)
		}
	}
}
