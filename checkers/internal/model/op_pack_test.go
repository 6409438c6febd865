package model

import (
	_ "embed"
	"encoding/hex"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// packHex is a pack as a node writes it: a genesis, seven interleaved operations of three devices whose texts contain
// bytes that look like ids, and one operation whose header has a field of a later format.
//
//go:embed testdata/pack.hex
var packHex string

// TestUnpacked checks that each operation of a pack is restored as it was signed, so that its signature verifies.
func TestUnpacked(t *testing.T) {
	b, err := hex.DecodeString(strings.TrimSpace(packHex))
	if err != nil {
		t.Fatal(err)
	}
	book, n := newTestHistory(&truth.Truth{}), 0
	count := func(raw []byte) bool {
		if o := book.OpenOp(raw); o.RefuseReason != "" {
			t.Errorf("operation %d: %s: %s", n, o.RefuseReason, o.RefuseDetail)
		}
		n++
		return n < 12
	}
	if !Unpack(b, count) || n != 9 {
		t.Errorf("%d operations", n)
	}
	n = 11
	if Unpack(b, count) {
		t.Error("it goes on after the last that was asked for")
	}
}

// FuzzUnpacked reads packs that a Byzantine node may send.
func FuzzUnpacked(f *testing.F) {
	b, err := hex.DecodeString(strings.TrimSpace(packHex))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(b)
	f.Add([]byte{1, 255, 255, 3})
	f.Add([]byte{1, 1, 0, 2})
	f.Fuzz(func(t *testing.T, b []byte) {
		n := 0
		Unpack(b, func([]byte) bool { n++; return true })
		if n > 1 && 64*n > len(b) {
			t.Fatalf("%d operations in %d bytes", n, len(b))
		}
	})
}
