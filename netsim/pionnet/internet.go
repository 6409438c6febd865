// Package pionnet puts the links and NATs of a netsim.Network under a real pion stack, to check the model (NET-4). It runs on
// goroutines and the clock of package time, which testing/synctest makes virtual. It is not deterministic, and no world may use it.
package pionnet

import (
	"net/netip"
	"slices"
	"sort"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Internet carries the packets of all hosts of a network.
type Internet struct {
	start time.Time
	hosts []*Net // host h is hosts[h-1]

	mu    sync.Mutex // also of the hosts' ports and NATs
	links *netsim.Network
	sent  map[[2]netsim.HostID]uint32 // packets of each directed link
	due   []event                     // by time, then by age
}

type event struct {
	at time.Duration
	do func()
}

// First bytes of addresses; the other three are the host.
const (
	publicNet  = 1
	privateNet = 10
)

// New takes a network over: nobody else may use it afterwards, but through Change. Its time begins now.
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

// Host is the network as a host sees it. It panics if there is no such host.
func (in *Internet) Host(h netsim.HostID) *Net { return in.hosts[h-1] }

// Change lets rules be added or removed between two packets.
func (in *Internet) Change(change func(*netsim.Network)) {
	in.mu.Lock()
	defer in.mu.Unlock()
	change(in.links)
}

// PublicIP is the address of an open host, and of another's NAT.
func PublicIP(h netsim.HostID) netip.Addr { return address(publicNet, h) }

func address(first byte, h netsim.HostID) netip.Addr {
	return netip.AddrFrom4([4]byte{first, byte(h >> 16), byte(h >> 8), byte(h)})
}

// route finds who has a public address, or nil.
func (in *Internet) route(ip netip.Addr) *Net {
	b := ip.As16()
	h := netsim.HostID(b[13])<<16 | netsim.HostID(b[14])<<8 | netsim.HostID(b[15])
	if h == 0 || int(h) > len(in.hosts) || PublicIP(h) != ip {
		return nil
	}
	return in.Host(h)
}

// send hands bytes to a link, and tells whether any copy will arrive. The lock is held, also when one is delivered.
func (in *Internet) send(from, to netsim.HostID, b []byte, reliable bool, deliver func([]byte)) (through bool) {
	if from == to { // as between two allocations of one relay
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
		through = true
		b := slices.Clone(b)
		if a.Bit >= 0 {
			b[a.Bit/8] ^= 1 << (a.Bit % 8)
		}
		in.schedule(a.At, func() { in.schedule(in.links.Arrive(a.At, to, a), func() { deliver(b) }) })
	}
	return through
}

func (in *Internet) now() time.Duration { return time.Since(in.start) }

// schedule has something done under the lock. Timers of one instant fire in any order, so each does all that is due.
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
