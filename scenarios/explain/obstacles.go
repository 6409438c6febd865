package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file has what no node can know about its wait: the faults and the links, as the simulator has recorded them.

type obstacleKind uint8

const (
	byNothing   obstacleKind = iota // the chain is not explained
	byFault                         // or by a host that is down
	byByzantine                     // a peer, whose answers mean nothing
	byLink                          // that is full, or by a connection that is backed up or fails
	byOwnWait                       // the last wait is the host's own decision
	byLoss                          // the host refuses the operation, or no host has it any more
	byAbsence                       // the last host has nothing to give
)

// obstacle is the end of a chain.
type obstacle struct {
	kind obstacleKind
	text string        // step.PeerMark stands for host. It is empty if the last wait says it all
	key  string        // identifies it among those of its kind; if it is empty, text does
	host sim.HostID    // may be 0
	link linkload.Link // if that is full
}

// findFault returns a fault of one of some kinds that is active at a time, and passes a test.
func (w *storyBuilder) findFault(at time.Duration, applies func(*results.Fault) bool, kinds ...string) obstacle {
	for i := range w.x.rec.Faults {
		f := &w.x.rec.Faults[i]
		isLasting := slices.ContainsFunc(f.Args, func(arg results.Setting) bool { return arg.Name == results.LastingArg })
		isActive := time.Duration(f.Begin) <= at && (at <= time.Duration(f.End) || isLasting)
		if isActive && slices.Contains(kinds, f.Kind) && applies(f) {
			return obstacle{kind: byFault, text: "the fault " + f.Kind}
		}
	}
	return obstacle{}
}

// hostsOf returns the hosts that an argument of a fault names.
func hostsOf(f *results.Fault, name string) (set netsim.HostSet) {
	if arg, found := firstMatch(f.Args, func(arg results.Setting) bool { return arg.Name == name }); found {
		set, _ = netsim.ParseHosts(arg.Value) // what is no list of hosts names none
	}
	return set
}

func (w *storyBuilder) findFaultOn(h sim.HostID, at time.Duration, kinds ...string) obstacle {
	o := w.findFault(at, func(f *results.Fault) bool { return hostsOf(f, "hosts").Has(h) }, kinds...)
	if o.kind != byNothing {
		o.text, o.host = o.text+" on "+step.PeerMark, h
	}
	return o
}

// findStop returns why a host's answer would mean nothing: it does not run, or is Byzantine.
func (k *walk) findStop(h sim.HostID) obstacle {
	switch {
	case k.down[h]:
		return obstacle{kind: byFault, text: step.PeerMark + " being down", host: h}
	case k.byzantine(h):
		return obstacle{kind: byByzantine, text: "Byzantine " + step.PeerMark, host: h}
	}
	return k.findFaultOn(h, k.at, "frozen-tab", "sleep")
}

func isBetween(a, b sim.HostID) func(*results.Fault) bool {
	return func(f *results.Fault) bool {
		hosts, from, to := hostsOf(f, "hosts"), hostsOf(f, "from"), hostsOf(f, "to")
		isOnEither := hosts.Has(a) || hosts.Has(b)
		separates := from.Has(a) && to.Has(b) || from.Has(b) && to.Has(a)
		return isOnEither || separates
	}
}

// findSeparation returns a fault that leaves no way between two hosts, not even through others.
func (k *walk) findSeparation(a, b sim.HostID) obstacle {
	return k.findFault(k.at, isBetween(a, b), "offline", "partition", "one-way-cut")
}

// findCut returns a fault that stops the packets between two hosts.
func (k *walk) findCut(a, b sim.HostID) obstacle {
	return cmp.Or(k.findSeparation(a, b), k.findFault(k.at, isBetween(a, b), "partial-partition", "hold"))
}

// findOutside returns the fault or the link that is behind a wait for a connection, for room, for a disk or for a device.
func (k *walk) findOutside(x statement) obstacle {
	h, peer := x.host, x.peer()
	switch {
	case x.Awaits == step.AwaitsRule:
		return obstacle{}
	case x.Awaits == step.AwaitsDisk:
		return k.findFaultOn(h, k.at, "stalled-disk")
	case x.Awaits == step.AwaitsDevice:
		return k.findFaultOn(cmp.Or(peer, h), k.at, "gpu-loss", "poisoned-model")
	case peer == 0:
		return k.findFullLink(h, 0)
	}
	if o := cmp.Or(k.findCut(h, peer), k.findStop(peer), k.findLoad(h, peer)); o.kind != byNothing || x.Awaits == step.AwaitsRoom {
		return o
	}
	for _, d := range slices.Backward(k.x.links.Disconnects(h, k.at-recentParting, k.at)) {
		if d.Peer == peer {
			return obstacle{kind: byLink, key: fmt.Sprint(d.Cause), text: fmt.Sprintf("connections that end (one at %s, because %v)", clock(d.At), d)}
		}
	}
	return obstacle{}
}

// findLoad returns a full link on the path of a sender, or else a connection of the two that delivers a frame late.
func (k *walk) findLoad(from, to sim.HostID) obstacle {
	if o := k.findFullLink(from, to); o.kind != byNothing {
		return o
	}
	isStuck := func(m linkload.Message) bool { return m.Sent <= k.at && k.at < m.Arrived && m.InSendBuffer >= delayed }
	for _, pair := range [][2]sim.HostID{{from, to}, {to, from}} {
		if _, isKnown := k.messages[pair]; !isKnown {
			k.messages[pair] = k.x.links.Messages(pair[0], pair[1], 0, k.s.delay.end)
		}
		if slices.ContainsFunc(k.messages[pair], isStuck) {
			return obstacle{kind: byLink, text: "the send buffers of " + step.PeerMark + ", where frames wait for the congestion window and for retransmissions", host: pair[0]}
		}
	}
	return obstacle{}
}

// findFullLink returns a full link between two hosts, of which the second may be 0. The links against the direction carry only requests
// and acknowledgements, so they count only while they have a queue.
func (k *walk) findFullLink(from, to sim.HostID) obstacle {
	links := []linkload.Link{
		{Host: from, Direction: linkload.Up}, {Host: to, Direction: linkload.Down},
		{Host: from, Direction: linkload.Down}, {Host: to, Direction: linkload.Up},
	}
	for i, l := range links {
		if l.Host == 0 {
			continue
		}
		if load := k.loadOf(l); i < 2 && load.full.contains(k.at) || load.queued.contains(k.at) {
			return obstacle{kind: byLink, text: fmt.Sprintf("the full %v of %s", l.Direction, k.peer(l.Host)), link: l}
		}
	}
	return obstacle{}
}
