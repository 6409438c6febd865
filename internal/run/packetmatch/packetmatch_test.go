package packetmatch

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// pair plays the events of host 1, which sends, and host 2, which receives.
type pair struct {
	*testing.T
	*Matcher[string]
}

func (p pair) connect(sender, receiver step.Conn, senderDials bool) {
	p.Track(&sim.Event{Kind: sim.OnConnUp, Host: 1, Input: &step.ConnUp{Conn: sender, Peer: 2, Dialed: senderDials}})
	p.Track(&sim.Event{Kind: sim.OnConnUp, Host: 2, Input: &step.ConnUp{Conn: receiver, Peer: 1, Dialed: !senderDials}})
}

func (p pair) send(conn step.Conn, channel step.Channel, text, name string) {
	p.Sent(&sim.Event{Kind: sim.OnSend, Host: 1, Effect: &step.Send{Conn: conn, Channel: channel, Bytes: []byte(text)}}, name)
}

func (p pair) receive(conn step.Conn, channel step.Channel, text, want string) {
	p.Helper()
	got, found := p.Arrived(&sim.Event{Kind: sim.OnPacket, Host: 2, Input: &step.Packet{Conn: conn, Channel: channel, Bytes: []byte(text)}})
	if got != want || found != (want != "") {
		p.Errorf("%q on connection %d: want the send %q, got %q", text, conn, want, got)
	}
}

func TestMatches(t *testing.T) {
	for name, play := range map[string]func(pair){
		"equal reliable packets arrive in order": func(p pair) {
			p.send(1, step.Reliable, "a", "first")
			p.send(1, step.Reliable, "a", "second")
			p.receive(7, step.Reliable, "a", "first")
			p.receive(7, step.Reliable, "a", "second")
			p.receive(7, step.Reliable, "a", "")
		},
		"unreliable packets are lost, duplicated and corrupted": func(p pair) {
			p.send(1, step.Unreliable, "a", "lost")
			p.send(1, step.Unreliable, "a", "repeated")
			p.receive(7, step.Unreliable, "a", "repeated")
			p.receive(7, step.Unreliable, "a", "repeated")
			p.receive(7, step.Unreliable, "b", "")
		},
		"a send on a dead connection never arrives": func(p pair) {
			p.send(1, step.Reliable, "hello", "before the crash")
			p.Track(&sim.Event{Kind: sim.OnBoot, Host: 1})
			p.connect(1, 8, true)
			p.send(1, step.Reliable, "hello", "after the crash")
			p.receive(8, step.Reliable, "hello", "after the crash")
		},
		"both hosts dial": func(p pair) {
			p.connect(2, 8, false)
			p.send(1, step.Reliable, "hello", "dialed")
			p.send(2, step.Reliable, "hello", "accepted")
			p.receive(7, step.Reliable, "hello", "dialed")
			p.receive(8, step.Reliable, "hello", "accepted")
		},
		"a packet arrives after its sender has closed": func(p pair) {
			p.send(1, step.Reliable, "bye", "last")
			p.Track(&sim.Event{Kind: sim.OnClose, Host: 1, Effect: &step.Close{Conn: 1}})
			p.receive(7, step.Reliable, "bye", "last")
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := pair{t, New[string]()}
			p.connect(1, 7, true)
			play(p)
		})
	}
}
