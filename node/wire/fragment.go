package wire

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// Version 4 sends the frames of version 3, but no message above MaxMessage bytes. A longer frame travels as consecutive
// fragments on the reliable channel, each laid out as
//
//	4, 1, the frame's first two bytes, the frame's length (4 bytes), the offset (4 bytes), the frame's bytes from there
//
// Every fragment but the last is a full message, so a frame has one encoding and at most 17 fragments. The copy of its
// first two bytes gives each fragment the frame's class.
const (
	kindFragment    = 1
	fragmentHeader  = 12
	fragmentPayload = MaxMessage - fragmentHeader
)

// MaxMessage is the maximum length of a message from version 4 on. A data channel accepts no more unless the peer's
// session description says so (RFC 8841, 6.1).
const MaxMessage = 64 << 10

// Errors returned by Reassembler.Add, besides ErrTruncated and ErrTooLong.
var (
	ErrMessageSize   = errors.New("wire: message above 64 KiB")
	ErrFragment      = errors.New("wire: fragment does not match its header")
	ErrFragmentOrder = errors.New("wire: fragment out of order")
	ErrUnfinished    = errors.New("wire: fragmented frame not finished")
)

// IsFragment reports whether a message claims to be part of a longer frame.
func IsFragment(b []byte) bool { return len(b) >= 2 && b[0] == V4 && b[1] == kindFragment }

// Fragments returns the messages that carry a frame of more than MaxMessage bytes. They do not alias the frame.
func Fragments(frame []byte) (messages [][]byte) {
	offset := 0
	for part := range slices.Chunk(frame, fragmentPayload) {
		b := append(make([]byte, 0, fragmentHeader+len(part)), V4, kindFragment, frame[0], frame[1])
		b = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(b, uint32(len(frame))), uint32(offset))
		messages, offset = append(messages, append(b, part...)), offset+len(part)
	}
	return messages
}

// fragment is a decoded fragment.
type fragment struct {
	tag           [2]byte
	total, offset int
	payload       []byte
}

// decodeFragment decodes a message for which IsFragment holds, and checks all that does not depend on other messages.
func decodeFragment(b []byte) (fragment, error) {
	if len(b) <= fragmentHeader {
		return fragment{}, ErrTruncated
	}
	total, offset := binary.BigEndian.Uint32(b[4:]), binary.BigEndian.Uint32(b[8:])
	if total > MaxFrame {
		return fragment{}, ErrTooLong
	}
	if total <= MaxMessage || offset >= total {
		return fragment{}, ErrFragment
	}
	f := fragment{[2]byte(b[2:4]), int(total), int(offset), b[fragmentHeader:]}
	if len(f.payload) != min(fragmentPayload, f.total-f.offset) || offset == 0 && [2]byte(f.payload) != f.tag {
		return fragment{}, ErrFragment
	}
	return f, nil
}

// fragmentName returns the class of a fragment's frame and its position, as in "push fragment 2/3".
func fragmentName(b []byte) string {
	f, err := decodeFragment(b)
	if err != nil {
		return "bad fragment"
	}
	return fmt.Sprintf("%s fragment %d/%d", ClassName(Class(b)), f.offset/fragmentPayload+1, (f.total-1)/fragmentPayload+1)
}

// Reassembler turns the reliable messages of one link of version 4 or later into frames. It holds at most one unfinished frame, and
// only the bytes that have arrived. Its zero value is ready to use.
type Reassembler struct {
	parts [][]byte // of the unfinished frame; they alias the messages
	total int
}

// Len returns the number of bytes held, which is below MaxFrame.
func (r *Reassembler) Len() int { return len(r.parts) * fragmentPayload }

// Reset discards the unfinished frame.
func (r *Reassembler) Reset() { *r = Reassembler{} }

// Add takes the next message and returns the frame that it is or completes, if any. A message that does not continue the
// unfinished frame discards it. If anything was discarded, Add returns the reason and the number of bytes; with
// ErrUnfinished the message itself was accepted.
func (r *Reassembler) Add(b []byte) (frame []byte, dropped int, err error) {
	held := r.Len()
	var f fragment
	switch {
	case len(b) > MaxMessage:
		err = ErrMessageSize
	case IsFragment(b):
		f, err = decodeFragment(b)
	default:
		frame = b
	}
	if err == nil && f.offset > 0 && (f.offset != held || f.total != r.total || f.tag != [2]byte(r.parts[0])) {
		err = ErrFragmentOrder
	}
	if err != nil {
		r.Reset()
		return nil, held + len(b), err
	}
	if f.offset == 0 && held > 0 {
		r.Reset()
		dropped, err = held, ErrUnfinished
	}
	if f.payload != nil {
		if r.parts, r.total = append(r.parts, f.payload), f.total; f.offset+len(f.payload) == f.total {
			frame = bytes.Join(r.parts, nil)
			r.Reset()
		}
	}
	return frame, dropped, err
}
