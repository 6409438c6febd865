package overlay

import (
	"bytes"
	"crypto/ed25519"
	_ "embed"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

//go:embed testdata/chromium.sdp
var chromiumLines string

// chromiumSDP is an offer of Chromium 156 on a host with four addresses.
var chromiumSDP = strings.ReplaceAll(chromiumLines, "\n", "\r\n")

const issuerAddr = 1000

func listed(own step.Addr) Address { return signaler(own).address }

func certified(own step.Addr) Address {
	key, issuer := addressKey(own), addressKey(issuerAddr)
	return Address{Key: key, Issuer: op.KeyOf(issuer), Self: own, Certificate: Certify(issuer, own, op.KeyOf(key))}
}

// tab is a Signaler that is connected to two services, on connections 1 and 2.
type tab struct {
	*Signaler
	addr step.Addr
	out  step.Effects
}

func newTab(own step.Addr, address Address, negotiate bool, boot uint64) *tab {
	cfg := Signaling{Services: []step.Addr{98, 99}, Address: address, Negotiate: negotiate}
	t := &tab{Signaler: NewSignaler(cfg, rand.New(rand.NewPCG(boot, uint64(own))), nil), addr: own}
	t.out.NextConn = 1
	t.Start(New(Config{}), &t.out)
	t.step(&step.ConnUp{Conn: 1})
	t.step(&step.ConnUp{Conn: 2})
	return t
}

// outcome is what a step gave to the driver and to the services.
type outcome struct {
	describes []step.Describe
	signals   []wire.Signal
}

func (t *tab) step(in step.Input) outcome {
	t.Step(t.now, in, &t.out)
	return t.take()
}

func (t *tab) take() (o outcome) {
	for _, e := range t.out.List {
		switch e := e.(type) {
		case *step.Describe:
			o.describes = append(o.describes, *e)
		case *step.Send:
			if f, _ := wire.Decode(wire.V3, e.Bytes, new(wire.Holder)); wire.Class(e.Bytes) == wire.ClassSignal {
				o.signals = append(o.signals, *f.(*wire.Signal))
			}
		}
	}
	t.out.Reset()
	return o
}

// call dials a peer as session 3, and returns the offer.
func (t *tab) call(peer step.Addr, sdp string) wire.Signal {
	c := t.Dial(peer, &t.out)
	if t.negotiate {
		return t.step(&step.Described{Type: step.Offer, Peer: peer, Session: c, SDP: sdp}).signals[0]
	}
	return t.take().signals[0]
}

func (t *tab) receive(via step.Conn, from step.Addr, f wire.Signal) outcome {
	f.Carried, f.Peer = true, from
	return t.step(signalPacket(via, &f))
}

func (t *tab) answer(peer step.Addr, sdp string) outcome {
	return t.step(&step.Described{Type: step.Answer, Peer: peer, Session: 3, SDP: sdp})
}

func (o outcome) wantDescribe(t *testing.T, kind step.SDPType, peer step.Addr, sdp string) {
	t.Helper()
	if want := []step.Describe{{Type: kind, Peer: peer, Session: 3, SDP: sdp}}; !slices.Equal(o.describes, want) {
		t.Fatalf("the driver got %+v, want %+v", o.describes, want)
	}
}

// TestNegotiation connects each pair of releases. SDP reaches a driver only if both ends have it.
func TestNegotiation(t *testing.T) {
	short := chromiumSDP[len(chromiumSDP)-600:]
	for _, c := range []struct {
		name           string
		address        func(step.Addr) Address
		caller, callee bool // it negotiates
		sdp            string
	}{
		{"4 to 4", listed, true, true, chromiumSDP},
		{"4 to 4 with certificates", certified, true, true, chromiumSDP},
		{"4 to 3", listed, true, false, short},
		{"3 to 4", listed, false, true, ""},
		{"3 to 3", listed, false, false, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			a, b := newTab(1, c.address(1), c.caller, 1), newTab(2, c.address(2), c.callee, 1)
			offered, answered := "", ""
			got := b.receive(1, 1, a.call(2, c.sdp))
			if c.caller && c.callee {
				offered, answered = c.sdp, strings.Replace(c.sdp, "actpass", "active", 1)
				if len(got.signals) > 0 {
					t.Fatal("it answered before its driver did")
				}
				got.signals = b.answer(1, answered).signals
			}
			got.wantDescribe(t, step.Offer, 1, offered)
			a.receive(1, 2, got.signals[0]).wantDescribe(t, step.Answer, 2, answered)
		})
	}
}

// TestEveryByteIsSigned changes each byte of an offer, and also gives it the form of release 3.
func TestEveryByteIsSigned(t *testing.T) {
	for _, address := range []func(step.Addr) Address{listed, certified} {
		b := newTab(2, address(2), true, 1)
		f := newTab(1, address(1), true, 1).call(2, "a=fingerprint:sha-256 F5:DC\r\n")
		if f.Peer = 1; !b.accepts(&f) {
			t.Fatal("the unchanged offer is refused")
		}
		for i := range f.SDP {
			if i > 200 && i < len(f.SDP)-70 { // padding
				continue
			}
			if f.SDP[i]++; b.accepts(&f) {
				t.Errorf("byte %d of %d is not signed", i, len(f.SDP))
			}
			f.SDP[i]--
		}
		f.SDP = slices.Concat(f.SDP[:nonceBytes], make([]byte, SDPBytes-nonceBytes), f.SDP[len(f.SDP)-ed25519.SignatureSize:])
		if b.accepts(&f) {
			t.Error("an offer is accepted without its SDP")
		}
	}
}

func TestCertificates(t *testing.T) {
	for name, spoil := range map[string]func(a *Address, to *step.Addr, sdp *string){
		"nothing":                    func(*Address, *step.Addr, *string) {},
		"another's certificate":      func(a *Address, _ *step.Addr, _ *string) { a.Key = addressKey(3) },
		"one for another address":    func(a *Address, _ *step.Addr, _ *string) { *a = certified(3); a.Self = 1 },
		"a self-signed certificate":  func(a *Address, _ *step.Addr, _ *string) { a.Certificate = Certify(a.Key, 1, op.KeyOf(a.Key)) },
		"no certificate":             func(a *Address, _ *step.Addr, _ *string) { a.Certificate = nil },
		"the form for a key table":   func(a *Address, _ *step.Addr, _ *string) { *a = listed(1) },
		"an offer for another":       func(_ *Address, to *step.Addr, _ *string) { *to = 3 },
		"an offer that binds no SDP": func(_ *Address, _ *step.Addr, sdp *string) { *sdp = "" },
	} {
		address, to, sdp := certified(1), step.Addr(2), chromiumSDP
		spoil(&address, &to, &sdp)
		f := newTab(1, address, true, 1).signed(wire.Signal{Peer: to, Session: 3}, sdp, nil)
		if got := newTab(2, certified(2), true, 1).receive(1, 1, *f); (len(got.describes) > 0) != (name == "nothing") {
			t.Errorf("with %s the driver got %d descriptions", name, len(got.describes))
		}
	}
}

// TestReplayedOfferDoesNotTakeTheAnswer delivers an offer of an earlier boot just before one with the same number.
func TestReplayedOfferDoesNotTakeTheAnswer(t *testing.T) {
	for _, oldNegotiates := range []bool{true, false} {
		a, b := newTab(1, listed(1), true, 2), newTab(2, listed(2), true, 1)
		got := b.receive(1, 1, newTab(1, listed(1), oldNegotiates, 1).call(2, "old offer"))
		offer := a.call(2, "new offer")
		asked := b.receive(1, 1, offer)
		b.receive(2, 1, offer)
		if oldNegotiates {
			got = b.answer(1, "old answer")
			asked = got
		}
		asked.wantDescribe(t, step.Offer, 1, "new offer")
		if taken := a.receive(1, 2, got.signals[0]); len(taken.describes) > 0 {
			t.Errorf("the answer to the old offer is accepted: %+v", taken.describes)
		}
		if got = b.answer(1, "new answer"); len(got.signals) != 2 || len(b.answering) > 0 {
			t.Fatalf("%d answers for 2 services, and %d still pending", len(got.signals), len(b.answering))
		}
		a.receive(1, 2, got.signals[0]).wantDescribe(t, step.Answer, 2, "new answer")
	}
}

// TestOneSessionManyOffers checks that a peer cannot evade the limit on answers by reusing a session number, and that
// offers which the driver never answers are forgotten.
func TestOneSessionManyOffers(t *testing.T) {
	a, b := newTab(1, listed(1), true, 1), newTab(2, listed(2), true, 1)
	described := 0
	for i := range 3 * maxAnswersPerPeer {
		described += len(b.receive(1, 1, *a.signed(wire.Signal{Peer: 2, Session: 3}, fmt.Sprint(i), nil)).describes)
		b.answer(1, "answer")
	}
	b.receive(1, 3, newTab(3, listed(3), true, 1).call(2, "unanswered"))
	pending := len(b.answering)
	if b.Step(renewInterval, &step.Timer{}, &b.out); described != maxAnswersPerPeer || pending != 1 || len(b.answering) > 0 {
		t.Errorf("%d offers described; %d pending, then %d", described, pending, len(b.answering))
	}
}

// TestNothingIsSentWithoutADescription covers the time in which the driver gathers candidates.
func TestNothingIsSentWithoutADescription(t *testing.T) {
	a := newTab(1, listed(1), true, 1)
	a.Dial(2, &a.out)
	if dial := a.out.List[0].(*step.Dial); !dial.Negotiate {
		t.Error("the dial asks for no offer")
	}
	early := newTab(2, listed(2), true, 1).signed(wire.Signal{Peer: 1, Type: step.Answer, Session: 3}, "answer", a.nonce[:])
	outcomes := []outcome{a.take(), a.step(&step.ConnUp{Conn: 2}), a.receive(1, 2, *early), a.answer(2, "to no offer")}
	a.Close(3, &a.out)
	for i, o := range append(outcomes, a.step(&step.Described{Peer: 2, Session: 3, SDP: "late"})) {
		if len(o.signals)+len(o.describes) > 0 {
			t.Errorf("step %d: %+v", i, o)
		}
	}
}

// TestManyCandidates checks that the description of a host with 60 interfaces fits a signal, and keeps its best candidates.
func TestManyCandidates(t *testing.T) {
	const relay = "a=candidate:9 1 udp 16777215 203.0.113.9 50000 typ relay raddr 0.0.0.0 rport 0\r\n"
	sdp := chromiumSDP
	for i := range 120 { // pion lists each candidate for two components
		sdp += fmt.Sprintf("a=candidate:2878742611 %d udp 2130706431 172.17.%d.1 51234 typ host ufrag KqCzRrXkPbTmWvNa\r\n", 1+i%2, i/2)
	}
	got := newTab(2, certified(2), true, 1).receive(1, 1, newTab(1, certified(1), true, 1).call(2, sdp+relay)).describes[0].SDP
	for text, want := range map[string]bool{
		relay: true, "a=fingerprint:": true, "192.0.2.2 41681": true, "172.17.20.1": true, "172.17.59.1": false, " 2 udp ": false, " tcp ": false,
	} {
		if strings.Contains(got, text) != want {
			t.Errorf("has %q: %v, want %v", text, !want, want)
		}
	}

	a := newTab(1, certified(1), true, 1)
	a.Dial(2, &a.out)
	a.step(&step.Described{Peer: 2, Session: 3, SDP: strings.Repeat("x", maxSDP+1)}).wantDescribe(t, step.Rollback, 2, "")
	if f := a.call(2, strings.Repeat("x", maxSDP)); len(f.SDP) != wire.MaxSDP {
		t.Errorf("the longest description takes %d bytes, want %d", len(f.SDP), wire.MaxSDP)
	}
}

// FuzzSignedDescription checks that no bytes but the signed ones are accepted, and that nothing panics.
func FuzzSignedDescription(f *testing.F) {
	var genuine [][]byte
	var receivers []*tab
	for _, address := range []func(step.Addr) Address{listed, certified} {
		genuine = append(genuine, newTab(1, address(1), true, 1).call(2, chromiumSDP).SDP)
		receivers = append(receivers, newTab(2, address(2), true, 1))
		f.Add(genuine[len(genuine)-1])
	}
	f.Add([]byte{0})
	f.Add(bytes.Repeat([]byte{0xff}, headerBytes+ed25519.SignatureSize))
	f.Fuzz(func(t *testing.T, b []byte) {
		for i, r := range receivers {
			if r.accepts(&wire.Signal{Peer: 1, Session: 3, SDP: b}) != bytes.Equal(b, genuine[i]) {
				t.Errorf("receiver %d gives the wrong verdict", i)
			}
		}
		if short := dropCandidates(string(b), 100); len(short) > 100 && dropCandidates(short, 0) != short {
			t.Error("a description that is too long kept a candidate")
		}
	})
}

func TestLocalLimitKeepsPeers(t *testing.T) {
	r := newMember(1, 5)
	known := []step.Addr{1, 2, 3, 4, 5, 6}
	r.Learn(theSpace, known...)
	r.Maintain(&r.out)
	first, _ := r.wants()
	for _, l := range slices.Clone(r.Links()) {
		r.Down(&step.ConnDown{Conn: l.Conn, Reason: step.AtLimit}, &r.out)
	}
	if dials, _ := r.wants(); len(first) == 0 || len(dials) > 0 || len(r.Holders(theSpace)) != len(known) {
		t.Errorf("after %d failed dials it dialled %v and knows %v", len(first), dials, r.Holders(theSpace))
	}
	r.At(localLimitPause + time.Millisecond)
	r.Maintain(&r.out)
	if dials, _ := r.wants(); len(dials) != len(first) {
		t.Errorf("after the pause it dialled %v, want %d peers", dials, len(first))
	}
}

func TestOwnAddressIsNotDialled(t *testing.T) {
	r := newMember(1, 5, 7, 8)
	r.cfg.Self = 7
	r.Maintain(&r.out)
	r.Reach(7, &r.out)
	if dials, _ := r.wants(); !slices.Equal(dials, []step.Addr{8}) {
		t.Errorf("dialled %v, want [8]", dials)
	}
}
