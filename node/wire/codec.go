package wire

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Errors returned by Decode.
var (
	ErrTooLong   = errors.New("wire: frame too long")
	ErrTruncated = errors.New("wire: frame truncated")
	ErrVersion   = errors.New("wire: frame of a version not spoken")
	ErrKind      = errors.New("wire: frame of an unknown kind")
	ErrLimit     = errors.New("wire: list too long")
	ErrVarint    = errors.New("wire: varint not in its shortest form")
)

const kindHello = 1

// Holder is a reusable decoding target with one frame per class, so that decoding allocates only when a list is longer
// than all earlier ones.
type Holder struct {
	hello    Hello
	push     Push
	heads    Heads
	want     Want
	summary  Summary
	receipt  Receipt
	direct   Direct
	coder    coder
	v3Frames [v3Classes]v3Frame
}

// Append encodes a frame in the layout of a protocol version. A Hello has the same layout in all versions. Append
// panics if the version does not exist or a list exceeds its limit: both are bugs in the caller.
func Append(dst []byte, version uint8, f Frame) []byte {
	if exceedsLimit(f) {
		panic("wire: list over its limit")
	}
	if h, ok := f.(*Hello); ok {
		return appendHello(dst, h)
	}
	if d, ok := f.(*Direct); ok {
		return appendDirect(dst, version, d)
	}
	switch version {
	case V1:
		return appendV1(dst, f)
	case V2:
		return appendV2(dst, f)
	case V3, V4, V5, V6:
		return appendV3(dst, f)
	}
	panic("wire: no such version")
}

// Decode decodes a frame of at most the given version into the holder. The frame is valid until the holder is reused,
// and its byte slices alias b. Trailing bytes belong to a later version and are ignored.
func Decode(max uint8, b []byte, h *Holder) (Frame, error) {
	switch {
	case len(b) > MaxFrame:
		return nil, ErrTooLong
	case len(b) < 2:
		return nil, ErrTruncated
	case b[0] > max:
		return nil, ErrVersion
	}
	c := reader{b: b[2:]}
	var f Frame
	switch b[0] {
	case 0:
		if b[1] == kindHello {
			f = decodeHello(&c, h)
		}
	case V1:
		f = decodeV1(b[1], &c, h)
	case V2:
		f = decodeV2(b[1], &c, h)
	case V3:
		f = decodeV3(b[1], &c, h)
	default:
		if !isDirect(b) {
			return nil, ErrVersion
		}
		f = decodeDirect(&c, h)
	}
	if f == nil {
		return nil, ErrKind
	}
	if c.err == nil && exceedsLimit(f) {
		c.err = ErrLimit
	}
	if c.err != nil {
		return nil, c.err
	}
	return f, nil
}

// Class returns the class of an encoded frame, or of the frame that a fragment belongs to, without decoding it.
func Class(b []byte) uint8 {
	if len(b) < 2 {
		return ClassNone
	}
	switch k := b[1]; {
	case b[0] == 0 && k == kindHello:
		return ClassHello
	case b[0] == V1 && k >= v1Push && k <= v1Receipt:
		return k
	case b[0] == V2 && k >= v2Push && k <= v2Receipt:
		return k - v2Offset
	case b[0] == V3 && k >= v3Offset:
		if name, _ := v3Table(k - v3Offset); name != "" {
			return k - v3Offset
		}
	case isDirect(b):
		return ClassDirect
	case IsFragment(b) && len(b) > fragmentHeader:
		return Class(b[2:4])
	}
	return ClassNone
}

// ClassName returns the name of a class, or "" if there is no such class.
func ClassName(class uint8) string {
	if class == ClassDirect {
		return "direct"
	}
	if class > ClassReceipt {
		name, _ := v3Table(class)
		return name
	}
	return [...]string{"unknown", "hello", "push", "heads", "want", "summary", "receipt"}[class]
}

// KindName returns the class name of an encoded frame, and for a fragment also its position.
func KindName(b []byte) string {
	if IsFragment(b) {
		return fragmentName(b)
	}
	if step.IsUpdateFrame(b) {
		return "update"
	}
	return ClassName(Class(b))
}

func exceedsLimit(f Frame) bool {
	switch f := f.(type) {
	case *Hello:
		return f.Spaces.Len() > MaxSpaces
	case *Push:
		return len(f.Ops) > MaxOps
	case *Heads:
		return f.Heads.Len() > MaxHeads
	case *Want:
		return f.IDs.Len() > MaxIDs
	case *Summary:
		return len(f.Chains) > MaxChains
	case *Receipt:
		return f.IDs.Len() > MaxIDs
	}
	return false
}

// appendHello writes 0, 1, min, max, count (2 bytes), spaces. This layout must never change.

func appendHello(b []byte, h *Hello) []byte {
	n := h.Spaces.Len()
	b = append(b, 0, kindHello, h.Min, h.Max, byte(n>>8), byte(n))
	return append(b, h.Spaces...)
}

func decodeHello(c *reader, h *Holder) Frame {
	h.hello = Hello{Min: c.u8(), Max: c.u8()}
	h.hello.Spaces = c.ids(uint64(c.u16()))
	return &h.hello
}

// reader decodes fields. The first error is sticky, and all later reads return zero.
type reader struct {
	b   []byte
	err error
}

func (c *reader) fail(err error) {
	if c.err == nil {
		c.err = err
	}
	c.b = nil
}

func (c *reader) take(n uint64) []byte {
	if n > uint64(len(c.b)) {
		c.fail(ErrTruncated)
		return nil
	}
	p := c.b[:n:n]
	c.b = c.b[n:]
	return p
}

func (c *reader) ids(n uint64) IDs {
	if n > MaxFrame/32 {
		c.fail(ErrLimit)
		return nil
	}
	return IDs(c.take(32 * n))
}

func (c *reader) array32() (a [32]byte) {
	copy(a[:], c.take(32))
	return a
}
