// Package pionnet runs a real pion WebRTC stack over the links and NATs of a netsim.Network, to validate the model
// (NET-4). It uses goroutines and package time, whose clock testing/synctest makes virtual. It is not deterministic, so
// simulations must not use it.
package pionnet

import (
	"net/netip"
	"slices"
	"sort"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Internet carries packets between all hosts of a network.
type Internet struct {
	start time.Time
	hosts []*Net // host h is hosts[h-1]

	mu    sync.Mutex // also guards the hosts' ports and NATs
	links *netsim.Network
	sent  map[[2]netsim.HostID]uint32 // packets sent per directed link
	due   []event                     // ordered by time, then by insertion
}

type event struct {
	at time.Duration
	do func()
}

// First byte of an address. The other three bytes are the host number.
const (
	publicNet  = 1
	privateNet = 10
)

// New takes ownership of links, which may afterwards be accessed only through Change. Network time starts now.
func New(links *netsim.Network) *Internet {
	in := &Internet{start: time.Now(), links: links, sent: map[[2]netsim.HostID]uint32{}}
	for h := netsim.HostID(1); int(h) <= links.Hosts(); h++ {
		n := &Net{in: in, id: h, ip: address(privateNet, h), nat: nat{class: links.NAT(h)}, sockets: map[uint16]*socket{}, listeners: map[uint16]*listener{}}
		if n.nat.class == netsim.Open {
			n.ip = PublicIP(h)
		}
		in.hosts = append(in.hosts, n)
	}
	return in
}

// Host returns a host's view of the network. It panics if the host does not exist.
func (in *Internet) Host(h netsim.HostID) *Net { return in.hosts[h-1] }

// Change calls change with the lock held, so that it can add or remove rules between packets.
func (in *Internet) Change(change func(*netsim.Network)) {
	in.mu.Lock()
	defer in.mu.Unlock()
	change(in.links)
}

// PublicIP returns the address of an open host, or of the NAT in front of any other host.
func PublicIP(h netsim.HostID) netip.Addr { return address(publicNet, h) }

func address(first byte, h netsim.HostID) netip.Addr {
	return netip.AddrFrom4([4]byte{first, byte(h >> 16), byte(h >> 8), byte(h)})
}

// route returns the host with the given public address, or nil.
func (in *Internet) route(ip netip.Addr) *Net {
	b := ip.As16()
	h := netsim.HostID(b[13])<<16 | netsim.HostID(b[14])<<8 | netsim.HostID(b[15])
	if h == 0 || int(h) > len(in.hosts) || PublicIP(h) != ip {
		return nil
	}
	return in.Host(h)
}

// send transmits b over a link and reports whether any copy will arrive. The caller holds the lock, and deliver is also
// called with the lock held.
func (in *Internet) send(from, to netsim.HostID, b []byte, reliable bool, deliver func([]byte)) (arrives bool) {
	if from == to { // for example, between two allocations on one relay
		deliver(slices.Clone(b))
		return true
	}
	link := [2]netsim.HostID{from, to}
	p := netsim.Packet{From: from, To: to, N: in.sent[link], Size: len(b), Reliable: reliable}
	in.sent[link]++
	for _, a := range in.links.Depart(in.now(), p, nil) {
		if a.Lost != netsim.Kept {
			continue
		}
		arrives = true
		b := slices.Clone(b)
		if a.Bit >= 0 {
			b[a.Bit/8] ^= 1 << (a.Bit % 8)
		}
		in.schedule(a.At, func() { in.schedule(in.links.Arrive(a.At, to, a), func() { deliver(b) }) })
	}
	return arrives
}

func (in *Internet) now() time.Duration { return time.Since(in.start) }

// schedule runs do at the given time, with the lock held. Timers for the same instant fire in any order, so each timer
// runs all events that are due.
func (in *Internet) schedule(at time.Duration, do func()) {
	in.due = slices.Insert(in.due, sort.Search(len(in.due), func(i int) bool { return in.due[i].at > at }), event{at, do})
	time.AfterFunc(at-in.now(), func() {
		in.mu.Lock()
		defer in.mu.Unlock()
		for len(in.due) > 0 && in.due[0].at <= in.now() {
			next := in.due[0]
			in.due = in.due[1:]
			next.do()
		}
	})
}
