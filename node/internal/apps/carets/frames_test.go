package carets

import (
	"bytes"
	"testing"
)

func FuzzFrame(f *testing.F) {
	f.Add([]byte{maxHops})
	f.Add((&frame{hops: maxHops, signature: make([]byte, 64), stamp: -1, payload: []byte("caret")}).encode())
	f.Fuzz(func(t *testing.T, body []byte) {
		decoded := decode(body)
		if decoded != nil && !bytes.Equal(decoded.encode(), body) {
			t.Errorf("a frame is encoded differently (want %x, got %x)", body, decoded.encode())
		}
	})
}
