package recording

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Entry is a recorded step.
type Entry struct {
	sim.Taken
	Digest     sim.HostDigest // after the step
	Panicked   bool
	Unfinished bool // the file ends before the step's result
}

// End is how a recording ends.
type End uint8

const (
	Closed   End = iota + 1 // the driver stopped the node
	Killed                  // the file ends between two steps
	Torn                    // the file ends within an input or a result
	InStep                  // the file ends after an input: its step had not returned
	Panicked                // the last step panicked
)

func (e End) String() string {
	return [...]string{
		"not reached", "the node was stopped in order", "the node was killed, or was still running",
		"the node was killed while the file was written, or the file was cut short",
		"the node was killed during a step, or hung in it", "the node panicked",
	}[e]
}

// maxConns limits connection numbers, because the node sizes tables by them.
const maxConns = 1 << 22

// errTorn means that the file ends within the part being read.
var errTorn = errors.New("torn")

// reader decodes a recording. It holds one input in memory, and never allocates much more than it has read.
type reader struct {
	header Header
	end    End // set once the last entry has been returned

	in     *bufio.Reader
	offset int64
	last   sim.Key
}

// Is reports whether a file that begins with these bytes is meant as a recording, of whatever version.
func Is(start []byte) bool { return bytes.HasPrefix(start, []byte(family)) }

func newReader(in io.Reader) (*reader, error) {
	r := &reader{in: bufio.NewReaderSize(in, 64<<10), offset: int64(len(magic))}
	start, err := r.in.Peek(len(magic) + 8)
	if err != nil && err != io.EOF {
		return nil, err
	}
	if err := checkMagic(string(start)); err != nil {
		return nil, err
	}
	r.in.Discard(len(magic))
	b, err := r.frame(MaxHeader)
	if err == errTorn || err == io.EOF {
		return nil, errors.New("the file ends within its header, so nothing was recorded")
	}
	if err == nil {
		err = json.Unmarshal(b, &r.header)
	}
	if err == nil && (!isWord(r.header.Commit) || !isWord(r.header.Target)) {
		err = errors.New("commit and target must each be one word of at most 80 ASCII characters")
	}
	if err != nil {
		return nil, fmt.Errorf("header: %w", err)
	}
	return r, nil
}

func isWord(s string) bool {
	return len(s) <= 80 && !strings.ContainsFunc(s, func(c rune) bool { return c <= ' ' || c > '~' })
}

func checkMagic(start string) error {
	line, _, whole := strings.Cut(start, "\n")
	switch version, ours := strings.CutPrefix(line, family); {
	case strings.HasPrefix(start, magic):
		return nil
	case strings.HasPrefix(magic, start):
		return errors.New("the file ends within its first line, so nothing was recorded")
	case ours && whole && version != "" && strings.Trim(version, "0123456789") == "":
		return fmt.Errorf("the recording has version %s, and this build reads version 1: use a later lgos-sim", version)
	case strings.HasPrefix(start, "\x1f\x8b"), strings.HasPrefix(start, "PK\x03\x04"):
		return errors.New("the file is compressed: unpack it first")
	case strings.Contains(strings.ReplaceAll(start, "\x00", ""), family[:6]):
		return errors.New("the recording was changed as if it were text: copy the original again, as a binary file")
	}
	return fmt.Errorf("not a recording: its first line is not %s", strings.TrimSpace(magic))
}

// checked reads n bytes and their checksum. It returns io.EOF if the file ends before them.
func (r *reader) checked(n int) ([]byte, error) {
	if r.offset+int64(n+checkBytes) > MaxFile {
		if _, err := r.in.Peek(1); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("the file is larger than the limit of %d bytes", MaxFile)
	}
	b := make([]byte, 0, min(n+checkBytes, 64<<10))
	for len(b) < n+checkBytes {
		if len(b) == cap(b) {
			b = append(make([]byte, 0, min(n+checkBytes, 4*len(b))), b...)
		}
		got, err := io.ReadFull(r.in, b[len(b):cap(b)])
		switch b = b[:len(b)+got]; {
		case err == io.ErrUnexpectedEOF, err == io.EOF && len(b) > 0:
			return nil, errTorn
		case err != nil:
			return nil, err
		}
	}
	if crc32.ChecksumIEEE(b[:n]) == binary.BigEndian.Uint32(b[n:]) {
		r.offset += int64(len(b))
		return b[:n:n], nil
	}
	if b[len(b)-1] == 0 && r.onlyZerosFollow() {
		return nil, errTorn // after a power loss, a file may be longer than what reached the disk
	}
	err := fmt.Errorf("damaged in bytes %d to %d: copy the original again", r.offset, r.offset+int64(len(b))-1)
	if r.last.N > 1 {
		err = fmt.Errorf("%w, or keep only the first %d bytes, which are whole", err, r.offset)
	}
	return nil, err
}

func (r *reader) onlyZerosFollow() bool {
	for range MaxFile - r.offset {
		if c, err := r.in.ReadByte(); err != nil || c != 0 {
			return err == io.EOF
		}
	}
	return false
}

// frame reads the content of a frame. It returns io.EOF if the file ends before the frame.
func (r *reader) frame(limit uint32) ([]byte, error) {
	b, err := r.checked(4)
	if err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint32(b)
	if n > limit {
		return nil, fmt.Errorf("it has %d bytes, and the limit is %d", n, limit)
	}
	if b, err = r.checked(int(n)); err == io.EOF {
		err = errTorn
	}
	return b, err
}

// next returns the next step, or nil after the last.
func (r *reader) next() (*Entry, error) {
	n := r.last.N + 1
	e, err := r.entry()
	if err != nil {
		return nil, fmt.Errorf("input %d: %w", n, err)
	}
	return e, nil
}

func (r *reader) entry() (*Entry, error) {
	if r.end != 0 {
		return nil, nil
	}
	b, err := r.frame(MaxInput)
	switch {
	case err == io.EOF:
		r.end = Killed
		return nil, nil
	case err == errTorn:
		r.end = Torn
		return nil, nil
	case err != nil:
		return nil, err
	case len(b) == 0:
		if r.end = Closed; !r.onlyZerosFollow() {
			return nil, fmt.Errorf("more follows the end mark at byte %d: a file holds one boot, so do not join recordings", r.offset)
		}
		return nil, nil
	}
	e := &Entry{}
	if e.Taken, err = r.decode(b); err != nil {
		return nil, err
	}
	r.last = e.Key
	switch b, err = r.checked(resultBytes); {
	case err == io.EOF:
		r.end, e.Unfinished = InStep, true
	case err == errTorn:
		r.end, e.Unfinished = Torn, true
	case err != nil:
		return nil, err
	default:
		if e.Digest, e.Panicked = sim.HostDigest(b), b[resultBytes-1] != 0; e.Panicked {
			r.end = Panicked
		}
	}
	return e, nil
}

func (r *reader) decode(b []byte) (t sim.Taken, err error) {
	in := bytes.NewReader(b)
	mono, err1 := binary.ReadVarint(in)
	wall, err2 := binary.ReadVarint(in)
	next, err3 := binary.ReadUvarint(in)
	input, rest, err := sim.ReadInput(b[len(b)-in.Len():])
	if errors.Join(err1, err2, err3, err) != nil || len(rest) > 0 {
		return t, fmt.Errorf("this build cannot decode it: use the build that recorded it (commit %q)", r.header.Commit)
	}
	if _, boots := input.(*step.Boot); boots != (r.last.N == 0) {
		return t, errBootOrder
	}
	if up, ok := input.(*step.ConnUp); next > maxConns || ok && up.Conn > maxConns {
		return t, fmt.Errorf("a connection's number is above the limit of %d", maxConns)
	}
	now := step.Now{Mono: time.Duration(mono), Wall: time.Duration(wall)}
	return sim.Taken{Key: nextKey(r.last, now), Now: now, Next: step.Conn(next), In: input}, nil
}
