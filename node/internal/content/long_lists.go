package content

import (
	"bytes"
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The list of content above MaxSize does not fit in a frame, and travels in parts. Block 0 is its first part, and block
// laterParts+i its part i. A part cannot be verified alone, so a download gathers a whole list from each source apart.
const (
	listPart   = MaxSize / ChunkSize * sha256.Size
	laterParts = 1 << 15
)

// block returns a block of complete content, or nil if it has none with that number.
func (b *blocks) block(number int) []byte {
	switch {
	case number == 0:
		return b.list[:min(len(b.list), listPart)]
	case number <= len(b.chunks):
		return b.chunks[number-1]
	case number > laterParts && (number-laterParts)*listPart < len(b.list):
		rest := b.list[(number-laterParts)*listPart:]
		return rest[:min(len(rest), listPart)]
	}
	return nil
}

// onListPart takes a part of a long list from a source, and asks for the next. It returns the list once that is whole, and
// whatever the source has sent if that cannot be the list.
func (s *Store) onListPart(d *download, x *source, index int, part []byte) (list []byte, done bool) {
	it := d.item
	if index == 0 && it.list != nil && bytes.Equal(part, it.list[:listPart]) {
		return it.list, true
	}
	if index == 0 {
		x.list = nil
	}
	if index*listPart != len(x.list) { // it answers an earlier probe
		return nil, false
	}
	s.Host.Effects().Cost += op.HashCost(len(part))
	x.list = append(x.list, part...)
	if len(part) != listPart || len(x.list) >= chunksIn(it.Claim.size())*sha256.Size {
		list, x.list = x.list, nil
		return list, true
	}
	x.probeAt = s.Host.Now() + chunkTimeout
	s.send(x.Addr, it.log, frame(wantBlock, it.op, uint16(laterParts+index+1)))
	return nil, false
}
