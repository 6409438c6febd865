package resources

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// negotiator is what the check of version negotiation knows of a host, of any release.
type negotiator struct {
	life    uint32
	hello   sim.Key // the last step that received a Hello on the reliable channel
	offered uint8   // the highest protocol in that Hello
}

// helloRange returns the range of protocols in a handshake: the bytes 0 and 1, then the lowest and the highest.
func helloRange(b []byte) (lowest, highest uint8, ok bool) {
	if len(b) < 4 || b[0] != 0 || b[1] != 1 {
		return 0, 0, false
	}
	return b[2], b[3], true
}

// checkNegotiation checks that nothing makes two honest hosts use a lower protocol than both speak (VER-4, SEC-4): each
// always offers the highest protocol of its release, and settles on the lower of the two.
func (b *Bounds) checkNegotiation(e *sim.Event) {
	switch h := &b.negotiators[e.Host]; e.Kind {
	case sim.OnBoot:
		h.life = e.Life
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if _, highest, ok := helloRange(in.Bytes); ok && in.Channel == step.Reliable {
			h.hello, h.offered = e.Key, highest
		}
	case sim.OnSend:
		if _, highest, ok := helloRange(e.Effect.(*step.Send).Bytes); ok && b.truth.Host(e.Host).Honest {
			b.props.highestProtocol.Check()
			if own := b.protocolOf(e.Host, e.Life); highest < own {
				b.props.highestProtocol.Fail(report.On(e, e.Host).Want("%d", own).Got("%d", highest),
					"host %d offered a lower protocol than it speaks", e.Host)
			}
		}
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteVersion {
			b.checkAgreedProtocol(e, h, sim.HostOf(n.Peer), n.N)
		}
	}
}

func (b *Bounds) checkAgreedProtocol(e *sim.Event, h *negotiator, peer sim.HostID, agreed int64) {
	if !b.truth.Host(e.Host).Honest || !b.truth.Host(peer).Honest {
		return
	}
	own, life := b.protocolOf(e.Host, e.Life), b.negotiators[peer].life
	want := min(own, b.protocolOf(peer, life))
	if agreed != int64(want) && h.hello == e.Key && agreed == int64(min(own, h.offered)) {
		for former := uint32(1); former < life; former++ {
			if b.protocolOf(peer, former) == h.offered { // its Hello was checked when it was sent
				b.props.highestProtocol.Skip("peer has restarted with another release")
				return
			}
		}
	}
	b.props.highestProtocol.Check()
	if agreed != int64(want) {
		b.props.highestProtocol.Fail(report.On(e, e.Host, peer).Want("protocol %d", want).Got("%d", agreed),
			"host %d did not settle on the highest protocol that it shares with host %d", e.Host, peer)
	}
}

func (b *Bounds) protocolOf(h sim.HostID, life uint32) uint8 {
	return truth.ReleaseIn(b.truth.Host(h), life).Protocol
}
