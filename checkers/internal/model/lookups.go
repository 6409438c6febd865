package model

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Misdirected reports whether a refusal may concern the frame rather than the operation: a Byzantine host may have sent
// it under the id of another space.
func (b *History) Misdirected(n *step.Note) bool {
	return n.Text == step.RefuseSpace && n.Peer != 0 && !b.Truth.Host(sim.HostOf(n.Peer)).Honest
}

// LearnCached is Learn with a fast path for bytes that are already known.
func (b *History) LearnCached(raw []byte) *Operation {
	var parts [][]byte
	if b.CBOR.Unmarshal(raw, &parts) == nil && len(parts) == 3 {
		if o := b.Ops[sha256.Sum256(parts[0])]; o != nil && o.Is(raw) {
			return o
		}
	}
	return b.Learn(raw)
}

// Verified reports whether an operation is known, well-formed and signed by its device.
func (o *Operation) Verified() bool {
	return o != nil && o.RefuseReason != step.RefuseMalformed && o.RefuseReason != step.RefuseSignature
}

// IsAccusation reports whether an event is an honest host's note that it blames a device.
func (b *History) IsAccusation(e *sim.Event) (device decode.Key, ok bool) {
	n, ok := e.Effect.(*step.Note)
	if !ok || n.Kind != step.NoteBlamed || len(n.Data) != len(device) {
		return device, false
	}
	return decode.Key(n.Data), b.Truth.Host(e.Host).Honest
}
