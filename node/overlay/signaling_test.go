package overlay

import (
	"crypto/ed25519"
	"encoding/binary"
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func signalPacket(c step.Conn, f wire.Frame) *step.Packet {
	return &step.Packet{Conn: c, Bytes: wire.Append(nil, wire.V3, f)}
}

func addressKey(a step.Addr) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(binary.BigEndian.AppendUint32(make([]byte, 28), uint32(a)))
}

// signed returns a signal with its signed description.
func (s *Signaler) signed(f wire.Signal, sdp string, offered []byte) *wire.Signal {
	s.sign(&f, sdp, offered, new(step.Effects))
	return &f
}

func (s *Signaler) accepts(f *wire.Signal) bool {
	_, ok := s.verify(f, new(step.Effects))
	return ok
}

// signaler returns the Signaler of release 3 of an address, whose key is derived from its number.
func signaler(own step.Addr, services ...step.Addr) *Signaler {
	address := Address{Key: addressKey(own), KeyOf: func(a step.Addr) op.Key { return op.KeyOf(addressKey(a)) }}
	return NewSignaler(Signaling{Services: services, Address: address}, rand.New(rand.NewPCG(1, uint64(own))), nil)
}

// carried returns an offer as it arrives from a relay.
func carried(from, to step.Addr, session step.Conn) *wire.Signal {
	f := signaler(from).signed(wire.Signal{Peer: to, Session: session}, "", nil)
	f.Carried, f.Peer = true, from
	return f
}

// TestDescriptionsAreAuthentic checks that a relay can change neither a description, its sender nor its recipient
// (SEC-4).
func TestDescriptionsAreAuthentic(t *testing.T) {
	for name, tamper := range map[string]func(f *wire.Signal){
		"nothing":  func(*wire.Signal) {},
		"nonce":    func(f *wire.Signal) { f.SDP[0]++ },
		"padding":  func(f *wire.Signal) { f.SDP[SDPBytes-1]++ },
		"sender":   func(f *wire.Signal) { f.Peer++ },
		"receiver": func(f *wire.Signal) { *f = *carried(2, 3, 7) },
		"session":  func(f *wire.Signal) { f.Session++ },
		"type":     func(f *wire.Signal) { f.Type = step.Answer },
		"length":   func(f *wire.Signal) { f.SDP = f.SDP[:9] },
	} {
		f := carried(2, 1, 7)
		if tamper(f); signaler(1).accepts(f) != (name == "nothing") {
			t.Errorf("with %s changed the verdict is wrong", name)
		}
	}
}

// TestAnswersAreFresh checks that the answer to an earlier boot's offer is not accepted for an offer with the same
// number.
func TestAnswersAreFresh(t *testing.T) {
	dialer := signaler(2)
	f := signaler(1).signed(wire.Signal{Peer: 2, Type: step.Answer, Session: 7}, "", dialer.nonce[:])
	if f.Peer = 1; !dialer.accepts(f) {
		t.Error("the answer is refused")
	}
	if dialer.nonce[0]++; dialer.accepts(f) {
		t.Error("an old answer is taken")
	}
}

// TestServiceForgets checks that, whatever clients send, a service sends nothing to a disconnected one, and keeps no
// state about them after one lease.
func TestServiceForgets(t *testing.T) {
	proptest.Check(t, 28_000, func(t *rapid.T) {
		var s Service
		open := map[step.Conn]bool{}
		do := func(at time.Duration, in step.Input) {
			var out step.Effects
			s.Step(step.Now{Mono: at}, in, &out)
			for _, e := range out.List {
				if send, ok := e.(*step.Send); ok && !open[send.Conn] {
					t.Fatalf("it sends over %d", send.Conn)
				} else if c, ok := e.(*step.Close); ok {
					delete(open, c.Conn)
				}
			}
		}
		few := func() byte { return rapid.ByteRange(1, 5).Draw(t, "few") }
		do(0, &step.Boot{})
		for range 60 {
			switch c, deed := step.Conn(few()), few(); {
			case !open[c]:
				open[c] = true
				do(0, &step.ConnUp{Conn: c, Peer: step.Addr(few())})
			case deed <= 2:
				do(0, signalPacket(c, &wire.Register{Spaces: [][32]byte{{few()}, {few()}}}))
			case deed == 3:
				do(0, signalPacket(c, &wire.Signal{Peer: step.Addr(few()), Session: 1}))
			case deed == 4:
				do(0, &step.Packet{Conn: c, Bytes: rapid.SliceOf(rapid.Byte()).Draw(t, "bytes")})
			default:
				delete(open, c)
				do(0, &step.ConnDown{Conn: c})
			}
		}
		if do(lease+1, &step.Timer{}); len(open)+len(s.clients)+len(s.peers)+len(s.holders) > 0 {
			t.Fatalf("left: %v %v %v %v", open, s.clients, s.peers, s.holders)
		}
	})
}

// TestFloodOfOffers checks that one peer can neither overflow another's service connection, nor fill its browser, nor
// keep a third peer from being answered.
func TestFloodOfOffers(t *testing.T) {
	var service Service
	var passed, out step.Effects
	service.Step(step.Now{}, &step.Boot{}, &out)
	for c := range step.Conn(2) {
		service.Step(step.Now{}, &step.ConnUp{Conn: c + 1, Peer: step.Addr(c + 1)}, &out)
	}
	for session := range step.Conn(500) {
		service.Step(step.Now{}, signalPacket(2, signaler(2).signed(wire.Signal{Peer: 1, Session: session}, "", nil)), &passed)
	}
	victim := signaler(1, 9)
	out.NextConn = 1
	victim.Start(New(Config{}), &out)
	bytes, described := 0, map[step.Addr]int{}
	for _, e := range passed.List {
		bytes += len(e.(*step.Send).Bytes)
		victim.Step(0, &step.Packet{Conn: 1, Bytes: e.(*step.Send).Bytes}, &out)
	}
	for madeUp := range step.Addr(300) {
		victim.Carry(&Link{Conn: 5, Peer: 2, Version: wire.V3}, carried(10+madeUp, 1, 0), &out)
	}
	victim.Step(0, signalPacket(1, carried(3, 1, 0)), &out)
	victim.Step(renewInterval, signalPacket(1, carried(2, 1, 2000)), &out)
	for _, e := range out.List {
		if d, ok := e.(*step.Describe); ok {
			described[d.Peer]++
		}
	}
	if bytes > step.SendLimit || len(described) != 2+maxAnswersPerPeer || described[2] != maxAnswersPerPeer+1 || described[3] != 1 {
		t.Errorf("%d bytes passed; offers described by peer: %v", bytes, described)
	}
}
