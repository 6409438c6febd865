package node

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/carets"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// directState is what the node keeps for module.Network, which the methods of host in this file implement.
type directState struct {
	wallOrigin time.Duration // the wall clock less the monotonic one, when clocks were last compared
	entropy    [32]byte
	handlers   map[string]func(*journal.Log, []byte) // by topic
	pings      []waitingPing                         // oldest first
}

// directOverhead is the most that a direct frame adds to its body.
const directOverhead = 2 + 32 + 1 + wire.MaxDirectTopic + 3

func (h host) Address() step.Addr     { return h.n.cfg.Self }
func (h host) Connect(peer step.Addr) { h.n.reachDirect(peer) }

func (h host) SendDirect(peer step.Addr, log *journal.Log, topic string, channel step.Channel, body []byte) bool {
	n := h.n
	l := n.reachDirect(peer)
	if l == nil || l.Version < wire.V4 || !l.Open(log.ID) {
		return false
	}
	class := classOf(topic, channel, len(body))
	path := l.Upload()
	switch path.Wait(class, n.now.Mono) {
	case wait.None:
	case wait.VoiceConnection: // the last gate, so all others are open
		l = n.overlay.BulkLink(l, n.out)
	default:
		return false
	}
	if l == nil {
		return false
	}
	switch class {
	case flow.Voice:
		path.NoteVoice(n.now.Mono)
	case flow.Chunks:
		path.NoteChunk(len(body), n.now.Mono)
	}
	if !n.overlay.GrantsDirect(l, len(body)+directOverhead) {
		return false
	}
	if class == flow.Chunks || class == flow.Voice {
		l.StreamedAt = n.now.Mono
	}
	f := &wire.Direct{Space: log.ID, Topic: []byte(topic), Body: body}
	if class == flow.Chunks {
		n.sendChunk(l, f)
		return true
	}
	n.overlay.Send(l, channel, f, n.out)
	if class == flow.Carets {
		n.overlay.Probe(l, n.out)
	}
	return true
}

// classOf returns the class of a direct frame with a body of some size.
func classOf(topic string, channel step.Channel, bytes int) flow.Class {
	switch {
	case channel == step.Unreliable:
		return flow.Voice
	case topic == content.Topic && bytes >= minChunkFrame:
		return flow.Chunks
	case topic == carets.Topic:
		return flow.Carets
	}
	return flow.Control
}

// SetCall implements the host of package messenger.
func (h host) SetCall(hasCall bool) {
	h.n.overlay.Uplink().SetCall(hasCall)
	h.n.overlay.Downlink().SetCall(hasCall)
}

func (h host) OnDirect(topic string, handle func(*journal.Log, []byte)) {
	if h.n.direct.handlers == nil {
		h.n.direct.handlers = map[string]func(*journal.Log, []byte){}
	}
	h.n.direct.handlers[topic] = handle
}

func (h host) DeviceSecret(purpose string) [32]byte {
	return sha256.Sum256(slices.Concat([]byte("lgos-device-secret-1"), h.n.keys.device.Seed(), []byte(purpose)))
}

func (h host) BootSecret(purpose string) [32]byte {
	return sha256.Sum256(slices.Concat([]byte("lgos-boot-secret-1"), h.n.direct.entropy[:], []byte(purpose)))
}

// reachDirect returns an open link to an address that a module has read from the graph, or nil.
func (n *Node) reachDirect(peer step.Addr) *overlay.Link {
	if peer == 0 || peer == n.cfg.Self {
		return nil
	}
	return n.overlay.Await(peer, n.out)
}

// onDirect passes a direct frame to the content store, the voter or its module. A topic without a handler is no error: the module
// may not have been used since the boot, or belong to a later release.
func (n *Node) onDirect(l *overlay.Link, f *wire.Direct) {
	log, topic := n.journal.Log(f.Space), string(f.Topic)
	if log == nil || !l.Open(f.Space) {
		n.drop(l, "a direct frame about a space that the link does not share", 0)
		return
	}
	if topic == clockTopic && feature.SharedClock.InProtocol(n.cfg.Kernel.Max) {
		if !n.onClockFrame(l, f.Body) {
			n.drop(l, "a malformed time", len(f.Body))
		}
		return
	}
	if topic == content.Topic {
		if pong, ok := content.DecodePong(f.Body); ok {
			n.onPong(l.Peer, pong)
		} else {
			n.content.OnFrame(l.Peer, l.Download(), log, f.Body)
		}
		return
	}
	if topic == voting.Topic && feature.Checkpoints.InProtocol(n.cfg.Kernel.Max) {
		if !n.onVotingFrame(l.Peer, log, f.Body) {
			n.drop(l, "a malformed vote", len(f.Body))
		}
		return
	}
	if n.direct.handlers[topic] == nil {
		module.RouterOf(n).Wake(topic, n.asHost(), &n.instances, n.cfg.Kernel.Max)
	}
	handle := n.direct.handlers[topic]
	if handle != nil {
		handle(log, f.Body)
	}
}

// minChunkFrame is the size from which a frame of the content store waits for a slow uplink. Chunks for many peers would otherwise
// delay the node's own requests beyond every timeout.
const minChunkFrame = 2 << 10
