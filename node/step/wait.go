package step

import "time"

// Work is a kind of work whose waits a process states, see InspectWaits.
type Work string

// The kinds of work, with the fields of WaitQuery that identify each.
const (
	WorkRequest    Work = "request"    // a client's: Request and At, and Space and ID if it has signed an operation
	WorkDelivery   Work = "delivery"   // an operation's way to the node: Space and ID
	WorkDurability Work = "durability" // the receipts for an operation and its content: Space and ID
	WorkRead       Work = "read"       // a beacon's answer to a quorum read: Space
	WorkContent    Work = "content"    // the download of a file or an image: Space, and the ID of the operation that names it
	WorkTask       Work = "task"       // a private task: ID at its requester, and the attempt in Request at a worker
	WorkNeighbours Work = "neighbours" // the search for neighbours: Space
)

// WaitQuery asks a process what holds back some work.
type WaitQuery struct {
	Work    Work
	Space   [32]byte
	ID      [32]byte
	Request uint64
	At      time.Duration // when the request arrived, by the monotonic clock
	For     Addr          // the peer whose work it is; 0 if it is the process's own
}

// Awaited is what must change for a wait to end. It tells a tool where to look next.
type Awaited string

const (
	AwaitsPeer       Awaited = "peer"       // an answer of Wait.Peer, which can be asked Wait.Next
	AwaitsWork       Awaited = "work"       // other work of the process, which Wait.Next names
	AwaitsConnection Awaited = "connection" // a connection to Wait.Peer
	AwaitsRoom       Awaited = "room"       // room on the path to Wait.Peer or, without one, on the process's own link
	AwaitsDisk       Awaited = "disk"
	AwaitsDevice     Awaited = "device"  // the compute device of Wait.Peer or, without one, the process's own
	AwaitsRule       Awaited = "rule"    // nothing outside the process: a timer, a limit or a refusal
	AwaitsNothing    Awaited = "nothing" // the process lacks what a peer asks for, and is not getting it
)

// Wait is a process's statement of one thing that holds back some work. It describes itself, so a tool can show the reasons of any build.
type Wait struct {
	Reason string // its name
	File   string // the source file that decides it, from the module's root
	Text   string // a sentence without its subject, which is the process. PeerMark stands for Peer
	Awaits Awaited
	Peer   Addr
	Since  time.Duration // by the monotonic clock; 0 if the process does not know
	Next   WaitQuery     // without For; zero if there is nothing to ask
}

// PeerMark stands for the peer in the text of a Wait.
const PeerMark = "{peer}"
