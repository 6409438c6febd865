package decode

import (
	"slices"
	"testing"
)

// FuzzFrame checks that reading any frame stops at its end.
func FuzzFrame(f *testing.F) {
	f.Add([]byte{1, PushFrame})
	f.Add(slices.Concat([]byte{1, PushFrame}, make([]byte, 32), []byte{1, 0, 2, 0, 0, 0, 1, 7, 0, 0, 0, 0}))
	f.Add(slices.Concat([]byte{2, V2KindOffset + PushFrame}, make([]byte, 32), []byte{3, 1, 2, 1, 7, 0}))
	f.Add(slices.Concat([]byte{2, V2KindOffset + WantFrame}, make([]byte, 32), []byte{1}, make([]byte, 32)))
	f.Add(slices.Concat([]byte{1, SummaryFrame}, make([]byte, 32), []byte{0, 0, 1}, make([]byte, 48)))
	f.Fuzz(func(t *testing.T, b []byte) {
		if FrameKind(b) == 0 {
			return
		}
		left := len(b)
		shorter := func(rest int) {
			if rest >= left {
				t.Fatalf("%d bytes are left after %d", rest, left)
			}
			left = rest
		}
		r, _ := OpenFrame(b)
		shorter(len(r.Rest))
		for range r.IDs {
			shorter(len(r.Rest))
		}
		r, _ = OpenFrame(b)
		left = len(b)
		for range r.Summary {
			shorter(len(r.Rest))
		}
		r, _ = OpenFrame(b)
		left = len(b)
		_, ops := r.Push()
		for range ops {
			shorter(len(r.Rest))
		}
	})
}
