package compat

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// frameDensity sets how many frames of each stream both releases are asked to read: about 45 of the first 1,000.
const frameDensity = 6

// link is one end of a connection.
type link struct {
	model.ConnState
	release *release // the peer's; nil if it is Byzantine
	greeted bool     // this end has completed the handshake
}

// packet is the input of a step.
type packet struct {
	link
	peer    sim.HostID
	key     sim.Key
	host    sim.HostID
	conn    step.Conn
	bytes   []byte
	suspect bool // a fault may have altered it
}

// stream is the frames of one class from one release to another.
type stream struct {
	from, to *release
	class    [2]byte // the bytes that begin them
}

// frameCase is one frame that waits for the next sample.
type frameCase struct {
	stream
	bytes  []byte
	where  report.Violation
	reason string // why its receiver dropped it, if it did
}

// frameEvidence is what the checker has seen on links between releases.
type frameEvidence struct {
	received    int
	samplers    map[stream]*container.Sampler
	samples     []frameCase
	dropped     []frameCase
	undecodable map[stream]bool // each stream is reported once
	misread     map[stream]bool
}

func newFrameEvidence() frameEvidence {
	return frameEvidence{samplers: map[stream]*container.Sampler{}, undecodable: map[stream]bool{}, misread: map[stream]bool{}}
}

// cause returns the packet in whose step an effect was emitted, or nil if the step had another input.
func (c *Checker) cause(e *sim.Event) *packet {
	if p := &c.packet; p.key == e.Key && p.host == e.Host {
		return p
	}
	return nil
}

// crosses reports whether a packet came to a host from an honest host of another release.
func (p *packet) crosses(h *hostState) bool {
	return p != nil && p.release != nil && p.release != h.release
}

func (p *packet) stream(h *hostState) stream {
	s := stream{from: p.release, to: h.release}
	copy(s.class[:], p.bytes)
	return s
}

func (c *Checker) onPacket(e *sim.Event, h *hostState, in *step.Packet) {
	f, p := &c.frames, &c.packet
	*p = packet{key: e.Key, host: e.Host, conn: in.Conn, bytes: in.Bytes}
	p.suspect = in.Channel != step.Reliable && !c.History.Truth.AllWork(truth.IntactPackets, e.Key.At)
	if l := model.StateOf[link](c.History.Conns.Open(e.Host, in.Conn)); l != nil {
		p.link, p.peer = *l, l.Peer
	}
	switch {
	case !p.crosses(h):
		return
	case p.suspect:
		c.props.decodableFrames.Skip(skipCorruption)
		return
	case p.greeted:
		c.props.decodableFrames.Check()
	}
	f.received++
	s := p.stream(h)
	if f.samplers[s] == nil {
		f.samplers[s] = new(container.Sampler)
	}
	if f.samplers[s].Take(frameDensity) {
		f.samples = append(f.samples, frameCase{stream: s, bytes: bytes.Clone(in.Bytes), where: report.On(e, e.Host, p.peer)})
	} else {
		c.props.sameFrameMeaning.Skip("not sampled")
	}
}

func (c *Checker) onHandshake(e *sim.Event, h *hostState) {
	p := c.cause(e)
	if p == nil {
		return
	}
	if l := model.StateOf[link](c.History.Conns.Open(e.Host, p.conn)); l != nil {
		l.greeted = true
	}
	if p.crosses(h) {
		c.props.commonProtocol.Check()
	}
}

// onIncompatible checks a handshake that failed. Releases before 4 close such a connection without a note, so the newer
// end reports it.
func (c *Checker) onIncompatible(e *sim.Event, h *hostState, n *step.Note) {
	p := c.cause(e)
	if !p.crosses(h) || len(n.Data) != 4 {
		return
	}
	if own, peer := c.minimumOf(e.Host), c.minimumOf(p.peer); own > n.Data[1] || peer > n.Data[3] {
		c.props.commonProtocol.Skip("below the minimum version")
		return
	}
	c.props.commonProtocol.Check()
	c.props.commonProtocol.Fail(report.On(e, e.Host, p.peer), "%s speaks %s and %s %s, so they cannot connect",
		h.release, protocols(n.Data[2], n.Data[3]), p.release, protocols(n.Data[0], n.Data[1]))
}

// minimumOf returns the release below which a host's launcher has told its node to refuse links, or 0.
func (c *Checker) minimumOf(h sim.HostID) uint8 {
	if launched := c.History.Truth.Host(h).Launched; launched != nil {
		return launched(c.History.Lives[h]).Minimum
	}
	return 0
}

func protocols(lowest, highest byte) string {
	if lowest == highest {
		return fmt.Sprintf("only protocol %d", lowest)
	}
	return fmt.Sprintf("protocols %d to %d", lowest, highest)
}

// onDropped records a frame that its receiver could not decode. These drops are something else:
//
//   - one without a size, which is of a frame that was decoded and not wanted
//   - one before the handshake, which a frame on the unreliable channel may overtake
func (c *Checker) onDropped(e *sim.Event, h *hostState, n *step.Note) {
	f, p := &c.frames, c.cause(e)
	if !p.crosses(h) || p.suspect || n.N == 0 || sim.HostOf(n.Peer) != p.peer {
		return
	}
	if !p.greeted && (len(p.bytes) == 0 || p.bytes[0] != 0) { // a handshake is of version 0
		c.props.decodableFrames.Skip("frame overtook the handshake")
		return
	}
	if s := p.stream(h); !f.undecodable[s] {
		f.undecodable[s] = true
		f.dropped = append(f.dropped, frameCase{s, bytes.Clone(p.bytes), report.On(e, e.Host, p.peer), n.Text})
	}
}

// reading is a node's answer to step.InspectFrame.
type reading struct {
	Class, Error string
	Fields       cbor.RawMessage
}

// read asks a host how its release reads a frame. ok is false if there is no such host or it does not say.
func (c *Checker) read(v sim.View, h sim.HostID, frame []byte) (r reading, ok bool) {
	if h == 0 {
		return r, false
	}
	a := v.Inspect(h, step.InspectFrame+" "+hex.EncodeToString(frame))
	ok = len(a) > 1 && a[0] == step.InspectLayout && c.History.WideCBOR.Unmarshal(a[1:], &r) == nil
	return r, ok
}

// checkFrames reports the frames that were dropped, and has both releases read the sampled ones. A sample waits until a
// node of each is up.
func (c *Checker) checkFrames(v sim.View) {
	f := &c.frames
	if len(f.dropped)+len(f.samples) == 0 {
		return
	}
	up := c.nodesUp(v)
	for _, x := range f.dropped {
		r, ok := c.read(v, cmp.Or(up[x.from], up[x.to]), x.bytes)
		if !ok {
			r.Class = fmt.Sprintf("0x%x", x.class)
		}
		c.failDecoding(x, r.Class, x.reason)
	}
	f.dropped = nil
	f.samples = slices.DeleteFunc(f.samples, func(x frameCase) bool {
		if up[x.from] == 0 || up[x.to] == 0 {
			return false
		}
		c.compareReadings(v, x, up[x.from], up[x.to])
		return true
	})
}

func (c *Checker) failDecoding(x frameCase, class, reason string) {
	c.props.decodableFrames.Fail(x.where, "%s cannot decode %s's %s frames (%s)", x.to, x.from, class, strings.TrimPrefix(reason, "wire: "))
}

// compareReadings checks that the receiver's release reads a frame as the sender's does.
func (c *Checker) compareReadings(v sim.View, x frameCase, sender, receiver sim.HostID) {
	f, p := &c.frames, c.props.sameFrameMeaning
	meant, okMeant := c.read(v, sender, x.bytes)
	got, okGot := c.read(v, receiver, x.bytes)
	if !okMeant || !okGot || meant.Error != "" {
		p.Skip("release gave no reading")
		return
	}
	if got.Error != "" { // a signaling service, and a node's link to one, drop frames without a note
		if p.Skip("frame not decoded"); !f.undecodable[x.stream] {
			f.undecodable[x.stream] = true
			c.failDecoding(x, meant.Class, got.Error)
		}
		return
	}
	c.compared.frames++
	if p.Check(); f.misread[x.stream] {
		return
	}
	if got.Class != meant.Class && c.hasClass(v, sender, x.class[0], got.Class) {
		f.misread[x.stream] = true
		p.Fail(x.where, "%s takes %s's %s frames for %s frames", x.to, x.from, meant.Class, got.Class)
	} else if d := diffFields(c.History.WideCBOR, meant.Fields, got.Fields); d != nil {
		f.misread[x.stream] = true
		p.Fail(x.where.Want("%s", d.want).Got("%s", d.got), "%s misreads the field %s of %s's %s frames", x.to, d.path, x.from, meant.Class)
	}
}

// hasClass reports whether a host's release has a class of this name in a protocol version. If it has none, two releases
// that name a frame differently have only renamed the class.
func (c *Checker) hasClass(v sim.View, h sim.HostID, version byte, name string) bool {
	for kind := range 256 {
		if r, _ := c.read(v, h, []byte{version, byte(kind)}); r.Class == name {
			return true
		}
	}
	return false
}
