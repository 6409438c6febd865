package sim

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The time that a browser takes to make a session description and gather its candidates. These are Chromium's figures
// without ICE servers.
const (
	OfferTime  = 150 * time.Millisecond
	AnswerTime = 30 * time.Millisecond
)

// fingerprint identifies the DTLS certificate of one end of one connection, in the notation of SDP. It is a function of
// what set-up packets carry, so an end can work out the fingerprint that its peer presents without reading another host's
// state.
type fingerprint string

const fingerprintAttribute = "a=fingerprint:sha-256 "

// dialerFingerprint returns the fingerprint of a dial.
func (w *World) dialerFingerprint(id HostID, life uint16, c step.Conn) fingerprint {
	return formatFingerprint(w.cfg.Seed.derive(fmt.Sprintf("offer/%d/%d/%d", id, life, c)))
}

// acceptorFingerprint returns the fingerprint of the connection that a host makes for an offer.
func (w *World) acceptorFingerprint(id HostID, life uint16, offered fingerprint) fingerprint {
	return formatFingerprint(w.cfg.Seed.derive(fmt.Sprintf("answer/%d/%d/%s", id, life, offered)))
}

func formatFingerprint(sum [sha256.Size]byte) fingerprint {
	return fingerprint(strings.ReplaceAll(fmt.Sprintf("% X", sum), " ", ":"))
}

// fingerprintIn returns the fingerprint in a session description, or "" if there is none.
func fingerprintIn(sdp string) fingerprint {
	_, rest, _ := strings.Cut(sdp, fingerprintAttribute)
	value, _, _ := strings.Cut(rest, "\r\n")
	return fingerprint(value)
}

// sessionDescription returns a data channel's description as Chromium writes it, with a host's candidates.
func (w *World) sessionDescription(id HostID, t step.SDPType, own fingerprint) string {
	random := sha256.Sum256([]byte(own))
	port := 49152 + binary.BigEndian.Uint16(random[8:])%16384
	candidates := ""
	add := func(network byte, priority int, kind string) {
		candidates += fmt.Sprintf("a=candidate:%d 1 udp %d %d.%d.%d.%d %d typ %s generation 0\r\n",
			network, priority, network, byte(id>>16), byte(id>>8), byte(id), port, kind)
	}
	add(10, 2122260223, "host")
	if nat := w.net.NAT(id); nat != netsim.Open && nat != netsim.UDPBlocked {
		add(100, 1686052607, "srflx raddr 0.0.0.0 rport 0")
	}
	if len(w.cfg.WebRTC.Relays) > 0 {
		add(200, 41885439, "relay raddr 0.0.0.0 rport 0")
	}
	role := "actpass"
	if t == step.Answer {
		role = "active"
	}
	return fmt.Sprintf("v=0\r\no=- %d 2 IN IP4 127.0.0.1\r\ns=-\r\nt=0 0\r\na=group:BUNDLE 0\r\n"+
		"m=application 9 UDP/DTLS/SCTP webrtc-datachannel\r\nc=IN IP4 0.0.0.0\r\n%sa=ice-ufrag:%x\r\na=ice-pwd:%x\r\n%s%s\r\n"+
		"a=setup:%s\r\na=mid:0\r\na=sctp-port:5000\r\na=max-message-size:262144\r\n",
		binary.BigEndian.Uint64(random[:])>>1, candidates, random[10:12], random[12:24], fingerprintAttribute, own, role)
}

// reportDescription schedules the Described input of a local description.
func (w *World) reportDescription(id HostID, h *host, d step.Described, own fingerprint, at time.Duration) {
	ref := w.attach(attachment{id: uint64(d.Peer), text: w.sessionDescription(id, d.Type, own)})
	w.schedule(id, id, h.life, entry{at: int64(at), kind: evDescribed, arg: uint32(d.Session), tag: uint8(d.Type), ref: ref})
}

// takeDescription returns the input of an evDescribed entry, or nil if it is the offer of a dial that has ended.
func (w *World) takeDescription(h *host, e *entry) step.Input {
	x := w.takeAttachment(e.ref)
	d := &step.Described{Type: step.SDPType(e.tag), Peer: step.Addr(x.id), Session: step.Conn(e.arg), SDP: x.text}
	if c := h.endpoint(d.Session); d.Type == step.Offer && (c == nil || c.state != connDialing) {
		return nil
	}
	return d
}

// presentsFingerprint reports whether the acceptor that sent an evAnswer has the fingerprint that the dialer was given.
func (w *World) presentsFingerprint(id HostID, h *host, c *conn, e *entry) bool {
	if c.ice == nil || !c.ice.verifies {
		return true
	}
	return c.ice.remote == w.acceptorFingerprint(c.peer, e.life, w.dialerFingerprint(id, uint16(h.life), c.own))
}
