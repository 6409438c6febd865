package scenarios

import (
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addLimits fills in the parameters from which the checkers compute deadlines and bounds. They come from the scenario, the
// simulator's defaults and the timing and the limits that the node declares. The numbers here are the protocol's, those of
// releases 1 and 2, or ceilings that no node declares.
func (b *builder) addLimits(t *checkers.Truth, net *netsim.Network) {
	s, timing := &b.scenario, spec.Timing()
	longest := maxLatency(net, len(b.layout.hosts))
	queue, leastRTO := queueDelay(s, net), 200*time.Millisecond
	if s.Network.Congestion {
		leastRTO = sim.WindowRTO
	}
	t.Net = checkers.NetFigures{
		Latency: longest + time.Duration(s.Network.Jitter*float64(longest)) + s.Network.JitterTime + queue,
		Loss:    s.Network.Loss,
		RTO:     max(leastRTO, 2*2*longest),
		Backlog: backlogDelay(s, 2*longest),
		DialMax: spec.DialTimeout,
		DownMax: 30 * time.Second,

		Congestion:    s.Network.Congestion,
		QueuesAcks:    spec.CarriesPackets(&s.Network),
		Rates:         net.Rates,
		RateUnderLoss: b.rateUnderLoss(net),
	}
	m := spec.MembershipOf(s.Node)
	t.Views = checkers.ViewFigures{Active: m.Active, Passive: m.Passive, Cycle: m.Cycle, Answer: timing.ProbeTimeout, LeafStay: timing.LeafStay}
	t.Net.Between = func(a, b netsim.HostID) time.Duration {
		return time.Duration((1+s.Network.Jitter)*float64(max(net.Latency(a, b), net.Latency(b, a)))) + s.Network.JitterTime + queue
	}
	t.Net.DialsTimeOut = func(a, b netsim.HostID) bool {
		isDirect := netsim.Direct(net.NAT(a), net.NAT(b)) // the way through a relay may be shorter
		base := net.Latency(a, b) + net.Latency(b, a)
		median := time.Duration((1+s.Network.Jitter/2)*float64(base)) + s.Network.JitterTime
		return isDirect && median >= spec.DialTimeout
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
		Pulls:        checkers.PullFigures{Cells: 8192, Rounds: 40},
		Repair:       repairDelay(spec.Fanout(s.Node), net.MinLatency()),
		Diameter:     diameter(len(b.layout.hosts)),
		DiskFlush:    diskProfile(s.Disk).Flush,
		DiskStrict:   diskProfile(s.Disk).Strict + 50*time.Millisecond,
		StepCPU:      20 * time.Millisecond,
		OperationCPU: op.CostVerify + op.CostEnvelope,
		Timers:       24,
		Patience:     timing.TaskTimeout,
		Tries:        timing.TaskTries,
		Jobs:         jobs,

		LongestSilence: timing.LongestSilence,
		LongestWait:    timing.LongestWait,
	}
	if s.Node.Validation > 0 && !ignoredValidation(b, "").Overridden {
		t.Node.Validation = s.Node.Validation
		t.Node.StepCPU += s.Node.Validation
	}
	b.addDeclaredLimits(t)
	if page := spec.Page(s.Node); !b.hasCustomSeats() { // a user's wrapper need not forward sim.Pager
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

// queueDelay returns the time that a packet may spend in queues: that of a connection's whole send credit on the slowest
// link, and at least 200 ms, which covers the regions.
func queueDelay(s *Scenario, net *netsim.Network) time.Duration {
	if !spec.HasRates(s) {
		return 0
	}
	delay := 200 * time.Millisecond
	if rate := net.SlowestRate(); rate > 0 {
		delay = max(delay, time.Duration(8e9*step.SendCredit/rate))
	}
	return delay
}

// addDeclaredLimits tells the checkers the limits that each build of the run declares, and those that the scenario lowers.
func (b *builder) addDeclaredLimits(t *checkers.Truth) {
	native := checkers.DeclareLimits(spec.DeclaredLimits())
	checkers.SetLimits(t, checkers.LowerLimits(native, spec.LoweredLimits(b.scenario.Node)))
	t.CompiledLimits = map[string]*checkers.Limits{}
	for _, r := range b.releases() {
		if r.build != nil {
			t.CompiledLimits[r.Name] = checkers.DeclareLimits(r.build.Limits)
		}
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
