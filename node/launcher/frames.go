package launcher

import (
	"encoding/binary"
	"slices"
)

// FrameKind is the second byte of a frame between launchers, from 2 to 15. The first is 0.
type FrameKind uint8

// The kinds of frames. Integers are big-endian.
const (
	Have         FrameKind = iota + 2 // rotations (1 byte), sequence number (8), the hashes of the artefacts on offer
	WantManifest                      // empty
	GiveManifest                      // the manifest's file
	WantChunk                         // hash, offset (4)
	GiveChunk                         // hash, offset (4), ChunkSize bytes or the rest of the artefact
)

// Limits of frames.
const (
	ChunkSize = 16 << 10
	MaxOffers = 8 // artefacts in a Have
)

// Frame is a message between launchers. Its kind says which fields it uses.
type Frame struct {
	Kind      FrameKind
	Rotations uint8
	Sequence  uint64
	Offers    []Hash
	Artefact  Hash
	Offset    uint32
	Data      []byte
}

// Bytes encodes the frame.
func (f *Frame) Bytes() []byte {
	b := []byte{0, byte(f.Kind)}
	switch f.Kind {
	case Have:
		b = binary.BigEndian.AppendUint64(append(b, f.Rotations), f.Sequence)
		for _, h := range f.Offers {
			b = append(b, h[:]...)
		}
	case WantChunk, GiveChunk:
		b = binary.BigEndian.AppendUint32(append(b, f.Artefact[:]...), f.Offset)
	}
	return append(b, f.Data...)
}

// DecodeFrame decodes a frame, whose Data then aliases b. It returns false for malformed bytes and for an unknown kind.
func DecodeFrame(b []byte) (f Frame, ok bool) {
	const hash = len(Hash{})
	if len(b) < 2 || b[0] != 0 {
		return f, false
	}
	switch f.Kind, b = FrameKind(b[1]), b[2:]; {
	case f.Kind == Have && len(b) >= 9 && (len(b)-9)%hash == 0 && len(b)-9 <= MaxOffers*hash:
		f.Rotations, f.Sequence = b[0], binary.BigEndian.Uint64(b[1:])
		for h := range slices.Chunk(b[9:], hash) {
			f.Offers = append(f.Offers, Hash(h))
		}
	case f.Kind == WantManifest && len(b) == 0, f.Kind == GiveManifest && len(b) <= MaxManifest:
		f.Data = b
	case f.Kind == WantChunk && len(b) == hash+4, f.Kind == GiveChunk && len(b) > hash+4 && len(b) <= hash+4+ChunkSize:
		f.Artefact, f.Offset, f.Data = Hash(b), binary.BigEndian.Uint32(b[hash:]), b[hash+4:]
	default:
		return Frame{}, false
	}
	return f, true
}
