package flow

import "testing"

// TestFewReceiptRequests checks how many requests for receipts may join a pack that fills the window of a slow link.
func TestFewReceiptRequests(t *testing.T) {
	for _, c := range []struct{ bytes, want int }{{300, 3}, {24 << 10, 3}, {40 << 10, 2}, {64 << 10, 1}} {
		var a Access
		paths := []*Path{NewPath(&a, 1), NewPath(&a, 2)}
		paths[0].Send(Key{Kind: Pack}, 4*SlowWindow, 0)
		sent := 0
		for ; sent < 10 && a.hasFewReceiptRequests(); sent++ {
			paths[sent%2].Send(Key{Kind: Receipt, ID: uint64(sent)}, c.bytes, 0)
		}
		if sent != c.want {
			t.Errorf("%d requests of %d bytes, want %d", sent, c.bytes, c.want)
		}
		paths[0].Answer(Key{Kind: Receipt}, base)
		if !a.hasFewReceiptRequests() {
			t.Errorf("no room for a request of %d bytes after a receipt", c.bytes)
		}
	}
}
