//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package device

import (
	"iter"

	"github.com/cogentcore/webgpu/wgpu"

	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// chunkSize is the size of a staging buffer. The library leaves buffers this small mapped for good, whereas it would map a
// large one anew for each job, at a page fault for every page.
const chunkSize = 4 << 20

// staging is host memory that the GPU can copy from or to, as one range of bytes over several buffers. Between submissions,
// those for uploads are mapped, and those for reading are not.
type staging struct {
	mode   wgpu.MapMode
	chunks []*wgpu.Buffer
}

func (s *staging) grow(d *wgpu.Device, size int) error {
	wanted := wgpu.BufferDescriptor{Size: chunkSize, Usage: wgpu.BufferUsageMapRead | wgpu.BufferUsageCopyDst}
	if s.mode == wgpu.MapModeWrite {
		wanted.Usage, wanted.MappedAtCreation = wgpu.BufferUsageMapWrite|wgpu.BufferUsageCopySrc, true
	}
	for len(s.chunks)*chunkSize < size {
		chunk, err := d.CreateBuffer(&wanted)
		if err != nil {
			return err
		}
		s.chunks = append(s.chunks, chunk)
	}
	return nil
}

// piece is the part of a range that lies in one chunk.
type piece struct {
	chunk        *wgpu.Buffer
	offset, size uint64 // in the chunk
	skipped      uint64 // the bytes of the range before it
}

func (s *staging) pieces(at, size int) iter.Seq[piece] {
	return func(yield func(piece) bool) {
		for skipped := 0; skipped < size; {
			offset := (at + skipped) % chunkSize
			length := min(size-skipped, chunkSize-offset)
			if !yield(piece{s.chunks[(at+skipped)/chunkSize], uint64(offset), uint64(length), uint64(skipped)}) {
				return
			}
			skipped += length
		}
	}
}

// moves returns the copies between data and the mapped chunks, from the given place on.
func (s *staging) moves(at int, data []byte) (moves []submission.Move) {
	for p := range s.pieces(at, len(data)) {
		mapped, part := p.chunk.GetMappedRange(uint(p.offset), uint(p.size)), data[p.skipped:][:p.size]
		if s.mode == wgpu.MapModeWrite {
			moves = append(moves, submission.Move{To: mapped, From: part})
		} else {
			moves = append(moves, submission.Move{To: part, From: mapped})
		}
	}
	return moves
}

// unmap unmaps the chunks that hold the first size bytes.
func (s *staging) unmap(size int) error {
	for p := range s.pieces(0, size) {
		if err := p.chunk.Unmap(); err != nil {
			return err
		}
	}
	return nil
}
