package lastwriter

import (
	"bytes"
	"slices"
	"testing"
)

// FuzzFind checks that a write's marker is found among any other bytes, and that no other number is.
func FuzzFind(f *testing.F) {
	f.Add([]byte("write 1"), []byte("2."), 7)
	f.Add([]byte("\x6awrite 12.write "), []byte("write x.write 123456789."), 1)
	f.Fuzz(func(t *testing.T, prefix, suffix []byte, n int) {
		n &= 0xffff
		all := slices.Concat(prefix, []byte(Words(n)), suffix)
		found := findWrites(all)
		if !slices.Contains(found, n) {
			t.Fatalf("%d is not found in %q", n, all)
		}
		for _, x := range found {
			if !bytes.Contains(all, []byte(Words(x))) {
				t.Fatalf("%d is found in %q", x, all)
			}
		}
	})
}
