package model

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func signedBody(body []byte) []byte {
	device := optest.KeyFromName("device")
	return op.Sign(op.Header{Format: 1, Device: op.KeyOf(device), Seq: 2, Prev: op.ID{1}, Clock: 3, Schema: 4}, body, device)
}

// meaningOf describes what the node has decoded, apart from the operation's id.
func meaningOf(o *op.Operation) string {
	text := fmt.Sprintf("%s %x %#v", o.Kind, o.Args, o.Mutations)
	_, id, _ := strings.Cut(fmt.Sprintf("%#v", o.ID), "{") // as an element's id begins too
	return strings.ReplaceAll(text, strings.TrimSuffix(id, "}"), "own")
}

// FuzzPayloads checks that the node and the model accept the same bodies with payloads, and read them alike. They must also do
// so for the copy that lacks every second payload, and find it in a pack.
func FuzzPayloads(f *testing.F) {
	d := op.Draft{Kind: "create_document"}
	doc, end := d.Add(op.Mutation{Code: op.CreateNode, Type: "Document"}), op.Anchor{Nil: true}
	d.Add(op.Mutation{Code: op.Register, Element: doc, Prop: "title", Value: decode.Encode("Hiring")})
	d.Add(op.Mutation{Code: op.Text, Element: doc, Prop: "body", Edits: []op.TextEdit{
		{Insert: true, Left: end, Right: end, Text: "\U000f0001Grüße \U000f0002 \U000f0003less"}, {At: op.Anchor{Offset: 6}, N: 1},
	}})
	f.Add(d.Detached([32]byte{}).Body())
	salted := func(data string) []byte { return append(make([]byte, op.SaltBytes), data...) }
	for _, mutation := range [][]any{
		{3, 0, "text"}, {4, 0, "text"}, {7, 0, "body", []any{[]any{0, nil, nil, []any{"a", 2}}}},
		{7, 0, "body", []any{[]any{0, nil, nil, []any{9}}}}, {7, 0, "body", []any{[]any{0, nil, nil, 2}}},
		{7, 0, "body", []any{[]any{0, nil, nil, []any{}}}}, {7, 0, "body", []any{[]any{0, nil, nil, []any{1, 1, 1}}}},
	} {
		for _, data := range []string{"", "ab", "\x61a", "\xf5", "\xff\xfe", "\xa1\x00\x01"} {
			skeleton := decode.Encode(map[int]any{0: "add_image", 1: []any{[]any{0, "Image"}, mutation}, 3: true})
			f.Add(decode.Encode([]any{skeleton, salted(data), salted(data)}))
		}
	}
	b, store := newTestHistory(&truth.Truth{}), op.NewStore(1<<20)
	for _, kind := range []string{"create_document", "add_image"} {
		b.Vocabulary.Kinds[kind] = Kind{Schema: 4, Sealable: true}
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		raw := signedBody(body)
		whole, err := store.Open(raw)
		known := b.OpenOp(raw)
		if (err == nil) != (known.RefuseReason == "") {
			t.Fatalf("the node says %v, and the model %q", err, known.RefuseDetail)
		}
		if err != nil || whole.Payloads == nil || op.Sealable(whole.Kind) != b.Vocabulary.Kinds[whole.Kind].Sealable {
			return
		}
		for _, parity := range []int{0, 1, 2} {
			o := store.WithPayloads(whole, func(i int) []byte {
				if i%2 == parity {
					return nil
				}
				return whole.Payloads[i].Bytes
			})
			read := b.OpenOp(o.Bytes)
			filled, err := store.Open(signedBody(read.RawBody))
			if err != nil || meaningOf(filled) != meaningOf(o) {
				t.Fatalf("the node reads %s, and the model %x (%v)", meaningOf(o), read.RawBody, err)
			}
			if o.ID != whole.ID || !known.Is(o.Bytes) || o.Size() != whole.Size() || read.Size != o.Size() {
				t.Fatalf("the copy %x passes for another operation than %x", o.Bytes, raw)
			}
			Unpack(op.Pack([]*op.Operation{o}), func(unpacked []byte) bool {
				if !bytes.Equal(unpacked, o.Bytes) {
					t.Errorf("a pack turns %x into %x", o.Bytes, unpacked)
				}
				return true
			})
		}
	})
}
