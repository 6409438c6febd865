package view

import (
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sendID identifies a send by its host and its serial number there, from 1.
type sendID struct {
	host   sim.HostID
	serial uint32
}

type hostConn struct {
	host sim.HostID
	conn step.Conn
}

// observeSend records a send on its host's tape, which numbers the sends as the links' observer does.
func (x *index) observeSend(ev *sim.Event, s *step.Send, at time.Duration) {
	to := sim.HostID(x.now.peer(uint32(ev.Host), uint32(s.Conn)))
	if to == 0 { // the reliable channel accepts packets before the connection is open
		to = x.dialed[hostConn{ev.Host, s.Conn}]
	}
	x.tape.send(ev.Host, to, at-ev.Key.At, x.notePacketKind(s.Bytes), len(s.Bytes))
}

// observePacket links the input that was just recorded to its send.
func (x *index) observePacket(ev *sim.Event) {
	if serial := x.links.Take(ev); serial > 0 {
		x.tape.arrive(ev.Host, sendID{ev.Key.Src, serial})
	}
}

// notePacketKind adds a packet's kind to those of the run, and returns the index of its text.
func (x *index) notePacketKind(b []byte) uint32 {
	kind := packetKind(b)
	if !slices.Contains(x.packetKinds, kind) {
		x.packetKinds = append(x.packetKinds, kind)
	}
	return x.text(kind)
}

// noteOperation notes that an entry's id is that of an operation, and keeps its bytes if the note has them.
func (x *index) noteOperation(e *entry, n *step.Note) {
	isAboutOperation := e.kind == kindAuthored || e.kind == kindApplied || e.kind == kindBuffered || e.kind == kindRefused
	if !isAboutOperation || e.ref == 0 {
		return
	}
	x.operations[shortID(n.Op[:])] = e.ref
	_, kept := x.encoded[e.ref]
	isOriginal := e.kind == kindAuthored // a refused copy may have been tampered with
	if len(n.Data) > 0 && (isOriginal || !kept && e.kind == kindRefused) {
		x.encoded[e.ref] = extent{x.tape.append(n.Data), len(n.Data)}
	}
}

// trackDowntime begins or ends a host's downtime.
func (x *index) trackDowntime(e *entry) {
	list := x.downtimes[e.host]
	isDown := len(list) > 0 && list[len(list)-1].To == math.MaxInt64
	switch {
	case e.kind == kindBoot && isDown:
		list[len(list)-1].To = e.at
	case (e.kind == kindCrash || e.kind == kindPanic) && !isDown:
		x.downtimes[e.host] = append(list, downtime{int(e.host), e.at, math.MaxInt64})
	}
}
