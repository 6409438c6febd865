package checktest

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Packet shows a packet of another host.
func (s *Fixture) Packet(to, from sim.HostID, c step.Conn, bytes []byte) {
	s.n++
	s.last = sim.Event{Key: sim.Key{At: s.Now, Src: from, N: s.n}, Index: -1, Host: to, Life: 1, Kind: sim.OnPacket}
	s.last.Input = &step.Packet{Conn: c, Channel: step.Reliable, Bytes: bytes}
	for _, j := range s.Checkers {
		j.Observe(&s.last)
	}
}

// Send shows one more effect of the step under way.
func (s *Fixture) Send(h sim.HostID, c step.Conn, bytes []byte) {
	s.Event(h, sim.OnSend, nil, &step.Send{Conn: c, Channel: step.Reliable, Bytes: bytes})
}

// FrameWriter writes frames as one protocol version does.
type FrameWriter struct{ Version byte }

func (l FrameWriter) Begin(kind byte, space decode.Key) []byte {
	if l.Version == 2 {
		kind += decode.V2KindOffset
	}
	return append([]byte{l.Version, kind}, space[:]...)
}

func (l FrameWriter) number(b []byte, width int, n uint64) []byte {
	if l.Version == 2 {
		return binary.AppendUvarint(b, n)
	}
	return append(b, binary.BigEndian.AppendUint64(nil, n)[8-width:]...)
}

func (l FrameWriter) Push(space decode.Key, receipt uint64, ops ...*optest.Op) []byte {
	b := l.Begin(decode.PushFrame, space)
	if l.Version == 2 {
		b = append(b, 3) // hops
	}
	b = l.number(l.number(b, 1, receipt), 2, uint64(len(ops)))
	for _, w := range ops {
		b = append(l.number(b, 4, uint64(len(w.Bytes))), w.Bytes...)
	}
	return b
}

func (l FrameWriter) Want(space decode.Key, ops ...*optest.Op) []byte {
	b := l.number(l.Begin(decode.WantFrame, space), 2, uint64(len(ops)))
	for _, w := range ops {
		b = append(b, w.ID[:]...)
	}
	return b
}

func (l FrameWriter) Heads(space decode.Key, w *optest.Op) []byte {
	b := append(l.number(l.Begin(decode.HeadsFrame, space), 4, 2), make([]byte, 16)...)
	return append(l.number(b, 1, 1), w.ID[:]...)
}

// Summary tells how far one author's chain is held.
func (l FrameWriter) Summary(space decode.Key, p *optest.Signer, seq uint64) []byte {
	device := optest.PublicKey(p.Device)
	b := append(l.number(l.number(l.Begin(decode.SummaryFrame, space), 1, 0), 2, 1), device[:]...)
	return l.number(l.number(b, 8, p.Incarnation), 8, seq)
}
