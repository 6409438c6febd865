package carets

import (
	"crypto/ed25519"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// SigningContext precedes each message that is signed, so that no signature of a caret can serve as another.
const SigningContext = "lgos-caret-1"

// Topic is that of the direct frames with carets. The node drops one that would have to wait.
const Topic = "caret"

// Limits of the flood.
const (
	maxHops      = 3               // links that a frame crosses
	maxSkew      = 2 * time.Minute // between a frame's stamp and the receiver's clock
	maxUsers     = 256             // whose frames a node remembers, in one space
	maxPerSecond = 8               // frames of one user that a node takes; twice as many as an honest node sends
	maxPayload   = 1 << 10
)

// frame is a user's caret, or with an empty payload its end. It replaces the user's frames with lower stamps.
type frame struct {
	hops      uint8 // that it may still take, this one included; not signed
	signature []byte
	user      op.Key
	stamp     int64 // Unix milliseconds
	payload   []byte
}

const headerBytes = 1 + ed25519.SignatureSize + len(op.Key{}) + 8

func (f *frame) signedPart() []byte {
	return slices.Concat(f.user[:], binary.BigEndian.AppendUint64(nil, uint64(f.stamp)), f.payload)
}

func (f *frame) encode() []byte { return slices.Concat([]byte{f.hops}, f.signature, f.signedPart()) }

// decode returns nil for a malformed body. The frame shares the body's bytes.
func decode(body []byte) *frame {
	if len(body) < headerBytes || len(body) > headerBytes+maxPayload || body[0] == 0 || body[0] > maxHops {
		return nil
	}
	signed := body[1+ed25519.SignatureSize:]
	return &frame{
		hops: body[0], signature: body[1 : 1+ed25519.SignatureSize], user: op.Key(signed),
		stamp: int64(binary.BigEndian.Uint64(signed[len(op.Key{}):])), payload: body[headerBytes:],
	}
}

// record is the newest frame of a user. It is kept for as long as a replay of that would have an acceptable stamp.
type record struct {
	frame
	arrivedAt time.Duration

	secondAt time.Duration // when the second began in which `taken` frames were taken
	taken    int
}

// recordOf returns a user's record, or nil.
func (x *space) recordOf(user op.Key) *record {
	x.records = slices.DeleteFunc(x.records, func(r *record) bool { return x.host.Now()-r.arrivedAt > 2*maxSkew })
	i := slices.IndexFunc(x.records, func(r *record) bool { return r.user == user })
	if i < 0 {
		return nil
	}
	return x.records[i]
}

// send signs a frame of the node's user, and floods it.
func (x *space) send(f *frame) {
	last := x.recordOf(f.user)
	f.stamp = x.host.Wall().Milliseconds()
	if last != nil {
		f.stamp = max(f.stamp, last.stamp+1)
	}
	x.host.Effects().Cost += op.CostSign
	f.signature = x.host.SignCaret(slices.Concat(x.log.ID[:], f.signedPart()))
	x.remember(last, f)
	x.flood(f)
}

func (x *space) onFrame(body []byte) {
	f := decode(body)
	if f == nil {
		return
	}
	last := x.recordOf(f.user)
	if !x.admits(last, f) {
		return
	}
	x.host.Effects().Cost += op.CostVerify
	if !ed25519.Verify(f.user[:], slices.Concat([]byte(SigningContext), x.log.ID[:], f.signedPart()), f.signature) {
		return
	}
	x.remember(last, f)
	if x.watched {
		x.host.RefreshWithin(0)
	}
	f.hops--
	if f.hops > 0 {
		x.flood(f)
	}
}

// admits reports whether a frame is recent, follows its user's record, and is within the limits.
func (x *space) admits(last *record, f *frame) bool {
	wall := x.host.Wall()
	switch {
	case f.stamp < (wall - maxSkew).Milliseconds(), f.stamp > (wall + maxSkew).Milliseconds(), !x.hasRole(f.user):
		return false
	case last == nil:
		return len(x.records) < maxUsers
	}
	return f.stamp > last.stamp && (last.taken < maxPerSecond || x.host.Now()-last.secondAt >= time.Second)
}

// remember puts a frame into its user's record, which may be nil.
func (x *space) remember(r *record, f *frame) {
	now := x.host.Now()
	if r == nil {
		r = &record{secondAt: now}
		x.records = append(x.records, r)
	}
	if now-r.secondAt >= time.Second {
		r.secondAt = now
		r.taken = 0
	}
	r.taken++
	r.frame = *f
	r.arrivedAt = now
}

func (x *space) flood(f *frame) {
	body := f.encode()
	for _, peer := range x.host.CaretNeighbours(x.log) {
		x.host.SendDirect(peer, x.log, Topic, step.Reliable, body) // the next renewal makes up for a loss
	}
}
