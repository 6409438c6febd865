package decode

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
)

// OperandRef is what an assignment says of its job's operand: the key, and the hash of the ciphertext's list of chunks.
type OperandRef struct {
	Key  []byte `cbor:"0,keyasint"`
	List []byte `cbor:"1,keyasint"`
	Size int    `cbor:"2,keyasint"`
}

// ID returns what stands for the operand's operation in the frames of content, and names its records.
func (r *OperandRef) ID(space Key) Key {
	return sha256.Sum256(binary.BigEndian.AppendUint32(slices.Concat([]byte("lgos-operand-1"), space[:], r.List), uint32(r.Size)))
}

// ChunkFrame is a frame of content that asks for a chunk, or carries it.
type ChunkFrame struct {
	ID    Key
	Index int
	Chunk []byte // nil in a request
}

// OpenChunkFrame decodes a ChunkFrame. Its body is the byte 1 or 2, the id, the index plus 1 in two bytes, and after a 2 the chunk.
func OpenChunkFrame(frame []byte) (f ChunkFrame, ok bool) {
	const wantBlock, hereIs, header, laterParts = 1, 2, 1 + len(Key{}) + 2, 1 << 15
	if !IsDirectFrame(frame) {
		return f, false
	}
	d := OpenDirectFrame(frame)
	if d.Topic != "content" || len(d.Body) < header || d.Body[0] != wantBlock && d.Body[0] != hereIs {
		return f, false
	}
	block := int(binary.BigEndian.Uint16(d.Body[header-2:]))
	f = ChunkFrame{ID: Key(d.Body[1:]), Index: block - 1}
	if d.Body[0] == hereIs {
		f.Chunk = d.Body[header:]
	}
	return f, block > 0 && block < laterParts
}

// CopiedChunk returns the id of the operand of which a record holds a worker's chunk. Its key is cache/operand/ID/N, with N from 1.
func CopiedChunk(key string) (id Key, ok bool) {
	rest, isCopy := strings.CutPrefix(key, "cache/operand/")
	name, numeral, _ := strings.Cut(rest, "/")
	if !isCopy {
		return id, false
	}
	raw, err := hex.DecodeString(name)
	number, _ := strconv.Atoi(numeral)
	return ToKey(raw), err == nil && number > 0
}
