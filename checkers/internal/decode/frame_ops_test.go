package decode

import (
	"slices"
	"testing"
)

// FuzzOpsIn checks that a frame yields no more than it has.
func FuzzOpsIn(f *testing.F) {
	space := make([]byte, 32)
	f.Add(slices.Concat([]byte{3, 128 + gossipClass}, space, []byte{200, 1, 1, 7}))
	f.Add(slices.Concat([]byte{3, 128 + askClass}, space, []byte{1, elementTopic}))
	f.Add([]byte{3, 128 + supplyClass, 1, 0, 0, 2, 1, 7, 9})
	f.Fuzz(func(t *testing.T, frame []byte) {
		size := 0
		for raw := range OpsIn(frame) {
			size += len(raw) + 1
		}
		if size > len(frame) {
			t.Fatalf("%d bytes of operations in a frame of %d", size, len(frame))
		}
	})
}
