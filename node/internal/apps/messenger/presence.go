package messenger

import (
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// From kit.PromiseSchema on, a join is a lease that its node renews. One that crashes cannot say so, and no other node can
// tell a crash from a partition, so readers stop listing a participant whose lease has run out by their clocks.
const (
	lease         = 3 * time.Minute
	renewalPeriod = time.Minute

	presentUntil = "present_until" // the register of a stream that renewals write, in Unix milliseconds
)

// joinArgs are the arguments of a join_call. The rules of released nodes would forbid a further register in it.
type joinArgs struct {
	PresentUntil int64 `cbor:"0,keyasint"`
}

// expired reports whether a stream's lease has run out. A stream of an older release has none.
func expired(s *kit.Space, stream op.Element) bool {
	var first joinArgs
	if s.Schema() < kit.PromiseSchema || cbor.Unmarshal(s.Creation(stream).Args, &first) != nil || first.PresentUntil <= 0 {
		return false
	}
	until := kit.Decode[int64](s, stream, presentUntil)
	if until <= 0 {
		until = first.PresentUntil
	}
	return s.Passed(until)
}

// callID names a call among those of all spaces.
type callID struct {
	log  *journal.Log
	call op.Element
}

func (m *media) leaseEnd() int64 { return (m.host.SharedWall() + lease).Milliseconds() }

// beginLease gives the draft of a join its lease, and has that renewed.
func (m *media) beginLease(s *kit.Space, call op.Element, d *kit.Draft) {
	_, log := s.Log()
	if s.Schema() >= kit.PromiseSchema {
		d.Args = codec.Encode(joinArgs{m.leaseEnd()})
		m.keepRenewing(callID{log, call})
	}
}

// keepRenewing starts the renewals for a call, or keeps them going for another period.
func (m *media) keepRenewing(id callID) {
	_, running := m.renewing[id]
	m.renewing[id] = true
	if !running {
		m.host.AfterWall("renew-presence", renewalPeriod, func() { m.renew(id) })
	}
}

// renew extends the lease of the user's stream in a call. The renewals end after a whole period without a stream or a
// join: a join may still be on its way to the disk.
func (m *media) renew(id callID) {
	self, _, takesPart := m.participants(id.log, id.call)
	if !takesPart && !m.renewing[id] && !m.mayReturn(id) {
		delete(m.renewing, id)
		return
	}
	m.renewing[id] = false
	m.host.AfterWall("renew-presence", renewalPeriod, func() { m.renew(id) })
	if takesPart {
		d := kit.Read(m.host, id.log).NewDraft(kit.StayInCall)
		d.Set(self.element, presentUntil, m.leaseEnd())
		_ = m.host.AuthorUnasked(id.log, d.Draft) // the lease outlasts a failure, and the next period tries again
	}
}

// mayReturn reports whether the user has joined a call and not left it. One who is out of the room gets the call's sound again
// with a new admission, and must then be listed too.
func (m *media) mayReturn(id callID) bool {
	s := kit.Read(m.host, id.log)
	room, _ := s.Target(id.call, inRoom, roomType)
	for _, e := range slices.Backward(callEvents(s, room, id.call)) {
		if s.Creator(e) == s.Me {
			return s.TypeOf(e) == streamType
		}
	}
	return false
}
