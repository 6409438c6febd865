package sandbox

import "fmt"

// reader decodes WebAssembly's binary format. After the first error it has no bytes left and returns zeros.
type reader struct {
	rest []byte
	err  error
}

func (r *reader) fail(format string, args ...any) {
	if r.err == nil {
		r.err = fmt.Errorf(format, args...)
	}
	r.rest = nil
}

// since returns the bytes that were read since r.rest was start.
func (r *reader) since(start []byte) []byte { return start[:len(start)-len(r.rest)] }

func (r *reader) take(n uint32) (b []byte) {
	if uint64(n) > uint64(len(r.rest)) {
		r.fail("it is cut short")
		return nil
	}
	b, r.rest = r.rest[:n], r.rest[n:]
	return b
}

func (r *reader) byte() byte {
	if b := r.take(1); len(b) == 1 {
		return b[0]
	}
	return 0
}

// leb reads a LEB128 number of at most size bytes. The result means nothing for a negative number.
func (r *reader) leb(size int) (n uint64) {
	for i := range size {
		b := r.byte()
		if n |= uint64(b&0x7f) << (7 * i); b < 0x80 {
			return n
		}
	}
	r.fail("a number is too long")
	return 0
}

func (r *reader) u32() uint32 {
	n := r.leb(5)
	if n>>32 > 0 {
		r.fail("a number is too large")
		return 0
	}
	return uint32(n)
}

// atMost reads a number that must not exceed a limit.
func (r *reader) atMost(limit uint32, what string) uint32 {
	n := r.u32()
	if n > limit {
		r.fail("it has %d %s; the limit is %d", n, what, limit)
		return 0
	}
	return n
}

// index reads an index into a list of n things.
func (r *reader) index(n uint32, what string) uint32 {
	i := r.u32()
	if i >= n {
		r.fail("it refers to %s %d, which does not exist", what, i)
		return 0
	}
	return i
}

// each reads a vector of at most limit items, and returns their number. Every item takes at least a byte, so a vector
// that passes makes the engine allocate no more than the module's size justifies.
func (r *reader) each(limit uint32, what string, item func()) uint32 {
	n := r.atMost(limit, what)
	for i := uint32(0); i < n && r.err == nil; i++ {
		item()
	}
	return n
}

// bytes reads a name or another vector of bytes.
func (r *reader) bytes() []byte { return r.take(r.u32()) }

// The types of values.
const (
	typeI32 = 0x7f
	typeI64 = 0x7e
	typeF32 = 0x7d
	typeF64 = 0x7c
)

func isNumberType(t byte) bool { return t >= typeF64 && t <= typeI32 }

func (r *reader) valueType() byte {
	t := r.byte()
	if !isNumberType(t) {
		r.fail("it uses the type %#x; agents have only i32, i64, f32 and f64", t)
	}
	return t
}

// appendSigned appends a number that is not negative, as a signed LEB128.
func appendSigned(b []byte, n uint64) []byte {
	for ; n >= 0x40; n >>= 7 {
		b = append(b, byte(n)|0x80)
	}
	return append(b, byte(n))
}
