package wire

import (
	"bytes"
	"errors"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// longPush returns a frame of the given length that begins like a push, and does not repeat.
func longPush(length int) []byte {
	b := make([]byte, length)
	rand.NewChaCha8([32]byte{}).Read(b)
	copy(b, []byte{V2, v2Push})
	return b
}

func TestFragmentsRoundTrip(t *testing.T) {
	var r Reassembler
	for _, length := range []int{MaxMessage + 1, 2*fragmentPayload - 1, 2 * fragmentPayload, 2*fragmentPayload + 1, MaxFrame} {
		frame := longPush(length)
		fragments := Fragments(frame)
		for i, b := range fragments {
			got, _, err := r.Add(b)
			if last := i == len(fragments)-1; err != nil || last && !bytes.Equal(got, frame) || !last && got != nil {
				t.Fatalf("%d bytes, fragment %d: got %d bytes, %v", length, i, len(got), err)
			}
			if len(b) > MaxMessage || Class(b) != ClassPush {
				t.Errorf("%d bytes, fragment %d: %d bytes of class %d", length, i, len(b), Class(b))
			}
		}
	}
	if got := KindName(Fragments(longPush(2 * MaxMessage))[1]); got != "push fragment 2/3" {
		t.Errorf("the name is %q", got)
	}
}

func TestBadFragments(t *testing.T) {
	three, other := Fragments(longPush(2*MaxMessage)), Fragments(longPush(3*MaxMessage))
	changed := func(b []byte, at int, to byte) []byte {
		b = bytes.Clone(b)
		b[at] = to
		return b
	}
	small := []byte{V3, 0}
	for name, c := range map[string]struct {
		messages [][]byte
		want     error // of the last message
		held     int
	}{
		"no beginning":      {[][]byte{three[1]}, ErrFragmentOrder, 0},
		"a gap":             {[][]byte{three[0], three[2]}, ErrFragmentOrder, 0},
		"repeated":          {[][]byte{three[0], three[1], three[1]}, ErrFragmentOrder, 0},
		"of another frame":  {[][]byte{three[0], other[1]}, ErrFragmentOrder, 0},
		"of another class":  {[][]byte{three[0], changed(three[1], 3, 0)}, ErrFragmentOrder, 0},
		"false class":       {[][]byte{changed(three[0], 3, 0)}, ErrFragment, 0},
		"short":             {[][]byte{three[0][:100]}, ErrFragment, 0},
		"past the end":      {[][]byte{three[0], three[1], append(bytes.Clone(three[2]), 0)}, ErrFragment, 0},
		"frame that fits":   {Fragments(longPush(100)), ErrFragment, 0},
		"no payload":        {[][]byte{three[0][:fragmentHeader]}, ErrTruncated, 0},
		"frame too long":    {Fragments(longPush(MaxFrame + 1))[:1], ErrTooLong, 0},
		"length of 4 GiB":   {[][]byte{changed(three[0], 4, 0xff)}, ErrTooLong, 0},
		"offset of 4 GiB":   {[][]byte{three[0], changed(three[1], 8, 0xff)}, ErrFragment, 0},
		"message too long":  {[][]byte{three[0], longPush(MaxMessage + 1)}, ErrMessageSize, 0},
		"interrupted":       {[][]byte{three[0], small}, ErrUnfinished, 0},
		"begun again":       {[][]byte{three[0], three[1], other[0]}, ErrUnfinished, fragmentPayload},
		"after a discarded": {[][]byte{three[0], small, three[1]}, ErrFragmentOrder, 0},
	} {
		var r Reassembler
		var frame []byte
		var err error
		for _, b := range c.messages {
			frame, _, err = r.Add(b)
		}
		if !errors.Is(err, c.want) || r.Len() != c.held || (frame != nil) != (name == "interrupted") {
			t.Errorf("%s: got %v and %d bytes, with %d held; want %v", name, err, len(frame), r.Len(), c.want)
		}
	}
}

// TestUnfragmentedFramesFit checks the frames that cannot be fragmented: a Hello precedes the negotiation, and
// connections to signaling services have none.
func TestUnfragmentedFramesFit(t *testing.T) {
	peers := make([]step.Addr, MaxPeers)
	for i := range peers {
		peers[i] = math.MaxUint32
	}
	for _, f := range []Frame{
		&Hello{Spaces: make(IDs, 32*MaxSpaces)},
		&Register{Spaces: make([][32]byte, MaxRegistered)},
		&Registered{Peers: peers},
		&Signal{Peer: math.MaxUint32, Session: math.MaxUint32, SDP: make([]byte, MaxSDP)},
	} {
		if n := len(Append(nil, V3, f)); n > MaxMessage {
			t.Errorf("the largest %T has %d bytes", f, n)
		}
	}
}

// FuzzReassembler plays a script of three bytes a message: which fragment or frame, and how to damage it. Random bytes
// alone would never form a full-size fragment.
func FuzzReassembler(f *testing.F) {
	pool := append(Fragments(longPush(2*MaxMessage)), Fragments(longPush(MaxMessage+1))...)
	pool = append(pool, []byte{V3, 0}, longPush(MaxMessage+1))
	f.Add([]byte{0, 0, 0, 1, 0, 0, 2, 0, 0, 3, 0, 0, 4, 0, 0})
	f.Add([]byte{0, 0, 0, 5, 0, 0, 1, 9, 1, 3, 0, 0, 4, 17, 3, 6, 0, 0})
	f.Fuzz(func(t *testing.T, script []byte) {
		var r Reassembler
		var history [][]byte
		for ; len(script) >= 3 && len(history) < 64; script = script[3:] {
			b := pool[int(script[0])%len(pool)]
			switch at := int(script[1]); {
			case script[2] == 0:
			case at < 16:
				b = bytes.Clone(b)
				b[at%len(b)] ^= script[2]
			case at < 32:
				b = b[:max(0, len(b)-int(script[2]))]
			default:
				b = script
			}
			history = append(history, b)
			KindName(b)
			before := r.Len()
			frame, dropped, err := r.Add(b)
			if r.Len() >= MaxFrame || r.Len() > before+len(b) || dropped > before+len(b) || (err != nil) != (dropped > 0) {
				t.Fatalf("held %d bytes, then %d; dropped %d: %v", before, r.Len(), dropped, err)
			}
			if frame == nil || !IsFragment(b) {
				continue
			}
			want := Fragments(frame) // the only messages that may give this frame
			if len(want) > len(history) || !bytes.Equal(bytes.Join(want, nil), bytes.Join(history[len(history)-len(want):], nil)) {
				t.Fatalf("a frame of %d bytes came from other messages than its fragments", len(frame))
			}
		}
	})
}
