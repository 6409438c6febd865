package content

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// No frame acknowledges a chunk, and only a neighbour answers a probe. A sender that must know when its chunk has arrived therefore
// asks the receiver's store for a block that does not exist. Every release with a store answers at once: that it lacks it, or that
// this answer is still queued. The id of that block's operation is only a serial number, so a lost answer confuses no other.
// A download pings its sources in the same way, so that the answer cannot be taken for the lack of its file.

// Ping returns the body of such a request, and the key of its answer.
func (s *Store) Ping() (body []byte, key flow.Key) {
	s.pings++
	id := pingID(s.pings)
	return frame(wantBlock, id, uint16(pingBlock)), requestKey(id, pingBlock)
}

// ping sends a Ping to the store of a download's source, and reports whether it could.
func (s *Store) ping(d *download, x *source) (request flow.Request, sent bool) {
	body, key := s.Ping()
	if !s.Host.SendDirect(x.Addr, d.item.log, Topic, step.Reliable, body) {
		return request, false
	}
	return s.pathOf(x).Send(key, 0, s.Host.Now()), true
}

// Pong is the answer to a Ping.
type Pong struct {
	Key     flow.Key
	IsEarly bool // it has overtaken blocks that wait at its sender, and another will follow those
}

// DecodePong returns the Pong in a frame, if it is one.
func DecodePong(body []byte) (pong Pong, ok bool) {
	if len(body) != frameHeader {
		return pong, false
	}
	kind, id := frameKind(body[0]), op.ID(body[1:])
	isAnswer := kind == lacking || kind == stillQueued
	return Pong{requestKey(id, pingBlock), kind == stillQueued}, isAnswer && id == pingID(binary.LittleEndian.Uint64(id[:]))
}

func pingID(serial uint64) (id op.ID) {
	binary.LittleEndian.PutUint64(id[:], serial)
	return id
}
