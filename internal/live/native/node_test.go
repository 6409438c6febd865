//go:build !wasm

package native

import (
	"bytes"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestTimersAreReplacedAndCancelled(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	p.emit(&step.SetTimer{ID: 1}, &step.SetTimer{ID: 1, After: -1}, &step.SetTimer{ID: 2}, &step.SetTimer{ID: 2, After: time.Hour},
		&step.SetTimer{ID: 3, After: 50 * time.Millisecond})
	p.expect(&step.Timer{ID: 3})
}

func TestJobsFail(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	p.emit(&step.Run{ID: 5, Kernel: "matmul"})
	p.expect(&step.JobDone{ID: 5, Err: `a native node has no compute device to run "matmul"`})
}

func TestPanicStopsNode(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	p.orders <- func(*step.Effects) { panic("broken invariant") }
	if _, err := p.node.Submit(nil).Next(t.Context()); err == nil || !strings.Contains(err.Error(), "broken invariant") {
		t.Errorf("the request ended with %v", err)
	}
	if err := p.node.Close(); err == nil || !strings.Contains(err.Error(), "TestPanicStopsNode") {
		t.Errorf("Close returned %v, want the panic's stack", err)
	}
}

// TestRepeatedOffer also checks that a node on loopback offers no other address, and that Close delivers what is queued.
func TestRepeatedOffer(t *testing.T) {
	t.Parallel()
	a, b := startPuppet(t, Options{Store: storeIn(t)}), startPuppet(t, Options{Store: storeIn(t)})
	a.emit(&step.Dial{Conn: 7, Peer: 20, Negotiate: true})
	offer := nextOf[*step.Described](a)
	for line := range strings.Lines(offer.SDP) {
		if strings.HasPrefix(line, "a=candidate") && !strings.Contains(line, " 127.0.0.1 ") {
			t.Errorf("the offer has %s", line)
		}
	}
	describe := &step.Describe{Type: step.Offer, Peer: 10, Session: 7, SDP: offer.SDP}
	b.emit(&step.Describe{Type: step.Offer, Peer: 10, Session: 7, SDP: "no description"}, describe, describe)
	answer := nextOf[*step.Described](b)
	b.expect(answer)
	b.emit(describe)
	b.expect(answer)

	a.emit(&step.Describe{Type: step.Answer, Peer: 20, Session: 7, SDP: answer.SDP})
	a.expect(&step.ConnUp{Conn: 7, Peer: 20, Dialed: true})
	b.expect(&step.ConnUp{Conn: 1, Peer: 10})
	message := bytes.Repeat([]byte{1}, step.SendCredit)
	send, packet := &step.Send{Conn: 7, Bytes: message}, &step.Packet{Conn: 1, Bytes: message}
	a.emit(send, send, send, &step.Close{Conn: 7})
	b.expect(packet, packet, packet, &step.ConnDown{Conn: 1, Reason: step.Closed})
	if len(a.inputs) > 0 {
		t.Errorf("after Close the process got a %T", <-a.inputs)
	}
}

func TestDialsThatFail(t *testing.T) {
	t.Parallel()
	p := startPuppet(t, Options{Store: storeIn(t)})
	p.emit(&step.Dial{Conn: 1, Peer: 20})
	p.expect(&step.ConnDown{Conn: 1, Reason: step.Refused})
	p.emit(&step.Dial{Conn: 2, Peer: 20, Negotiate: true})
	nextOf[*step.Described](p)
	p.emit(&step.Describe{Type: step.Answer, Peer: 20, Session: 2, SDP: "no description"})
	p.expect(&step.ConnDown{Conn: 2, Reason: step.Refused})
	p.node.call(func() {
		for range maxConns {
			p.node.newConn(20)
		}
	})
	p.emit(&step.Dial{Conn: 3, Peer: 20, Negotiate: true})
	p.expect(&step.ConnDown{Conn: 3, Reason: step.AtLimit})
}

// TestSilentICEServer checks that the node asks its STUN server, and makes an offer without a response.
func TestSilentICEServer(t *testing.T) {
	t.Parallel()
	stun, err := net.ListenPacket("udp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer stun.Close()
	s := &setup.Setup{Admission: setup.Admission{ICEServers: []string{"stun:" + stun.LocalAddr().String()}}}
	p := startPuppet(t, Options{Store: storeIn(t), Setup: s})
	p.emit(&step.Dial{Conn: 1, Peer: 20, Negotiate: true})
	stun.SetDeadline(time.Now().Add(patience))
	if _, _, err := stun.ReadFrom(make([]byte, 1500)); err != nil {
		t.Fatal(err)
	}
	if offer := nextOf[*step.Described](p); !strings.Contains(offer.SDP, "typ host") {
		t.Errorf("the offer has no candidate:\n%s", offer.SDP)
	}
}

func TestICEServers(t *testing.T) {
	servers, err := ICEServers([]string{"turn:ann:p%40ss@127.0.0.1:3478?transport=tcp"})
	if s := servers[0]; err != nil || s.URLs[0] != "turn:127.0.0.1:3478?transport=tcp" || s.Username != "ann" || s.Credential != "p@ss" {
		t.Errorf("got %+v, %v", servers, err)
	}
	for _, text := range []string{"", "127.0.0.1:3478", "stun:", "stun:host:port", "stun:a:b@host", "turn:host:3478", "turn:a@host", "turn:a:%@host"} {
		if _, err := ICEServers([]string{text}); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}
