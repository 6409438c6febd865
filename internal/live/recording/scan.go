package recording

import "io"

// Scan calls each with every step of a recording, and returns its header. Unlike Replay it runs no node, so it reads the
// whole of a recording that another build made.
func Scan(in io.Reader, each func(*Entry)) (Header, error) {
	r, err := newReader(in)
	if err != nil {
		return Header{}, err
	}
	for {
		e, err := r.next()
		if e == nil {
			return r.header, err
		}
		each(e)
	}
}
