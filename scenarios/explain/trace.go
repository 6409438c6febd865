package explain

import (
	"bytes"
	"math"
	"time"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/run/idname"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// trace is an observer that records a run without its payloads: one record per input of each host, linked to the
// sending step if it is a packet. This is Lamport's happens-before relation. Events that concern the subject are also
// kept as marks.
type trace struct {
	subject *subject
	frames  checkers.Reassembler

	steps            []stepRecord
	hosts            []hostState
	packets          packetsInFlight
	authored         map[op.ID]authoredOp
	order            []op.ID // keys of written, in the order of signing
	applied          []appliedOp
	payloads         []payloadChange
	requests         []clientRequest
	tasks            []submittedTask
	marks            []mark
	byzantineActions map[int32][]byzantineAction // by the step that took them
	byzantineInputs  map[int32]string            // kind of Byzantine action, by the step that received its packet

	opEvents       []opEvent
	neighbourships []*neighbourship
	exchanged      []*exchangedPacket
	restarts       map[sim.HostID][]int32 // the steps of each host's boots but the first
	names          []string               // of frames and timers; the first is empty
	nameIDs        map[string]uint16

	histories   map[sim.HostID]map[op.ID]opHistory // see historiesAt
	ofOperation map[op.ID]map[sim.HostID]opHistory // see historiesOf
	decoded     map[op.ID]*op.Operation            // see operation
	store       *op.Store

	view       sim.View // may be nil
	waits      []waitSample
	state      hostSamples
	inputs     []hostInput
	attempts   []attempt
	rounds     writeRounds
	clientLogs func() []*clientlog.Log
}

// clientRequest is a client's request and the times of the replies to it.
type clientRequest struct {
	host     sim.HostID
	id       uint64
	body     []byte
	step     int32
	waited   time.Duration // for its host, before that step
	mono     time.Duration // the time of that step by the host's monotonic clock
	op       op.ID         // that the first reply names
	accepted time.Duration
	durable  time.Duration // 0 if it was never reported durable
	denial   step.DenialCode

	hasEnded, hasFailed bool
	endStep             int32 // of the first reply that ends it
}

// stepRecord is one input that a host handled.
type stepRecord struct {
	at, src int64 // src has the key's sender in its upper half and, unless that is the world, the key's number in the lower
	sent    int64 // when the step from sent the packet
	host    uint32
	before  int32  // the host's previous step, or -1
	from    int32  // the step that sent the packet; -1 for other inputs, and for packets that the world injected
	origin  int32  // the step that began the commit, read or job that this one ends, or -1
	name    uint16 // of its frame or timer: an index into trace.names
	content uint16 // a few bits of the packet's hash
	kind    uint8  // bit of sim.Kinds
	changed bool   // it may have changed the host's operations, roles or blame
}

type hostState struct {
	boot       time.Duration
	monoOrigin time.Duration // the virtual time less its monotonic clock, which stands still in a sleep
	last       int32         // its latest step
	peers      []sim.HostID  // by connection of the current boot
	commits    []commit      // pending commits that are strict or write one of the subject's operations
	relaxed    []int         // the subject's operations that a relaxed commit alone covers

	connections map[step.Conn]*connection // that are open or being dialed
	neighbours  []*neighbourship
	begun       map[workID]int32 // the steps that began the commits, reads and jobs in progress
}

// workID identifies a commit, a read or a job by the kind of input that ends it.
type workID struct {
	ends sim.Kinds
	id   uint64
}

// commit is a pending transaction.
type commit struct {
	id     uint64
	strict bool
	ops    []int // indexes into the subject's operations
}

// sentPacket is a packet that a host has sent.
type sentPacket struct {
	at   time.Duration
	step int32
	send int32 // its index among the effects of the step
	mark int   // index of the first mark of its sending
	n    int   // how many marks

	exchanged *exchangedPacket // may be nil
}

// authoredOp is what an author reported when it signed an operation.
type authoredOp struct {
	bytes   []byte
	host    sim.HostID
	at      time.Duration
	request uint64
	step    int32
}

// appliedOp is an operation that was applied in a step.
type appliedOp struct {
	step int32
	id   op.ID
}

// mark is an event that concerns the subject.
type mark struct {
	what      string // one of the constants below, or the kind of a note
	at        time.Duration
	step      int32
	host      sim.HostID
	peer      sim.HostID
	op        int // index into the subject's operations, or -1
	class     string
	text      string
	n         int64
	carriesOp bool // for a packet: it contains the operation itself, and not only its id
	delivered bool // for markSent: the packet arrived
}

// The kinds of marks. A mark for a note has the note's kind instead.
const (
	markReply    = "replied"
	markSent     = "sent"
	markReceived = "got"
	markCrash    = "crashed"
	markBoot     = "booted"
	markPanic    = "broke"
	markLeaf     = "leaf"    // n is 1 if the host leaves the mesh, and 0 if it rejoins
	markCommit   = "writes"  // a commit with the operation was issued; n is 1 if it is strict
	markRelaxed  = "relaxed" // a relaxed commit with the operation finished
	markSynced   = "safe"    // a strict commit covers it
	markConnUp   = "linked"  // a connection to peer is up
	markConnDown = "parted"  // a connection to peer is down
)

func newTrace(s *subject) *trace {
	return &trace{subject: s, packets: newPacketsInFlight(), authored: map[op.ID]authoredOp{},
		byzantineActions: map[int32][]byzantineAction{}, byzantineInputs: map[int32]string{}, restarts: map[sim.HostID][]int32{}, ofOperation: map[op.ID]map[sim.HostID]opHistory{},
		names: []string{""}, nameIDs: map[string]uint16{}, histories: map[sim.HostID]map[op.ID]opHistory{}, decoded: map[op.ID]*op.Operation{}}
}

func (t *trace) UseView(v sim.View)          { t.view = v }
func (t *trace) Name() string                { return "explain" }
func (t *trace) Verdict(sim.End) sim.Verdict { return sim.Verdict{Checked: len(t.steps)} }
func (t *trace) Wants() sim.Kinds {
	const inputs = sim.OnBoot | sim.OnConnUp | sim.OnConnDown | sim.OnPacket | sim.OnDrained | sim.OnTimer | sim.OnRequest | sim.OnCommitted | sim.OnLoaded | sim.OnJobDone |
		sim.OnDescribed
	return inputs | sim.OnDial | sim.OnClose | sim.OnSend | sim.OnCommit | sim.OnRead | sim.OnRun | sim.OnReply | sim.OnNote | sim.OnCrash | sim.OnPanic
}

// size returns the memory of the trace in bytes.
func (t *trace) size() int {
	return len(t.steps)*int(unsafe.Sizeof(stepRecord{})) + len(t.applied)*int(unsafe.Sizeof(appliedOp{})) + len(t.marks)*int(unsafe.Sizeof(mark{}))
}

// Observe records an event.
func (t *trace) Observe(e *sim.Event) {
	t.packets.observe(e)
	if e = t.frames.Whole(e); e == nil {
		return
	}
	for int(e.Host) >= len(t.hosts) {
		t.hosts = append(t.hosts, hostState{last: -1, begun: map[workID]int32{}})
	}
	h := &t.hosts[e.Host]
	at := h.boot + e.SinceBoot() // an effect happens when the host has finished it, not at the time of the step's input
	switch e.Kind {
	case sim.OnCrash:
		t.trackConnections(e, h)
		t.addMark(mark{what: markCrash, at: e.Key.At, step: h.last, host: e.Host, op: -1, text: e.What})
		return
	case sim.OnPanic:
		t.addMark(mark{what: markPanic, at: e.Key.At, step: h.last, host: e.Host, op: -1, text: e.What})
		return
	}
	if e.Effect == nil {
		t.onInput(e, h)
	}
	t.trackConnections(e, h)
	if (t.subject.liveness || t.subject.slowWrite != nil && t.subject.slowest != nil) && e.Host == t.subject.watch {
		t.onWatchedEvent(e, h)
	}
	switch x := e.Effect.(type) {
	case *step.Dial:
		h.setPeer(x.Conn, sim.HostOf(x.Peer))
	case *step.Close:
		t.markLink(markConnDown, e, h, x.Conn, h.last)
	case *step.Send:
		t.onSend(h, e, at, x)
	case *step.Commit:
		h.begun[workID{sim.OnCommitted, x.ID}] = h.last
		t.onCommit(h, e.Host, at, x)
	case *step.Read:
		h.begun[workID{sim.OnLoaded, x.ID}] = h.last
	case *step.Run:
		h.begun[workID{sim.OnJobDone, x.ID}] = h.last
	case *step.Reply:
		t.onReply(e.Host, at, x)
		if t.subject.request == x.Request && t.subject.requestHost == e.Host {
			t.addMark(mark{what: markReply, at: at, step: h.last, host: e.Host, op: -1, text: x.Status.String()})
		}
	case *step.Note:
		t.onNote(h, e.Host, at, x)
	}
}

func (h *hostState) setPeer(c step.Conn, peer sim.HostID) {
	for int(c) >= len(h.peers) {
		h.peers = append(h.peers, 0)
	}
	h.peers[c] = peer
}

// endWork returns the step that began what an input ends, or -1.
func (h *hostState) endWork(kind sim.Kinds, id uint64) int32 {
	origin, known := h.begun[workID{kind, id}]
	if !known {
		return -1
	}
	delete(h.begun, workID{kind, id})
	return origin
}

// nameID returns the index of a name. An external node may have more timers than fit, and the further ones get no name.
func (t *trace) nameID(name string) uint16 {
	if t.nameIDs[name] == 0 && len(t.names) <= math.MaxUint16 {
		t.nameIDs[name] = uint16(len(t.names))
		t.names = append(t.names, name)
	}
	return t.nameIDs[name]
}

func (t *trace) onInput(e *sim.Event, h *hostState) {
	r := stepRecord{at: int64(e.Key.At), src: int64(e.Key.Src) << 32, host: uint32(e.Host), before: h.last, from: -1, origin: -1, kind: kindBit(e.Kind)}
	if e.Key.Src != 0 {
		r.src |= int64(e.Key.N)
	}
	i := int32(len(t.steps))
	switch x := e.Input.(type) {
	case *step.Boot:
		*h = hostState{boot: e.Key.At, last: h.last, peers: h.peers[:0], begun: map[workID]int32{}}
		r.changed = true
		if x.Life > 1 {
			t.restarts[e.Host] = append(t.restarts[e.Host], i)
			t.addMark(mark{what: markBoot, at: e.Key.At, step: i, host: e.Host, op: -1, n: int64(x.Life)})
		}
	case *step.ConnUp:
		h.setPeer(x.Conn, sim.HostOf(x.Peer))
		t.markLink(markConnUp, e, h, x.Conn, i)
	case *step.ConnDown:
		t.markLink(markConnDown, e, h, x.Conn, i)
	case *step.Committed:
		r.origin = h.endWork(e.Kind, x.ID)
		t.onCommitted(h, e, x, i)
	case *step.Loaded:
		r.origin = h.endWork(e.Kind, x.ID)
	case *step.JobDone:
		r.origin = h.endWork(e.Kind, x.ID)
	case *step.Timer:
		r.name = t.nameID(idname.DueTimer(x.ID, e.Host, t.view))
	case *step.Packet:
		r.name = t.nameID(wire.KindName(x.Bytes))
		t.onPacket(e, &r, i, x.Bytes)
	case *step.Request:
		t.requests = append(t.requests, clientRequest{host: e.Host, id: x.ID, body: x.Body, step: i, waited: e.Waited, mono: e.Now.Mono})
	}
	h.last, h.monoOrigin = i, h.boot+e.SinceBoot()-e.Now.Mono
	t.steps = append(t.steps, r)
	if t.subject.endsExternalRun() && e.Host == t.subject.hosts[0] {
		t.keepInput(e, h)
	}
}

func (t *trace) onSend(h *hostState, e *sim.Event, at time.Duration, x *step.Send) {
	if int(x.Conn) >= len(h.peers) {
		return
	}
	first := len(t.marks)
	t.markPacket(mark{what: markSent, at: at, step: h.last, host: e.Host, peer: h.peers[x.Conn]}, x.Bytes)
	t.packets.keep(e, sentPacket{at: at, step: h.last, send: int32(e.Index), mark: first, n: len(t.marks) - first,
		exchanged: t.keepExchanged(h, e.Host, at, x)})
}

// onPacket marks a packet's arrival in step i, and links that step to the sending one. A fragmented frame arrives with its
// last fragment.
func (t *trace) onPacket(e *sim.Event, r *stepRecord, i int32, b []byte) {
	r.content = uint16(e.MessageHash)
	if sent, found := t.packets.take(e); found {
		r.from, r.sent = sent.step, int64(sent.at)
		if kind := t.byzantineActionIn(sent.step, sent.send); kind != "" {
			t.byzantineInputs[i] = kind
		}
		if p := sent.exchanged; p != nil && p.arrivedIn < 0 {
			p.arrived, p.arrivedIn = e.Key.At, i
		}
		for k := range sent.n {
			t.marks[sent.mark+k].delivered = true
		}
	}
	if !wire.IsFragment(b) {
		t.markPacket(mark{what: markReceived, at: e.Key.At, step: i, host: e.Host, peer: e.Key.Src}, b)
	}
}

// markPacket adds a mark of a sending or an arrival for each of the subject's operations that the packet contains or names,
// and one if it serves anti-entropy.
func (t *trace) markPacket(m mark, b []byte) {
	m.class = wire.KindName(b)
	for _, i := range t.subject.opsInPacket(b) {
		about := m
		about.op, about.n, about.carriesOp = i, receiptFlag(b), t.subject.ops[i].carriedBy(b)
		t.addMark(about)
	}
	if t.subject.isAntiEntropy(m.host, m.peer, b) {
		m.op = -1
		t.addMark(m)
	}
}

func (t *trace) onNote(h *hostState, host sim.HostID, at time.Duration, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if _, known := t.authored[n.Op]; !known {
			t.authored[n.Op] = authoredOp{bytes.Clone(n.Data), host, at, uint64(n.N), h.last}
			t.order = append(t.order, n.Op)
		}
	case step.NoteApplied:
		t.applied = append(t.applied, appliedOp{h.last, n.Op})
		t.steps[h.last].changed = true
	case step.NotePayloads:
		t.payloads = append(t.payloads, payloadChange{appliedOp{h.last, n.Op}, len(n.Data)})
		t.steps[h.last].changed = true
	case step.NoteTask:
		if n.Text == step.TaskSubmitted {
			t.tasks = append(t.tasks, submittedTask{n.Op, host, uint64(n.N)})
		}
	case step.NoteLie:
		t.byzantineActions[h.last] = append(t.byzantineActions[h.last], byzantineAction{n.Text, int32(n.N)})
	case step.NoteLeaf:
		t.addMark(mark{what: markLeaf, at: at, step: h.last, host: host, op: -1, n: n.N})
	case step.NoteNeighbour:
		t.onNeighbourNote(h, host, at, n)
	case step.NoteBlamed, step.NoteRecovered, step.NoteRefused:
		t.steps[h.last].changed = true
	}
	t.onOperationNote(h, n)
	if i := t.subject.index(n.Op); i >= 0 {
		t.addMark(mark{what: n.Kind.String(), at: at, step: h.last, host: host, peer: sim.HostOf(n.Peer), op: i, text: n.Text + receiptSenders(n), n: n.N})
	}
}

// addMark stores a mark. Without a subject, only crashes, boots and panics are stored.
func (t *trace) addMark(m mark) {
	if t.subject.known() || m.what == markCrash || m.what == markBoot || m.what == markPanic {
		t.marks = append(t.marks, m)
	}
}

// causalPast counts the steps that happened before a step, including itself.
func (t *trace) causalPast(last int32) (n int) {
	for _, precedes := range t.pastOf(last) {
		if precedes {
			n++
		}
	}
	return n
}

// pastOf returns, for each step, whether it is a given one or happened before that.
func (t *trace) pastOf(last int32) []bool {
	seen := make([]bool, len(t.steps))
	if last < 0 {
		return seen
	}
	seen[last] = true
	for i := last; i >= 0; i-- { // causes have smaller indexes
		if !seen[i] {
			continue
		}
		for _, c := range [...]int32{t.steps[i].before, t.steps[i].from} {
			if c >= 0 {
				seen[c] = true
			}
		}
	}
	return seen
}
