package crdt

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestHead checks that numbers of every length, with distinct bytes, encode as in the CBOR library.
func TestHead(t *testing.T) {
	for _, n := range []uint64{0, 23, 24, 0xff, 0x100, 0xfffe, 0x10000, 0x01020304, 0xffffffff, 1 << 32, 0x0102030405060708, 1<<64 - 2} {
		want, err := cbor.Marshal(n)
		if err != nil {
			t.Fatal(err)
		}
		if got := AppendHead(nil, MajorUint, n); !bytes.Equal(got, want) {
			t.Errorf("%d is written as %x, want %x", n, got, want)
		}
	}
	if got := AppendHead(nil, MajorMap, 3); !bytes.Equal(got, []byte{0xa3}) {
		t.Errorf("a map of 3 begins with %x", got)
	}
}

// TestRandom checks that a new value of each type is absent, and that Random generates all of the type's codes.
func TestRandom(t *testing.T) {
	draw := rand.New(rand.NewPCG(1, 2)).IntN
	for _, kind := range Types() {
		codes := map[op.Code]bool{}
		for range 20 {
			v := kind.New()
			if v.Present() {
				t.Fatalf("a new %s is present", kind.Name)
			}
			for i := range uint64(10) {
				m := kind.Random(v, draw)
				codes[m.Code] = true
				applied(v, operation(op.GraphEdit, op.Header{Seq: i + 1, Clock: i + 1}, m))
			}
		}
		if len(codes) != len(kind.Codes) {
			t.Errorf("%s: %v are drawn of %v", kind.Name, codes, kind.Codes)
		}
	}
}
