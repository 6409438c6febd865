package content

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

type digest = [sha256.Size]byte

// Ref is what an operation says of its content. It lies in the operation's arguments, which older nodes ignore: their
// domain rules would forbid another register.
type Ref struct {
	Key   [32]byte    `cbor:"0,keyasint"`           // of AES-256-CTR. It encrypts nothing else, so the counter starts at 0
	Hash  digest      `cbor:"1,keyasint"`           // of the list of the ciphertext's chunks, which is their SHA-256s in order
	Size  int         `cbor:"2,keyasint"`           // 1 <= Size <= MaxLargeSize
	Hints []step.Addr `cbor:"3,keyasint,omitempty"` // the author's address, and the peers likely to keep a copy
}

// maxHints limits Ref.Hints.
const maxHints = 8

// refPrefix begins the arguments of an operation with content: a map with the one key "content".
const refPrefix = "\xa1\x67content"

func (r Ref) args() cbor.RawMessage { return append([]byte(refPrefix), codec.Encode(r)...) }

// RefOf returns the reference in a readable operation. ok is false if there is none, or it is malformed.
func RefOf(o *op.Operation) (r Ref, ok bool) {
	encoded, found := bytes.CutPrefix(o.Args, []byte(refPrefix))
	if !found || cbor.Unmarshal(encoded, &r) != nil {
		return Ref{}, false
	}
	return r, 1 <= r.Size && r.Size <= MaxLargeSize && len(r.Hints) <= maxHints && !r.local()
}

// LocalRef returns a reference for content whose operation has none, because an older node wrote it. Such content moves
// only through a Relay. The secret must determine the content, and only the operation's readers may know it.
func LocalRef(secret []byte, size int) Ref {
	return Ref{Key: sha256.Sum256(slices.Concat([]byte("lgos-content-local-1"), secret)), Size: size}
}

func (r Ref) local() bool { return r.Hash == digest{} }

// crypt encrypts or decrypts the bytes at an offset of some content.
func (r Ref) crypt(offset int, in []byte) []byte {
	block, err := aes.NewCipher(r.Key[:])
	if err != nil {
		panic(err) // the key has a valid length
	}
	var counter, skipped [aes.BlockSize]byte
	binary.BigEndian.PutUint64(counter[8:], uint64(offset/aes.BlockSize))
	stream := cipher.NewCTR(block, counter[:])
	stream.XORKeyStream(skipped[:], skipped[:offset%aes.BlockSize])
	out := make([]byte, len(in))
	stream.XORKeyStream(out, in)
	return out
}

// File is complete content, with its key.
type File struct {
	ref    Ref
	chunks [][]byte
	out    *step.Effects
}

// Read returns n bytes of plaintext from an offset, or nil if the content has no such range.
func (f File) Read(offset, n int) []byte {
	if offset < 0 || n < 0 || offset > f.ref.Size || n > f.ref.Size-offset {
		return nil
	}
	ciphertext := make([]byte, 0, n)
	for len(ciphertext) < n {
		at := offset + len(ciphertext)
		rest := f.chunks[at/ChunkSize][at%ChunkSize:]
		ciphertext = append(ciphertext, rest[:min(len(rest), n-len(ciphertext))]...)
	}
	f.out.Cost += op.HashCost(n)
	return f.ref.crypt(offset, ciphertext)
}

// Verified is Read, but returns nil unless the bytes have a SHA-256.
func (f File) Verified(offset, n int, hash []byte) []byte {
	data := f.Read(offset, n)
	f.out.Cost += op.HashCost(len(data))
	sum := sha256.Sum256(data)
	if !bytes.Equal(sum[:], hash) {
		return nil
	}
	return data
}
