package decode

import (
	"encoding/binary"
	"math"
)

// maxPullHeads is the most heads that a pull may list.
const maxPullHeads = 32

// Pull holds the fields of a pull that checkers use.
type Pull struct {
	Number, UpTo uint64
	Salt         string
}

// Pull reads the fields of a pull that follow its space. It returns false if the frame is malformed: a supplier drops
// such a frame, so the pull before it stays open. Trailing bytes belong to a later version, and are ignored.
// Unlike the other methods, it does not advance the frame.
func (f Frame) Pull() (p Pull, isWellFormed bool) {
	isWellFormed = true
	number := func(limit uint64) uint64 {
		n, used := binary.Uvarint(f.Rest)
		isShortest := used == 1 || used > 1 && f.Rest[used-1] != 0
		if !isShortest || n > limit {
			isWellFormed = false
			return 0
		}
		f.Take(uint64(used))
		return n
	}
	p.Number = number(math.MaxUint32)
	p.UpTo = number(math.MaxUint32)
	number(math.MaxUint32) // the puller's count of operations
	p.Salt = string(f.Take(8))
	f.Take(32 * number(maxPullHeads))
	number(1) // the flag for a gentle start, which is also missing if Take ran out of bytes
	return p, isWellFormed
}
