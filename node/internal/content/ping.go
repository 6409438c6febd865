package content

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// No frame acknowledges a chunk, and only a neighbour answers a probe. A sender that must know when its chunk has arrived therefore
// asks the receiver's store for a block that does not exist. Every release with a store answers at once: that it lacks it, or that
// this answer is still queued. The id of that block's operation is only a serial number, so a lost answer confuses no other.

// Ping returns the body of such a request, and the key of its answer.
func (s *Store) Ping() (body []byte, key flow.Key) {
	s.pings++
	id := pingID(s.pings)
	return frame(wantBlock, id, uint16(pingBlock)), requestKey(id, pingBlock)
}

// PingAnswer returns the key of a frame that answers a Ping.
func PingAnswer(body []byte) (key flow.Key, ok bool) {
	if len(body) != frameHeader {
		return key, false
	}
	kind, id := frameKind(body[0]), op.ID(body[1:])
	isAnswer := kind == lacking || kind == stillQueued
	return requestKey(id, pingBlock), isAnswer && id == pingID(binary.LittleEndian.Uint64(id[:]))
}

func pingID(serial uint64) (id op.ID) {
	binary.LittleEndian.PutUint64(id[:], serial)
	return id
}
