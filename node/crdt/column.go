package crdt

import (
	"encoding/binary"
	"fmt"
)

// Columns of a saved text, in the order in which they stand; Save says what they hold.
const (
	colHead = iota
	colChains
	colLinks
	colSeqs
	colSizes
	colVoids
	colPieces
	colRuns
	colPlaces
	colOrigins
	colHidden
	colAgain
	colText
	colWaits
	colLate
	colMarks
	columns
)

func columnName(i int) string {
	return [columns]string{"head", "chains", "links", "seqs", "sizes", "voids", "pieces", "runs", "places", "origins", "hidden", "again", "text",
		"waits", "late", "marks"}[i]
}

// column is read from its front. The first fault empties it.
type column struct {
	b     []byte
	fault string
}

func (c *column) fail(format string, args ...any) {
	if c.fault == "" {
		c.fault = fmt.Sprintf(format, args...)
	}
	c.b = nil
}

func (c *column) uint() uint64 {
	if len(c.b) > 0 && c.b[0] < 0x80 {
		v := c.b[0]
		c.b = c.b[1:]
		return uint64(v)
	}
	v, n := binary.Uvarint(c.b)
	if n <= 0 || c.b[n-1] == 0 {
		c.fail("a number is cut off, too large or not in its shortest form")
		return 0
	}
	c.b = c.b[n:]
	return v
}

// upTo is a number that must not be over a bound.
func (c *column) upTo(most uint64) uint64 {
	v := c.uint()
	if v > most {
		c.fail("%d is over %d", v, most)
		return 0
	}
	return v
}

func (c *column) bytes(n uint64) []byte {
	if n > uint64(len(c.b)) {
		c.fail("%d bytes are missing", n-uint64(len(c.b)))
		return nil
	}
	b := c.b[:n]
	c.b = c.b[n:]
	return b
}

// repeats reads a column of numbers that come several times in a row: each time twice the repetitions, and one more if another
// number follows than the one before the last, which many columns go back to.
type repeats struct {
	*column
	value, former uint64
	n             uint64 // so many more times the value
	begun         bool
}

// more has a number at hand, if there is one.
func (r *repeats) more() bool { return r.n > 0 || r.next() }

func (r *repeats) next() bool {
	if len(r.b) == 0 {
		return false
	}
	n, next := r.uint(), r.former
	if n&1 == 1 {
		if next = r.uint(); next == r.former {
			r.fail("%d is written again", next)
		}
	}
	if r.begun && next == r.value {
		r.fail("%d is not counted in full", next)
	}
	r.former, r.value, r.n, r.begun = r.value, next, n>>1+1, true
	if r.fault != "" {
		r.n = 0
	}
	return r.n > 0
}

// tally writes what repeats reads.
type tally struct {
	b             []byte
	value, former uint64
	n             uint64
	last          uint64 // value before the one that is counted
}

func (t *tally) add(v uint64) {
	if t.n > 0 && v != t.value {
		t.end()
	}
	t.value = v
	t.n++
}

func (t *tally) end() []byte {
	switch {
	case t.n == 0:
		return t.b
	case t.value == t.former:
		t.b = binary.AppendUvarint(t.b, (t.n-1)<<1)
	default:
		t.b = binary.AppendUvarint(binary.AppendUvarint(t.b, (t.n-1)<<1|1), t.value)
	}
	t.former, t.last, t.n = t.last, t.value, 0
	return t.b
}

// zigzag makes small numbers of those near zero.
func zigzag(v int64) uint64 { return uint64(v)<<1 ^ uint64(v>>63) }

func unzigzag(v uint64) int64 { return int64(v>>1) ^ -int64(v&1) }
