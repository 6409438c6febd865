package overlay

import (
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func signalPacket(c step.Conn, f wire.Frame) *step.Packet {
	return &step.Packet{Conn: c, Bytes: wire.Append(nil, wire.V3, f)}
}

// TestServiceForgets: whatever clients say, it speaks to none that is gone, and a lease later nothing of them is left.
func TestServiceForgets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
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
				do(0, signalPacket(c, description(step.Offer, step.Addr(few()), 1)))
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

// TestFloodOfOffers: one peer can neither overflow another's line nor fill its browser, nor keep a third from being answered.
func TestFloodOfOffers(t *testing.T) {
	var service Service
	var passed, out step.Effects
	service.Step(step.Now{}, &step.Boot{}, &out)
	for c := range step.Conn(2) {
		service.Step(step.Now{}, &step.ConnUp{Conn: c + 1, Peer: step.Addr(c + 1)}, &out)
	}
	for session := range step.Conn(2000) {
		service.Step(step.Now{}, signalPacket(2, description(step.Offer, 1, session)), &passed)
	}
	victim := NewSignaler(Signaling{Services: []step.Addr{9}}, rand.New(rand.NewPCG(1, 1)), nil)
	out.NextConn = 1
	victim.Start(New(Config{}), &out)
	bytes, described := 0, map[step.Addr]int{}
	for _, e := range passed.List {
		bytes += len(e.(*step.Send).Bytes)
		victim.Step(0, &step.Packet{Conn: 1, Bytes: e.(*step.Send).Bytes}, &out)
	}
	for madeUp := range step.Addr(1000) {
		victim.Carry(&Link{Conn: 5, Peer: 2, Version: wire.V3}, &wire.Signal{Carried: true, Peer: 10 + madeUp}, &out)
	}
	victim.Step(0, signalPacket(1, &wire.Signal{Carried: true, Peer: 3}), &out)
	victim.Step(renewal, signalPacket(1, &wire.Signal{Carried: true, Peer: 2, Session: 2000}), &out)
	for _, e := range out.List {
		if d, ok := e.(*step.Describe); ok {
			described[d.Peer]++
		}
	}
	if bytes > step.SendLimit || len(described) != 2 || described[2] != answersEach+1 || described[3] != 1 {
		t.Errorf("%d bytes passed; offers described by peer: %v", bytes, described)
	}
}
