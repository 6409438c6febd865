package view

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// kind classifies an entry of the index. Values from kindNote on are notes, in the order of step.NoteKind.
type kind uint8

const (
	kindBoot kind = iota
	kindConnUp
	kindConnDown
	kindClose
	kindCrash
	kindPanic
	kindFault
	kindRequest
	kindReply
	kindUnissued
	kindJobDone
	kindCommitFailed
	kindNote
	kindByzantine = kindNote + kind(step.NoteLie) - 1
	kindAuthored  = kindNote + kind(step.NoteAuthored) - 1
	kindApplied   = kindNote + kind(step.NoteApplied) - 1
	kindRefused   = kindNote + kind(step.NoteRefused) - 1
	kindBuffered  = kindNote + kind(step.NoteBuffered) - 1
	kindForgotten = kindNote + kind(step.NoteForgotten) - 1
	kindEvicted   = kindNote + kind(step.NoteEvicted) - 1
)

// kindNames returns the name of each kind, as searches use it.
func kindNames() []string {
	names := []string{"boot", "conn-up", "conn-down", "close", "crash", "panic", "fault", "request", "reply", "unissued", "job-done", "commit-failed"}
	for n := 1; n < step.NoteKinds; n++ {
		names = append(names, step.NoteKind(n).String())
	}
	return names
}

// bulkKinds names the inputs that are too frequent to index; they are searched on one host's tape. Each name is at the
// position that kindOf gives it.
func bulkKinds() []string {
	return []string{"", "", "", "packet", "drained", "timer", "", "committed", "loaded", "", "described"}
}

// changesNetwork reports whether entries of this kind change the network state.
func (k kind) changesNetwork() bool { return k <= kindPanic }

// entry is one indexed event.
type entry struct {
	at   int64 // when, in nanoseconds
	host uint32
	n    uint32 // the number of the host's input that it is or belongs to; 0 is none
	ref  uint32 // a note's operation (index from 1), a connection's number, or a boot's number
	text uint32 // index into the texts; 0 is none
	peer uint32
	kind kind
}

// index holds the events of a run. It is both an observer and the sim.Tape of all hosts.
type index struct {
	tape      *tape
	chunks    [][]entry // all entries, in the order of time; all but the last hold chunkSize
	texts     []string
	textOf    map[string]uint32
	ops       []op.ID
	opOf      map[op.ID]uint32
	boot      []time.Duration // time of each host's latest boot
	now       *network        // the current state, during the run
	snapshots []snapshot
	changes   []int64 // distinct times at which the network changed, ascending
	latest    int64   // time of the last entry
	pace      []uint32
	peers     *peerTable // nil unless the index is of a real node's recording

	operations  map[shortID]uint32    // those of ops that are operations, by index from 1; notes also name tasks and spaces
	encoded     map[uint32]extent     // the bytes of the operations that a note contained
	downtimes   map[uint32][]downtime // by host
	packetKinds []string
	dialed      map[hostConn]sim.HostID
	requests    map[uint64]requestPlace // by id
	links       *linkload.Origins       // empty for a recording
	end         time.Duration           // of the run
}

const (
	chunkSize = 1 << 16
	paceEvery = 100 * time.Millisecond // bin width of the activity histogram
	maxTexts  = 1 << 20                // further texts share one placeholder
)

func newIndex() (*index, error) {
	t, err := newTape()
	if err != nil {
		return nil, err
	}
	return &index{
		tape: t, texts: []string{""}, textOf: map[string]uint32{"": 0}, opOf: map[op.ID]uint32{},
		operations: map[shortID]uint32{}, encoded: map[uint32]extent{}, downtimes: map[uint32][]downtime{},
		dialed: map[hostConn]sim.HostID{}, requests: map[uint64]requestPlace{}, links: linkload.NewOrigins(),
	}, nil
}

// begin prepares for a run with this many hosts.
func (x *index) begin(hosts int) {
	x.tape.tracks = make([]track, hosts+1)
	x.boot, x.now = make([]time.Duration, hosts+1), newNetwork(hosts)
}

// close releases the file of recorded inputs.
func (x *index) close() { x.tape.close() }

func (x *index) Name() string                   { return "view" }
func (x *index) Sample(time.Duration, sim.View) {}
func (x *index) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checked: x.entries()} }
func (x *index) Wants() sim.Kinds {
	return sim.OnClose | sim.OnReply | sim.OnNote | sim.OnUnissued | sim.OnPanic | sim.OnFault | sim.OnSend | sim.OnPacket | sim.OnDial
}

// Err returns any error of the tape's file. After one, the run should be stopped.
func (x *index) Err() error { return x.tape.err }

func (x *index) entries() int {
	if len(x.chunks) == 0 {
		return 0
	}
	return (len(x.chunks)-1)*chunkSize + len(x.chunks[len(x.chunks)-1])
}

func (x *index) entry(i int) *entry { return &x.chunks[i/chunkSize][i%chunkSize] }

// add appends an entry, updates the network state, and takes a snapshot when one is due.
func (x *index) add(e entry) {
	if x.now.snapshotDue(x.entries()) {
		x.snapshots = append(x.snapshots, snapshot{x.entries(), x.now.clone()})
	}
	last := len(x.chunks) - 1
	if last < 0 || len(x.chunks[last]) == chunkSize {
		x.chunks = append(x.chunks, make([]entry, 0, chunkSize))
		last++
	}
	e.at = max(e.at, x.latest) // a crash within a step carries the time of the step's input
	x.latest = e.at
	x.chunks[last] = append(x.chunks[last], e)
	x.now.apply(&e)
	if e.kind.changesNetwork() {
		x.trackDowntime(&e)
	}
	if e.kind.changesNetwork() && (len(x.changes) == 0 || x.changes[len(x.changes)-1] != e.at) {
		x.changes = append(x.changes, e.at)
	}
}

func (x *index) text(s string) uint32 {
	if i, ok := x.textOf[s]; ok {
		return i
	}
	if len(x.texts) == maxTexts {
		s = "(text not kept)"
		if i, ok := x.textOf[s]; ok {
			return i
		}
	}
	x.texts = append(x.texts, s)
	x.textOf[s] = uint32(len(x.texts) - 1)
	return x.textOf[s]
}

// hostOf returns the number of the host at an address.
func (x *index) hostOf(a step.Addr) uint32 {
	if x.peers != nil {
		return x.peers.number(a)
	}
	return uint32(sim.HostOf(a))
}

func (x *index) op(id [32]byte) uint32 {
	if id == [32]byte{} {
		return 0
	}
	i, ok := x.opOf[id]
	if !ok {
		x.ops = append(x.ops, id)
		i = uint32(len(x.ops))
		x.opOf[id] = i
	}
	return i
}

// Input records an input on the tape and, unless it is of a bulk kind, in the index.
func (x *index) Input(h sim.HostID, t *sim.Taken) {
	x.tape.Input(h, t)
	if i := int(t.Key.At / paceEvery); i < 1<<24 {
		for i >= len(x.pace) {
			x.pace = append(x.pace, 0)
		}
		x.pace[i]++
	}
	e := entry{at: int64(t.Key.At), host: uint32(h), n: x.tape.tracks[h].n}
	switch in := t.In.(type) {
	case *step.Boot:
		x.boot[h] = t.Key.At
		e.kind, e.ref = kindBoot, in.Life
	case *step.ConnUp:
		e.kind, e.ref, e.peer = kindConnUp, uint32(in.Conn), x.hostOf(in.Peer)
	case *step.ConnDown:
		e.kind, e.ref, e.text = kindConnDown, uint32(in.Conn), x.text(in.Reason.String())
		e.peer = x.now.peer(uint32(h), e.ref)
		if d, found := x.findDisconnect(h, t.Key.At, in.Conn); found {
			text := describeDisconnect(d)
			if e.peer == 0 { // the entry of a failed dial has no peer
				text += fmt.Sprintf(" (it dialled host %d)", d.Peer)
			}
			e.text = x.text(text)
		}
	case *step.Request:
		x.requests[in.ID] = requestPlace{host: h, key: t.Key}
		e.kind, e.text = kindRequest, x.text(requestName(in.Body))
	case *step.Committed:
		if in.Err == 0 {
			return
		}
		e.kind, e.text = kindCommitFailed, x.text(in.Err.String())
	case *step.JobDone:
		e.kind, e.text = kindJobDone, x.text(in.Err)
	default:
		return
	}
	x.add(e)
}

// requestName returns the "do" field of a request.
func requestName(body []byte) string {
	var head struct {
		Do string `cbor:"do"`
	}
	if cbor.Unmarshal(body, &head) != nil || len(head.Do) > 64 {
		return "(malformed)"
	}
	return head.Do
}

// Cut records how many effects of a step were executed.
func (x *index) Cut(h sim.HostID, carried int) { x.tape.Cut(h, carried) }

// Crash records a crash.
func (x *index) Crash(h sim.HostID, k sim.Key, mode sim.CrashMode) {
	x.tape.Crash(h, k, mode)
	x.add(entry{at: int64(k.At), host: uint32(h), n: x.tape.tracks[h].n, kind: kindCrash, text: x.text(mode.String())})
}

// Observe indexes the events that are not inputs, and links packets to their sends.
func (x *index) Observe(ev *sim.Event) {
	e := entry{at: int64(ev.Key.At), host: uint32(ev.Host), n: x.tape.tracks[ev.Host].n}
	switch ev.Kind {
	case sim.OnPacket:
		x.observePacket(ev)
		return
	case sim.OnDial:
		dial := ev.Effect.(*step.Dial)
		x.dialed[hostConn{ev.Host, dial.Conn}] = sim.HostOf(dial.Peer)
		return
	case sim.OnUnissued:
		request := ev.Input.(*step.Request)
		x.requests[request.ID] = requestPlace{host: ev.Host, key: ev.Key, missed: true}
		e.kind, e.text = kindUnissued, x.text(requestName(request.Body))
		x.add(e)
		return
	case sim.OnPanic:
		e.kind, e.text = kindPanic, x.text(ev.What)
		x.add(e)
		return
	case sim.OnFault:
		e.kind, e.text, e.n = kindFault, x.text(ev.What), 0
		x.add(e)
		return
	}
	e.at = int64(x.boot[ev.Host] + ev.SinceBoot()) // an effect happens when the host has finished it
	switch f := ev.Effect.(type) {
	case *step.Send:
		x.observeSend(ev, f, time.Duration(e.at))
		return
	case *step.Close:
		e.kind, e.ref = kindClose, uint32(f.Conn)
		e.peer = x.now.peer(e.host, e.ref)
	case *step.Reply:
		e.kind, e.text = kindReply, x.text(f.Status.String())
	case *step.Note:
		e.kind, e.ref, e.text, e.peer = kindNote+kind(f.Kind)-1, x.op(f.Op), x.text(f.Text), x.hostOf(f.Peer)
		x.noteOperation(&e, f)
	default:
		return
	}
	x.add(e)
}

// finish ends the recording and returns any error of the tape's file.
func (x *index) finish() error {
	x.textOf, x.opOf, x.dialed = nil, nil, nil
	return x.tape.finish()
}

// upTo returns the number of entries at or before a time.
func (x *index) upTo(at time.Duration) int {
	c := sort.Search(len(x.chunks), func(i int) bool { return x.chunks[i][0].at > int64(at) })
	if c == 0 {
		return 0
	}
	chunk := x.chunks[c-1]
	return (c-1)*chunkSize + sort.Search(len(chunk), func(i int) bool { return chunk[i].at > int64(at) })
}

// adjacentChanges returns the nearest times before and after at when the network changed; -1 is none.
func (x *index) adjacentChanges(at time.Duration) (before, after int64) {
	before, after = -1, -1
	i, found := slices.BinarySearch(x.changes, int64(at))
	if i > 0 {
		before = x.changes[i-1]
	}
	if found {
		i++
	}
	if i < len(x.changes) {
		after = x.changes[i]
	}
	return before, after
}
