package decode

import (
	"bytes"
	"encoding/binary"
	"maps"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// MaxMessage is the size limit of a message from protocol 4 on: what every browser's data channel accepts.
const MaxMessage = 64 << 10

// A fragment is the bytes 4 and 1, the first two bytes of its frame, the frame's length and the fragment's offset (4
// bytes each, big-endian), and then as much of the frame as fits in a message.
const (
	fragmentHeader = 12
	maxFrame       = 1 << 20
)

// IsFragment reports whether a message claims to be part of a larger frame.
func IsFragment(b []byte) bool { return len(b) >= 2 && b[0] == 4 && b[1] == 1 }

// Reassembler lets an observer of events see fragmented frames whole. Its zero value is ready to use.
type Reassembler struct {
	partial map[stream]*partialFrame

	// The result of the last call that completed a frame.
	event     sim.Event
	packet    step.Packet
	send      step.Send
	wireBytes int
}

// stream is one direction of a connection, as one of its ends sees it.
type stream struct {
	host sim.HostID
	life uint32
	conn step.Conn
	sent bool
}

type partialFrame struct {
	header []byte   // of the first fragment, without the offset
	parts  [][]byte // sent bytes never change, so these are not copied
	length int
}

// Whole returns what an observer should see in place of an event. The result is valid until the next call.
//   - The packet or send that completes a frame has the bytes of the whole frame.
//   - An earlier fragment of a frame that is being sent gives nil.
//   - Every other event is unchanged. So an earlier fragment that arrives is a packet, but decodes as no frame.
func (r *Reassembler) Whole(e *sim.Event) *sim.Event {
	switch e.Kind {
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if len(r.partial) == 0 && !IsFragment(in.Bytes) || in.Channel != step.Reliable {
			return e
		}
		if frame, _ := r.add(stream{e.Host, e.Life, in.Conn, false}, in.Bytes); frame != nil {
			r.event, r.packet = *e, step.Packet{Conn: in.Conn, Channel: in.Channel, Bytes: frame}
			r.event.Input = &r.packet
			return &r.event
		}
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		if len(r.partial) == 0 && !IsFragment(out.Bytes) || out.Channel != step.Reliable {
			return e
		}
		switch frame, kept := r.add(stream{e.Host, e.Life, out.Conn, true}, out.Bytes); {
		case frame != nil:
			r.event, r.send = *e, step.Send{Conn: out.Conn, Channel: out.Channel, Bytes: frame}
			r.event.Effect = &r.send
			return &r.event
		case kept:
			return nil
		}
	case sim.OnConnDown, sim.OnClose:
		delete(r.partial, stream{e.Host, e.Life, EndedConn(e), false})
		delete(r.partial, stream{e.Host, e.Life, EndedConn(e), true})
	case sim.OnBoot, sim.OnCrash:
		maps.DeleteFunc(r.partial, func(s stream, _ *partialFrame) bool { return s.host == e.Host })
	}
	return e
}

// WireBytes returns the send credit that a send from Whole has used: its bytes, and the headers of any fragments.
func (r *Reassembler) WireBytes(out *step.Send) int {
	if out == &r.send {
		return r.wireBytes
	}
	return len(out.Bytes)
}

// add takes the next reliable message of a stream. It returns the frame that the message completes, or whether it is
// a valid earlier fragment. A frame's fragments are consecutive, so any other message ends the frame in progress.
func (r *Reassembler) add(s stream, b []byte) (frame []byte, kept bool) {
	p := r.partial[s]
	delete(r.partial, s)
	if !IsFragment(b) || len(b) < fragmentHeader+1 {
		return nil, false
	}
	total, offset := int64(binary.BigEndian.Uint32(b[4:])), int64(binary.BigEndian.Uint32(b[8:]))
	if total <= MaxMessage || total > maxFrame || int64(len(b)) != min(fragmentHeader+total-offset, MaxMessage) {
		return nil, false
	}
	if offset == 0 && bytes.HasPrefix(b[fragmentHeader:], b[2:4]) {
		p = &partialFrame{header: b[:8]}
	}
	if p == nil || offset != int64(p.length) || !bytes.HasPrefix(b, p.header) {
		return nil, false
	}
	p.parts, p.length = append(p.parts, b[fragmentHeader:]), p.length+len(b)-fragmentHeader
	if int64(p.length) == total {
		r.wireBytes = p.length + fragmentHeader*len(p.parts)
		return bytes.Join(p.parts, nil), false
	}
	if r.partial == nil {
		r.partial = map[stream]*partialFrame{}
	}
	r.partial[s] = p
	return nil, true
}
