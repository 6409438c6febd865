package device

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// frame is a message between the program and its GPU worker. The little-endian encoding is: u32 length of the rest, u8
// kind, u32 job id, payload.
type frame struct {
	kind    byte
	id      uint32
	payload []byte
}

const (
	frameHello  = 1 // to the worker: requests frameInfo
	frameJob    = 2 // to the worker: u8 length of a name, the name, the input; the name is KERNEL or KERNEL/VARIANT
	frameInfo   = 3 // from the worker: Info as JSON; a non-zero id means no adapter, with the reason in SelfTest
	frameDone   = 4 // from the worker: the output
	frameFailed = 5 // from the worker: the error text

	frameTimedJob = 6 // to the worker: like frameJob; in the reply, the nanoseconds of the three phases follow the output, as u64
)

// maxPayload fits the largest input with its kernel name, and the largest output.
const maxPayload = gpu.MaxInput + 256

var errFrame = errors.New("bad frame")

// writeFrame writes a frame in a single Write call. The payload is the concatenation of pieces.
func writeFrame(w io.Writer, kind byte, id uint32, pieces ...[]byte) error {
	n := 5
	for _, p := range pieces {
		n += len(p)
	}
	b := make([]byte, 0, 4+n)
	b = binary.LittleEndian.AppendUint32(b, uint32(n))
	b = append(b, kind)
	b = binary.LittleEndian.AppendUint32(b, id)
	for _, p := range pieces {
		b = append(b, p...)
	}
	_, err := w.Write(b)
	return err
}

// readFrame reads one frame. It returns io.EOF if the other end closed between frames.
func readFrame(r io.Reader) (f frame, err error) {
	var head [9]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return f, err
	}
	n := binary.LittleEndian.Uint32(head[:])
	if n < 5 || n-5 > maxPayload {
		return f, fmt.Errorf("%w: invalid length %d", errFrame, n)
	}
	f = frame{head[4], binary.LittleEndian.Uint32(head[5:]), nil}
	// The length is untrusted. Read in pieces, so that memory is allocated only as bytes actually arrive.
	for left := int(n - 5); left > 0; {
		piece := min(left, 1<<20)
		at := len(f.payload)
		f.payload = append(f.payload, make([]byte, piece)...)
		if _, err := io.ReadFull(r, f.payload[at:]); err != nil {
			return f, fmt.Errorf("%w: truncated: %w", errFrame, err)
		}
		left -= piece
	}
	return f, nil
}

// encodeJob returns the kind of a job's frame, and what precedes the input in its payload.
func encodeJob(j Job) (kind byte, head []byte) {
	kind = frameJob
	if j.Timed {
		kind = frameTimedJob
	}
	name := j.Kernel
	if j.Variant != "" && j.Variant != gpu.Direct { // a worker of an earlier release can then still run that one
		name += "/" + j.Variant
	}
	return kind, append([]byte{byte(len(name))}, name...)
}

func (f frame) job() (Job, error) {
	if len(f.payload) < 1 || len(f.payload) < 1+int(f.payload[0]) {
		return Job{}, fmt.Errorf("%w: job has no kernel name", errFrame)
	}
	n := 1 + int(f.payload[0])
	kernel, variant, _ := strings.Cut(string(f.payload[1:n]), "/")
	return Job{Kernel: kernel, Variant: variant, Input: f.payload[n:], Timed: f.kind == frameTimedJob}, nil
}

func appendPhases(output []byte, p Phases) []byte {
	for _, took := range []time.Duration{p.Upload, p.Compute, p.Readback} {
		output = binary.LittleEndian.AppendUint64(output, uint64(took))
	}
	return output
}

// result decodes a frameDone.
func (f frame) result(timed bool) (output []byte, p Phases, err error) {
	if !timed {
		return f.payload, p, nil
	}
	end := len(f.payload) - 3*8
	if end < 0 {
		return nil, p, fmt.Errorf("%w: the result of a timed job has no phases", errFrame)
	}
	for i, took := range []*time.Duration{&p.Upload, &p.Compute, &p.Readback} {
		*took = time.Duration(binary.LittleEndian.Uint64(f.payload[end+8*i:]))
	}
	return f.payload[:end], p, nil
}

func (f frame) info() (i Info, err error) {
	if err := json.Unmarshal(f.payload, &i); err != nil {
		return i, fmt.Errorf("%w: %w", errFrame, err)
	}
	return i, nil
}
