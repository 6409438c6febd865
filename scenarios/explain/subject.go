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

// subject is what a verdict is about.
type subject struct {
	checker, why     string
	at               time.Duration
	event            *sim.Key
	hosts            []sim.HostID // as it names them; the first is where it went wrong
	prefixes         []string     // ids of its operations in hex; a comparison of builds knows only the first digits
	space            string       // its id in hex, if the violation names one
	symptom          results.Symptom
	deadline, within time.Duration // see results.Violation
	faultFree        bool
	ops              []subjectOp
	asker            sim.HostID // with request
	request          uint64
	watch            sim.HostID // whose links and comparisons of heads are kept
	late             *late      // the request, where the verdict is of a share of them
}

// subjectOp is an operation that the story follows.
type subjectOp struct {
	id    op.ID
	bytes []byte // nil where nobody showed them
	kind  string
	role  string // what it is to the story: empty for what the verdict names
	space op.SpaceID
}

func (s *subject) known() bool { return len(s.ops) > 0 || s.request != 0 || s.event != nil }

// index finds an operation, -1 where it is none of the subject's.
func (s *subject) index(id op.ID) int {
	return slices.IndexFunc(s.ops, func(o subjectOp) bool { return o.id == id })
}

// carried tells which of the operations a packet carries or names.
func (s *subject) carried(b []byte) (list []int) {
	for i := range s.ops {
		if s.ops[i].in(b) || bytes.Contains(b, s.ops[i].id[:]) {
			list = append(list, i)
		}
	}
	return list
}

// held tells which of the operations a record on a disk holds.
func (s *subject) held(b []byte) (list []int) {
	for i := range s.ops {
		if s.ops[i].in(b) {
			list = append(list, i)
		}
	}
	return list
}

// in tells whether some bytes hold the operation, perhaps in a pack. It looks for the signature, which stands as it is there too, so
// as not to depend on a codec that may be what is wrong.
func (o *subjectOp) in(b []byte) bool {
	n := len(o.bytes) - ed25519.SignatureSize
	return n > 0 && bytes.Contains(b, o.bytes[n:])
}

// compares tells whether a packet between two hosts compares what both hold in the operation's space, or catches up with it,
// and one of them is watched for what never came.
func (s *subject) compares(from, to sim.HostID, b []byte) bool {
	if !s.lacking() && !s.tardy() || from != s.watch && to != s.watch || len(s.ops) == 0 || len(b) < 34 {
		return false
	}
	class := wire.Class(b)
	about := class >= wire.ClassPush && class <= wire.ClassSummary || class == wire.ClassFrontier || class == wire.ClassPull
	return about && [32]byte(b[2:34]) == s.ops[0].space
}

// lacking reports whether an operation never arrived or was not kept.
func (s *subject) lacking() bool { return s.symptom == results.Missing }

// tardy reports whether an operation arrived after its deadline.
func (s *subject) tardy() bool { return s.symptom == results.Late }

// whole tells whether a packet's bytes hold an operation, rather than its name.
func (m *mark) whole() bool { return m.class == "push" || m.class == "gossip" || m.class == "unknown" }

// read returns the subject of a verdict's first violation. A checker without properties gives only a time and an event.
func read(v *results.Verdict) *subject {
	x := v.FirstViolation()
	s := &subject{
		checker: v.Checker, why: v.Why, at: time.Duration(v.At), prefixes: x.Ops, space: x.Space,
		symptom: x.Symptom, deadline: time.Duration(x.Deadline), within: time.Duration(x.Within), faultFree: x.FaultFree,
	}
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
		s.asker, s.request = s.hosts[0], x.Request
	}
	return s
}

// maxOps is how many operations a story follows.
const maxOps = 5

// resolve finds the operations that a verdict names, and the request behind them.
func (s *subject) resolve(t *trace, view sim.View) {
	if s.late != nil {
		s.follow(s.late.op, "", t, view)
		return
	}
	for _, p := range s.prefixes {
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
			if w := t.written[id]; w.host == s.asker && w.request == s.request {
				s.follow(id, "", t, view)
			}
		}
	}
	for i := 0; i < len(s.ops); i++ { // what a result of computing is about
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
	if len(s.ops) > 0 && s.request == 0 {
		if w, ok := t.written[s.ops[0].id]; ok && w.request != 0 {
			s.asker, s.request = w.host, w.request
		}
	}
}

// follow adds an operation to the story.
func (s *subject) follow(id op.ID, role string, t *trace, view sim.View) {
	if len(s.ops) == maxOps || s.index(id) >= 0 {
		return
	}
	o := subjectOp{id: id, bytes: t.written[id].bytes, role: role}
	for h := sim.HostID(1); o.bytes == nil && view != nil && int(h) <= view.Hosts(); h++ { // a liar's: whoever holds it has its bytes
		if b := view.Inspect(h, "op "+id.String()); len(b) > 1 {
			o.bytes = bytes.Clone(b[1:])
		}
	}
	if opened, err := op.NewStore(1 << 20).Open(o.bytes); err == nil {
		o.kind, o.space = opened.Kind, opened.Space
	}
	s.ops = append(s.ops, o)
}

// doing is what a request asks for.
func doing(body []byte) string {
	var m struct {
		Do string `cbor:"do"`
	}
	_ = cbor.Unmarshal(body, &m) // a person's request is always a map; of another there is nothing to tell
	return m.Do
}

// shortID is the beginning of an id, as checkers write it.
func shortID(id op.ID) string { return id.String()[:12] }

func kindBit(k sim.Kinds) uint8 { return uint8(bits.TrailingZeros64(uint64(k))) }
