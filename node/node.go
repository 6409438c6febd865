package node

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/agents"
	"github.com/lifegraph-os/lgos-sim/node/internal/consent"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/enforce"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/peerstore"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Config is what a node knows before its first boot.
type Config struct {
	Store    *op.Store // the cache of decoded operations, which nodes may share
	Kernel   kernel.Version
	Spaces   []Space
	Fanout   int           // how many neighbours a new operation is pushed to
	Period   time.Duration // the interval of anti-entropy, in which neighbours compare heads
	Heads    int           // how many neighbours heads are compared with in each period; 0 means 2
	Receipts int           // w: how many other hosts must store an operation before it is durable
	Jobs     int           // how many jobs the host computes for others at once; 0 means 1
	Profile  string        // the device profile that the host's compute offers advertise; "" if it has no compute device
	Index    bool          // keep a full-text index of each space; it takes memory, but without it word queries scan all texts
	Page     int           // records in a page of the disk at boot, from kernel 4 on; 0 means 512. See FirstPage

	Signaling  overlay.Signaling  // from kernel 3 on; without services, peers are dialled directly
	Membership overlay.Membership // from kernel 3 on; zero fields mean 5 active and 30 passive peers, and a cycle of 10 s
	Degree     int                // the limit on links, from kernel 3 on; 0 means as many as the node's spaces need

	// StaticPeers restricts the neighbours in each space to the contacts of its invitation, and keeps a link to all of them.
	// Membership.Active must exceed their number. Before kernel 3 a node dials only contacts anyway, but at most four.
	StaticPeers bool

	// Leaf keeps the node out of the mesh, as it otherwise stays only while its link is too slow. It has no effect before kernel 3,
	// on a server, or with StaticPeers.
	Leaf bool

	Broadcast gossip.Policy // for links of protocol 3; without a strategy, the default policy applies
	Heartbeat time.Duration // the interval of the broadcast strategy's heartbeat; 0 means Period

	// Validation is CPU time that each operation from a peer costs before it is forwarded, on top of its signature.
	// It stands for an application's checks in experiments.
	Validation time.Duration

	Models map[string][32]byte // the SHA-256 of the model of each compute kernel that needs one

	Kernels map[string]step.KernelInfo // the jobs of the host's runner that private tasks may name
	Self    step.Addr                  // the host's own address, which a worker for private tasks announces
	Agents  map[string][32]byte        // the SHA-256 of each agent that the release knows by name

	// RollbackWindow is the running time for which release 4 keeps its disk whole for earlier releases. 0 means seven days,
	// and a negative one that there is no earlier release to go back to.
	RollbackWindow time.Duration

	// Limits lowers some of the limits that Kernel declares, by name, so that a test reaches them. See step.NoteLimit. Those
	// that a scenario's node.limits cannot set are ignored.
	Limits map[string]int

	Files FileLimits // from release 6 on

	Replication Replication // from kernel 3 on
	Timekeeper  []byte      // for a server that charters may name as a timekeeper: the seed of its identity key

	// ServiceIdentity, for a server, is the seed of the identity under which it runs the applications' services without a
	// client, from release 4 on. Spaces authorize that identity like any other.
	ServiceIdentity []byte
}

// Space is an invitation: the genesis operation of a space, and peers that replicate it.
type Space struct {
	Genesis  []byte
	Contacts []step.Addr
}

// Parameters of the layers that no scenario changes.
const (
	dialsPerSpace = 4  // links that a node opens for each space
	legacyDegree  = 24 // the limit on links before kernel 3
	defaultHeads  = 2  // see Config.Heads
	spareReceipts = 2  // neighbours beyond w that are asked for a receipt at once

	retryDelay  = timing.Retry
	flushDelay  = timing.Flush
	redialDelay = timing.Relink
	repairDelay = timing.Repair
	viewDelay   = 16 * time.Millisecond // the least time between updates of subscribed views: one display frame
	cacheDelay  = 2 * time.Second       // before caches that are due are written, so that they do not slow down a boot
	taskTimeout = timing.TaskTimeout
)

// routerSlot gives the embedded module.Slot an unexported field name.
type routerSlot = module.Slot

// Node is one peer.
type Node struct {
	cfg Config
	now step.Now      // of the current step
	out *step.Effects // of the current step; nil between steps

	opening   *opening // nil unless a paged boot is under way
	random    *rand.Rand
	scheduler *kernel.Scheduler
	limits    *limits.Lowered

	// Keys and rights.
	keys             keys
	keyUnsaved       bool                              // the commit of the device key failed
	keyrings         []*secrets.Keyring                // see bootKeyrings
	keyringOf        map[*journal.Log]*secrets.Keyring // the same
	keyringsHaveNews bool                              // since the last rebuildSealedGraphs
	rights           *rights.Rights
	nextAttestAt     time.Duration // a timekeeper does not attest earlier, since its disk may fail each attempt

	// State.
	unreadable   error // why the node has not opened its disk
	journal      *journal.Journal
	graphs       map[*journal.Log]*graph.Graph
	enforcers    map[*journal.Log]*enforce.Enforcer
	content      *content.Store
	erasure      erasure
	snapshotSize map[*journal.Log]int // how many operations the last snapshot of a graph covers

	excerpts    []*excerpt
	excerptsDue []*journal.Log // those that may need one; see excerptOf
	outer       *Node          // of an excerpt's node: the one that shows it
	readable    []readability  // by log
	hiddenBytes int64          // see ShareDisk

	effectChanges uint64 // how often an operation has lost or regained its effect, or older ones have become readable

	// Network.
	overlay    *overlay.Overlay
	peers      peerstore.Store
	signaler   *overlay.Signaler // nil without signaling
	gossip     *gossip.Gossip
	broadcast  *gossip.Broadcast
	reconciler *gossip.Reconciler // nil before kernel 3
	replica    *replica.Replica
	replication
	frame wire.Holder // reused by each decoded frame

	// Compute.
	compute *compute.Compute
	consent consent.Records
	tasks   tasks.Tasks
	agents  agents.Agents
	work    moduleWork

	unreadByCompute map[*journal.Log][]uint32 // sealed entries that may be about tasks, in log order

	// Client requests.
	routerSlot
	instances     module.Instances
	writeQueue    []queuedWrite // between steps, the first waits for an operation that is being committed
	subscriptions []subscription
	onEnd         map[uint64]func() // by request; see module.Host.OnEnd
	refreshAt     time.Duration     // of the last timer that RefreshWithin has set
	moduleTimers  []moduleTimer     // by time
	direct        directState
	listeners     []func(*step.Effects) // see module.Host.OnChange
	appsShared    any                   // see module.Host.Shared
	inspected     *inspectedIndexes     // nil unless a view was inspected since the last step
}

// New returns a node that has not booted.
func New(cfg Config) *Node {
	return &Node{cfg: cfg, limits: limits.Lower(cfg.Limits), routerSlot: module.NewSlot(router)}
}

// Step handles one input.
func (n *Node) Step(now step.Now, in step.Input, out *step.Effects) {
	n.inspected = nil
	if boot, ok := in.(*step.Boot); ok && boot.More || n.opening != nil {
		n.stepOpening(now, in, out)
		return
	}
	n.now, n.out = now, out
	if boot, ok := in.(*step.Boot); n.unreadable != nil || ok && n.refuseDisk(boot.Disk) {
		n.stepUnreadable(in, out)
		return
	}
	n.beginStep()
	if n.overlay != nil {
		n.attestTime()
	}
	if n.signaler != nil && n.signaler.Step(now.Mono, in, out) {
		in = nil // the signaler consumed it
	}
	switch in := in.(type) {
	case *step.Boot:
		n.boot(in)
	case *step.ConnUp:
		n.overlay.ConnUp(in, now.Mono, out)
	case *step.ConnDown:
		wait := redialDelay
		if !n.overlay.Down(in, out) {
			wait = n.overlay.Wait()
		}
		n.replica.ConnDown(in)
		n.scheduler.Soon(maintainLinks, wait, out)
	case *step.Packet:
		n.onPacket(in)
	case *step.Drained:
		n.overlay.Drained(in)
		n.flushPings()
		n.flushBeaconAnswers()
		n.resumePulls(in.Conn)
		n.content.Drained()
	case *step.Timer:
		n.onTimer(in)
	case *step.Request:
		n.onRequest(in)
		n.serveQueuedWrites()
	case *step.Committed:
		n.onCommitted(in)
	case *step.JobDone:
		n.compute.JobDone(in, out)
		n.tasks.JobDone(in)
		n.agents.JobDone(in)
		n.work.jobDone(in)
	}
	n.endStep(in)
}

// beginStep gives the layers the time and the effects of a step.
func (n *Node) beginStep() {
	n.followWallClock()
	n.tasks.Begin(n.now, n.out)
	if n.broadcast != nil {
		n.broadcast.Begin(n.now.Mono, n.out)
	}
	if n.overlay != nil {
		n.overlay.At(n.now.Mono)
	}
}

// endStep lets the layers act on what a step has changed.
func (n *Node) endStep(in step.Input) {
	now, out := n.now, n.out
	n.advanceErasure(in)
	n.rebuildSealedGraphs()
	n.followExcerpts(in)
	n.compute.Flush(now, out)
	n.tasks.Flush()
	for n.agents.Flush(out) { // a run may have submitted a task
		n.tasks.Flush()
	}
	n.overlay.Advance(out)
	before := n.journal.Revision()
	n.advanceReplication(in)
	if n.journal.Revision() != before { // the node's own voter has made a checkpoint, which may erase text
		n.advanceErasure(nil)
		n.rebuildSealedGraphs()
	}
	n.flushBroadcast()
	n.tasks.End()
	n.accountCommits()
	n.limits.Report(n.noteLimit)
	n.out = nil
}

func (n *Node) noteLimit(name string, value int) {
	note := n.out.Note(step.NoteLimit)
	note.Text, note.N = name, int64(value)
}
