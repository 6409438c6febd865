// Package truth holds the ground truth of a run (hosts, spaces, faults and configured limits) and derives deadlines from it.
package truth

import (
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Truth is what the builder of a scenario knows and no node does: who is honest, who is who, and the figures from which
// every bound of a verdict is computed. No bound comes from a constant of the nodes.
type Truth struct {
	Hosts  []Host // host h is Hosts[h-1]
	Spaces []Space
	Texts  []Text
	Faults []sim.Window  // the plan's windows: what is due is not due while one is open
	Cuts   []Cut         // those of them that part hosts
	Reach  []Cut         // all of them, with the pairs of hosts of which they may disturb one or both
	Calm   time.Duration // every fault has ended, and no person asks anything new
	End    time.Duration // of the plan
	Wall0  time.Duration // what a right clock shows at the start

	Unvetted bool // invitations are as chance made them; else each has two honest anchors
	Exposed  int  // honest hosts whose anchors in some space all lie

	Receipts   int     // w: an operation is durable with receipts from so many other hosts
	MinDurable float64 // the share of the requests that must become durable; 0 asks for none

	Net   NetFigures
	Node  NodeFigures
	Views ViewFigures

	Signals SignalFigures

	Broadcast BroadcastFigures // zero where no host runs kernel 3

	// Reference computes a kernel as its definition says. Nil stands for the References of the gpu package.
	Reference func(kernel string, input []byte) ([]byte, error)

	// Stored gives what the table of opened operations holds that honest hosts share: their bytes, and all that was read out of them.
	// Nil stands for none.
	Stored iter.Seq[[]byte]

	indexed timeline
}

// Index adds the queries that only checkers need to a Truth. They are not methods of Truth, because package checkers
// exports that type, and with it every exported method.
type Index struct{ *Truth }

// Cut is a fault between whose begin and end nothing that some hosts send reaches some others, or not as it should.
type Cut struct {
	Begin, End time.Duration
	Parts      func(a, b sim.HostID) bool // in one direction at least
	Only       sim.HostID                 // where it is not 0, no pair without this host is parted
}

// Host is one seat.
type Host struct {
	Honest   bool
	Nodeless bool     // a signaling service or a relay: not Honest, which is said of nodes, and no liar either
	Liar     string   // the name of its misbehaviour; empty for an honest host
	Identity [32]byte // public key of the person beside it; zero where there is none
	Seed     [32]byte // of her private key
	Spaces   [][32]byte
	Degree   int   // connections of a server at most; 0 of a tab
	Protocol uint8 // the highest that its kernel speaks
	Schema   uint8 // the highest whose kinds its kernel knows
	Then     uint8 // its kernel from its second life on; 0 if that changes nothing
	Beacon   bool
}

// SchemaIn is the highest schema that the host knows in a life.
func SchemaIn(h *Host, life uint32) uint8 {
	if life > 1 && h.Then != 0 {
		return min(h.Then, 2)
	}
	return h.Schema
}

// Space is one space of the run with its founding operation, which every one of its hosts was given.
type Space struct {
	ID      [32]byte
	Genesis []byte
	Name    string

	Placement // the first; zero where it has no beacons
	Priority  Priority
	Reserve   Reserve
}

// NetFigures say how long bytes take where no fault stands in the way.
type NetFigures struct {
	Latency time.Duration // the greatest one-way latency of a packet, jitter and queueing included
	Loss    float64       // the share of packets that the network loses by itself
	RTO     time.Duration // the longest time after which a reliable channel sends a lost packet again
	Setup   time.Duration // what signaling, ICE, DTLS and SCTP add to a dial
	DialMax time.Duration // an attempt to connect is given up after this long
	DownMax time.Duration // a connection through which nothing comes is given up after this long

	Between func(a, b sim.HostID) time.Duration // Latency of one pair of hosts, either way
}

// NodeFigures are the periods and bounds that nodes were configured with, and what the profile of their hosts allows.
type NodeFigures struct {
	GossipPeriod time.Duration // heads are compared this often
	GossipTurns  int           // periods after which each neighbour has had its turn
	Compared     int           // neighbours with which a node compares heads in a period
	Dials        int           // links that a node opens for each space
	Degree       int           // connections that a node has at most
	PerPeer      int           // of them that it lets in from one peer
	Greet        time.Duration // a connection on which no greeting came is closed after this long
	Relink       time.Duration // after a link is lost another is dialled after this long
	BackoffMin   time.Duration // the wait before a node dials again, doubled by each round of dials since a neighbour greeted
	BackoffMax   time.Duration // the longest wait before a node dials again
	BatchFlush   time.Duration // received operations are passed on and committed after this long at most
	Retry        time.Duration // receipts are asked for again after this long
	CatchUp      time.Duration // the answer to a summary is waited for so long
	Pulls        PullFigures
	Answer       int           // bytes of operations in it, at most
	Repair       time.Duration // missing causes are asked for after this long; 0 where those who are asked for receipts have them
	Diameter     int           // links between any two honest hosts of one space over honest hosts, at most
	DiskStrict   time.Duration // the longest strict commit
	StepCPU      time.Duration // virtual CPU time of one step, at most
	Waiting      int           // operations of one peer in one space that wait for their causes, at most
	Timers       int           // that are set at once, at most
	Debts        int           // receipts that a host owes over one connection, at most
	Round        time.Duration // beacons and holders are waited for so long
	Hedge        time.Duration // one more holder is asked after this long
	Shelf        int           // bytes that a host keeps of spaces that it fetched; 0 where none are
	Patience     time.Duration // a task without a quorum is given to more workers after this
	Tries        int           // how often a requester waits on when there is nobody left to ask
	Jobs         int           // of others that a host computes at once, at most

	Queues map[string]int // how long those of step.InspectQueues may be, by layer.queue
}

// ViewFigures are the sizes of membership that hosts of protocol 3 were configured with.
type ViewFigures struct {
	Active, Passive int           // peers of a space in either view, at most
	Cycle           time.Duration // between two shuffles; links are looked after at each quarter
	Answer          time.Duration // a quiet neighbour has so long to say that it is there
	Walks           int           // of one neighbour that are passed on in a cycle
	Degree, Side    int           // connections of a tab at most, and those of them that no active view may claim
}

// Settle is how long after the last disturbance (the end of a fault, or a boot) everything known to one connected honest
// host is known to all: first the links must be there again, then Spread passes. For the links, a dead connection is noticed
// (DownMax), the dial under way fails (DialMax), the backoff passes (BackoffMax), and a dial and a greeting each cross the
// link and come back (4 latencies), after the Setup.
func (t *Truth) Settle() time.Duration {
	f := &t.Net
	connect := f.DownMax + f.DialMax + f.Setup + t.Node.BackoffMax + 4*(f.Latency+t.Node.StepCPU) + time.Duration(MaxResends(f, 4))*f.RTO
	return connect + t.Spread()
}

// Spread is how long an operation takes to reach all honest hosts where nothing disturbs them. It is the sum of the worst
// cases of what must happen one after the other:
//
//   - along the way: over each of Diameter links an operation waits for a batch to be flushed, and crosses (one latency and
//     one step of CPU); where it is only announced on that link, it waits for the batch and the timeout of that too;
//   - at its end: a push was lost, and a neighbour that has the operation is compared with after GossipTurns periods, or one
//     more if that comparison is lost too; the comparison, the wish and its answer cross the link (3 latencies);
//   - and as many packets of these Diameter+3 crossings are lost and sent again, an RTO each, as resends gives.
func (t *Truth) Spread() time.Duration {
	n, f := &t.Node, &t.Net
	cross := f.Latency + n.StepCPU
	way := time.Duration(n.Diameter) * (cross + n.BatchFlush + t.Broadcast.Batch + t.Broadcast.Timeout)
	notice := time.Duration(max(n.GossipTurns, 1)+1)*n.GossipPeriod + 3*cross
	return way + notice + time.Duration(MaxResends(f, n.Diameter+3))*f.RTO
}

// MaxResends is how many losses a chain of n crossings suffers at most: the least r for which more have a chance below one in
// a million. More than r losses among n+r tries have at most the chance C(n+r, r+1) Loss^(r+1), by the union bound.
func MaxResends(f *NetFigures, n int) int {
	for r := range 32 {
		chance := 1.0
		for i := range r + 1 {
			chance *= f.Loss * float64(n+r-i) / float64(i+1)
		}
		if chance < 1e-6 {
			return r
		}
	}
	return 32
}

// Promise is how long after its author accepted it an operation takes to become durable, where so many tries are needed and
// no packet is lost: the wish for a receipt crosses the link, causes that are missed are asked for and come (2 latencies), the
// commit under way and then a strict one complete, and the receipt crosses back. A try that brought too few is followed by
// another after Retry.
func (t *Truth) Promise(tries int) time.Duration {
	n := &t.Node
	cross := t.Net.Latency + n.StepCPU
	try := 2*cross + 2*n.DiskStrict
	if n.Repair > 0 {
		try += n.Repair + 2*cross
	}
	return try + time.Duration(tries-1)*(n.Retry+try)
}

// DurabilityTries is within how many tries an operation must have become durable once all is calm.
const DurabilityTries = 3

// Liveness is how long after the last disturbance all is known to all, and durable: a run that ends sooner cannot be judged whole.
func (t *Truth) Liveness() time.Duration { return t.Settle() + t.Promise(DurabilityTries) }

// Disturbed tells whether a fault is open at some time between two instants.
func (t *Truth) Disturbed(from, to time.Duration) bool {
	_, open := t.timeline().open.meet(from, to)
	return open
}

// Partitioned tells whether a fault keeps packets of one of two hosts from the other at some time between two instants.
func (t Index) Partitioned(a, b sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(t.Cuts, func(c Cut) bool { return c.Begin <= to && c.End >= from && c.Parts(a, b) })
}

// UndisturbedSince is from when on no fault came between two hosts, until an instant; not before another instant. What stood still
// under a fault may do so until the connection is given up. Their way may lead over any relay.
func (t Index) UndisturbedSince(a, b sim.HostID, from, to time.Duration) time.Duration {
	for _, relay := range t.Signals.Relays {
		from = t.linkUndisturbed(a, relay, t.linkUndisturbed(relay, b, from, to), to)
	}
	return t.linkUndisturbed(a, b, from, to)
}

func (t Index) linkUndisturbed(a, b sim.HostID, from, to time.Duration) time.Duration {
	for i := range t.near(a, b) {
		if c := &t.Reach[i]; c.Begin <= to && c.End+t.Net.DownMax >= from && c.Parts(a, b) {
			from = max(from, min(c.End+t.Net.DownMax, to))
		}
	}
	return from
}

// Due is when an operation must have reached a host: Spread after it could leave, but not before Settle after the last
// boot of either end, nor before Settle after the end of a fault that stood in the way until then.
func (t *Truth) Due(saved, booted time.Duration) time.Duration {
	due := max(saved+t.Spread(), booted+t.Settle())
	if end, ok := t.timeline().unsettled.meet(due, due); ok {
		return end + 1
	}
	return due
}

// FromUnixMS is the instant at which a right clock shows so many Unix milliseconds.
func (t Index) FromUnixMS(unixMS uint64) time.Duration {
	return time.Duration(min(unixMS, 1<<42))*time.Millisecond - t.Wall0
}

// HasClockFaults tells whether a fault sets clocks wrong.
func (t Index) HasClockFaults() bool {
	return slices.ContainsFunc(t.Faults, func(w sim.Window) bool { return strings.HasPrefix(w.Kind, "clock-") })
}

// DiskDamaged tells whether a fault damaged a host's disk between two instants: it may have lost any one record.
func (t Index) DiskDamaged(h sim.HostID, from, to time.Duration) bool {
	for i := range t.near(h, h) {
		if w := &t.Faults[i]; w.Kind == "bad-disk" && w.Begin >= from && w.Begin <= to && t.Reach[i].Parts(h, h) {
			return true
		}
	}
	return false
}

// Backgrounded tells whether a browser held up a host's timers, or all of it, at some time between two instants.
func (t Index) Backgrounded(h sim.HostID, from, to time.Duration) bool {
	return t.UnderFault(h, from, to, "hidden-tab", "frozen-tab")
}

// UnderFault tells whether a host is under a fault of these kinds at some time between two instants.
func (t Index) UnderFault(h sim.HostID, from, to time.Duration, kinds ...string) bool {
	for i := range t.near(h, h) {
		if w := &t.Faults[i]; slices.Contains(kinds, w.Kind) && w.Begin <= to && w.End >= from && t.Reach[i].Parts(h, h) {
			return true
		}
	}
	return false
}

// Host returns what is known of a host, an honest stranger to every space where nothing is.
func (t Index) Host(h sim.HostID) *Host {
	if h == 0 || int(h) > len(t.Hosts) {
		return &Host{Liar: "unknown"}
	}
	return &t.Hosts[h-1]
}

// Speaks tells whether a host's kernel speaks a protocol in a life.
func Speaks(h *Host, protocol uint8, life uint32) bool {
	if life > 1 && h.Then != 0 {
		return h.Then >= protocol
	}
	return h.Protocol >= protocol
}

// ProtocolInUse tells whether an honest host ever speaks a protocol.
func (t Index) ProtocolInUse(protocol uint8) bool {
	return slices.ContainsFunc(t.Hosts, func(h Host) bool { return h.Honest && max(h.Protocol, h.Then) >= protocol })
}
