package overlay

import (
	"crypto/ed25519"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// answersTo delivers an offer of peer 1 through a service, and returns the signals that it causes.
func (t *tab) answersTo(offer wire.Signal, via step.Conn) []wire.Signal {
	atOnce := t.receive(via, 1, offer).signals
	return append(atOnce, t.answer(1, "answer").signals...)
}

func TestLateCopiesOfAnOffer(t *testing.T) {
	offer := newTab(1, certified(1), true, 2).call(2, "offer")
	earlier := newTab(1, certified(1), true, 1).call(2, "offer of an earlier boot")
	for _, c := range []struct {
		name    string
		before  []wire.Signal
		up      step.ConnUp
		answers int
	}{
		{"it has connected", []wire.Signal{offer}, step.ConnUp{Conn: 7, Peer: 1}, 0},
		{"it came twice and has connected", []wire.Signal{offer, offer}, step.ConnUp{Conn: 7, Peer: 1}, 0},
		{"another peer has connected", []wire.Signal{offer}, step.ConnUp{Conn: 7, Peer: 3}, 1},
		{"our own dial has connected", []wire.Signal{offer}, step.ConnUp{Conn: 7, Peer: 1, Dialed: true}, 1},
		{"an earlier offer has connected", []wire.Signal{earlier}, step.ConnUp{Conn: 7, Peer: 1}, 1},
		{"an earlier offer may have connected", []wire.Signal{earlier, offer}, step.ConnUp{Conn: 7, Peer: 1}, 1},
		{"an overtaken offer may have connected", []wire.Signal{offer, earlier}, step.ConnUp{Conn: 7, Peer: 1}, 1},
	} {
		b := newTab(2, certified(2), true, 1)
		for _, f := range c.before {
			b.answersTo(f, 1)
		}
		b.step(&c.up)
		b.now += renewInterval
		if got := len(b.answersTo(offer, 2)); got != c.answers {
			t.Errorf("%s: %d answers, want %d", c.name, got, c.answers)
		}
		b.now += callerMemory
		b.step(&step.Timer{})
		if len(b.callers) > 0 {
			t.Errorf("%s: the caller is not forgotten", c.name)
		}
	}
}

// TestRestartedCallerIsAnswered covers offers that differ only in their boot.
func TestRestartedCallerIsAnswered(t *testing.T) {
	for _, negotiates := range []bool{false, true} {
		b := newTab(2, listed(2), negotiates, 1)
		for boot := range uint64(2) {
			offer := newTab(1, listed(1), false, boot).call(2, "")
			if got := len(b.answersTo(offer, 1)); got != 1 {
				t.Errorf("negotiates %v, boot %d: %d answers, want 1", negotiates, boot, got)
			}
			b.step(&step.ConnUp{Conn: 7, Peer: 1})
		}
	}
}

func TestAnswersArePaddedOnlyForRelease3(t *testing.T) {
	for negotiates, want := range map[bool]int{false: SDPBytes, true: headerBytes + len("answer")} {
		offer := newTab(1, listed(1), negotiates, 1).call(2, "offer")
		answer := newTab(2, listed(2), true, 1).answersTo(offer, 1)[0]
		if got := len(answer.SDP) - ed25519.SignatureSize; got != want {
			t.Errorf("caller negotiates %v: a body of %d bytes, want %d", negotiates, got, want)
		}
	}
}

func TestEachRelayIsAskedOnce(t *testing.T) {
	a := newTab(1, listed(1), true, 1)
	a.call(2, "offer")
	for _, l := range []*Link{
		{Conn: 10, Peer: 2}, // the recipient
		{Conn: 11, Peer: 3, lastHeard: 1},
		{Conn: 12, Peer: 3, lastHeard: 2},
		{Conn: 13, Peer: 4, lastHeard: 2},
		{Conn: 14, Peer: 4, lastHeard: 1},
		{Conn: 15, Peer: 5},
	} {
		l.Version, l.credit = wire.V4, step.SendCredit
		a.overlay.addLink(l)
	}
	a.Step(fallbackDelay, &step.Timer{ID: offerTimer}, &a.out)
	var asked []step.Conn
	for _, e := range a.out.List {
		asked = append(asked, e.(*step.Send).Conn)
	}
	if want := []step.Conn{12, 13, 15}; !slices.Equal(asked, want) {
		t.Errorf("the offer went over %v, want %v", asked, want)
	}
}
