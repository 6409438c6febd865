package scenarios

import (
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// addLimits fills in the parameters from which the checkers compute deadlines and bounds. They come from the scenario, the
// simulator's defaults and the timing that the node release declares. Caps on memory and connections are stated here and
// not read from the node, so that raising one there fails the bounds checker.
func (b *builder) addLimits(t *checkers.Truth, net *netsim.Network) {
	s, timing := &b.scenario, spec.Timing()
	longest := maxLatency(net, len(b.layout.hosts))
	queue := time.Duration(0)
	if s.Network.Bandwidth {
		queue = 200 * time.Millisecond // a connection's whole send credit on the slowest uplink of the matrix
	}
	t.Net = checkers.NetFigures{
		Latency: longest + time.Duration(s.Network.Jitter*float64(longest)) + queue,
		Loss:    s.Network.Loss,
		RTO:     max(200*time.Millisecond, 2*2*longest),
		DialMax: 10 * time.Second,
		DownMax: 30 * time.Second,
	}
	m := spec.MembershipOf(s.Node)
	t.Views = checkers.ViewFigures{Active: m.Active, Passive: m.Passive, Cycle: m.Cycle, Answer: timing.ProbeTimeout, Walks: 100, Degree: 250, Side: 40}
	t.Net.Between = func(a, b netsim.HostID) time.Duration {
		return time.Duration((1+s.Network.Jitter)*float64(max(net.Latency(a, b), net.Latency(b, a)))) + queue
	}
	t.Node = checkers.NodeFigures{
		GossipPeriod: spec.GossipPeriod(s.Node),
		GossipTurns:  gossipRounds(spec.Fanout(s.Node), s.Node.Quorum(), len(b.layout.hosts)),
		Compared:     headComparisons,
		Dials:        dials,
		Degree:       24,
		PerPeer:      2,
		Greet:        timing.Handshake,
		Relink:       timing.Relink,
		BackoffMin:   timing.BackoffMin,
		BackoffMax:   timing.BackoffMax,
		BatchFlush:   timing.Flush,
		Retry:        timing.Retry,
		CatchUp:      timing.CatchUp,
		Pulls:        checkers.PullFigures{Cells: 8192, Rounds: 40, Served: 16, Idle: 20},
		Answer:       144 << 10,
		Repair:       repairDelay(spec.Fanout(s.Node), net.MinLatency()),
		Diameter:     diameter(len(b.layout.hosts)),
		DiskStrict:   diskProfile(s.Disk).Strict + 50*time.Millisecond,
		StepCPU:      20 * time.Millisecond,
		Waiting:      4096,
		Timers:       24,
		Debts:        256,
		Patience:     timing.TaskTimeout,
		Tries:        timing.TaskTries,
		Jobs:         jobs,
	}
	t.Node.Queues = queueLimits(t)
	if page := spec.Page(s.Node); b.settings.Seat == nil { // a user's wrapper need not forward sim.Pager
		t.Node.Boot = checkers.BootFigures{
			Records: page, Bytes: 256 * page, Slice: 4 * page,
			Read: diskProfile(s.Disk).Read, Verify: timing.BootVerify, Replay: timing.BootReplay,
		}
	}
	if spec.UsesBroadcast(s) {
		t.Broadcast = spec.BroadcastFigures(s.Node)
		t.Node.Repair = repairDelay(0, 0) + t.Broadcast.Timeout // a receipt request overtakes dependencies that travel along the tree, and the node waits for those
	}
}

// queueLimits returns the limits of the queues that a node keeps on behalf of others (I16).
func queueLimits(t *checkers.Truth) map[string]int {
	const shares, share = 8, 4 << 20 // of the causal buffer: the number of peers that can fill their share, and its size in bytes
	return map[string]int{
		"journal.waiting":               shares * t.Node.Waiting,
		"journal.waiting-bytes":         shares * share,
		"journal.share-bytes":           share,
		"journal.share-evicted":         t.Node.Waiting,
		"journal.refused":               4096,
		"overlay.passive":               t.Views.Passive,
		"overlay.requests":              3 * max(3, t.Views.Active),
		"overlay.legacy-inbound":        t.Views.Side / 2,
		"overlay.suggested":             t.Views.Passive / 4,
		"overlay.lost":                  3,
		"overlay.anchors":               12,
		"overlay.budgets":               64,
		"overlay.incompatible":          256,
		"overlay.reassembly-bytes":      8 << 20,
		"overlay.link-reassembly-bytes": 1 << 20,
		"signaling.callers":             256,
		"signaling.answers":             8,
		"broadcast.outbox-bytes":        256 << 10,
		"broadcast.announcements":       1024,
		"broadcast.awaited":             1024,
		"broadcast.doubts":              64,
		"broadcast.leaders":             32,
		"broadcast.scores":              64,
		"reconcile.wanted":              1024,
		"reconcile.cells":               t.Node.Pulls.Cells,
		"replica.debts":                 t.Node.Debts,
		"quorum.writes":                 16,
		"tasks.kept":                    1 << 16,
		"tasks.assigned":                64,
		"tasks.answered":                64,
		"tasks.partial":                 4,
		"beacon.questions":              256,
		"shelf.loans":                   64,
		"shelf.unconfirmed-bytes":       16 << 20,
		"shelf.copies-with-orphans":     0,
		"lender.orders":                 2,
		"node.views":                    256,
	}
}

// maxLatency returns the greatest base latency between two hosts. In a large network it samples every k-th host.
func maxLatency(net *netsim.Network, n int) time.Duration {
	stride := max(1, n/1000)
	longest := time.Duration(0)
	for a := 1; a <= n; a += stride {
		for b := 1; b <= n; b += stride {
			if a != b {
				longest = max(longest, net.Latency(netsim.HostID(a), netsim.HostID(b)))
			}
		}
	}
	return longest
}

// repairDelay returns how long a neighbour that is asked for a receipt waits before it requests missing dependencies. With
// a fanout of four or more it already has them, because what the author had reached it by some path at about the same
// time. That does not hold if each extra link takes longer than the wait.
func repairDelay(fanout int, nearest time.Duration) time.Duration {
	wait := spec.Timing().Repair
	if fanout < spec.DefaultFanout || nearest >= wait {
		return wait
	}
	return 0
}

// diameter bounds the hops between two hosts of a random graph of degree four or more: log2(n) + 2 exceeds the log3(n log
// n) that Bollobás and de la Vega (1982) give for that degree.
func diameter(n int) int { return bits.Len(uint(n)) + 2 }

// gossipRounds returns the number of periods after which an operation has reached every host, except those whose last
// comparison was lost.
//
// With a fanout of four or more, pushes reach all but about e^-4 of the hosts (Eugster et al. 2004), and the rest have
// compared heads with a neighbour after two periods.
//
// With a lower fanout the operation spreads by push-pull gossip, starting from its author and the hosts that gave
// receipts. In each period a host starts headComparisons comparisons, receives as many, and either side learns. So the
// number of informed hosts grows by a factor of 1+2·headComparisons until most are informed, and one round later almost
// all are (Karp et al. 2000). Truth.Spread adds that last round.
func gossipRounds(fanout, receipts, n int) int {
	rounds := 0
	for know := receipts + 1; know < n && fanout < spec.DefaultFanout; know *= 1 + 2*headComparisons {
		rounds++
	}
	return max(2, rounds)
}
