package content

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestItemTakesOnlyListedChunks(t *testing.T) {
	whole := split(append(bytes.Repeat([]byte{1}, ChunkSize), 2, 3))
	var it item
	it.expect(sha256.Sum256(whole.list), ChunkSize+2)
	if it.isList(whole.list[:sha256.Size]) || !it.isList(whole.list) {
		t.Fatal("want only the whole list recognized")
	}
	it.list = whole.list
	if it.put(1, []byte{2, 4}) || it.put(0, whole.chunks[1]) || it.put(2, nil) || it.put(65534, whole.chunks[0]) || it.held != 0 {
		t.Fatal("took a wrong chunk")
	}
	first, repeated := it.put(1, whole.chunks[1]), it.put(1, whole.chunks[1])
	if !first || !repeated || it.complete() || !it.put(0, whole.chunks[0]) || !it.complete() {
		t.Error("did not put the content together")
	}
}

func TestRelayedChunksMustAddUpToTheHash(t *testing.T) {
	var it item
	it.expect(digest{1}, 2)
	it.put(0, []byte{2, 3})
	it.deriveList(new(step.Effects))
	if it.complete() {
		t.Error("kept chunks whose list has another hash")
	}
}

func TestFileReadsAnyRange(t *testing.T) {
	data := make([]byte, 2*ChunkSize+9)
	for i := range data {
		data[i] = byte(i * 7)
	}
	ref := Ref{Key: [32]byte{5}, Size: len(data)}
	f := File{ref, split(ref.crypt(0, data)).chunks, new(step.Effects)}
	for _, r := range [][2]int{{0, len(data)}, {17, 3}, {ChunkSize - 1, ChunkSize + 2}, {len(data), 0}} {
		if !bytes.Equal(f.Read(r[0], r[1]), data[r[0]:][:r[1]]) {
			t.Errorf("%d bytes from %d differ", r[1], r[0])
		}
	}
	if f.Read(1, len(data)) != nil || f.Read(-1, 1) != nil || f.Verified(0, 1, make([]byte, sha256.Size)) != nil {
		t.Error("read outside the content, or with a wrong hash")
	}
}

func TestCacheDropsTheLeastRecentlyUsed(t *testing.T) {
	var s Store
	add := func(name byte, usedAt uint64, p pins) *item {
		it := s.open(nil, op.ID{name})
		it.Claim.Size, it.held, it.usedAt, it.Pins = MaxSize, 1, usedAt, p
		return it
	}
	pinned, recent, oldest, newest := add(1, 0, own), add(2, 2, 0), add(3, 1, 0), add(4, 3, 0)
	s.trimCache()
	if pinned.held == 0 || recent.held == 0 || newest.held == 0 || oldest.held != 0 {
		t.Errorf("chunks left: pinned %d, oldest %d, recent %d, newest %d", pinned.held, oldest.held, recent.held, newest.held)
	}
}

func FuzzDecoders(f *testing.F) {
	h := head{Pins: own, Holders: []step.Addr{3}, Notice: &notice{}, Claim: claim{Size: 9}}
	f.Add(h.record(op.ID{}).Value)
	f.Add([]byte(Ref{Hash: digest{1}, Size: 1}.args()))
	f.Fuzz(func(t *testing.T, b []byte) {
		ref, ok := RefOf(&op.Operation{Args: b})
		if ok && (ref.Size < 1 || ref.Size > MaxLargeSize || ref.local()) {
			t.Errorf("accepted %+v", ref)
		}
		got, ok := decodeHead(step.Record{Key: headKey(op.ID{}), Value: b})
		if _, moved := decodeHead(step.Record{Key: headKey(op.ID{1}), Value: b}); ok && (moved || got.Claim.Size > MaxLargeSize) {
			t.Errorf("accepted %+v; under another key too: %t", got, moved)
		}
	})
}
