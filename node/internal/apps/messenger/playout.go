package messenger

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// player is a play_call request: it is shown the frames that leave the jitter buffers, and the captions.
type player struct {
	request uint64
	streams []*playedStream
}

// playedStream is a stream from which frames have arrived.
type playedStream struct {
	endpoint
	reception             // rejects repetitions
	buffer                jitterBuffer
	timerSet              bool
	played, late, skipped int64
	first                 uint32 // the lowest sequence number among those
}

// playout is a reply to play_call. Times are microseconds on the node's monotonic clock, but Sent is on the speaker's.
type playout struct {
	State    string          `cbor:"state"`
	Stream   op.Element      `cbor:"stream"`
	Now      int64           `cbor:"now"`
	Frames   []playoutFrame  `cbor:"frames,omitempty"`
	Streams  []streamFigures `cbor:"streams,omitempty"` // of the stream of the frames
	Captions []shownCaption  `cbor:"captions,omitempty"`
}

type playoutFrame struct {
	Stream  op.Element `cbor:"stream"`
	Seq     uint32     `cbor:"seq"`
	Sent    uint32     `cbor:"sent"`
	Arrived int64      `cbor:"arrived"`
	At      int64      `cbor:"at,omitempty"`
	Audio   []byte     `cbor:"audio,omitempty"`
	Dropped string     `cbor:"dropped,omitempty"`
}

type streamFigures struct {
	Stream  op.Element `cbor:"stream"`
	User    op.Key     `cbor:"user"`
	Played  int64      `cbor:"played"`
	Late    int64      `cbor:"late"`
	Skipped int64      `cbor:"skipped"`
	Lost    int64      `cbor:"lost"`
}

// playCall shows what is to be played from now on. It ends an earlier request for the same call.
func (m *media) playCall(_ *kit.Space, a kit.Args, r module.Request) error {
	c, err := m.sessionFor(a, r)
	if err != nil {
		return err
	}
	m.endPlayer(c)
	c.player = &player{request: r.ID}
	m.showPlayer(c, playout{State: playing})
	return nil
}

const playing = "playing"

func (m *media) showPlayer(c *session, reply playout) {
	reply.Stream = c.self.element
	reply.Now = m.host.Now().Microseconds()
	m.host.Show(c.player.request, reply)
}

func (m *media) endPlayer(c *session) {
	if c.player != nil {
		m.showPlayer(c, playout{State: "ended"})
		c.player = nil
	}
}

// bufferFrame passes a frame to the jitter buffer of its stream, unless it has arrived before.
func (m *media) bufferFrame(c *session, from endpoint, f voiceFrame) {
	p := c.player
	i := slices.IndexFunc(p.streams, func(s *playedStream) bool { return s.endpoint == from })
	if i < 0 {
		i = len(p.streams)
		p.streams = append(p.streams, &playedStream{endpoint: from})
	}
	s := p.streams[i]
	if s.add(f.seq, f.sent, m.micros()) {
		m.playFrames(c, s, s.buffer.add(f))
	}
}

// playFrames shows the frames that have left a buffer, and sets a timer for those that still wait.
func (m *media) playFrames(c *session, s *playedStream, frames []voiceFrame) {
	if len(frames) > 0 {
		m.showPlayer(c, s.count(frames))
	}
	if s.timerSet || len(s.buffer.waiting) == 0 {
		return
	}
	// An arrival can bring the deadline forward, and a timer cannot be cancelled. So none is longer than half a frame.
	s.timerSet = true
	p := c.player
	m.host.After("voice-playout", min(s.buffer.due()-m.host.Now(), frameInterval/2), func() {
		s.timerSet = false
		if m.refresh(c) && c.player == p {
			m.playFrames(c, s, s.buffer.release(m.host.Now()))
		}
	})
}

// count adds frames to the stream's figures, and returns the reply that shows both.
func (s *playedStream) count(frames []voiceFrame) playout {
	reply := playout{State: playing}
	for _, f := range frames {
		shown := playoutFrame{Stream: s.element, Seq: f.seq, Sent: f.sent, Arrived: f.arrived.Microseconds(), Dropped: f.dropped}
		if s.played+s.late+s.skipped == 0 || f.seq < s.first {
			s.first = f.seq
		}
		switch f.dropped {
		case late:
			s.late++
		case skipped:
			s.skipped++
		default:
			s.played++
			shown.At = f.turn.Microseconds()
			shown.Audio = f.audio
		}
		reply.Frames = append(reply.Frames, shown)
	}
	lost := int64(s.buffer.last-s.first) + 1 - s.played - s.late - s.skipped
	reply.Streams = []streamFigures{{s.element, s.user, s.played, s.late, s.skipped, lost}}
	return reply
}
