package explain

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// subject is what a violation is about.
type subject struct {
	checker, why     string
	at               time.Duration
	event            *sim.Key
	hosts            []sim.HostID // the first is where it went wrong
	opIDs            []string     // ids of its operations in hex; a comparison of builds knows only the first digits
	space            string       // its id in hex, if the violation names one
	symptom          results.Symptom
	deadline, within time.Duration // see results.Violation
	faultFree        bool
	liveness         bool // the property promises that something happens
	ops              []subjectOp
	requestHost      sim.HostID // the host to which the request was made
	request          uint64
	watch            sim.HostID        // the host whose connections and anti-entropy packets are marked
	steps            []string          // the names of the scripted steps that it is about
	slowWrite        *slowWrite        // the request that did not become durable in time, or an example of those
	slowest          *results.SlowWork // the work behind a failed bound on a delay, or nil
	lostWrite        bool              // an acknowledged write is missing at the end; the violation has the time of the acknowledgement
	privateTask      bool              // ops[0] is no operation but a private task, of which only notes exist
	delay            *delay            // of the work that came late or never; may be nil
	unserved         *clientRequest    // that has failed or is still open after a long wait; may be nil
	facts            []sim.Fact        // see factsOf
	parting          *parting          // how the first host came to be apart from the others; may be nil
}

// subjectOp is an operation that the story follows.
type subjectOp struct {
	id    op.ID
	bytes []byte // nil if no host revealed them
	kind  string
	role  string // "task" or "result" for an operation of a compute acceptance; otherwise empty
	space op.SpaceID
}

func (s *subject) known() bool { return len(s.ops) > 0 || s.request != 0 || s.event != nil }

// index returns the position of an operation in ops, or -1.
func (s *subject) index(id op.ID) int {
	return slices.IndexFunc(s.ops, func(o subjectOp) bool { return o.id == id })
}

// opsInPacket returns the indexes of the operations that a packet carries or refers to.
func (s *subject) opsInPacket(b []byte) (list []int) {
	for i := range s.ops {
		if s.ops[i].containedIn(b) || bytes.Contains(b, s.ops[i].id[:]) {
			list = append(list, i)
		}
	}
	return list
}

// opsInRecord returns the indexes of the operations that a disk record contains.
func (s *subject) opsInRecord(b []byte) (list []int) {
	for i := range s.ops {
		if s.ops[i].containedIn(b) {
			list = append(list, i)
		}
	}
	return list
}

// containedIn reports whether b contains the operation, possibly in a pack. It searches for the signature, which a pack
// stores verbatim, so that it does not depend on a codec that may have the bug.
func (o *subjectOp) containedIn(b []byte) bool {
	n := len(o.bytes) - ed25519.SignatureSize
	return n > 0 && bytes.Contains(b, o.bytes[n:])
}

// carriedBy reports whether a packet that contains or names the operation has the operation itself. A push of a later
// operation names it too, as a parent. If its bytes are unknown, only the kind of the frame can decide.
func (o *subjectOp) carriedBy(b []byte) bool {
	if o.bytes == nil {
		return wire.Class(b) == wire.ClassPush || wire.Class(b) == wire.ClassGossip
	}
	return o.containedIn(b)
}

// isAntiEntropy reports whether a packet to or from the watched host compares heads or transfers operations of the
// first operation's space. It is false unless that operation is missing or late.
func (s *subject) isAntiEntropy(from, to sim.HostID, b []byte) bool {
	if !s.isMissing() && !s.isLate() || from != s.watch && to != s.watch || len(s.ops) == 0 || len(b) < 34 {
		return false
	}
	class := wire.Class(b)
	about := class >= wire.ClassPush && class <= wire.ClassSummary || class == wire.ClassFrontier || class == wire.ClassPull
	return about && [32]byte(b[2:34]) == s.ops[0].space
}

// isMissing reports whether an operation never arrived or was not kept.
func (s *subject) isMissing() bool { return s.symptom == results.Missing }

// isLate reports whether an operation arrived after its deadline.
func (s *subject) isLate() bool { return s.symptom == results.Late }

// subjectOf returns the subject of a verdict's first violation. A checker without properties gives only a time and an
// event.
func subjectOf(v *results.Verdict) *subject {
	x := v.FirstViolation()
	s := &subject{
		checker: v.Checker, why: v.Why, at: time.Duration(v.At), opIDs: x.Ops, space: x.Space,
		symptom: x.Symptom, deadline: time.Duration(x.Deadline), within: time.Duration(x.Within), faultFree: x.FaultFree,
		steps: x.Steps,
	}
	s.lostWrite = s.isMissing() && x.Request != 0 && x.Deadline == 0
	if x.Slowest.Measure != "" {
		s.slowest = &x.Slowest
	}
	property, _ := v.Property(x.Property)
	s.liveness = property.Class == results.Liveness && !isScripted(v.Checker)
	key := v.Event
	if i := strings.LastIndexByte(key, '.'); i > strings.LastIndexByte(key, '/') {
		key = key[:i] // drop the index of the effect
	}
	if k, err := sim.ParseKey(key); err == nil {
		s.event = &k
	}
	for _, h := range x.Hosts {
		if h > 0 {
			s.hosts = append(s.hosts, sim.HostID(h))
		}
	}
	if x.Request != 0 && len(s.hosts) > 0 {
		s.requestHost, s.request = s.hosts[0], x.Request
	}
	return s
}

// maxOps limits how many operations a story follows.
const maxOps = 5

// resolve looks up the violation's operations in the trace, and the request that caused them.
func (s *subject) resolve(t *trace, view sim.View) {
	if s.slowWrite != nil {
		s.follow(s.slowWrite.op, "", t, view)
		return
	}
	for _, p := range s.opIDs {
		raw, _ := hex.DecodeString(p)
		for _, a := range t.applied {
			if bytes.HasPrefix(a.id[:], raw) {
				s.follow(a.id, "", t, view)
				break
			}
		}
		for _, id := range t.order {
			if bytes.HasPrefix(id[:], raw) {
				s.follow(id, "", t, view)
			}
		}
	}
	if s.request != 0 {
		for _, id := range t.order {
			if w := t.authored[id]; w.host == s.requestHost && w.request == s.request {
				s.follow(id, "", t, view)
			}
		}
	}
	s.followTask(t, view)
	for i := 0; i < len(s.ops); i++ { // also follow the task and the results of a compute acceptance
		o := s.ops[i]
		opened, err := op.NewStore(1 << 20).Open(o.bytes)
		if err != nil {
			continue
		}
		s.ops[i].kind = opened.Kind
		if a, ok := op.AcceptanceOf(opened.Args); ok && opened.Kind == op.ComputeAccept {
			s.follow(a.Task, "task", t, view)
			for _, r := range a.Results {
				s.follow(r, "result", t, view)
			}
		}
	}
	if len(s.ops) > 0 && s.request == 0 && !s.privateTask {
		if w, ok := t.authored[s.ops[0].id]; ok && w.request != 0 {
			s.requestHost, s.request = w.host, w.request
		}
	}
}

// follow adds an operation to the story.
func (s *subject) follow(id op.ID, role string, t *trace, view sim.View) {
	if len(s.ops) == maxOps || s.index(id) >= 0 {
		return
	}
	o := subjectOp{id: id, bytes: t.bytesOf(id, view), role: role}
	if opened, err := op.NewStore(1 << 20).Open(o.bytes); err == nil {
		o.kind, o.space = opened.Kind, opened.Space
	}
	s.ops = append(s.ops, o)
}

// requestName returns the "do" field of a request.
func requestName(body []byte) string {
	var m struct {
		Do string `cbor:"do"`
	}
	_ = cbor.Unmarshal(body, &m) // a body that is not a map has no name
	return m.Do
}

// shortID abbreviates an id as the checkers do.
func shortID(id op.ID) string { return id.String()[:12] }

func kindBit(k sim.Kinds) uint8 { return uint8(bits.TrailingZeros64(uint64(k))) }
