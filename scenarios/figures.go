package scenarios

import (
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// figures fills in what settle times are computed from. They come from the scenario, the world's defaults and the
// configuration that nodes are given: never from a constant of the nodes.
func (b *build) figures(t *checkers.Truth, net *netsim.Network) {
	s := &b.scenario
	longest := farthest(net, len(b.cast.members))
	queue := time.Duration(0)
	if s.Network.Bandwidth {
		queue = 200 * time.Millisecond // a full credit of a connection on the slowest uplink of the matrix
	}
	t.Net = checkers.NetFigures{
		Latency: longest + time.Duration(s.Network.Jitter*float64(longest)) + queue,
		Loss:    s.Network.Loss,
		RTO:     max(200*time.Millisecond, 2*2*longest),
		DialMax: 10 * time.Second,
		DownMax: 30 * time.Second,
	}
	m := spec.MembershipOf(s.Node)
	t.Views = checkers.ViewFigures{Active: m.Active, Passive: m.Passive, Cycle: m.Cycle, Answer: 5 * time.Second, Walks: 100, Degree: 250, Side: 40}
	t.Net.Between = func(a, b netsim.HostID) time.Duration {
		return time.Duration((1+s.Network.Jitter)*float64(max(net.Latency(a, b), net.Latency(b, a)))) + queue
	}
	t.Node = checkers.NodeFigures{
		GossipPeriod: spec.GossipPeriod(s.Node),
		GossipTurns:  turns(spec.Fanout(s.Node), s.Node.Quorum(), len(b.cast.members)),
		Compared:     compared,
		Dials:        dials,
		Degree:       24,
		PerPeer:      2,
		Greet:        10 * time.Second,
		Relink:       250 * time.Millisecond,
		BackoffMin:   250 * time.Millisecond,
		BackoffMax:   4 * time.Second,
		BatchFlush:   100 * time.Millisecond,
		Retry:        2 * time.Second,
		CatchUp:      3 * time.Second,
		Pulls:        checkers.PullFigures{Cells: 8192, Rounds: 40, Served: 16, Idle: 20},
		Answer:       144 << 10,
		Repair:       repair(spec.Fanout(s.Node), net.MinLatency()),
		Diameter:     diameter(len(b.cast.members)),
		DiskStrict:   diskProfile(s.Disk).Strict + 50*time.Millisecond,
		StepCPU:      20 * time.Millisecond,
		Waiting:      4096,
		Timers:       24,
		Debts:        256,
		Patience:     6 * time.Second,
		Tries:        3,
		Jobs:         jobs,
	}
	t.Node.Queues = queues(t)
	if spec.UsesBroadcast(s) {
		t.Broadcast = spec.BroadcastFigures(s.Node)
		t.Node.Repair = repair(0, 0) + t.Broadcast.Timeout // a wish for a receipt overtakes causes that come along a tree, and these are waited for
	}
}

// queues are the caps of what a node keeps for others (I16).
func queues(t *checkers.Truth) map[string]int {
	const shares, share = 8, 4 << 20 // of the causal buffer: how many peers can fill theirs, and the bytes of one
	return map[string]int{
		"journal.waiting":         shares * t.Node.Waiting,
		"journal.waiting-bytes":   shares * share,
		"journal.share-bytes":     share,
		"journal.refused":         4096,
		"overlay.passive":         t.Views.Passive,
		"overlay.lost":            3,
		"overlay.anchors":         12,
		"overlay.budgets":         64,
		"signaling.callers":       256,
		"signaling.answers":       8,
		"broadcast.outbox-bytes":  256 << 10,
		"broadcast.announcements": 1024,
		"broadcast.awaited":       1024,
		"broadcast.doubts":        64,
		"reconcile.wanted":        1024,
		"reconcile.cells":         t.Node.Pulls.Cells,
		"replica.debts":           t.Node.Debts,
		"quorum.writes":           16,
		"beacon.questions":        256,
		"shelf.loans":             64,
		"lender.orders":           2,
		"node.views":              256,
	}
}

// farthest is the greatest base latency between two hosts; of many hosts, every k-th is looked at.
func farthest(net *netsim.Network, n int) time.Duration {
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

// repair is after how long a neighbour who is asked for a receipt asks for causes that it misses. Where operations are pushed
// to four neighbours and more, it has them already: what its neighbour had reached it by some way about as soon. Not so where
// each further link of that way takes longer than it waits.
func repair(fanout int, nearest time.Duration) time.Duration {
	const wait = 250 * time.Millisecond
	if fanout < spec.DefaultFanout || nearest >= wait {
		return wait
	}
	return 0
}

// diameter bounds the links between two hosts of a random graph with at least four neighbours each: log2(n) + 2 exceeds
// what Bollobás and de la Vega (1982) give for four or more, log3(n log n).
func diameter(n int) int { return bits.Len(uint(n)) + 2 }

// turns is after how many periods an operation is where it must be, but for hosts whose last comparison was lost. Where it
// is pushed to four neighbours and more, pushes reach all but about e^-4 of the hosts (Eugster et al. 2004), and their
// neighbours have had their turn after two. Where it is pushed to fewer, it spreads as a rumour by push and pull: each host
// opens some comparisons in a period, as many are opened to it, and either side learns, so that those who know become
// 1+2·compared times as many until most know, and a round later all but nobody does not (Karp et al. 2000; that round is
// the one which Spread adds). It begins with its author and those who gave the receipts.
func turns(fanout, receipts, n int) int {
	rounds := 0
	for know := receipts + 1; know < n && fanout < spec.DefaultFanout; know *= 1 + 2*compared {
		rounds++
	}
	return max(2, rounds)
}
