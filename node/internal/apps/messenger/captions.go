package messenger

import (
	"encoding/binary"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A caption frame's plaintext is its kind, a sequence number (4 bytes, big-endian) and, unless it is an acknowledgement, the text.
// A sender repeats a caption until it is acknowledged, and only then sends that peer the next: the link may close or not
// be open yet, and the peer may not know of the sender's join.
const (
	captionTopic  = "caption"
	captionHeader = 5

	maxCaptionBytes   = 2000
	maxUnacknowledged = 64 // captions for one peer; the oldest gives way
	captionRetry      = 500 * time.Millisecond
	captionLifetime   = 20 * time.Second // an older caption is no longer sent
)

// Kinds of caption frames.
const (
	typedCaption = iota + 1
	translatedCaption
	captionReceived
)

// captions is what a node remembers of them, in memory only. It outlasts sessions, since a later one may resume a stream.
type captions struct {
	crypto   *crypto
	lastSeq  uint32
	outboxes []*outbox
	shown    map[[2]op.Element]uint32 // the last sequence number, by the streams of the sender and the receiver
}

// outbox holds the captions that one peer has not acknowledged, oldest first. It is never empty.
type outbox struct {
	log *journal.Log
	direction
	queue []caption
}

type caption struct {
	seq       uint32
	plaintext []byte
	expires   time.Duration
}

// shownCaption is a caption in a reply to play_call.
type shownCaption struct {
	Stream     op.Element `cbor:"stream"`
	User       op.Key     `cbor:"user"`
	Seq        uint32     `cbor:"seq"`
	Text       string     `cbor:"text"`
	Translated bool       `cbor:"translated"`
}

// sentCaption is the last reply to send_caption and translate_speech. Speech without words has no text, and is sent to nobody.
type sentCaption struct {
	State  string       `cbor:"state"`
	Text   string       `cbor:"text"`
	Stream []byte       `cbor:"stream,omitempty"`
	Seq    uint32       `cbor:"seq,omitempty"`
	To     []op.Element `cbor:"to,omitempty"`
}

func captionFrame(kind byte, seq uint32, text string) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{kind}, seq), text...)
}

func (m *media) sendCaption(_ *kit.Space, a kit.Args, r module.Request) error {
	c, err := m.sessionFor(a, r)
	if err != nil {
		return err
	}
	m.publishCaption(r.ID, c, typedCaption, a.Text("text"))
	return nil
}

// publishCaption replies to a request, and queues its caption for those who take part in the call now.
func (m *media) publishCaption(request uint64, c *session, kind byte, text string) {
	m.captions.lastSeq++
	seq := m.captions.lastSeq
	queued := caption{seq, captionFrame(kind, seq, text), m.host.Now() + captionLifetime}
	reply := sentCaption{State: "done", Text: text, Stream: c.self.element[:], Seq: seq}
	for _, p := range c.peers {
		reply.To = append(reply.To, p.element)
	}
	m.host.Show(request, reply)
	for _, p := range c.peers {
		o := m.outboxOf(direction{c.self, p})
		if o != nil {
			o.queue = append(lastOf(o.queue, maxUnacknowledged-1), queued)
			continue
		}
		o = &outbox{c.log, direction{c.self, p}, []caption{queued}}
		m.captions.outboxes = append(m.captions.outboxes, o)
		m.repeatCaptions(o)
	}
}

func (m *media) outboxOf(d direction) *outbox {
	i := slices.IndexFunc(m.captions.outboxes, func(o *outbox) bool { return o.direction == d })
	if i < 0 {
		return nil
	}
	return m.captions.outboxes[i]
}

// repeatCaptions sends an outbox's first caption now and periodically, until it is empty.
func (m *media) repeatCaptions(o *outbox) {
	if m.sendFirstCaption(o) {
		m.host.After("repeat-captions", captionRetry, func() { m.repeatCaptions(o) })
	}
}

// sendFirstCaption sends the oldest caption that has not expired, if both ends still take part. It removes an empty outbox,
// and reports whether this one remains.
func (m *media) sendFirstCaption(o *outbox) bool {
	o.queue = slices.DeleteFunc(o.queue, func(x caption) bool { return x.expires <= m.host.Now() })
	if len(o.queue) == 0 {
		m.captions.outboxes = slices.DeleteFunc(m.captions.outboxes, func(x *outbox) bool { return x == o })
		return false
	}
	c, peer := m.sessionBetween(o.log, o.from.element, o.to.element)
	if c != nil {
		m.sendCaptionFrame(c, peer, o.queue[0].plaintext)
	}
	return true
}

func (m *media) sendCaptionFrame(c *session, to endpoint, plaintext []byte) {
	body := m.captions.crypto.seal(direction{c.self, to}, m.callKey(c.self.call), plaintext, m.host.Effects())
	if body != nil {
		m.host.SendDirect(to.address, c.log, captionTopic, step.Reliable, body)
	}
}

// onCaptionFrame takes a caption or an acknowledgement. It drops one that is forged, malformed, or not between two participants.
func (m *media) onCaptionFrame(log *journal.Log, body []byte) {
	from, to := endsOf(body)
	c, peer := m.sessionBetween(log, to, from)
	if c == nil {
		return
	}
	frame := m.captions.crypto.open(direction{peer, c.self}, m.callKey(c.self.call), body, m.host.Effects())
	if len(frame) < captionHeader || len(frame) > captionHeader+maxCaptionBytes {
		return
	}
	kind := frame[0]
	seq := binary.BigEndian.Uint32(frame[1:])
	text := frame[captionHeader:]
	switch {
	case kind == captionReceived:
		m.onCaptionReceived(direction{c.self, peer}, seq)
	case (kind == typedCaption || kind == translatedCaption) && len(text) > 0 && utf8.Valid(text) && c.player != nil:
		pair := [2]op.Element{from, to}
		if seq > m.captions.shown[pair] {
			m.captions.shown[pair] = seq
			shown := shownCaption{from, peer.user, seq, string(text), kind == translatedCaption}
			m.showPlayer(c, playout{State: playing, Captions: []shownCaption{shown}})
		}
		m.sendCaptionFrame(c, peer, captionFrame(captionReceived, seq, ""))
	}
}

func (m *media) onCaptionReceived(d direction, seq uint32) {
	o := m.outboxOf(d)
	if o != nil && o.queue[0].seq == seq {
		o.queue = o.queue[1:]
		m.sendFirstCaption(o)
	}
}
