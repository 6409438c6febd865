package model

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"maps"
	"math"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// variants returns copies of a value with one change anywhere in it: an entry added or removed, or another value.
func variants(v any) (all []any) {
	all = []any{nil, true, 0, 1, -1, 1.5, uint64(math.MaxUint64), "", "x", []byte{}, make([]byte, 32), []any{}, map[any]any{}}
	switch x := v.(type) {
	case []byte:
		all = append(all, asNumberArray(x), make([]byte, len(x)))
	case []any:
		all = append(all, append(slices.Clone(x), 0))
		for i := range x {
			all = append(all, slices.Delete(slices.Clone(x), i, i+1))
			for _, other := range variants(x[i]) {
				all = append(all, slices.Replace(slices.Clone(x), i, i+1, other))
			}
		}
	case map[any]any:
		with := func(k, v any) map[any]any {
			m := maps.Clone(x)
			m[k] = v
			return m
		}
		for _, k := range []any{23, 24, uint64(1 << 63), uint64(math.MaxUint64), -1, math.MinInt64, "0", "1", "2", "5", "Kind"} {
			all = append(all, with(k, 7), with(k, "x"))
		}
		for k := range x {
			without := maps.Clone(x)
			delete(without, k)
			renamed := maps.Clone(without)
			renamed[fmt.Sprint(k)] = x[k]
			all = append(all, without, renamed)
			for _, other := range variants(x[k]) {
				all = append(all, with(k, other))
			}
		}
	}
	return all
}

// asNumberArray encodes bytes as an array of numbers, which the CBOR library decodes to the same bytes.
func asNumberArray(b []byte) (numbers []any) {
	for _, c := range b {
		numbers = append(numbers, c)
	}
	return numbers
}

// TestDecodersAgree checks that the model and the node find the same operations malformed, and decode the others alike.
func TestDecodersAgree(t *testing.T) {
	p := optest.NewSigner("nina")
	who, device, id, element := p.ID(), optest.PublicKey(p.Device), sha256.Sum256(nil), make([]byte, 33)
	headOf := func(body []byte, first bool) map[any]any {
		hash := sha256.Sum256(body)
		h := map[any]any{0: 1, 1: id[:], 2: device[:], 3: 7, 4: 2, 5: who[:], 6: []any{id[:]}, 7: 2, 8: 1, 9: 1234, 10: hash[:]}
		if first {
			delete(h, 5)
			h[4], h[11], h[12] = 1, who[:], ed25519.Sign(p.Identity, append([]byte("lgos-device-1"), device[:]...))
		}
		return h
	}
	signed := func(head any, body []byte) []any {
		return []any{decode.Encode(head), body, ed25519.Sign(p.Device, append([]byte("lgos-op-1"), decode.Encode(head)...))}
	}
	note := decode.Encode(map[any]any{0: "graph.edit", 1: []any{[]any{0, "note"}}})
	all := variants(signed(headOf(note, false), note))
	for _, head := range append(variants(headOf(note, true)), variants(headOf(note, false))...) {
		all = append(all, signed(head, note))
	}
	for _, body := range []map[any]any{
		{0: "graph.edit", 1: []any{[]any{0, "note"}, []any{1, "link", 0, element}, []any{3, 0, "title", map[any]any{}}, []any{5, 0, "tags", "x", []any{element}}, []any{6, 0, "visits", 1}}},
		{0: "text.edit", 1: []any{[]any{7, element, "body", []any{[]any{0, nil, []any{id[:], 0}, "ab"}, []any{1, 0, 1}}}}},
		{0: "rights.grant", 2: map[any]any{0: []any{who[:]}, 1: RoleMember}},
		{0: "rights.revoke", 2: map[any]any{0: []any{who[:]}}},
		{0: "compute.task", 2: map[any]any{0: "sum", 1: []byte{1}, 2: 1, 3: 1}},
		{0: "compute.accept", 2: map[any]any{0: id[:], 1: []byte{1}, 2: []any{id[:]}}},
	} {
		for _, v := range variants(body) {
			all = append(all, signed(headOf(decode.Encode(v), false), decode.Encode(v)))
		}
	}
	b, store := newTestHistory(&truth.Truth{}), op.NewStore(1<<20)
	for _, v := range all {
		raw := decode.Encode(v)
		o := b.OpenOp(raw)
		want, err := store.Open(raw)
		if (err != nil) != (o.RefuseReason != "") {
			t.Errorf("%x\na node says %v, the checkers %q", raw, err, o.RefuseDetail)
		}
		if err != nil || o.RefuseReason != "" {
			continue
		}
		_, err = b.DecodeRightsOp(o)
		if why := b.argumentError(o); (want.Fault != "") != (why != "" || err != nil) {
			t.Errorf("%x\na node finds %q, the checkers %q, %v", want.Body, want.Fault, why, err)
		}
		if o.Kind != want.Kind || len(b.Mutations(o)) > len(want.Mutations) || want.Kind == op.TextEditing && len(want.Mutations) == 1 && want.Mutations[0].Code == op.Text && o.ToSpec().Reading.Idle() {
			t.Errorf("%x\nis read as a %q of %d mutations", want.Body, o.Kind, len(b.Mutations(o)))
		}
		if want.Kind == op.ComputeTask && want.Fault == "" {
			if _, ok := DecodeArgs[TaskArgs](b.CBOR, o); !ok {
				t.Errorf("%x\nis no task to the checkers", want.Body)
			}
		}
	}
}

// FuzzOpen checks that no input makes the decoder panic, and that every operation that it accepts has an id.
func FuzzOpen(f *testing.F) {
	s := newScript()
	f.Add(s.ops["g"].Bytes)
	s.say("a: adam grants nina")
	f.Add(s.ops["a"].Bytes)
	f.Fuzz(func(t *testing.T, raw []byte) {
		b := newTestHistory(&truth.Truth{})
		if o := b.OpenOp(raw); o.RefuseReason == "" && o.ID == (decode.Key{}) {
			t.Error("an operation without an id")
		}
		if o := b.Learn(raw); o != nil {
			b.Resolve(o)
		}
	})
}
