package overlay

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newFragmenting returns a node of release 4 with one link for each of the given protocols.
func newFragmenting(protocols ...uint8) *rig {
	r := newMember(1, 5)
	r.cfg.Versions = speaker{1, 4}
	for i, p := range protocols {
		r.meet(step.Conn(i+1), step.Addr(i+1), hello(1, p, "a"))
	}
	r.out.Reset()
	return r
}

func pushOf(size int) *wire.Push { return &wire.Push{Ops: [][]byte{make([]byte, size)}} }

func TestLongFramesAreFragmented(t *testing.T) {
	empty := len(wire.Append(nil, wire.V4, pushOf(1<<15))) - 1<<15
	for _, length := range []int{wire.MaxMessage, wire.MaxMessage + 1, 200_000} {
		for _, broadcast := range []bool{false, true} {
			r, receiver, f := newFragmenting(3, 4, 4), newFragmenting(3, 4, 4), pushOf(length-empty)
			var credit [4]int
			for _, l := range r.Links() {
				if credit[l.Conn] = l.credit; !broadcast {
					r.Send(l, step.Unreliable, f, &r.out)
				}
			}
			if broadcast {
				r.Broadcast(r.Links(), step.Unreliable, f, &r.out)
			}
			var complete []step.Conn
			for _, e := range r.out.List {
				s := e.(*step.Send)
				credit[s.Conn] -= len(s.Bytes)
				if split := s.Conn != 1 && length > wire.MaxMessage; wire.IsFragment(s.Bytes) != split || (s.Channel == step.Reliable) != split {
					t.Errorf("%d bytes on link %d: sent %s, %v", length, s.Conn, wire.KindName(s.Bytes), s.Channel)
				}
				frame, ok := receiver.Receive(receiver.Link(s.Conn), &step.Packet{Conn: s.Conn, Channel: s.Channel, Bytes: s.Bytes}, &receiver.out)
				if ok && bytes.Equal(frame, wire.Append(nil, wire.V4, f)) {
					complete = append(complete, s.Conn)
				}
			}
			for _, l := range r.Links() {
				if l.credit != credit[l.Conn] {
					t.Errorf("%d bytes on link %d: the credit is %d, want %d", length, l.Conn, l.credit, credit[l.Conn])
				}
			}
			if !slices.Equal(complete, []step.Conn{1, 2, 3}) {
				t.Errorf("%d bytes arrived on links %v", length, complete)
			}
		}
	}
}

func TestUnreliablePacketsDoNotDisturbReassembly(t *testing.T) {
	r, frame := newFragmenting(4), wire.Append(nil, wire.V4, pushOf(100_000))
	fragments := wire.Fragments(frame)
	for i, c := range []struct {
		channel step.Channel
		bytes   []byte
		want    bool
	}{
		{step.Reliable, fragments[0], false},
		{step.Unreliable, []byte{wire.V3, 0}, true},
		{step.Unreliable, fragments[1], false},
		{step.Unreliable, frame, false},
		{step.Reliable, fragments[1], true},
	} {
		if _, ok := r.Receive(r.Link(1), &step.Packet{Conn: 1, Channel: c.channel, Bytes: c.bytes}, &r.out); ok != c.want {
			t.Errorf("packet %d gave a frame: %v", i, ok)
		}
	}
	if notes := r.notes(step.NoteDropped); len(notes) != 2 {
		t.Errorf("dropped %+v", notes)
	}
}

// TestReassemblyIsBounded has a slow peer begin a small frame, and then others leave large ones unfinished.
func TestReassemblyIsBounded(t *testing.T) {
	r := newFragmenting(slices.Repeat([]uint8{4}, 12)...)
	links := slices.Clone(r.Links())
	small, large := wire.Fragments(wire.Append(nil, wire.V4, pushOf(100_000))), wire.Fragments(wire.Append(nil, wire.V4, pushOf(1_000_000)))
	r.Receive(links[0], &step.Packet{Bytes: small[0]}, &r.out)
	for i, l := range slices.Backward(links[1:]) {
		r.At(time.Duration(len(links)-i) * time.Second)
		for _, b := range large[:len(large)-1] {
			r.Receive(l, &step.Packet{Bytes: b}, &r.out)
			if total, _, _ := r.reassemblyBytes(); total > maxReassemblyBytes {
				t.Fatalf("%d bytes are held", total)
			}
		}
	}
	if _, closed := r.wants(); !slices.Equal(closed, []step.Conn{12, 11, 10}) {
		t.Errorf("closed %v, want those whose large frames began first", closed)
	}
	if _, ok := r.Receive(links[0], &step.Packet{Bytes: small[1]}, &r.out); !ok {
		t.Error("the small frame was lost")
	}
	for _, l := range links {
		if r.Down(&step.ConnDown{Conn: l.Conn}, &r.out); l.reassembler.Len() > 0 {
			t.Errorf("link %d is closed and holds %d bytes", l.Conn, l.reassembler.Len())
		}
	}
}
