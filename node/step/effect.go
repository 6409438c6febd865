package step

import (
	"bytes"
	"time"
)

// Effect is one of Dial, Describe, Close, Send, SetTimer, Commit, Read, Run, Reply and Note. It is always a pointer,
// usually into a pool of the Effects that created it, and is valid until the step's effects have been executed.
type Effect interface{ effect() }

// Dial opens a connection to a peer. The result is a ConnUp or a ConnDown for Conn.
type Dial struct {
	Conn Conn
	Peer Addr

	Negotiate bool // report the offer in a Described input, and wait for a Describe of the answer
}

// Close closes a connection. The other end receives ConnDown; this end receives no further input about it.
type Close struct{ Conn Conn }

// Send sends bytes over a connection. They must not be modified afterwards. Bytes for a closed connection are dropped.
type Send struct {
	Conn    Conn
	Channel Channel
	Bytes   []byte
}

// SetTimer schedules a Timer input after a delay. A negative delay cancels the timer.
type SetTimer struct {
	ID    TimerID
	After time.Duration
}

// Commit is one atomic disk transaction. Deletions are applied before puts.
type Commit struct {
	ID     uint64
	Strict bool
	Put    []Record
	Delete []string
}

// Read loads the records whose key begins with Prefix, in the order of their keys, like an IndexedDB cursor.
type Read struct {
	ID     uint64
	Prefix string
	Start  string // the least key to load; to continue after a key, append a zero byte to it
	Limit  Page
}

// Page limits how much of the disk one input carries. A field that is zero is no limit. A record that is larger than Bytes
// comes in a page of its own.
type Page struct {
	Records int
	Bytes   int // of keys and values
}

// Run submits a job to the host's runner: the name of a compute kernel, and input in that kernel's format.
type Run struct {
	ID     uint64
	Kernel string
	Input  []byte
	Model  []byte // the kernel's model file, if it has one

	// Large gives the job the limits of a private task after v0.7, in which a matrix's sides go up to 16,384 and not 1,024.
	Large bool
	// Operand, unless it is empty, is the end of a Large job's input. Many jobs have the same one, and its bytes never change.
	Operand []byte
	// OperandHash is its SHA-256, by which a driver can avoid copying it again.
	OperandHash [32]byte
}

// Fetch is the kernel name of a job that downloads a file from static hosting (VER-2). Its input is the file's SHA-256.
const Fetch = "fetch"

// Status is the status code of a reply.
type Status uint8

const (
	Accepted    Status = iota + 1 // the operation is signed and strictly committed on this host
	Durable                       // the operation survives the losses that its space is configured to tolerate
	Shown                         // the result of a query, or the next state of a subscription
	Denied                        // the request was denied; Body holds a Denial
	Final                         // on request: a checkpoint covers the operation, and it has effect for good
	Invalidated                   // instead of Final: a checkpoint covers the operation, and it has no effect
)

func (s Status) String() string {
	return [...]string{"none", "accepted", "durable", "shown", "denied", "final", "invalidated"}[min(s, Invalidated)]
}

// Reply is a response to a Request. Its body must not be modified.
type Reply struct {
	Request uint64
	Status  Status
	Body    []byte
}

// Note is a structured event that reports what the process believes. Each NoteKind constant documents the fields it
// uses.
type Note struct {
	Kind NoteKind
	Peer Addr
	Op   [32]byte
	N    int64
	Text string
	Data []byte
}

func (*Dial) effect()     {}
func (*Close) effect()    {}
func (*Send) effect()     {}
func (*SetTimer) effect() {}
func (*Commit) effect()   {}
func (*Read) effect()     {}
func (*Run) effect()      {}
func (*Reply) effect()    {}
func (*Note) effect()     {}

// Effects collects the effects of one step in order; a crash executes only a prefix. Its methods take the effect
// structs from pools, so that a step allocates nothing here.
type Effects struct {
	List     []Effect
	Cost     time.Duration // virtual CPU time of this step, which the process sums from a cost table
	NextConn Conn          // the next connection number; the simulator sets it before each step
	Scratch  []byte        // scratch buffer for this step, shared so that each process need not keep its own

	// OnSetTimer, if not nil, is called by SetTimer. The simulator uses it to get the stack of a timer that loops.
	OnSetTimer func(TimerID)

	dials   pool[Dial]
	closes  pool[Close]
	sends   pool[Send]
	timers  pool[SetTimer]
	commits pool[Commit]
	reads   pool[Read]
	runs    pool[Run]
	replies pool[Reply]
	notes   pool[Note]
	frames  []byte // the unused rest of the block that Copy fills
}

// Small frames share blocks of memory. A block is freed when the last of its frames is, so it must not be large.
const (
	frameBlock     = 4096
	maxSharedFrame = frameBlock / 8
)

// Copy returns a copy of a frame, for Send.
func (e *Effects) Copy(frame []byte) []byte {
	n := len(frame)
	if n > maxSharedFrame {
		return bytes.Clone(frame)
	}
	if len(e.frames) < n {
		e.frames = make([]byte, frameBlock)
	}
	kept := e.frames[:n:n]
	e.frames = e.frames[n:]
	copy(kept, frame)
	return kept
}

// Dial opens a connection and returns its number.
func (e *Effects) Dial(peer Addr) Conn {
	c := e.NextConn
	e.NextConn++
	d := e.dials.next()
	*d = Dial{Conn: c, Peer: peer}
	e.List = append(e.List, d)
	return c
}

// Close closes a connection.
func (e *Effects) Close(c Conn) {
	d := e.closes.next()
	*d = Close{c}
	e.List = append(e.List, d)
}

// Send sends bytes, which must not be modified afterwards. It returns the effect's index in List.
func (e *Effects) Send(c Conn, ch Channel, b []byte) int {
	s := e.sends.next()
	*s = Send{c, ch, b}
	e.List = append(e.List, s)
	return len(e.List) - 1
}

// SetTimer sets, resets or (with a negative delay) cancels a timer.
func (e *Effects) SetTimer(id TimerID, after time.Duration) {
	if e.OnSetTimer != nil {
		e.OnSetTimer(id)
	}
	t := e.timers.next()
	*t = SetTimer{id, after}
	e.List = append(e.List, t)
}

// Commit writes to the disk.
func (e *Effects) Commit(id uint64, strict bool, put []Record, del []string) {
	c := e.commits.next()
	*c = Commit{id, strict, put, del}
	e.List = append(e.List, c)
}

// Read loads records by prefix.
func (e *Effects) Read(id uint64, prefix string) { e.ReadPage(id, prefix, "", Page{}) }

// ReadPage loads one page of the records with a prefix, from the key start on.
func (e *Effects) ReadPage(id uint64, prefix, start string, limit Page) {
	r := e.reads.next()
	*r = Read{id, prefix, start, limit}
	e.List = append(e.List, r)
}

// Run submits a job. The caller may set its other fields before the step returns.
func (e *Effects) Run(id uint64, kernel string, input []byte) *Run {
	r := e.runs.next()
	*r = Run{ID: id, Kernel: kernel, Input: input}
	e.List = append(e.List, r)
	return r
}

// Reply responds to a request.
func (e *Effects) Reply(request uint64, s Status, body []byte) {
	r := e.replies.next()
	*r = Reply{request, s, body}
	e.List = append(e.List, r)
}

// Note appends an empty note of the given kind, which the caller fills in before the step returns.
func (e *Effects) Note(kind NoteKind) *Note {
	n := e.notes.next()
	*n = Note{Kind: kind}
	e.List = append(e.List, n)
	return n
}

// Reset empties the list and returns all effects to their pools.
func (e *Effects) Reset() {
	clear(e.List)
	e.List, e.Cost = e.List[:0], 0
	e.dials.reset()
	e.closes.reset()
	e.sends.reset()
	e.timers.reset()
	e.commits.reset()
	e.reads.reset()
	e.runs.reset()
	e.replies.reset()
	e.notes.reset()
}

// Poison overwrites every pooled effect that the last step used, to expose a process that retained one.
func (e *Effects) Poison() {
	e.dials.fill(Dial{Conn: ^Conn(0)})
	e.closes.fill(Close{Conn: ^Conn(0)})
	e.sends.fill(Send{Conn: ^Conn(0), Bytes: []byte("poisoned")})
	e.timers.fill(SetTimer{ID: ^TimerID(0), After: -1})
	e.commits.fill(Commit{ID: ^uint64(0)})
	e.reads.fill(Read{ID: ^uint64(0), Prefix: "poisoned"})
	e.runs.fill(Run{ID: ^uint64(0), Kernel: "poisoned"})
	e.replies.fill(Reply{Request: ^uint64(0)})
	e.notes.fill(Note{Kind: ^NoteKind(0), Text: "poisoned"})
}

// pool is an arena of values that are reused after every reset.
type pool[T any] struct {
	items []*T
	used  int
}

func (p *pool[T]) next() *T {
	if p.used == len(p.items) {
		slab := make([]T, max(1, len(p.items)))
		for i := range slab {
			p.items = append(p.items, &slab[i])
		}
	}
	p.used++
	return p.items[p.used-1]
}

func (p *pool[T]) reset() { p.used = 0 }

func (p *pool[T]) fill(v T) {
	for _, c := range p.items[:p.used] {
		*c = v
	}
}
