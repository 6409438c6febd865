package sandbox

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// maxGap is the most zeros that joinSegments adds between two segments.
const maxGap = 64

// segment is data with which a memory is initialized.
type segment struct {
	address uint64
	data    []byte
}

func (s segment) end() uint64 { return s.address + uint64(len(s.data)) }

// joinSegments returns a valid data section with its neighbouring segments joined. Go's linker splits data at every few zeros,
// into tens of thousands of segments, and wazero takes far longer for each than for its bytes. The section stays as it is unless
// its segments are active, disjoint and within the memory's first pages.
func joinSegments(section []byte, pages uint32) []byte {
	r := &reader{rest: section}
	segments := make([]segment, r.u32())
	for i := range segments {
		var ok bool
		segments[i], ok = activeSegmentIn(r)
		if !ok {
			return section
		}
	}
	slices.SortFunc(segments, func(a, b segment) int { return cmp.Compare(a.address, b.address) })
	var joined []segment
	var end uint64
	for _, next := range segments {
		if next.address < end || next.end() > uint64(pages)*pageSize {
			return section
		}
		if joined == nil || next.address-end > maxGap {
			joined, end = append(joined, segment{address: next.address}), next.address
		}
		last := &joined[len(joined)-1]
		last.data = append(last.data, make([]byte, next.address-end)...)
		last.data = append(last.data, next.data...)
		end = next.end()
	}
	out := binary.AppendUvarint(nil, uint64(len(joined)))
	for _, s := range joined {
		out = append(out, activeSegment, opI32Const)
		out = appendAddress(out, s.address)
		out = binary.AppendUvarint(append(out, opEnd), uint64(len(s.data)))
		out = append(out, s.data...)
	}
	return out
}

// activeSegmentIn reads a segment, if it has the usual form and an address that is not negative.
func activeSegmentIn(r *reader) (s segment, ok bool) {
	if r.u32() != activeSegment || r.byte() != opI32Const {
		return s, false
	}
	address, size := binary.Uvarint(r.rest)
	if size <= 0 || r.rest[size-1]&signBit != 0 {
		return s, false
	}
	r.rest = r.rest[size:]
	r.byte() // opEnd
	return segment{address, r.bytes()}, true
}

// signBit is that of the last byte of a signed LEB128.
const signBit = 0x40

// appendAddress appends a number as a signed LEB128.
func appendAddress(b []byte, address uint64) []byte {
	b = binary.AppendUvarint(b, address)
	if b[len(b)-1]&signBit != 0 {
		b[len(b)-1] |= 0x80
		b = append(b, 0)
	}
	return b
}
