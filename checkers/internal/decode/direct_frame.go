package decode

// DirectFrame is a module's message to one peer: the bytes 4 and 173, the space, and a topic and a body with their lengths.
type DirectFrame struct {
	Space Key
	Topic string
	Body  []byte // nil if the frame is truncated
}

// IsDirectFrame reports whether bytes claim to be a direct frame.
func IsDirectFrame(b []byte) bool { return len(b) >= 2 && b[0] == 4 && b[1] == 173 }

// OpenDirectFrame decodes a frame for which IsDirectFrame holds.
func OpenDirectFrame(b []byte) (d DirectFrame) {
	f := Frame{varints: true, Rest: b[2:]}
	copy(d.Space[:], f.Take(32))
	d.Topic = string(f.Take(f.Number(0)))
	d.Body = f.Take(f.Number(0))
	return d
}
