package crdt

import (
	"encoding/binary"
	"fmt"
)

// The columns of a saved text, in order. Save documents their contents.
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

// column is a reader of one column. The first error empties it.
type column struct {
	b       []byte
	failure string
}

func (c *column) fail(format string, args ...any) {
	if c.failure == "" {
		c.failure = fmt.Sprintf(format, args...)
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

// upTo reads a number that must not exceed limit.
func (c *column) upTo(limit uint64) uint64 {
	v := c.uint()
	if v > limit {
		c.fail("%d is over %d", v, limit)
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

// rleReader reads a run-length encoded column. A run is written as 2*(length-1), plus one if its value follows.
// Otherwise its value is that of the run before the last, since many columns alternate between two values.
type rleReader struct {
	*column
	value, previous uint64
	n               uint64 // remaining repetitions of value
	started         bool
}

// more reports whether another value is available, and reads the next run if necessary.
func (r *rleReader) more() bool { return r.n > 0 || r.next() }

func (r *rleReader) next() bool {
	if len(r.b) == 0 {
		return false
	}
	n, next := r.uint(), r.previous
	if n&1 == 1 {
		if next = r.uint(); next == r.previous {
			r.fail("%d is written again", next)
		}
	}
	if r.started && next == r.value {
		r.fail("%d is not counted in full", next)
	}
	r.previous, r.value, r.n, r.started = r.value, next, n>>1+1, true
	if r.failure != "" {
		r.n = 0
	}
	return r.n > 0
}

// rleWriter writes the encoding that rleReader reads.
type rleWriter struct {
	b               []byte
	value, previous uint64
	n               uint64
	last            uint64 // value of the last completed run
}

func (t *rleWriter) add(v uint64) {
	if t.n > 0 && v != t.value {
		t.end()
	}
	t.value = v
	t.n++
}

func (t *rleWriter) end() []byte {
	switch {
	case t.n == 0:
		return t.b
	case t.value == t.previous:
		t.b = binary.AppendUvarint(t.b, (t.n-1)<<1)
	default:
		t.b = binary.AppendUvarint(binary.AppendUvarint(t.b, (t.n-1)<<1|1), t.value)
	}
	t.previous, t.last, t.n = t.last, t.value, 0
	return t.b
}

// zigzag maps signed integers near zero to small unsigned ones.
func zigzag(v int64) uint64 { return uint64(v)<<1 ^ uint64(v>>63) }

func unzigzag(v uint64) int64 { return int64(v>>1) ^ -int64(v&1) }
