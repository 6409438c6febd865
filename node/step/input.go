package step

// Input is a pointer to one of Boot, ConnUp, ConnDown, Described, Packet, Drained, Timer, Request, Committed, Loaded and JobDone.
// A process may retain the byte slices inside an input, but never the structs.
type Input interface{ input() }

// Boot is the first input after a process starts.
type Boot struct {
	Life    uint32   // boot counter of the host, from 1
	Entropy [32]byte // the process's only source of randomness
	Disk    []Record // the disk's contents, sorted by key; with More, its first page

	// More means that the disk has further records. Only a process that asks for pages gets it (see sim.Pager). The process
	// is then opening until a step leaves no Read outstanding. Meanwhile it gets no input but Loaded, and its reads see the
	// disk as it was at boot.
	More bool

	Storage Estimate
}

// ConnUp reports that a connection is open. Dialed is true at the end that dialed it.
type ConnUp struct {
	Conn   Conn
	Peer   Addr
	Dialed bool
}

// DownReason is the reason why a connection ended.
type DownReason uint8

const (
	Closed   DownReason = iota + 1 // the other end closed it
	Refused                        // the peer is down or does not exist
	TimedOut                       // nothing arrived for too long; also the only sign of a peer that crashed
	Reset                          // the other end gave up on the handshake
	Overflow                       // more than SendLimit bytes were queued, or a message was too large
	AtLimit                        // this host can open no more connections, which says nothing about the peer
)

func (r DownReason) String() string {
	return [...]string{"none", "closed", "refused", "timed out", "reset", "overflow", "at the local limit"}[min(int(r), 6)]
}

// ConnDown is the last input about a connection. It also reports a failed Dial.
type ConnDown struct {
	Conn   Conn
	Reason DownReason
}

// Packet is one message on a connection. Its bytes are immutable and may be shared with other hosts.
type Packet struct {
	Conn    Conn
	Channel Channel
	Bytes   []byte
}

// Drained reports that another SendCredit bytes of the connection have left the host.
type Drained struct{ Conn Conn }

// Timer reports that a timer set since the last boot has fired.
type Timer struct{ ID TimerID }

// Request is a client request. Every Request must get at least one Reply; a subscription gets many.
type Request struct {
	ID   uint64
	Body []byte
}

// CommitError is the reason why a commit failed. Zero means success.
type CommitError uint8

const (
	QuotaExceeded CommitError = iota + 1 // the store would exceed its quota
	Aborted                              // an earlier commit failed or was aborted while this one was pending
	DiskFailed                           // the store is unusable until the next boot
)

func (e CommitError) String() string {
	return [...]string{"none", "quota exceeded", "aborted", "disk failed"}[min(int(e), 3)]
}

// Committed is the result of a Commit. Commits complete in the order issued. With Strict the records survive power
// loss; without it they survive only a crash of the tab.
type Committed struct {
	ID     uint64
	Strict bool
	Err    CommitError

	Storage Estimate // taken after the commit
}

// Loaded is the result of a Read: the matching records, sorted by key.
type Loaded struct {
	ID      uint64
	Records []Record
	More    bool // the limit left out further matching records
}

// JobDone is the result of a Run. Work is the amount of work done, in the compute kernel's own unit.
type JobDone struct {
	ID   uint64
	Out  []byte
	Work uint64
	Err  string // empty on success
}

func (*Boot) input()      {}
func (*ConnUp) input()    {}
func (*ConnDown) input()  {}
func (*Packet) input()    {}
func (*Drained) input()   {}
func (*Timer) input()     {}
func (*Request) input()   {}
func (*Committed) input() {}
func (*Loaded) input()    {}
func (*JobDone) input()   {}
