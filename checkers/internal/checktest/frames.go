package checktest

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Packet plays the arrival of a packet from another host.
func (s *Fixture) Packet(to, from sim.HostID, c step.Conn, bytes []byte) {
	s.n++
	s.last = sim.Event{Key: sim.Key{At: s.Now, Src: from, N: s.n}, Index: -1, Host: to, Life: 1, Kind: sim.OnPacket}
	s.last.Input = &step.Packet{Conn: c, Channel: step.Reliable, Bytes: bytes}
	for _, checker := range s.Checkers {
		checker.Observe(&s.last)
	}
}

// Send plays a send as another effect of the current step.
func (s *Fixture) Send(h sim.HostID, c step.Conn, bytes []byte) {
	s.Event(h, sim.OnSend, nil, &step.Send{Conn: c, Channel: step.Reliable, Bytes: bytes})
}

// FrameWriter encodes frames in one protocol version.
type FrameWriter struct{ Version byte }

// Begin encodes the start of a frame, up to its space.
func (fw FrameWriter) Begin(kind byte, space decode.Key) []byte {
	if fw.Version == 2 {
		kind += decode.V2KindOffset
	}
	return append([]byte{fw.Version, kind}, space[:]...)
}

func (fw FrameWriter) number(b []byte, width int, n uint64) []byte {
	if fw.Version == 2 {
		return binary.AppendUvarint(b, n)
	}
	return append(b, binary.BigEndian.AppendUint64(nil, n)[8-width:]...)
}

// Push encodes a push of operations. A receipt of 1 requests receipts.
func (fw FrameWriter) Push(space decode.Key, receipt uint64, ops ...*optest.Op) []byte {
	b := fw.Begin(decode.PushFrame, space)
	if fw.Version == 2 {
		b = append(b, 3) // hops
	}
	b = fw.number(fw.number(b, 1, receipt), 2, uint64(len(ops)))
	for _, w := range ops {
		b = append(fw.number(b, 4, uint64(len(w.Bytes))), w.Bytes...)
	}
	return b
}

// Want encodes a want request for operations.
func (fw FrameWriter) Want(space decode.Key, ops ...*optest.Op) []byte {
	b := fw.number(fw.Begin(decode.WantFrame, space), 2, uint64(len(ops)))
	for _, w := range ops {
		b = append(b, w.ID[:]...)
	}
	return b
}

// Heads encodes an advertisement of one head.
func (fw FrameWriter) Heads(space decode.Key, w *optest.Op) []byte {
	b := append(fw.number(fw.Begin(decode.HeadsFrame, space), 4, 2), make([]byte, 16)...)
	return append(fw.number(b, 1, 1), w.ID[:]...)
}

// Summary encodes a summary in which the sender has one signer's chain up to seq.
func (fw FrameWriter) Summary(space decode.Key, p *optest.Signer, seq uint64) []byte {
	device := optest.PublicKey(p.Device)
	b := append(fw.number(fw.number(fw.Begin(decode.SummaryFrame, space), 1, 0), 2, 1), device[:]...)
	return fw.number(fw.number(b, 8, p.Incarnation), 8, seq)
}
