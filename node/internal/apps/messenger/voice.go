package messenger

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A voice frame's plaintext is its sequence number, the sender's time in microseconds (4 bytes each, big-endian) and its audio.
const (
	voiceTopic  = "voice"
	voiceHeader = 8

	frameInterval   = 20 * time.Millisecond
	frameBytes      = 60  // 24 kbit/s, a usual rate for speech in Opus
	maxQueuedFrames = 500 // ten seconds

	// maxCatchUp is how far a stream may be behind its schedule and still catch up. A microphone delivers frames at exactly
	// their rate, so without this every late timer would add to the delay for good.
	maxCatchUp = 100 * time.Millisecond

	reportInterval = 100 * time.Millisecond // heard frames are shown in batches
	maxUnreported  = 256                    // frames in one batch; a peer that does not pace loses the rest
	maxSessions    = 4                      // calls in which a node speaks or listens at once
)

// session is this node's part in a call: one MediaStream.
type session struct {
	log        *journal.Log
	call       op.Element
	self       endpoint
	peers      []endpoint // the other participants
	operations int        // the length of the log for which peers is valid
	ended      bool

	queue   [][]byte // audio that waits for its turn
	nextSeq uint32
	pacing  bool          // a timer is set for the next frame
	nextAt  time.Duration // from release 5 on: when that frame is due

	player *player // nil if nobody plays the call

	listener   *module.Request // nil if nobody listens
	unreported []kit.Object
	heard      []*speaker // by the listener
}

// speaker is a stream from which frames have arrived.
type speaker struct {
	endpoint
	reception
}

// participants returns the user's stream in a call and those of the others, which are valid until the next call. It fails
// unless the user takes part from this node, and joined since its boot.
func (m *media) participants(log *journal.Log, call op.Element) (self endpoint, others []endpoint, ok bool) {
	s := kit.ReadCached(m.host, log, appName)
	audience := kit.Memo(s, "audience", call, func() []endpoint {
		r := readable(s, call, callType)
		if r == nil {
			return nil
		}
		return replayCall(s, r.room, call).audience
	})
	others = m.others[:0]
	for _, p := range audience {
		switch {
		case !m.hasRole(log, p):
		case p.user != s.Me:
			others = append(others, p)
		default:
			self, ok = p, m.owns(p, m.callKey(p.call))
		}
	}
	m.others = others
	return self, others, ok
}

// refresh brings a session up to date with the graph, ends it if its stream is over, and reports whether it goes on.
func (m *media) refresh(c *session) bool {
	if c.ended || c.operations == c.log.Count() && c.self.signer == m.host.Identity() {
		return !c.ended
	}
	self, others, ok := m.participants(c.log, c.call)
	if !ok || self != c.self {
		c.ended, c.queue, c.unreported, c.heard = true, nil, nil, nil
		m.sessions = slices.DeleteFunc(m.sessions, func(x *session) bool { return x == c })
		m.reserveLink()
		m.report(c, "ended")
		m.endPlayer(c)
		return false
	}
	for _, p := range others {
		if !slices.Contains(c.peers, p) {
			m.host.Connect(p.address)
		}
	}
	if !slices.Equal(c.peers, others) {
		c.peers = slices.Clone(others)
		m.reserveLink()
	}
	c.operations = c.log.Count()
	return true
}

// reserveLink makes files yield for as long as any session has a peer. Pauses count too: a queue that files built in one would delay
// the first words after it.
func (m *media) reserveLink() {
	m.host.SetCall(slices.ContainsFunc(m.sessions, func(c *session) bool { return len(c.peers) > 0 }))
}

func (m *media) refreshSessions() {
	for _, c := range slices.Clone(m.sessions) {
		m.refresh(c)
	}
}

// sessionFor returns the session of the call that a request names, and starts it if necessary.
func (m *media) sessionFor(a kit.Args, r module.Request) (*session, error) {
	m.refreshSessions()
	call := a.Element("call")
	if i := slices.IndexFunc(m.sessions, func(c *session) bool { return c.log == r.Log && c.call == call }); i >= 0 {
		return m.sessions[i], nil
	}
	self, _, ok := m.participants(r.Log, call)
	if !ok {
		return nil, r.Wrap(step.DenyAppRule.Errorf("you do not take part in the call on this node: use join_call, also after a restart"))
	}
	if i := slices.IndexFunc(m.sessions, func(c *session) bool { return c.log == r.Log && c.self == self }); i >= 0 {
		return m.sessions[i], nil // under the id of a call that is merged with this one
	}
	if len(m.sessions) == maxSessions {
		return nil, r.Wrap(step.DenyLimit.Errorf("this node is already in %d calls: leave one", maxSessions))
	}
	if m.host.Schema() >= kit.PromiseSchema {
		m.keepRenewing(callID{r.Log, call}) // they have stopped if another user was signed in meanwhile
	}
	c := &session{log: r.Log, call: call, self: self, nextSeq: m.spoken}
	m.sessions = append(m.sessions, c)
	m.refresh(c)
	return c, nil
}

// speak queues audio, and replies at once with the sequence number of its first frame.
func (m *media) speak(_ *kit.Space, a kit.Args, r module.Request) error {
	c, err := m.sessionFor(a, r)
	if err != nil {
		return err
	}
	frames := slices.Collect(slices.Chunk(a.Bytes("audio"), frameBytes))
	if len(c.queue)+len(frames) > maxQueuedFrames {
		return r.Wrap(step.DenyLimit.Errorf("audio would queue over %d frames: wait until earlier audio is sent", maxQueuedFrames))
	}
	reply := kit.Object{"stream": c.self.element, "first": c.nextSeq + uint32(len(c.queue)), "frames": len(frames)}
	scheduled := m.host.Schema() >= kit.PromiseSchema
	if scheduled {
		reply["queued"] = len(c.queue)
	}
	m.host.Show(r.ID, reply)
	m.spoken += uint32(len(frames))
	c.queue = append(c.queue, frames...)
	if scheduled {
		m.sendDueFrames(c)
	} else if !c.pacing {
		m.sendSpacedFrames(c)
	}
	return nil
}

// sendDueFrames sends frames on a fixed schedule, and stamps each with its time in that. After a pause the schedule starts anew.
func (m *media) sendDueFrames(c *session) {
	now := m.host.Now()
	for m.refresh(c) && len(c.queue) > 0 && c.nextAt <= now {
		if now-c.nextAt > maxCatchUp {
			c.nextAt = now
		}
		m.sendFrame(c, uint32(c.nextAt.Microseconds()))
		c.nextAt += frameInterval
	}
	if len(c.queue) > 0 && !c.pacing {
		c.pacing = true
		m.host.After("send-voice", c.nextAt-now, func() {
			c.pacing = false
			m.sendDueFrames(c)
		})
	}
}

// sendSpacedFrames is the pacing of release 4, in which a late timer delays all remaining frames.
func (m *media) sendSpacedFrames(c *session) {
	c.pacing = m.refresh(c) && len(c.queue) > 0
	if c.pacing {
		m.sendFrame(c, m.micros())
		m.host.After("send-voice", frameInterval, func() { m.sendSpacedFrames(c) })
	}
}

// sendFrame sends the next frame to each participant. A frame that a link cannot take now is dropped, since late audio is useless.
func (m *media) sendFrame(c *session, timestamp uint32) {
	plaintext := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, c.nextSeq), timestamp)
	plaintext = append(plaintext, c.queue[0]...)
	c.queue, c.nextSeq = c.queue[1:], c.nextSeq+1
	for _, p := range c.peers {
		if body := m.crypto.seal(direction{c.self, p}, m.callKey(c.self.call), plaintext, m.host.Effects()); body != nil {
			m.host.SendDirect(p.address, c.log, voiceTopic, step.Unreliable, body)
		}
	}
}

func (m *media) micros() uint32 { return uint32(m.host.Now().Microseconds()) }

// listen shows the frames that arrive from now on. It ends an earlier request for the same call.
func (m *media) listen(_ *kit.Space, a kit.Args, r module.Request) error {
	c, err := m.sessionFor(a, r)
	if err != nil {
		return err
	}
	m.report(c, "ended")
	c.listener, c.heard = &r, nil
	m.report(c, "listening")
	return nil
}

// sessionBetween returns the session of one of this node's streams and another participant in it, or nil if either takes no part.
func (m *media) sessionBetween(log *journal.Log, own, other op.Element) (*session, endpoint) {
	i := slices.IndexFunc(m.sessions, func(c *session) bool { return c.log == log && c.self.element == own })
	if i < 0 {
		return nil, endpoint{}
	}
	c := m.sessions[i]
	if !m.refresh(c) {
		return nil, endpoint{}
	}
	i = slices.IndexFunc(c.peers, func(p endpoint) bool { return p.element == other })
	if i < 0 {
		return nil, endpoint{}
	}
	return c, c.peers[i]
}

// onVoice takes a voice frame. It drops one that is forged, corrupted, repeated, or not between two participants.
func (m *media) onVoice(log *journal.Log, body []byte) {
	from, to := endsOf(body)
	c, p := m.sessionBetween(log, to, from)
	if c == nil {
		return
	}
	listening := c.listener != nil && len(c.unreported) < maxUnreported
	if !listening && c.player == nil {
		return
	}
	plaintext := m.crypto.open(direction{p, c.self}, m.callKey(c.self.call), body, m.host.Effects())
	if len(plaintext) <= voiceHeader || len(plaintext) > voiceHeader+frameBytes {
		return
	}
	f := voiceFrame{
		seq: binary.BigEndian.Uint32(plaintext), sent: binary.BigEndian.Uint32(plaintext[4:]),
		audio: plaintext[voiceHeader:], arrived: m.host.Now(),
	}
	if c.player != nil {
		m.bufferFrame(c, p, f)
	}
	if listening {
		m.hearFrame(c, p, f)
	}
}

// hearFrame adds a frame to the listener's next batch, unless it has arrived before.
func (m *media) hearFrame(c *session, from endpoint, f voiceFrame) {
	i := slices.IndexFunc(c.heard, func(x *speaker) bool { return x.endpoint == from })
	if i < 0 {
		i = len(c.heard)
		c.heard = append(c.heard, &speaker{endpoint: from})
	}
	if !c.heard[i].add(f.seq, f.sent, m.micros()) {
		return
	}
	c.unreported = append(c.unreported, kit.Object{"stream": from.element, "seq": f.seq, "sent": f.sent, "arrived": m.micros(), "audio": f.audio})
	if len(c.unreported) == 1 {
		m.host.After("call-report", reportInterval, func() {
			if m.refresh(c) && len(c.unreported) > 0 {
				m.report(c, "listening")
			}
		})
	}
}

// report shows the listener the frames since the last report, and the figures of each stream that it has heard.
func (m *media) report(c *session, state string) {
	if c.listener == nil {
		return
	}
	streams := []kit.Object{}
	for _, p := range c.heard {
		streams = append(streams, kit.Object{
			"stream": p.element, "user": p.user, "received": p.received, "lost": p.lost(), "jitter_us": p.jitterMicros(),
		})
	}
	m.host.Show(c.listener.ID, kit.Object{"state": state, "frames": append([]kit.Object{}, c.unreported...), "streams": streams})
	c.unreported = nil
}
