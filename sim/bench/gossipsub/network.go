//go:build libp2p

package gossipsub

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/marcopolo/simnet"
)

// unlimited is a rate that is high enough not to matter.
const unlimited = 10_000 * simnet.Mibps

// maxLatency is that of the slowest link that is replayed. QUIC gives up a handshake after 5 s without a response.
const maxLatency = 2490 * time.Millisecond

// pair is two hosts, the lower number first.
type pair [2]int

func pairOf(a, b int) pair { return pair{min(a, b), max(a, b)} }

func addressOf(h int) *net.UDPAddr {
	return &net.UDPAddr{IP: net.IPv4(10, byte((h+1)>>16), byte((h+1)>>8), byte(h+1)), Port: 4000}
}

func hostAt(a net.Addr) int {
	ip := a.(*net.UDPAddr).IP.To4()
	return (int(ip[1])<<16 | int(ip[2])<<8 | int(ip[3])) - 1
}

// overlay is the hosts of a workload on a simulated network with its latencies.
type overlay struct {
	net   *simnet.Simnet
	hosts []*simHost
	start time.Time
}

func newOverlay(w *Workload) (*overlay, error) {
	latency := map[pair]time.Duration{}
	for _, l := range w.Links {
		latency[pairOf(l.From, l.To)] = l.Latency
	}
	o := &overlay{start: time.Now(), net: &simnet.Simnet{LatencyFunc: func(p *simnet.Packet) time.Duration {
		return latency[pairOf(hostAt(p.From), hostAt(p.To))]
	}}}
	links := simnet.NodeBiDiLinkSettings{
		Uplink:   simnet.LinkSettings{BitsPerSecond: cmp.Or(w.Up, unlimited)},
		Downlink: simnet.LinkSettings{BitsPerSecond: cmp.Or(w.Down, unlimited)},
	}
	for i := range w.Hosts {
		h, err := newHost(o.net.NewEndpoint(addressOf(i), links))
		if err != nil {
			return nil, fmt.Errorf("host %d: %w", i, err)
		}
		o.hosts = append(o.hosts, h)
	}
	o.net.Start()
	return o, nil
}

func (o *overlay) sleepUntil(at time.Duration) { time.Sleep(at - time.Since(o.start)) }

// settleTime is how long after a change a link's handshake or close may still be under way.
func settleTime(l Link) time.Duration { return time.Second + 6*l.Latency }

// connect keeps two hosts connected during the link's interval. A link may end before its handshake does. On rare
// occasions libp2p loses a new connection, so it is checked once it has settled, and dialed again if need be.
func (o *overlay) connect(ctx context.Context, l Link, end time.Duration) error {
	if l.Latency > maxLatency {
		return nil
	}
	from, to := o.hosts[l.From], o.hosts[l.To]
	hangUp := func() error { return errors.Join(from.Network().ClosePeer(to.ID()), to.Network().ClosePeer(from.ID())) }
	o.sleepUntil(l.Up)
	// A direct dial ignores the backoff after an earlier handshake that was cut short.
	ctx, cancel := context.WithDeadline(network.WithForceDirectDial(ctx, "recorded link"), o.start.Add(l.Down))
	defer cancel()
	for {
		if err := from.Connect(ctx, peer.AddrInfo{ID: to.ID(), Addrs: to.Addrs()}); err != nil && time.Since(o.start) < l.Down {
			return fmt.Errorf("link from host %d to host %d: %w", l.From, l.To, err)
		}
		o.sleepUntil(min(l.Down, time.Since(o.start)+settleTime(l)))
		if time.Since(o.start) >= l.Down || o.connected(l.From, l.To) && o.connected(l.To, l.From) {
			break
		}
		if err := hangUp(); err != nil {
			return err
		}
	}
	if l.Down == end {
		return nil
	}
	o.sleepUntil(l.Down)
	return hangUp()
}

func (o *overlay) connected(a, b int) bool {
	return o.hosts[a].Network().Connectedness(o.hosts[b].ID()) == network.Connected
}

// checkLinks returns an error unless the hosts are connected as the workload says for this moment. Pairs whose link
// has not settled are excused.
func (o *overlay) checkLinks(links []Link) error {
	now := time.Since(o.start)
	want, changing := map[pair]bool{}, map[pair]bool{}
	for _, l := range links {
		p, settle := pairOf(l.From, l.To), settleTime(l)
		want[p] = want[p] || l.Up <= now && now <= l.Down && l.Latency <= maxLatency
		changing[p] = changing[p] || now-settle < l.Up && l.Up <= now || now-settle < l.Down && l.Down < now
	}
	for a := range o.hosts {
		for b := range o.hosts {
			if p, got := pairOf(a, b), o.connected(a, b); got != want[p] && !changing[p] {
				return fmt.Errorf("topology: connection of host %d to host %d at %v (want %t, got %t)", a, b, now, want[p], got)
			}
		}
	}
	return nil
}

func (o *overlay) close() (err error) {
	for _, h := range o.hosts {
		err = errors.Join(err, h.Close())
	}
	o.net.Close()
	return err
}
