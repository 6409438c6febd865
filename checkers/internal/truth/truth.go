// Package truth holds the ground truth of a run (hosts, spaces, faults and configured limits) and derives deadlines
// from it.
package truth

import (
	"iter"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/run/sigcache"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Truth is the ground truth: what the builder of a scenario knows and no node does. It says which hosts are honest,
// which identities they have, and the parameters from which checkers compute every bound. Of the node's code they
// take only the timing and the limits that it declares.
type Truth struct {
	Hosts  []Host // host h is Hosts[h-1]
	Spaces []Space
	Texts  []Text
	Faults []sim.Window  // the plan's fault windows; no deadline expires while one is open
	Cuts   []Cut         // the faults that partition hosts
	Reach  []Cut         // one for each of Faults, with the pairs of hosts of which it may disturb one or both
	Calm   time.Duration // from then on no fault is open and no client sends a new request
	End    time.Duration // of the plan
	Wall0  time.Duration // what a correct wall clock shows at the start

	NoPrivateTasks bool // no client starts a private task or an agent
	UsesRooms      bool // some client may create a room
	AsksForErasure bool // some client may have text erased, or give a space a retention by its upgrade
	UsesCourses    bool // some client may answer an assignment
	EditsDocuments bool // some client may edit the blocks of a document

	External bool     // the hosts run other programs than LGOS nodes, so that only their clients' logs can be checked
	Promises []string // the properties of the checker history that must hold

	// JobTime returns how long a job takes on a host's compute device. It is nil if that is not known.
	JobTime func(h sim.HostID, kernel string, work uint64) time.Duration
	// IsJobTimeMeasured reports whether that time is from a measured profile, and no round number. It is set if JobTime is.
	IsJobTimeMeasured func(h sim.HostID, kernel string) bool

	// ClientLogs returns the logs of the clients of the workload history, once the run is over. It is nil if there are none.
	ClientLogs func() []*clientlog.Log

	Unvetted bool // the anchors of invitations are random; otherwise each has two honest ones
	Exposed  int  // honest hosts that Byzantine ones can surround in some space, for lack of an honest anchor

	// Links returns the peers to which a fixed topology links a host in a space. It is nil if nodes find their own peers.
	Links func(space [32]byte, h sim.HostID) []sim.HostID

	// Contacts returns the peers that a host's invitations to a space name. Some may be no hosts of the run. It may be nil.
	Contacts func(space [32]byte, h sim.HostID) []sim.HostID

	Receipts      int     // an operation is durable with receipts from this many other hosts
	MinDurable    float64 // the fraction of requests that must become durable; 0 requires none
	MinDurableWhy string  // why the scenario lowered MinDurable, or ""

	// RollbackWindow is the running time for which disks of format 2 must stay whole for format 1. It is not positive if they
	// need not.
	RollbackWindow time.Duration

	Net   NetFigures
	Node  NodeFigures
	Views ViewFigures

	Limits         *Limits            // of this build; see SetLimits
	CompiledLimits map[string]*Limits // of every compiled build in the run, by Release.Name

	Signals SignalFigures
	Rollout Rollout

	Broadcast BroadcastFigures // zero if no host runs release 3

	// Agents has the SHA-256 of each agent that nodes know by name. It is nil if no client of the run starts an agent.
	Agents map[string][32]byte

	// Reference runs the reference implementation of a compute kernel. Nil means the References of package gpu.
	Reference func(kernel string, input []byte) ([]byte, error)

	// Kernels describes the jobs that private tasks may name. Nil means that the table is not known.
	Kernels map[string]step.KernelInfo
	Models  map[string][32]byte // the hash of each job's model, if it has one

	// Stored yields the content of the table of decoded operations that honest hosts share: their bytes, and everything
	// that was decoded from them. Nil means that there is no such table.
	Stored iter.Seq[[]byte]

	// Signatures is the run's cache of Ed25519's results, which nodes use too. If it is nil, every signature is verified anew.
	Signatures *sigcache.Cache

	indexed     faultIndex
	retirements retirements
}

// Index adds the queries that only checkers need to a Truth. They are not methods of Truth, because package checkers
// exports that type, and with it every exported method.
type Index struct{ *Truth }

// Cut is a fault window during which the traffic between some hosts is lost or disturbed.
type Cut struct {
	Begin, End time.Duration
	Parts      func(a, b sim.HostID) bool // whether it affects a pair, in at least one direction
	Only       sim.HostID                 // if not 0, it affects only pairs that include this host
}

// Host is the ground truth about one host.
type Host struct {
	Honest   bool
	Absent   bool     // it takes no part, as in a shrunk plan; Liar is not empty
	Nodeless bool     // a signaling service or a relay: neither Honest, which applies to nodes, nor Byzantine
	Liar     string   // its Byzantine strategy; empty for an honest host
	Identity [32]byte // its user's public key; zero if it has no user
	Seed     [32]byte // of that identity's private key
	Spaces   [][32]byte
	Address  uint32 // at which peers reach a real node; 0 for a simulated one, whose address is its number
	Degree   int    // a server's connection limit; 0 for a tab
	Protocol uint8  // the highest protocol version that its release speaks
	Schema   uint8  // the highest schema that its release knows
	Then     uint8  // the release that it runs from its second boot on; 0 if it does not change
	Beacon   bool
	Leaf     bool   // it is configured to stay out of the mesh
	Service  bool   // from release 4 on it signs in as Identity at boot, and runs the applications' services
	Device   string // the profile of its compute device; empty if it has none
	Rounding string // that device's, of gpu.Roundings; empty if it rounds a matrix product like the reference

	// Releases lists every release that the host may run, and Booted returns that of one boot. If they are nil, Protocol,
	// Schema and Then describe the releases.
	Releases []Release
	Booted   func(life uint32) Release

	// Launched returns what the host's launcher started in a boot that has begun, and Bundled is the artefact that the
	// launcher came with. Both are nil if the host has none.
	Launched func(life uint32) Launch
	Bundled  []byte
}

// Space is one space of the run, with the genesis operation that each of its hosts was given.
type Space struct {
	ID      [32]byte
	Genesis []byte
	Name    string

	Placement // the initial one; zero if the space has no beacons
	Priority  Priority
	Reserve   Reserve
}

// NetFigures are the network's timing in the absence of faults.
type NetFigures struct {
	Latency time.Duration // the greatest one-way latency of a packet, jitter and queueing included
	Loss    float64       // the fraction of packets that the network loses without any fault
	RTO     time.Duration // the longest retransmission timeout of a reliable channel
	Backlog time.Duration // what congestion control adds to a frame that waits behind a connection's whole send credit
	Setup   time.Duration // what signaling, ICE, DTLS and SCTP add to a dial
	DialMax time.Duration // a dial times out after this long
	DownMax time.Duration // a silent connection times out after this long

	Between func(a, b sim.HostID) time.Duration // the Latency of one pair of hosts, in either direction

	// DialsTimeOut reports whether at least half of the round trips between two hosts outlast a dial. It may be nil.
	DialsTimeOut func(a, b sim.HostID) bool

	// Rates returns those of a host's uplink and downlink in bit/s, where 0 means unlimited. It may be nil.
	Rates func(h sim.HostID) (up, down float64)

	// RateUnderLoss returns the bit/s that congestion control lets a connection between two hosts carry at the network's loss
	// rate, or 0 if they cannot connect. It is nil if loss limits no connection.
	RateUnderLoss func(a, b sim.HostID) float64

	Congestion bool // connections have congestion control, so a message may wait for the window even without loss
	QueuesAcks bool // acknowledgements wait in the links' queues, so a full downlink also slows what its host sends
}

// NodeFigures are the periods and limits that nodes were configured with, and those of their hosts' profile.
type NodeFigures struct {
	GossipPeriod time.Duration // heads are compared this often
	GossipTurns  int           // periods in a round-robin over all neighbours
	Compared     int           // neighbours with which a node compares heads in a period
	Dials        int           // links that a node opens for each space
	Degree       int           // a node's connection limit
	PerPeer      int           // the limit on incoming connections from one peer
	Greet        time.Duration // the handshake timeout
	Relink       time.Duration // a lost link is replaced after this long
	BackoffMin   time.Duration // the first dial back-off; it doubles with each round of dials since the last handshake
	BackoffMax   time.Duration // the longest dial back-off
	BatchFlush   time.Duration // the longest time until received operations are forwarded and committed
	Retry        time.Duration // receipts are requested again after this long
	CatchUp      time.Duration // the timeout for the response to a summary
	Pulls        PullFigures
	Answer       int           // the limit on the bytes of operations in that response
	Repair       time.Duration // missing parents are requested after this long; 0 if receipts never need that
	Diameter     int           // the most hops between two honest hosts of one space, over honest hosts
	DiskStrict   time.Duration // the longest strict commit
	DiskFlush    time.Duration // the age at which a relaxed commit survives a power loss
	StepCPU      time.Duration // the most virtual CPU time of one step
	OperationCPU time.Duration // what each operation of an imported file adds to that
	Validation   time.Duration // what the scenario makes each operation from a peer cost, beyond the usual
	Waiting      int           // the limit on one peer's operations in one space that wait for their parents
	Timers       int           // the limit on pending timers
	Debts        int           // the limit on pending receipts for one connection
	Round        time.Duration // the timeout for beacons and for replicas of a remote space
	Hedge        time.Duration // a request is hedged to one more replica after this long
	Shelf        int           // the size of the remote-space cache in bytes; 0 if there is none
	Patience     time.Duration // a task without a quorum is given to more workers after this
	Tries        int           // how many more timeouts a requester waits once no worker is left to ask
	Jobs         int           // the limit on concurrent jobs for other hosts

	// The ceilings of the timeouts that follow a link's delay and rate: for a peer's silence, and for one request.
	LongestSilence, LongestWait time.Duration

	Boot   BootFigures
	Queues map[string]int // the caps of the queues of step.InspectQueues, by "layer.queue"
}

// ViewFigures are the membership parameters of hosts that speak protocol 3.
type ViewFigures struct {
	Active, Passive int           // the most peers of a space in each view
	Cycle           time.Duration // between two shuffles; links are maintained four times a cycle
	Answer          time.Duration // a quiet neighbour must answer a probe within this time
	LeafStay        time.Duration // the longest time for which a slow link keeps a host out of the mesh at once
	LeafSearch      time.Duration // for how long Byzantine contacts may be all the bridges on an operation's way; 0 in most runs
	Walks           int           // random walks of one neighbour that are forwarded in a cycle
	Degree, Side    int           // a tab's connection limit, and the part of it that no active view may use
}

// Settle returns how long after the last disturbance (the end of a fault, or a boot) all honest hosts have what any
// connected one has. First the links must be back: a dead connection times out (DownMax), a pending dial fails
// (DialMax), the back-off passes (BackoffMax), a new connection is set up (Setup), and the dial and the handshake take
// a round trip each. Then Spread passes.
func (t *Truth) Settle() time.Duration {
	f := &t.Net
	connect := f.DownMax + f.DialMax + t.Node.BackoffMax + ConnectTime(t) + time.Duration(MaxResends(f, 4))*f.RTO
	return connect + t.Spread()
}

// ConnectTime returns how long it takes to open a link if no packet is lost: Setup, and a round trip each for the dial and
// the handshake.
func ConnectTime(t *Truth) time.Duration { return t.Net.Setup + 4*(t.Net.Latency+t.Node.StepCPU) }

// Spread returns how long an operation takes to reach all honest hosts in the absence of faults. It is the sum of these
// worst cases:
//
//   - On each of Diameter links the operation waits for a batch to be flushed, and takes one latency and one step
//     of CPU. If it is only announced on that link, it also waits for the announcement's batch and timeout.
//   - The last push is lost. The host compares heads with a neighbour that has the operation after GossipTurns
//     periods, or one more if that comparison is lost too. The comparison, the request and the response take one
//     latency each.
//   - These Diameter+3 crossings suffer MaxResends retransmissions, of one RTO each.
//   - A leaf's bridges are all Byzantine, until an honest contact has its turn.
func (t *Truth) Spread() time.Duration {
	n, f := &t.Node, &t.Net
	cross := f.Latency + n.StepCPU
	way := time.Duration(n.Diameter) * (cross + n.BatchFlush + t.Broadcast.Batch + t.Broadcast.Timeout)
	notice := time.Duration(max(n.GossipTurns, 1)+1)*n.GossipPeriod + 3*cross
	return way + notice + time.Duration(MaxResends(f, n.Diameter+3))*f.RTO + t.Views.LeafSearch
}

// MaxResends bounds the losses in a sequence of n crossings: it returns the least r for which more than r losses have a
// probability below one in a million. By the union bound, more than r losses in n+r tries have a probability of at most
// C(n+r, r+1) Loss^(r+1).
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

// Promise returns the durability deadline: how long after its acceptance an operation becomes durable if that takes the
// given number of tries and no packet is lost. In one try the receipt request crosses the link, missing parents are
// fetched (Repair and a round trip), the commit in progress and then a strict one complete, and the receipt crosses
// back. A try that brought too few receipts is followed by another after Retry.
func (t *Truth) Promise(tries int) time.Duration {
	n := &t.Node
	cross := t.Net.Latency + n.StepCPU
	try := 2*cross + 2*n.DiskStrict
	if n.Repair > 0 {
		try += n.Repair + 2*cross
	}
	return try + time.Duration(tries-1)*(n.Retry+try)
}

// DurabilityTries is the number of tries within which an operation must become durable once faults have ended.
const DurabilityTries = 3

// Liveness returns how long after the last disturbance every operation is at all honest hosts and durable. A run that
// ends sooner cannot be checked completely.
func (t *Truth) Liveness() time.Duration { return t.Settle() + t.Promise(DurabilityTries) }

// Disturbed reports whether any fault is open at some time in [from, to].
func (t *Truth) Disturbed(from, to time.Duration) bool {
	_, open := t.faultIndex().open.firstOverlap(from, to)
	return open
}

// Partitioned reports whether a fault blocks packets between two hosts, in either direction, at some time in [from,
// to].
func (t Index) Partitioned(a, b sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(t.Cuts, func(c Cut) bool { return c.Begin <= to && c.End >= from && c.Parts(a, b) })
}

// UndisturbedSince returns the earliest time in [from, to] since which no fault has affected the path between two
// hosts, which may lead through any relay. A connection that a fault stalled may stay stalled until it times out.
func (t Index) UndisturbedSince(a, b sim.HostID, from, to time.Duration) time.Duration {
	for _, relay := range t.Signals.Relays {
		from = t.linkUndisturbed(a, relay, t.linkUndisturbed(relay, b, from, to), to)
	}
	return t.linkUndisturbed(a, b, from, to)
}

func (t Index) linkUndisturbed(a, b sim.HostID, from, to time.Duration) time.Duration {
	for i := range t.faultsAt(a, b) {
		if c := &t.Reach[i]; c.Begin <= to && c.End+t.Net.DownMax >= from && c.Parts(a, b) {
			from = max(from, min(c.End+t.Net.DownMax, to))
		}
	}
	return from
}

// Due returns an operation's delivery deadline: Spread after it was saved, but no sooner than Settle after the last
// boot of either end, or Settle after the end of a fault that was in the way until then.
func (t *Truth) Due(saved, booted time.Duration) time.Duration {
	due := max(saved+t.Spread(), booted+t.Settle())
	if end, ok := t.faultIndex().settling.firstOverlap(due, due); ok {
		return end + 1
	}
	return due
}

// FromUnixMS returns the virtual time at which a correct clock shows the given Unix milliseconds.
func (t Index) FromUnixMS(unixMS uint64) time.Duration {
	return time.Duration(min(unixMS, 1<<42))*time.Millisecond - t.Wall0
}

// Host returns the ground truth about a host. An unknown host is not honest and belongs to no space.
func (t Index) Host(h sim.HostID) *Host {
	if h == 0 || int(h) > len(t.Hosts) {
		return &Host{Liar: "unknown"}
	}
	return &t.Hosts[h-1]
}
