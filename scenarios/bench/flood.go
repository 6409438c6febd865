package bench

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Flood is a simulation in which every host forwards each new message to all its peers except the sender: 64 bytes over
// 50 ms links with 1 % loss. The processes are stubs behind the real Step interface. Byte payloads, the digest, the
// ledger and a delivery checker are all enabled.
type Flood struct {
	Hosts      int
	Broadcasts int
	Gap        time.Duration // between broadcasts
	Workload   string        // one of Workloads
	Seed       uint64
	Workers    int // see sim.Config.Workers
}

// Workloads lists the network variants: jitter (0-20 %), ties (no jitter, so each wave arrives at one instant), queues
// (jitter and limited bandwidth in both directions) and lan (jitter and 0.1 ms links).
func Workloads() []string { return []string{"jitter", "ties", "queues", "lan"} }

const (
	degree     = 8
	size       = 64
	latency    = 50 * time.Millisecond
	lanLatency = latency / 500
	lossShare  = 0.01
	origins    = 16              // hosts that take turns to broadcast
	warmUp     = 3 * time.Second // time to connect before the first broadcast
	coolDown   = 2 * time.Second // time for the last broadcast to finish
)

// World builds the simulation and its checker, which requires every broadcast to reach every host.
func (f Flood) World() (*sim.World, *Reach, error) {
	if f.Hosts <= 2*degree || f.Broadcasts < 1 || f.Gap <= 0 {
		return nil, nil, fmt.Errorf("bench: a flood needs over %d hosts, broadcasts and a gap, not %+v", 2*degree, f)
	}
	c := netsim.Config{Seed: f.Seed, Hosts: f.Hosts, Sites: netsim.Fixed(latency), Loss: lossShare, Jitter: 0.2}
	switch f.Workload {
	case "jitter":
	case "ties":
		c.Jitter = 0
	case "queues":
		c.Up, c.Down, c.Queue = 20e6, 50e6, 1<<20
	case "lan":
		c.Sites = netsim.Fixed(lanLatency)
	default:
		return nil, nil, fmt.Errorf("bench: there is no workload %q", f.Workload)
	}
	net, err := netsim.New(c)
	if err != nil {
		return nil, nil, err
	}
	reach := newReach(f)
	nodes, seats := make([]floodNode, f.Hosts), make([]sim.Seat, f.Hosts)
	all := &floodState{Flood: f, seen: make([]uint64, (f.Broadcasts+63)/64*f.Hosts), dials: graph(f)}
	conns := make([]step.Conn, degree*f.Hosts)
	for i := range nodes {
		nodes[i] = floodNode{all: all, id: i, next: -1, conns: conns[i*degree:][:0:degree]}
		if i < origins {
			nodes[i].next = i
		}
		seats[i].New = func(uint32) sim.Process { return &nodes[i] }
	}
	w, err := sim.New(sim.Config{Seed: sim.Seed(f.Seed), Workers: f.Workers, Seats: seats, Net: net, Checkers: []sim.Checker{reach},
		Plan: sim.Plan{Samples: []time.Duration{warmUp - 1}, Calm: warmUp, End: f.end()}})
	return w, reach, err
}

func (f Flood) end() time.Duration {
	return warmUp + time.Duration(f.Broadcasts)*f.Gap + coolDown
}

// graph returns the degree/2 peers that each host dials, so that every host has degree links. Each round adds a random
// cycle through all hosts, which keeps the graph connected.
func graph(f Flood) []step.Addr {
	r := sim.Seed(f.Seed).Stream("graph")
	dials := make([]step.Addr, f.Hosts*degree/2)
	for round := range degree / 2 {
		order := r.Perm(f.Hosts)
		for i, a := range order {
			dials[a*degree/2+round] = step.Addr(order[(i+1)%f.Hosts] + 1)
		}
	}
	return dials
}

// floodState packs the state of all stubs together, so that a delivery touches little memory. Each stub uses only its
// own part.
type floodState struct {
	Flood
	seen  []uint64 // one bit per broadcast: the first 64 for every host, then the next 64
	dials []step.Addr
}

// floodNode is the stub on every host.
type floodNode struct {
	all   *floodState
	id    int
	conns []step.Conn
	next  int // the next broadcast that this host starts, or -1
}

func (p *floodNode) Inspect(string) []byte { return nil }

func (p *floodNode) Step(_ step.Now, in step.Input, out *step.Effects) {
	switch x := in.(type) {
	case *step.Packet:
		if p.markSeen(int(binary.BigEndian.Uint64(x.Bytes))) {
			for _, c := range p.conns {
				if c != x.Conn {
					out.Send(c, step.Unreliable, x.Bytes)
				}
			}
		}
	case *step.Boot:
		for _, peer := range p.all.dials[p.id*degree/2:][:degree/2] {
			out.Dial(peer)
		}
		if p.next >= 0 {
			out.SetTimer(1, warmUp+time.Duration(p.next)*p.all.Gap)
		}
	case *step.ConnUp:
		p.conns = append(p.conns, x.Conn)
	case *step.Timer:
		if p.next >= p.all.Broadcasts {
			return
		}
		b := make([]byte, size)
		binary.BigEndian.PutUint64(b, uint64(p.next))
		p.markSeen(p.next)
		for _, c := range p.conns {
			out.Send(c, step.Unreliable, b)
		}
		p.next += origins
		out.SetTimer(1, origins*p.all.Gap)
	}
}

// markSeen records a broadcast and reports whether it is new to this host.
func (p *floodNode) markSeen(n int) bool {
	w, bit := &p.all.seen[n/64*p.all.Hosts+p.id], uint64(1)<<(n%64)
	was := *w
	*w |= bit
	return was&bit == 0
}

// Reach is the flood's delivery checker. It tracks which hosts each broadcast reached, and when.
type Reach struct {
	hosts      int
	words      int
	got        []uint64 // one bit per host, for each broadcast
	began      []time.Duration
	last       []time.Duration // when each broadcast last reached a new host
	Deliveries int64
	started    func() // called once connections are up, as the flood starts
}

func newReach(f Flood) *Reach {
	words := f.Hosts/64 + 1
	c := &Reach{hosts: f.Hosts, words: words, got: make([]uint64, words*f.Broadcasts), last: make([]time.Duration, f.Broadcasts)}
	for n := range f.Broadcasts {
		c.began = append(c.began, warmUp+time.Duration(n)*f.Gap)
		origin := n%origins + 1
		c.got[n*words+origin/64] |= 1 << (origin % 64)
	}
	return c
}

func (*Reach) Name() string     { return "delivery" }
func (*Reach) Wants() sim.Kinds { return sim.OnPacket }

func (c *Reach) Observe(e *sim.Event) {
	c.Deliveries++
	n := int(binary.BigEndian.Uint64(e.Input.(*step.Packet).Bytes))
	if w, bit := &c.got[n*c.words+int(e.Host/64)], uint64(1)<<(e.Host%64); *w&bit == 0 {
		*w |= bit
		c.last[n] = e.Key.At
	}
}

func (c *Reach) Sample(time.Duration, sim.View) {
	if c.started != nil {
		c.started()
	}
}

// Verdict passes if every broadcast reached every host.
func (c *Reach) Verdict(sim.End) sim.Verdict {
	v := sim.Verdict{Checker: c.Name(), Checked: int(c.Deliveries)}
	slowest := time.Duration(0)
	for n := range c.last {
		hosts := 0
		for _, w := range c.got[n*c.words:][:c.words] {
			hosts += bits.OnesCount64(w)
		}
		if hosts < c.hosts {
			v.Outcome, v.Why = sim.Fail, fmt.Sprintf("broadcast %d reached %d of %d hosts", n, hosts, c.hosts)
			return v
		}
		slowest = max(slowest, c.last[n]-c.began[n])
	}
	v.Why = fmt.Sprintf("%d broadcasts reached all %d hosts within %v", len(c.last), c.hosts, slowest)
	return v
}
