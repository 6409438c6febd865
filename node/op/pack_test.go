package op

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
)

// testTalk generates a conversation among three devices, in which each reply refers to an element of the previous one.
func testTalk(t testing.TB, length int, text func(i int) string) (ops []*Operation) {
	s := NewStore(1 << 24)
	ops = append(ops, mustOpen(t, s, testGenesis()))
	var chains [3]Header
	for i := range length {
		last, h := ops[len(ops)-1], &chains[i%3]
		key := testKey(byte(3 + i%3))
		if *h = (Header{Format: 1, Space: last.Space, Device: KeyOf(key), Incarnation: 1 << 60, Seq: h.Seq + 1, Prev: h.Prev, Deps: []ID{last.ID},
			Clock: last.Clock + 1, Schema: 1, WallMS: 1e12 + int64(i)*777}); h.Seq == 1 {
			h.Identity, h.Certificate = KeyOf(testKey(1)), Certify(testKey(1), h.Device)
		}
		value, err := cbor.Marshal(text(i))
		if err != nil {
			t.Fatal(err)
		}
		d := Draft{Kind: GraphEdit}
		d.Add(Mutation{Code: CreateNode, Type: "note"})
		d.Add(Mutation{Code: Register, Element: ElementOf(last.ID, 0), Prop: "text", Value: value})
		o := mustOpen(t, s, Sign(*h, d.Body(), key))
		h.Prev = o.ID
		ops = append(ops, o)
	}
	return ops
}

func TestPackGivesBackEveryByte(t *testing.T) {
	// A header of a later format may have extra fields, and a header may have a prev from another chain, which no node
	// admits.
	h, body := testHeader(), (&Draft{Kind: GraphEdit}).Body()
	h.BodyHash = sha256.Sum256(body)
	more := AppendHeader(nil, &h)
	more[0]++
	later := mustOpen(t, NewStore(1<<20), Seal(append(more, 13, 0), body, testKey(3)))
	h.Seq, h.Prev, h.Deps = 9, later.ID, nil
	astray := mustOpen(t, NewStore(1<<20), Sign(h, body, testKey(3)))
	proptest.Check(t, 2800, func(r *rapid.T) {
		// Texts that resemble the CBOR heads of ids, whole ids, and their endings.
		pieces := []string{"X ", "X!", "X", " ", string(bytes.Repeat([]byte{'a'}, 32)), "é", ""}
		ops := testTalk(t, rapid.IntRange(0, 12).Draw(r, "length"), func(int) (text string) {
			for _, p := range rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 8).Draw(r, "text") {
				text += p
			}
			return text
		})
		ops = append(ops, later, astray)
		slices.SortFunc(ops, func(a, b *Operation) int {
			return a.ID.Compare(b.ID) * rapid.SampledFrom([]int{-1, 1}).Draw(r, "order")
		})
		back, err := Unpack(Pack(ops))
		if err != nil || len(back) != len(ops) {
			t.Fatal(len(back), err)
		}
		for i, o := range ops {
			if !bytes.Equal(back[i], o.Bytes) {
				t.Fatalf("operation %d: %x\nwas %x", i, back[i], o.Bytes)
			}
		}
	})
}

// TestPackIsSmall measures an operation's packed size beyond its signature and text, which cannot be saved.
func TestPackIsSmall(t *testing.T) {
	ops := testTalk(t, 300, func(i int) string { return fmt.Sprint(i) })
	loose := 0
	for _, o := range ops {
		loose += len(o.Bytes)
	}
	if packed := len(Pack(ops)); packed > 300*(64+50) {
		t.Errorf("%d bytes an operation, loose %d", packed/300, loose/300)
	}
}

func TestUnpackRefuses(t *testing.T) {
	talk := testTalk(t, 5, func(int) string { return "hi" })
	whole, most := Pack(talk), 0
	for n := range whole {
		ops, err := Unpack(whole[:n])
		if most = max(most, len(ops)); err == nil || len(ops) < most || len(ops) > 0 && !bytes.Equal(ops[most-1], talk[most-1].Bytes) {
			t.Fatalf("%d operations from %d of %d bytes: %v", len(ops), n, len(whole), err)
		}
	}
	if most != len(talk)-1 {
		t.Errorf("%d operations come before the last byte", most)
	}
	signature := make([]byte, 64)
	head := []byte{0x58, 32}
	for why, b := range map[string][]byte{
		"a body that is too long":    append(binary.AppendUvarint(nil, MaxBytes+1), make([]byte, MaxBytes+200)...),
		"an id that was not told":    append(append([]byte{34}, head...), 1, 0, 0),
		"a prev that is not there":   {0, 2, 0, 0, 0, 0},
		"too many deps":              append(append([]byte{0, 1}, make([]byte, 33+33+2+33+64)...), 65),
		"a varint that is too long":  bytes.Repeat([]byte{255}, 11),
		"bytes behind the signature": append([]byte{0, 0, 0}, append(signature, 0)...),
	} {
		if ops, err := Unpack(append([]byte{packMark, 1}, append(b, signature...)...)); err == nil {
			t.Errorf("%s: %x", why, ops)
		}
	}
	if _, err := Unpack(append([]byte{packMark}, binary.AppendUvarint(nil, MaxPack+1)...)); err == nil {
		t.Error("too many")
	}
	if _, err := Unpack(testGenesis()); err == nil || IsPack(testGenesis()) || IsPack(nil) {
		t.Error("an operation is no pack")
	}
}

// TestTinyPacks checks that many tiny packs which claim long bodies cannot amplify memory use.
func TestTinyPacks(t *testing.T) {
	ops := slices.Repeat([][]byte{binary.AppendUvarint([]byte{packMark, 1}, MaxBytes)}, 4096)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if _, damaged := Loose(ops); damaged != len(ops) {
		t.Errorf("%d are damaged", damaged)
	}
	if runtime.ReadMemStats(&after); after.TotalAlloc-before.TotalAlloc > 16<<20 {
		t.Errorf("%d KiB for 20", (after.TotalAlloc-before.TotalAlloc)>>10)
	}
}

func FuzzUnpack(f *testing.F) {
	f.Add(Pack(testTalk(f, 4, func(int) string { return "hello" })))
	f.Add([]byte{packMark, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		ops, err := Unpack(b)
		size := 0
		for _, o := range ops {
			size += len(o)
		}
		if err == nil && len(ops) == 0 || len(ops) > MaxPack || size > maxUnpacked+MaxPack*400 {
			t.Fatalf("%d operations of %d bytes: %v", len(ops), size, err)
		}
	})
}

func BenchmarkPack(b *testing.B) {
	ops := testTalk(b, 256, func(i int) string { return fmt.Sprint("message ", i) })
	packed := Pack(ops)
	b.Run("pack", func(b *testing.B) {
		for b.Loop() {
			Pack(ops)
		}
	})
	b.Run("unpack", func(b *testing.B) {
		for b.Loop() {
			if _, err := Unpack(packed); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// TestUnpackAllocations checks that unpacking allocates little besides each operation's bytes.
func TestUnpackAllocations(t *testing.T) {
	ops := testTalk(t, 100, func(int) string { return "hello" })
	pack := Pack(ops)
	if n := testing.AllocsPerRun(1, func() { _, _ = Unpack(pack) }); int(n) > len(ops)+30 {
		t.Errorf("%v allocations for %d operations", n, len(ops))
	}
}
