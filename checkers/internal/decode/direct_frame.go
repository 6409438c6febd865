package decode

import (
	"encoding/binary"
)

// DirectFrame is a module's message to one peer: the bytes 4 and 173, the space, and a topic and a body with their lengths.
type DirectFrame struct {
	Space Key
	Topic string
	Body  []byte // nil if the frame is truncated
}

// IsDirectFrame reports whether bytes claim to be a direct frame.
func IsDirectFrame(b []byte) bool { return len(b) >= 2 && b[0] == 4 && b[1] == 173 }

// OpenDirectFrame decodes a frame for which IsDirectFrame holds.
func OpenDirectFrame(b []byte) (d DirectFrame) {
	f := Frame{varints: true, Rest: b[2:]}
	copy(d.Space[:], f.Take(32))
	d.Topic = string(f.Take(f.Number(0)))
	d.Body = f.Take(f.Number(0))
	return d
}

// ChunkIn returns the operation and the block's number of a frame that carries a chunk of a file. The body of such a frame is the
// byte 2, the operation's id, the number in two bytes, and the chunk. Other numbers stand for parts of the list of chunks.
func ChunkIn(frame []byte) (op Key, block uint16, isChunk bool) {
	const hereIs, header, laterParts = 2, 1 + len(Key{}) + 2, 1 << 15
	if !IsDirectFrame(frame) {
		return op, 0, false
	}
	d := OpenDirectFrame(frame)
	if d.Topic != "content" || len(d.Body) < header || d.Body[0] != hereIs {
		return op, 0, false
	}
	block = binary.BigEndian.Uint16(d.Body[header-2:])
	return Key(d.Body[1:]), block, block > 0 && block < laterParts
}
