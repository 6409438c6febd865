package view

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"iter"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// holder is the history of one operation at one host.
type holder struct {
	Host     int      `json:"host"`
	Received *message `json:"received,omitempty"` // the first packet that carried it
	Changes  []change `json:"changes"`            // before the first, the host lacks it
}

// change is a step from which on an operation is in another state at a host.
type change struct {
	State  string  `json:"state"`
	Reason string  `json:"reason,omitempty"` // of a refusal
	At     int64   `json:"at"`
	Step   stepRef `json:"step"`
}

// The states of an operation at a host.
const (
	stateSigned    = "signed"
	stateApplied   = "applied"
	stateBuffered  = "buffered"
	stateRefused   = "refused"
	stateEvicted   = "evicted"   // from the buffer
	stateUnsaved   = "unsaved"   // evicted from a full disk. The host still has it in memory, and may write it again
	stateDown      = "down"      // the host had it when it went down
	stateRestarted = "restarted" // the host has not applied it since
)

// nextState returns the state of an operation at a host after an entry. A note must be about that operation.
func nextState(state string, k kind) string {
	has := state == stateApplied || state == stateSigned || state == stateUnsaved
	switch {
	case k == kindAuthored:
		return stateSigned
	case k == kindApplied:
		return stateApplied
	case k == kindEvicted:
		return stateUnsaved
	case has && (k == kindCrash || k == kindPanic):
		return stateDown
	case has:
		return state
	case k == kindBuffered:
		return stateBuffered
	case k == kindRefused:
		return stateRefused
	case k == kindForgotten:
		return stateEvicted
	case k == kindBoot && (state == stateDown || state == stateBuffered):
		return stateRestarted
	}
	return state
}

func (h *holder) state() string {
	if h == nil || len(h.Changes) == 0 {
		return ""
	}
	return h.Changes[len(h.Changes)-1].State
}

// reachedAt returns when the operation first came to the host, or the greatest time if it never did.
func (h *holder) reachedAt() int64 {
	switch {
	case h.Received != nil:
		return h.Received.To.At
	case len(h.Changes) > 0:
		return h.Changes[0].At
	}
	return math.MaxInt64
}

// inOrder sorts hosts by the time at which the operation reached them.
func inOrder(holders map[sim.HostID]*holder) []*holder {
	return slices.SortedFunc(maps.Values(holders), func(a, b *holder) int {
		return cmp.Or(cmp.Compare(a.reachedAt(), b.reachedAt()), cmp.Compare(a.Host, b.Host))
	})
}

// holdersOf returns the hosts that reported something about an operation.
func (r *navigator) holdersOf(ref uint32) map[sim.HostID]*holder {
	x, holders := r.index, map[sim.HostID]*holder{}
	for i := range x.entries() {
		e := x.entry(i)
		isAboutIt := e.kind >= kindNote && e.ref == ref
		if !isAboutIt && e.kind != kindBoot && e.kind != kindCrash && e.kind != kindPanic {
			continue
		}
		host := sim.HostID(e.host)
		before := holders[host].state()
		state := nextState(before, e.kind)
		if state == before && e.kind != kindEvicted {
			continue
		}
		c := change{State: state, Step: refOf(r.frame(host, e.n))}
		c.At = c.Step.At
		switch state {
		case stateDown:
			c.At = e.at
		case stateRefused:
			c.Reason = x.texts[e.text]
		}
		if holders[host] == nil {
			holders[host] = &holder{Host: int(host)}
		}
		holders[host].Changes = append(holders[host].Changes, c)
	}
	return holders
}

// maxPathSteps limits the steps that are searched for one operation. All hosts get equal shares of them.
const maxPathSteps = 2_000_000

// tracePath finds the packet by which an operation first reached each host, and returns the hosts in that order.
func (r *navigator) tracePath(holders map[sim.HostID]*holder, encoded []byte, signed *stepRef) []*holder {
	if len(encoded) <= ed25519.SignatureSize {
		return inOrder(holders)
	}
	s := &packetSearch{
		navigator: r, signature: encoded[len(encoded)-ed25519.SignatureSize:], checked: map[int64]bool{},
		steps: uint32(maxPathSteps / max(len(holders), 1)),
	}
	origin := signed
	for _, h := range holders {
		if len(h.Changes) > 0 && h.Changes[0].State != stateSigned {
			h.Received = s.before(h.Changes[0].Step, signed)
		}
	}
	if origin == nil {
		origin = firstSender(inOrder(holders))
	}
	for _, h := range holders {
		if len(h.Changes) == 0 && origin != nil && h.Host != origin.Host {
			h.Received = s.first(r.fromTime(sim.HostID(h.Host), time.Duration(origin.At)), math.MaxUint32)
		}
	}
	return inOrder(holders)
}

// packetSearch looks for an operation in packets. Like explain, it looks for the signature, which packs store verbatim.
type packetSearch struct {
	*navigator
	signature []byte
	steps     uint32         // the most to search at one host
	checked   map[int64]bool // whether a packet that is no fragment has the operation, by its offset in the tape
}

// before returns the first message with the operation that a host received up to a step, or nil.
func (s *packetSearch) before(last stepRef, signed *stepRef) *message {
	host, from := sim.HostID(last.Host), last.N-min(last.N, s.steps-1)
	if signed != nil {
		for f := range s.fromTime(host, time.Duration(signed.At)) {
			from = max(from, f.n)
			break
		}
	}
	return s.first(s.fromStep(host, from), last.N)
}

// first returns the first message with the operation among some steps, up to the one with the number last, or nil.
// A frame in fragments arrives with the last of them.
func (s *packetSearch) first(frames iter.Seq[*frame], last uint32) *message {
	searched, partial := uint32(0), map[step.Conn]*wire.Reassembler{}
	for f := range frames {
		if f.n > last || searched == s.steps {
			break
		}
		searched++
		if s.completes(f, partial) {
			m := s.received(f)
			return &m
		}
	}
	return nil
}

// completes reports whether a step received a frame with the operation, or the last fragment of one. partial holds the host's
// unfinished frames.
func (s *packetSearch) completes(f *frame, partial map[step.Conn]*wire.Reassembler) bool {
	p, isPacket := f.In.(*step.Packet)
	if !isPacket || f.size <= len(s.signature) && partial[p.Conn] == nil {
		return false
	}
	if found, known := s.checked[f.off]; known {
		return found
	}
	b := s.bytes(f)
	if !wire.IsFragment(b) {
		s.checked[f.off] = bytes.Contains(b, s.signature)
		return s.checked[f.off]
	}
	if partial[p.Conn] == nil {
		partial[p.Conn] = &wire.Reassembler{}
	}
	whole, _, _ := partial[p.Conn].Add(b) // it starts again after an invalid fragment
	if partial[p.Conn].Len() == 0 {
		delete(partial, p.Conn)
	}
	return bytes.Contains(whole, s.signature)
}
