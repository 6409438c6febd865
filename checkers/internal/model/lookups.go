package model

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Misdirected tells whether a refusal may be of the frame, and not of the operation: a liar brought it in the name of another space.
func (b *History) Misdirected(n *step.Note) bool {
	return n.Text == step.RefuseSpace && n.Peer != 0 && !b.Truth.Host(sim.HostOf(n.Peer)).Honest
}

// LearnCached is learn, quick for bytes that are known.
func (b *History) LearnCached(raw []byte) *Operation {
	var parts [][]byte
	if b.CBOR.Unmarshal(raw, &parts) == nil && len(parts) == 3 {
		if o := b.Ops[sha256.Sum256(parts[0])]; o != nil && bytes.Equal(o.Bytes, raw) {
			return o
		}
	}
	return b.Learn(raw)
}

// Verified tells whether an operation is known, and its device signed it.
func (o *Operation) Verified() bool {
	return o != nil && o.RefuseReason != step.RefuseMalformed && o.RefuseReason != step.RefuseSignature
}

// IsAccusation tells whether an event is an honest host's note that it blames a device.
func (b *History) IsAccusation(e *sim.Event) (device decode.Key, ok bool) {
	n, ok := e.Effect.(*step.Note)
	if !ok || n.Kind != step.NoteBlamed || len(n.Data) != len(device) {
		return device, false
	}
	return decode.Key(n.Data), b.Truth.Host(e.Host).Honest
}

// LastSignIn is when somebody last signed in at a host.
func (b *History) LastSignIn(h sim.HostID) time.Duration {
	for _, r := range slices.Backward(b.Requests) {
		if r.Host == h && r.Kind == "sign_in" {
			return r.At
		}
	}
	return truth.Forever
}
