package step

import (
	"bytes"
	"testing"
)

// TestCopiesAreIndependent checks that frames in one block survive changes to their source and appends to each other.
func TestCopiesAreIndependent(t *testing.T) {
	var e Effects
	var copies [][]byte
	for n := range 2 * maxSharedFrame {
		frame := bytes.Repeat([]byte{byte(n)}, n)
		copies = append(copies, e.Copy(frame))
		clear(frame)
	}
	for _, c := range copies {
		_ = append(c, 0xff)
	}
	for n, c := range copies {
		if !bytes.Equal(c, bytes.Repeat([]byte{byte(n)}, n)) {
			t.Fatalf("the copy of %d bytes has changed: %x", n, c)
		}
	}
}
