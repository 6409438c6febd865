package ingestion

import (
	"bytes"
	"crypto/sha256"
	"testing"
)

// plain is content that is not encrypted.
type plain []byte

func (p plain) Read(offset, n int) []byte {
	if offset > len(p) || n > len(p)-offset {
		return nil
	}
	return p[offset:][:n]
}

func (p plain) Verified(offset, n int, _ []byte) []byte { return p.Read(offset, n) }

// FuzzImages checks that packed images are found again, and that no other content makes the search panic.
func FuzzImages(f *testing.F) {
	f.Add([]byte("sketch"), []byte("map"))
	f.Add([]byte{0xff, 0xff, 0xff, 0xff}, []byte{})
	f.Fuzz(func(t *testing.T, first, second []byte) {
		hash := sha256.Sum256(second)
		_, _ = unpackImage(plain(first), hash[:])
		got, err := unpackImage(plain(packImages([][]byte{first, nil, second})), hash[:])
		if !bytes.Equal(got, second) || len(second) > 0 && err != nil {
			t.Errorf("the second image is %x, want %x: %v", got, second, err)
		}
	})
}
