package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkLinksUsed checks, at the end, that each neighbour was sent something in the liveness phase. In each period a
// node sends its heads on Compared of its links, all in turn. A link is checked only after so many turns that the
// network cannot have lost them all.
func (d *Checker) checkLinksUsed(end sim.End) {
	p, calm := d.props.linksUsed, d.History.Truth.Calm
	tries := time.Duration(truth.MaxResends(&d.History.Truth.Net, 1) + 1)
	for h := 1; h < len(d.conns.hosts); h++ {
		to, receiver := sim.HostID(h), &d.conns.hosts[h]
		for from, since := range receiver.peers(calm) {
			if !d.mustUseLink(from, to) {
				continue
			}
			if !end.View.Up(to) || !end.View.Up(from) {
				p.Skip(skipHostDown)
				continue
			}
			sender := &d.conns.hosts[from]
			if since = max(since, sender.stableSince(to, calm)); since == truth.Forever {
				continue // not a link at both ends
			}
			links := max(sender.peak, len(sender.ends))
			cycle := time.Duration(links/max(d.History.Truth.Node.Compared, 1)+2) * d.History.Truth.Node.GossipPeriod
			if end.At < since+tries*cycle {
				p.Skip(skipNotDue)
				continue
			}
			d.conns.linksChecked++
			if receiver.packetsFrom(from) > 0 {
				p.Check()
				continue
			}
			excuse := d.props.excuses.outsideCore.If(!d.History.Truth.InCore(from) || !d.History.Truth.InCore(to))
			p.FailUnless(excuse, report.At(end.At, from, to).Want("heads every %v", cycle).Got("nothing for %v", end.At-since),
				"host %d sent nothing to host %d, one of its %d links, after %v", from, to, links, since)
		}
	}
}

// mustUseLink reports whether the property covers the link from one host to another.
func (d *Checker) mustUseLink(from, to sim.HostID) bool {
	return d.honest(from) && d.honest(to) && !d.conns.hosts[from].hasViews
}

// peers yields each peer of the host once, with the result of stableSince.
func (c *connSet) peers(earliest time.Duration) func(func(sim.HostID, time.Duration) bool) {
	return func(yield func(sim.HostID, time.Duration) bool) {
		for i := range c.ends {
			peer := c.ends[i].Peer
			first := slices.IndexFunc(c.ends, func(x *endpoint) bool { return x.Peer == peer }) == i
			if first && !yield(peer, c.stableSince(peer, earliest)) {
				return
			}
		}
	}
}

// stableSince returns the time of the last change among the connections to a peer, but no less than earliest. It
// returns truth.Forever if no open connection to the peer serves as a neighbour's.
func (c *connSet) stableSince(peer sim.HostID, earliest time.Duration) time.Duration {
	at := truth.Forever
	for _, x := range c.ends {
		if x.Peer == peer && x.Up && (!c.hasViews || len(x.views) > 0) {
			at = max(x.since, earliest)
		}
	}
	return at
}

// packetsFrom returns the number of packets that have arrived from a peer since stableSince.
func (c *connSet) packetsFrom(peer sim.HostID) (n int) {
	for i := range c.ends {
		if c.ends[i].Peer == peer {
			n += c.ends[i].packets
		}
	}
	return n
}
