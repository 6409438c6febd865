package submission

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Limits of a device's memory, in bytes. Beyond them, the buffers that have been unused for longest are destroyed.
const (
	// MaxKept bounds the operands that stay on a device.
	MaxKept = 512 << 20
	// MaxPooled bounds the other buffers. The largest job needs three of gpu.MaxBuffer.
	MaxPooled = 512 << 20

	// maxBuffers bounds the number of buffers of each sort, since a driver allows only so many allocations.
	maxBuffers = 1024
)

// OperandID names an operand that a device may keep. Its bytes must never change. 0 means none.
type OperandID uint64

// buffer is a buffer of the device.
type buffer struct {
	Buffer
	holds keptOperand // zero if the buffer is pooled
	used  uint64      // the last submission that had it
}

type keptOperand struct {
	id     OperandID
	layout gpu.Layout
}

func (b *buffer) isKept() bool { return b.holds.id != 0 }

// part returns the range of a binding. Binding the whole buffer, whatever a job needs of it, lets jobs share bind groups.
func (b *buffer) part(binding gpu.Binding) Range {
	return Range{b.ID, binding.Offset, cmp.Or(binding.Size, b.Size)}
}

// buffers holds a device's buffers in the order of their creation.
type buffers struct{ kept, pooled []*buffer }

// take returns a buffer for a submission, and whether it must be created. It takes the first one that fits, so that a job like
// an earlier one gets the same buffers, and with them the same bind groups.
func (all *buffers) take(b gpu.Buffer, operand OperandID, serial uint64) (taken *buffer, isNew bool) {
	wanted, list := buffer{Buffer: Buffer{Size: sizeClass(b.Size)}}, &all.pooled
	if operand != 0 && b.Layout != (gpu.Layout{}) {
		wanted, list = buffer{Buffer: Buffer{Size: b.Size}, holds: keptOperand{operand, b.Layout}}, &all.kept
	}
	i := slices.IndexFunc(*list, func(x *buffer) bool {
		return x.Size == wanted.Size && x.holds == wanted.holds && (x.isKept() || x.used != serial)
	})
	if isNew = i < 0; isNew {
		i = len(*list)
		*list = append(*list, new(wanted))
	}
	(*list)[i].used = serial
	return (*list)[i], isNew
}

// sizeClass returns the size of the pooled buffer for some bytes: a power of two, as are WebGPU's limits for bindings.
func sizeClass(size int) int {
	if size > gpu.MaxBuffer { // it is bound in parts
		return size
	}
	return 1 << bits.Len(uint(max(size, paramsSize)-1))
}

// evict removes buffers until the limits hold, and returns them. It spares those of the present submission.
func (all *buffers) evict(serial uint64) []ID {
	return append(evictFrom(&all.kept, MaxKept, serial), evictFrom(&all.pooled, MaxPooled, serial)...)
}

func evictFrom(list *[]*buffer, limit int64, serial uint64) (dropped []ID) {
	var total int64
	for _, b := range *list {
		total += int64(b.Size)
	}
	for total > limit || len(*list) > maxBuffers {
		oldest := slices.MinFunc(*list, func(a, b *buffer) int { return cmp.Compare(a.used, b.used) })
		if oldest.used == serial {
			break
		}
		*list = slices.DeleteFunc(*list, func(b *buffer) bool { return b == oldest })
		total -= int64(oldest.Size)
		dropped = append(dropped, oldest.ID)
	}
	return dropped
}
