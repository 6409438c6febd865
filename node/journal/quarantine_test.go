package journal

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestIntactRecordsReturn boots from a disk on which an older build has set valid records aside.
func TestIntactRecordsReturn(t *testing.T) {
	for _, format := range []uint8{1, 2} {
		store := op.NewStore(1 << 20)
		h := newHost(t, store, 1)
		h.format = format
		others := newWriter(store, 2).next(op.SendMessage, h.l.genesis)
		own := newWriter(store, 1).next(op.SendMessage, others)
		key := func(number uint32) string { return badPrefix + recordKey(own.Space, number) }
		h.disk[key(2)] = others.Bytes
		h.disk[key(5)] = own.Bytes
		h.disk[key(7)] = own.Bytes
		h.disk[key(8)] = own.Bytes[:100]

		h.boot() // this boot ends before any commit
		for boot := range 3 {
			h.boot()
			undurable := h.j.Undurable(&h.out)
			h.effects()
			h.idle()
			if len(undurable) != 1 || undurable[0].Op.ID != own.ID || !undurable[0].Strict() {
				t.Fatalf("format %d, boot %d: want the own operation pinned and waiting for receipts, got %v", format, boot, undurable)
			}
		}
		if h.disk[key(2)] != nil || h.disk[key(5)] != nil || h.disk[key(7)] != nil || h.disk[key(8)] == nil {
			t.Errorf("format %d: only the damaged record should still be set aside", format)
		}
	}
}
