package op

import (
	"bytes"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

type noEnclosure struct{}

func (noEnclosure) Records(ID) []step.Record { return nil }
func (noEnclosure) Saved(ID)                 {}

func secretDraft() *Draft {
	d := &Draft{Kind: "ingest_file", Args: appendText(nil, "key of a file"), Enclosure: noEnclosure{}}
	doc, end := d.Add(Mutation{Code: CreateNode, Type: "Document"}), Anchor{Nil: true}
	d.Add(Mutation{Code: Register, Element: doc, Prop: "title", Value: appendText(nil, "hunter2")})
	d.Add(Mutation{Code: Text, Element: doc, Prop: "body", Edits: []TextEdit{{Insert: true, Left: end, Right: end, Text: "\U000f0001kept\U000f0002gone"}}})
	return d
}

func signDetached(t *testing.T, s *Store, secret byte) *Operation {
	return mustOpen(t, s, Sign(testHeader(), secretDraft().Detached([32]byte{secret}).Body(), testKey(3)))
}

// TestErasedCopy: a copy without some payloads verifies under the same id, has none of their text, and reads them as blanks.
func TestErasedCopy(t *testing.T) {
	s := NewStore(1 << 20)
	whole := signDetached(t, s, 1)
	if len(whole.Payloads) != 4 || whole.Mutations[2].Edits[0].Text != "\U000f0001kept\U000f0002gone" || !bytes.Equal(whole.Args, secretDraft().Args) {
		t.Fatalf("the whole copy reads %+v", whole)
	}
	copied := s.WithPayloads(whole, func(i int) []byte { return [][]byte{1: whole.Payloads[1].Bytes, 3: nil}[i] })
	unpacked, _ := Unpack(Pack([]*Operation{copied}))
	o := mustOpen(t, NewStore(1<<20), unpacked[0])
	for _, text := range []string{"hunter2", "gone", "key of a file"} {
		if bytes.Contains(o.Bytes, []byte(text)) {
			t.Errorf("the copy still has %q", text)
		}
	}
	edits := o.Mutations[2].Edits
	blank := TextEdit{At: Anchor{Op: o.ID, Offset: 6}, N: 4}
	if o.ID != whole.ID || o.Args != nil || string(o.Mutations[1].Value) != "\x60" || len(edits) != 2 || edits[1] != blank {
		t.Errorf("the copy reads %+v", o)
	}
	back := s.WithPayloads(o, func(i int) []byte { return whole.Payloads[i].Bytes })
	if !bytes.Equal(back.Bytes, whole.Bytes) {
		t.Error("the payloads do not make the copy whole again")
	}
}

// TestPayloadIsBound: nobody can alter a payload, and whoever guesses an erased one still lacks its salt.
func TestPayloadIsBound(t *testing.T) {
	s := NewStore(1 << 20)
	whole := signDetached(t, s, 1)
	_, err := s.Open(bytes.Replace(whole.Bytes, []byte("hunter2"), []byte("hunter3"), 1))
	if err == nil {
		t.Error("an altered payload verifies")
	}
	if signDetached(t, s, 2).BodyHash == whole.BodyHash {
		t.Error("the text alone determines the hash that remains")
	}
}

// BenchmarkReopenMessage measures what a tab spends on each stored message before its first paint, without and with a payload.
func BenchmarkReopenMessage(b *testing.B) {
	d := &Draft{Kind: "send_message"}
	message := d.Add(Mutation{Code: CreateNode, Type: "Message"})
	d.Add(Mutation{Code: Register, Element: message, Prop: "text", Value: appendText(nil, "Shall we move the release to Friday?")})
	for i, d := range []*Draft{d, d.Detached([32]byte{1})} {
		signed, s := Sign(testHeader(), d.Body(), testKey(3)), NewStore(1<<20)
		b.Run([]string{"inline", "payload"}[i], func(b *testing.B) {
			for b.Loop() {
				if _, err := s.Reopen(signed); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
