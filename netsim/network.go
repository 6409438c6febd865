package netsim

import (
	"fmt"
	"math"
	"math/bits"
	"slices"
	"time"
)

// Config describes a network. Exactly one of Sites and Pairs supplies the base latency.
type Config struct {
	Seed  uint64
	Luck  uint64 // network seed: varies packet outcomes but not host placement; 0 uses Seed alone
	Hosts int    // hosts are numbered 1..Hosts
	Sites *Sites
	Pairs *Pairs
	NAT   NATShares

	// Jitter is added to each packet's latency, as a fraction of the base latency. It is uniform in 0..Jitter or, if
	// JitterSigma is set, lognormal with median Jitter and capped at 100 times the base. It is never negative, so the
	// base latency is a lower bound.
	Jitter      float64
	JitterSigma float64
	JitterTime  time.Duration // widens the range of uniform jitter by this much, whatever the base latency

	Loss, Dup, Corrupt, Reorder float64       // fractions of packets
	Hold                        time.Duration // maximum extra delay of a reordered packet; 0 means 50 ms

	// Up and Down are every host's bandwidth in bit/s; 0 means unlimited. SiteBandwidth takes them from Sites instead.
	// A packet is serialised on the sender's uplink and again on the receiver's downlink.
	Up, Down      float64
	SiteBandwidth bool
	Queue         int // uplink queue capacity in bytes, including the new packet; 0 means unlimited
	Header        int // bytes added to each packet's Size on a link

	// Congestion selects the simulator's model of a connection. With any but NoCongestion, messages travel in packets of at
	// most SegmentBytes, and the headers of SCTP and DTLS are added to Header.
	Congestion Congestion
	Native     *HostSet      // the hosts that are no tabs, or nil; see DCSCTP
	TabTimeout time.Duration // with DCSCTP, the limit of a tab's retransmission backoff; 0 means that of other hosts

	// BurstyDownlinks, with Congestion, lets a downlink save up idle time for 1 MiB, and then exceed its rate if several hosts
	// send to it. It is the model of stored plans that name none.
	BurstyDownlinks bool

	// Packets, with DCSCTP, has the simulator carry each segment, acknowledgement and consent check of ICE as a packet of its
	// own. Queue then limits the downlinks too, and BurstyDownlinks does not apply.
	Packets bool

	// SharedWindow, with Congestion, makes unreliable messages wait for the same window as reliable ones, as in SCTP. Without
	// it they are sent at once, which is the model of stored plans that name none.
	SharedWindow bool
}

// Congestion is a kind of congestion control.
type Congestion uint8

const (
	NoCongestion       Congestion = iota // a message of any length is one packet, and is sent at once
	SCTP                                 // as in RFC 4960
	SCTPWithoutRestart                   // the same, but an idle connection keeps its window, as in pion
	DCSCTP                               // as in Chromium, but SCTPWithoutRestart for the hosts of Config.Native
)

const (
	minRate  = 1000 // minimum bandwidth in bit/s
	maxQueue = 1 << 30
	maxHosts = 1 << 22
)

// Network holds each host's uplink and downlink, and the active rules. Depart modifies only the sender's uplink and
// Arrive only the receiver's downlink, so hosts share no mutable state between rule changes.
type Network struct {
	packetKey    uint64 // seeds the random decisions about packets
	placementKey uint64 // seeds NAT types and pair latencies
	hosts        int

	fixedLatency int64      // base latency if there is only one site, otherwise 0
	site         []uint16   // indexed by host
	base         []int64    // site-to-site latency matrix
	sites        int        // row length of base
	pairLatency  *quantiles // lognormal base latency of a pair; nil if Sites is used
	minLatency   int64      // lower bound on all latencies
	names        []string   // indexed by site
	siteRates    *Sites     // nil unless hosts have their site's bandwidth
	nat          []NAT      // indexed by host

	jitter          uint64 // fraction of the base latency, in units of 2^-32
	jitterTime      int64
	lognormalJitter *quantiles // fraction of the base latency, in units of 2^-20; nil for uniform jitter
	loss            probability
	dup             probability
	corrupt         probability
	reorder         probability
	hold            int64
	hasAnomalies    bool // dup, corrupt or reorder is non-zero

	upLimited   bool // some uplink has a bandwidth limit, or a rule has ever set one
	downLimited bool // some downlink has a bandwidth limit
	uplinks     []link
	downlinks   []downlink
	queue       int64
	header      int64
	congestion  Congestion
	tabTimeout  time.Duration
	native      HostSet
	pairLimits  []pairLimit
	pairs       []map[HostID]*link // by sender and receiver; nil without pairLimits

	burstyDownlinks bool
	packets         bool
	sharedWindow    bool

	rules    int // number of slots in use
	words    int // words per host in the from and to masks
	from, to []uint64
	slots    []slot
}

// link is one direction of a host's access link.
type link struct {
	free time.Duration // when all accepted packets have been transmitted
	ps   uint64        // picoseconds per byte; 0 means unlimited
	rate uint64        // the ps at which free was computed, which a rule may have overridden
}

type namedShare struct {
	name  string
	value float64
}

func checkShares(list []namedShare) error {
	for _, s := range list {
		if !(s.value >= 0 && s.value <= 1) {
			return errorf("%s %v is not in 0..1", s.name, s.value)
		}
	}
	return nil
}

func errorf(format string, args ...any) error { return fmt.Errorf("netsim: "+format, args...) }

func (c *Config) check() error {
	switch {
	case c.Hosts < 1 || c.Hosts > maxHosts:
		return errorf("Hosts %d is not in 1..%d", c.Hosts, maxHosts)
	case (c.Sites == nil) == (c.Pairs == nil):
		return errorf("exactly one of Sites and Pairs must be set")
	case !(c.Jitter >= 0 && c.Jitter <= 100):
		return errorf("Jitter %v is not in 0..100", c.Jitter)
	case !(c.JitterSigma >= 0 && c.JitterSigma <= 5):
		return errorf("JitterSigma %v is not in 0..5", c.JitterSigma)
	case c.JitterTime < 0 || c.JitterTime > time.Hour:
		return errorf("JitterTime %v is not in 0s..1h", c.JitterTime)
	case c.JitterTime > 0 && c.JitterSigma > 0:
		return errorf("JitterTime is uniform, and cannot be combined with JitterSigma")
	case c.Hold < 0:
		return errorf("Hold %v is negative", c.Hold)
	case checkRate("Up", c.Up) != nil:
		return checkRate("Up", c.Up)
	case checkRate("Down", c.Down) != nil:
		return checkRate("Down", c.Down)
	case c.TabTimeout < 0:
		return errorf("TabTimeout %v is negative", c.TabTimeout)
	case c.Congestion > DCSCTP:
		return errorf("Congestion %d is unknown", c.Congestion)
	case c.Packets && c.Congestion != DCSCTP:
		return errorf("Packets requires the Congestion DCSCTP")
	case c.SiteBandwidth && (c.Up != 0 || c.Down != 0 || c.Sites == nil || c.Sites.Up == nil):
		return errorf("SiteBandwidth requires Sites.Up and Sites.Down, and Up and Down must be 0")
	case c.Queue < 0 || c.Queue > maxQueue:
		return errorf("Queue %d is not in 0..%d", c.Queue, maxQueue)
	case c.Header < 0 || c.Header > 1<<16:
		return errorf("Header %d is not in 0..%d", c.Header, 1<<16)
	}
	return checkShares([]namedShare{{"Loss", c.Loss}, {"Dup", c.Dup}, {"Corrupt", c.Corrupt}, {"Reorder", c.Reorder}})
}

// New builds a network. Errors name the invalid field.
func New(c Config) (*Network, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	n := &Network{
		packetKey: keyedHash(c.Seed, c.Luck, 0), placementKey: keyedHash(c.Seed, 0, 0), hosts: c.Hosts,
		jitter: uint64(math.Round(c.Jitter * (1 << 32))), jitterTime: int64(c.JitterTime),
		loss: toProbability(c.Loss), dup: toProbability(c.Dup), corrupt: toProbability(c.Corrupt), reorder: toProbability(c.Reorder),
		hold: int64(c.Hold), queue: int64(c.Queue), header: int64(c.Header),
		uplinks: make([]link, c.Hosts+1), downlinks: make([]downlink, c.Hosts+1),
	}
	n.congestion = c.Congestion
	n.tabTimeout = c.TabTimeout
	n.burstyDownlinks = c.BurstyDownlinks && !c.Packets
	n.packets = c.Packets
	n.sharedWindow = c.SharedWindow && c.Congestion != NoCongestion
	if c.Native != nil {
		n.native = *c.Native
	}
	if c.Congestion != NoCongestion {
		n.header += segmentHeader
	}
	if n.hold == 0 {
		n.hold = int64(50 * time.Millisecond)
	}
	n.hasAnomalies = n.dup|n.corrupt|n.reorder != 0
	if c.Jitter > 0 && c.JitterSigma > 0 {
		median, sigma := c.Jitter, c.JitterSigma
		n.lognormalJitter = newQuantiles(func(p float64) int64 {
			return int64(min(100, float64(median*Exp(float64(sigma*NormalQuantile(p))))) * (1 << 20))
		})
	}
	if err := n.assignNATs(c.NAT); err != nil {
		return nil, err
	}
	var err error
	if c.Sites != nil {
		err = n.assignSites(c.Seed, c.Sites)
	} else {
		err = n.initPairLatency(c.Pairs)
	}
	if err != nil {
		return nil, err
	}
	if c.SiteBandwidth {
		n.siteRates = c.Sites
	}
	for h := 1; h <= n.hosts; h++ {
		up, down := c.Up, c.Down
		if c.SiteBandwidth {
			up, down = c.Sites.Up[n.site[h]], c.Sites.Down[n.site[h]]
		}
		n.uplinks[h].ps, n.downlinks[h].ps = picosPerByte(up), picosPerByte(down)
		n.upLimited = n.upLimited || up > 0
		n.downLimited = n.downLimited || down > 0
	}
	return n, nil
}

// Perturb changes the network seed for packets that depart from now on. Host placement is unchanged.
func (n *Network) Perturb(luck uint64) { n.packetKey = keyedHash(n.placementKey, luck, 1) }

// picosPerByte converts a rate in bit/s to picoseconds per byte.
func picosPerByte(rate float64) uint64 {
	if rate == 0 {
		return 0
	}
	return uint64(math.Round(8e12 / rate))
}

// Latency returns the base one-way latency from a to b. No packet is faster.
func (n *Network) Latency(a, b HostID) time.Duration { return time.Duration(n.latency(a, b)) }

func (n *Network) latency(a, b HostID) int64 {
	if n.fixedLatency != 0 {
		return n.fixedLatency
	}
	if n.pairLatency != nil {
		return n.pairLatency.sample(keyedHash(n.placementKey, uint64(min(a, b)), uint64(max(a, b))))
	}
	return n.base[int(n.site[a])*n.sites+int(n.site[b])]
}

// Hosts returns the number of hosts.
func (n *Network) Hosts() int { return n.hosts }

// Downlinks reports whether any downlink has a bandwidth limit. If none has, Arrive always returns its now argument.
func (n *Network) Downlinks() bool { return n.downLimited }

// MinLatency returns a lower bound on the base latency between any two hosts.
func (n *Network) MinLatency() time.Duration { return time.Duration(n.minLatency) }

// UplinkFree returns when the host's uplink finishes sending its queue. The time is in the past if the uplink is idle.
func (n *Network) UplinkFree(h HostID) time.Duration { return n.uplinks[h].free }

// Site returns the name of the host's site, or "" if the network has no sites.
func (n *Network) Site(h HostID) string {
	if n.names == nil {
		return ""
	}
	return n.names[n.site[h]]
}

// DepartPlain is the fast path of Depart for an unreliable packet that is subject only to loss and latency: no rule
// matches, no uplink is limited, and there is no duplication, corruption or reordering. It returns the arrival time, or
// that the packet is lost. If plain is false, nothing was decided and the caller must use Depart.
func (n *Network) DepartPlain(now time.Duration, from, to HostID, nth uint32) (at time.Duration, lost, plain bool) {
	if n.upLimited || n.hasAnomalies || n.rules != 0 && n.hasRule(from, to) {
		return 0, false, false
	}
	seed := n.packetSeed(from, to, nth)
	if n.loss != 0 && n.loss.hits(seed.sample(topicLoss)) {
		return now, true, true
	}
	base := n.latency(from, to)
	return now + time.Duration(base+n.sampleJitter(base, seed)), false, true
}

// Depart decides the outcome of a packet that a host hands to its uplink at now. It appends one Arrival to buf, and one
// more per duplicate. Arrival times are at the entry to the receiver's downlink; see Arrive.
func (n *Network) Depart(now time.Duration, p Packet, buf []Arrival) []Arrival {
	if n.rules != 0 {
		if hit := n.hasRule(p.From, p.To); hit {
			return n.departWithRules(now, p, buf)
		}
	}
	// Fill in the arrival in place: copying a struct that was just written field by field stalls the CPU.
	buf = slices.Grow(buf, 1)[:len(buf)+1]
	a := &buf[len(buf)-1]
	a.Cause, a.Bit, a.Size, a.Lost, a.Extra, a.Bent = 0, -1, int32(p.Size), Kept, 0, 0
	departed := now
	if n.upLimited {
		var ok bool
		if departed, ok = n.uplink(now, p, n.uplinks[p.From].ps); !ok {
			a.At, a.Lost = now, QueueFull
			return buf
		}
	}
	seed := n.packetSeed(p.From, p.To, p.N)
	if n.loss != 0 && n.loss.hits(seed.sample(topicLoss)) {
		a.At, a.Lost = departed, Loss
		return buf
	}
	base := n.latency(p.From, p.To)
	a.At = departed + time.Duration(base+n.sampleJitter(base, seed))
	if n.hasAnomalies {
		return n.applyAnomalies(departed, base, p, seed, *a, buf[:len(buf)-1])
	}
	return buf
}

// sampleJitter returns the delay to add to a base latency.
func (n *Network) sampleJitter(base int64, seed packetSeed) int64 {
	if n.jitter == 0 && n.jitterTime == 0 {
		return 0
	}
	if n.lognormalJitter != nil {
		share := uint64(n.lognormalJitter.sample(seed.sample(topicJitter)))
		return int64(uint64(base)/(1<<20)*share + uint64(base)%(1<<20)*share>>20)
	}
	most := mul32(uint64(base), n.jitter)
	return uniformBelow(seed.sample(topicJitter), int64(most)+n.jitterTime+1)
}

// applyAnomalies applies the base network's corruption, reordering and duplication to a packet that was not lost.
func (n *Network) applyAnomalies(departed time.Duration, base int64, p Packet, seed packetSeed, a Arrival, buf []Arrival) []Arrival {
	if n.corrupt.hits(seed.sample(topicCorrupt)) {
		if p.Reliable {
			a.At, a.Lost = departed, Corrupted
			return append(buf, a)
		}
		a.Bit = corruptBit(seed, p.Size)
	}
	if n.reorder.hits(seed.sample(topicReorder)) {
		a.At += time.Duration(uniformBelow(seed.sample(topicHold), n.hold) + 1)
	}
	buf = append(buf, a)
	if !p.Reliable && n.dup.hits(seed.sample(topicDup)) {
		buf = append(buf, n.duplicate(departed, base, seed, a, 1))
	}
	return buf
}

// duplicate returns a second copy of a packet, with its own jitter. The copy is made inside the network, so it uses no
// uplink bandwidth.
func (n *Network) duplicate(departed time.Duration, base int64, seed packetSeed, a Arrival, nth uint8) Arrival {
	dupSeed := packetSeed(seed.sample(numTopics + uint64(nth)))
	a.At = departed + time.Duration(base+n.sampleJitter(base, dupSeed)+uniformBelow(dupSeed.sample(topicHold), n.hold)+1)
	a.Extra = nth
	return a
}

func corruptBit(seed packetSeed, size int) int32 {
	if size == 0 {
		return -1
	}
	return int32(uniformBelow(seed.sample(topicBit), int64(size)*8))
}

// uplink serialises a packet at the sender. It returns when the last byte leaves, or false if the queue is full.
func (n *Network) uplink(now time.Duration, p Packet, ps uint64) (time.Duration, bool) {
	if p.forwarded {
		return now, true
	}
	u := &n.uplinks[p.From]
	if u.free > now && u.rate != ps { // the backlog was timed at another rate: rescale it to this one
		wait := uint64(maxDelay)
		if hi, lo := bits.Mul64(uint64(u.free-now), ps); hi < u.rate {
			wait, _ = bits.Div64(hi, lo, u.rate)
		}
		u.free = now + time.Duration(min(wait, uint64(maxDelay)))
	}
	u.rate = ps
	size := int64(p.Size) + n.header
	if p.Bare {
		size = int64(p.Size + n.BareHeader())
	}
	left, ok := n.serialise(u, now, size, ps)
	if !ok || n.pairs == nil {
		return left, ok
	}
	pair := n.pair(p.From, p.To)
	if pair.ps == 0 {
		return left, true
	}
	return n.serialise(pair, left, size, pair.ps)
}

// Arrive passes a packet through the receiver's downlink and returns when its last byte is received. It must be called
// in order of arrival, and not for lost packets.
func (n *Network) Arrive(now time.Duration, h HostID, a Arrival) time.Duration {
	if !n.downLimited {
		return now
	}
	d := &n.downlinks[h]
	start := max(now, d.free)
	d.free = start + time.Duration((uint64(a.Size)+uint64(n.header))*d.ps/1000)
	return d.free
}
