package bench

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The JSON of these types matches that of sim/bench/gossipsub, which documents their fields. Hosts are numbered from 0.
type (
	replayWorkload struct {
		Seed           uint64
		Hosts          []replayHost
		Links          []replayLink
		Messages       []replayMessage
		Heartbeat, End time.Duration
		Up, Down       int
	}
	replayHost struct {
		Boot    time.Duration
		Anchors []int
	}
	replayLink struct {
		From, To          int
		Latency, Up, Down time.Duration
	}
	replayMessage struct {
		Host  int
		At    time.Duration
		Bytes int
	}
	replayResult struct {
		Delays                 [][]float64
		Copies, Bytes          []int
		SetUpCPU, BroadcastCPU time.Duration
	}
)

// workloadRecorder records what go-libp2p-pubsub needs to repeat a run without faults.
type workloadRecorder struct {
	*gossipObserver
	hosts []replayHost
	bytes map[[32]byte]int // by operation
	ready time.Duration    // the process's CPU time at the first operation
}

func newWorkloadRecorder(nodes int) *workloadRecorder {
	return &workloadRecorder{gossipObserver: newGossipObserver(), hosts: make([]replayHost, nodes), bytes: map[[32]byte]int{}}
}

func (*workloadRecorder) Wants() sim.Kinds {
	return sim.OnBoot | sim.OnDial | sim.OnRequest | sim.OnNote
}

func (r *workloadRecorder) Observe(e *sim.Event) {
	switch h := &r.hosts[e.Host-1]; e.Kind {
	case sim.OnBoot:
		h.Boot = e.Key.At
	case sim.OnDial: // a node's anchors are the contacts that it dials first
		if peer := int(sim.HostOf(e.Effect.(*step.Dial).Peer)) - 1; len(h.Anchors) < spec.Dials && !slices.Contains(h.Anchors, peer) {
			h.Anchors = append(h.Anchors, peer)
		}
	case sim.OnRequest:
		r.gossipObserver.Observe(e)
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteAuthored {
			if len(r.bytes) == 0 {
				r.ready = cpuTime()
			}
			r.bytes[n.Op] = len(n.Data)
		}
		r.gossipObserver.Observe(e)
	}
}

// messages returns the operations, each at the time when it was saved and could first be sent.
func (r *workloadRecorder) messages() []replayMessage {
	sizes := map[*broadcast]int{}
	for id, b := range r.byID {
		sizes[b] = r.bytes[id]
	}
	var all []replayMessage
	for _, b := range r.broadcasts {
		all = append(all, replayMessage{int(b.host) - 1, b.saved, sizes[b]})
	}
	return all
}

// links returns the intervals in which two hosts had each other in their active views. The host that asked for a link
// is the second to add it. A link that is replaced within one step continues.
func (r *workloadRecorder) links(net *netsim.Network, end time.Duration) (links []replayLink) {
	type pair [2]sim.HostID
	inView, latest := map[pair]bool{}, map[pair]int{}
	for _, c := range r.changes {
		if inView[pair{c.host, c.peer}] = c.up; !inView[pair{c.peer, c.host}] {
			continue
		}
		p := pair{min(c.host, c.peer), max(c.host, c.peer)}
		switch i, known := latest[p]; {
		case !c.up:
			links[i].Down = c.at
		case known && links[i].Down == c.at:
			links[i].Down = end
		default:
			latest[p] = len(links)
			links = append(links, replayLink{int(c.host) - 1, int(c.peer) - 1, net.Latency(c.host, c.peer), c.at, end})
		}
	}
	return links
}
