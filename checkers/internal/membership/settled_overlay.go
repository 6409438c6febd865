package membership

import (
	"encoding/hex"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// repairTime is how long after a disturbance the overlay may take to reconnect.
func (o *Overlay) repairTime() time.Duration { return o.truth.Settle() - o.truth.Spread() }

// hasSettled reports whether the overlay has had all that it needs for the repair time.
func (o *Overlay) hasSettled(at time.Duration) bool {
	repair := o.repairTime()
	return at >= repair && o.truth.AllWorkDuring(truth.Gossip, at-repair, at)
}

// topology returns the overlay of a space among the honest hosts that are up and not retired. Two hosts are linked if each has the
// other as a neighbour. Any connection is enough with anyConn, and for a leaf.
func (o *Overlay) topology(space decode.Key, anyConn bool) (g topology) {
	position := make([]int, len(o.hosts)) // in g.hosts, from 1
	for h := range o.hosts {
		takesPart := o.hosts[h].up && !o.truth.IsRetired(sim.HostID(h))
		if t := o.truth.Host(sim.HostID(h)); takesPart && t.Honest && slices.Contains(t.Spaces, [32]byte(space)) {
			g.hosts = append(g.hosts, sim.HostID(h))
			position[h] = len(g.hosts)
		}
	}
	uses := func(a, b sim.HostID) bool {
		return anyConn || !o.hosts[a].hasViews || o.hosts[a].isLeaf || o.hosts[b].isLeaf || o.hosts[a].entry(space, b) != nil
	}
	const usualDegree = 8
	g.edges = make([][]int, len(g.hosts))
	room := make([]int, usualDegree*len(g.hosts))
	for i := range g.edges {
		g.edges[i] = room[i*usualDegree : i*usualDegree : (i+1)*usualDegree]
	}
	for i, h := range g.hosts {
		for _, c := range o.conns.AllOpen(h) {
			if k := position[c.Peer] - 1; k > i && uses(h, c.Peer) && uses(c.Peer, h) && !slices.Contains(g.edges[i], k) {
				g.edges[i], g.edges[k] = append(g.edges[i], k), append(g.edges[k], i)
			}
		}
	}
	return g
}

// without returns the overlay among the other hosts.
func (g topology) without(hosts []sim.HostID) (rest topology) {
	position := make([]int, len(g.hosts)) // in rest.hosts, from 1
	for i, h := range g.hosts {
		if !slices.Contains(hosts, h) {
			rest.hosts = append(rest.hosts, h)
			position[i] = len(rest.hosts)
		}
	}
	rest.edges = make([][]int, len(rest.hosts))
	for i, peers := range g.edges {
		for _, k := range peers {
			if from, to := position[i]-1, position[k]-1; from >= 0 && to >= 0 {
				rest.edges[from] = append(rest.edges[from], to)
			}
		}
	}
	return rest
}

// skipUnsettledSpace counts the checks of one space that a sample omits because the network has not settled.
func (o *Overlay) skipUnsettledSpace(hosts []sim.HostID) {
	o.props.connectivity.Skip(skipUnsettled)
	if o.truth.Links != nil {
		o.props.fixedLinks.Skip(skipUnsettled)
	}
	if slices.ContainsFunc(hosts, func(h sim.HostID) bool { return o.hosts[h].hasViews }) {
		o.props.activeViewsFill.Skip(skipUnsettled)
		o.props.passiveViewsFill.Skip(skipUnsettled)
	}
}

// checkConnectivity checks that the honest hosts of a space are connected. It takes their number and the result of
// largestComponent for the active views.
func (o *Overlay) checkConnectivity(at time.Duration, space decode.Key, hosts, size int, inside, outside sim.HostID) {
	isByzantineReplica := func(h truth.Host) bool { return !h.Honest && slices.Contains(h.Spaces, [32]byte(space)) }
	hasByzantine := outside != 0 && slices.ContainsFunc(o.truth.Hosts, isByzantineReplica)
	if hasByzantine {
		o.anchorsOnly = max(o.anchorsOnly, hosts-size)
	}
	usesAnyConn := hasByzantine || outside != 0 && o.hasLeafChanged(at)
	if usesAnyConn {
		size, inside, outside = o.topology(space, true).largestComponent()
	}
	cutOff := o.truth.CutOffByDistance(space)
	if outside != 0 && len(cutOff) > 0 {
		o.props.connectivity.Skip(truth.SkipTooFar)
		rest := o.topology(space, usesAnyConn).without(cutOff)
		hosts = len(rest.hosts)
		size, inside, outside = rest.largestComponent()
	}
	switch p := o.props.connectivity; {
	case outside == 0:
		p.Check()
	case o.truth.CountRetired(space, at, at) > 0: // the path may lead through one
		p.Skip(truth.SkipRetired)
	case o.closedAt != 0 && at < o.closedAt+o.truth.Net.DialMax+truth.ConnectTime(o.truth.Truth):
		p.Skip("a relay may have just ended a connection")
	case hosts-size <= o.truth.Exposed: // the eclipse checker covers these
		p.Skip("hosts with only Byzantine anchors")
	default:
		rest := o.topology(space, usesAnyConn).without(slices.Concat(cutOff, o.leavesAmongByzantine(space)))
		restSize, _, _ := rest.largestComponent()
		v := report.At(at, outside, inside).Space(space).Want("%d hosts connected", hosts).Got("%d", size).Known(o.splitDefect(space, inside, outside))
		p.FailUnless(o.props.byzantineBridges.If(len(rest.hosts)-restSize <= o.truth.Exposed), v,
			"no path through honest hosts led from host %d to host %d in space %s after %v without faults",
			outside, inside, decode.ShortID(space), o.repairTime())
	}
}

// checkPassiveViewSizes checks the limit on the passive views of a space, which no fault lifts. It returns a bound on the sum of their sizes.
func (o *Overlay) checkPassiveViewSizes(at time.Duration, space decode.Key, hosts []sim.HostID, v sim.View) (sum int) {
	p, limit := o.props.passiveViewSize, o.truth.Views.Passive
	query := step.InspectPassive + " " + hex.EncodeToString(space[:])
	for _, h := range hosts {
		if !o.hosts[h].hasViews {
			continue
		}
		if !v.Up(h) { // it is in the middle of a step
			sum += limit
			continue
		}
		known := len(v.Inspect(h, query)) / 4
		sum += known
		p.Check()
		if known > limit {
			p.Fail(report.At(at, h).Space(space).Want("at most %d", limit).Got("%d", known),
				"host %d had too many peers in its passive view of space %s", h, decode.ShortID(space))
		}
	}
	return sum
}

// checkViewsFilled checks the sizes of the views of a settled space. A single host may have just lost a neighbour, so
// the lower bounds apply to the mean. Active views may lack one entry, because nodes evict nobody to fill the last
// slot. Passive views may lack a quarter; passive is the sum of their sizes.
func (o *Overlay) checkViewsFilled(at time.Duration, space decode.Key, hosts []sim.HostID, passive int) {
	views := &o.truth.Views
	active, slots, withViews := 0, 0, 0
	inMesh := slices.DeleteFunc(slices.Clone(hosts), func(h sim.HostID) bool { return o.hosts[h].isLeaf })
	for _, h := range inMesh {
		if !o.hosts[h].hasViews {
			continue
		}
		n, _ := o.hosts[h].degree(space)
		active, withViews = active+n, withViews+1
		slots += min(o.slotsOf(h), len(inMesh)-1)
	}
	if withViews == 0 {
		return
	}
	o.Checked += withViews
	if o.truth.Links != nil { // checkLinksInUse says which neighbours each host must have
		o.props.activeViewsFill.Skip("fixed topology")
		o.props.passiveViewsFill.Skip("fixed topology")
		return
	}

	switch p, least := o.props.activeViewsFill, slots-withViews; {
	case active >= least:
		p.Check()
	case o.hasSlowLinks:
		p.Skip(skipSlowLinks)
	case o.hasLeafChanged(at):
		p.Skip(skipLeaves)
	case truth.LacksRelay(&o.truth.Signals):
		p.Skip("no relay")
	case active >= least-o.slotsBeyondReach(inMesh):
		p.Skip(truth.SkipTooFar)
	default:
		p.Check()
		p.Fail(report.At(at).Space(space).Want("at least %d of %d slots filled", least, slots).Got("%d", active),
			"the active views of %d hosts in space %s settled with too few neighbours", withViews, decode.ShortID(space))
	}

	switch p := o.props.passiveViewsFill; {
	case len(inMesh) != len(hosts):
		p.Skip(skipLeaves)
	case withViews != len(hosts):
		p.Skip("older releases")
	case at < time.Duration(views.Passive/6)*views.Cycle:
		p.Skip("too few shuffles yet")
	default:
		p.Check()
		if expected := withViews * min(views.Passive, (len(hosts)-1-views.Active)*2/3); 4*passive < 3*expected {
			p.Fail(report.At(at).Space(space).Want("at least three quarters of %d", expected).Got("%d", passive),
				"the passive views of %d hosts in space %s held too few peers after %d cycles",
				withViews, decode.ShortID(space), at/views.Cycle)
		}
	}
}

// slotsOf returns how many neighbours a host has room for in each of its spaces, at least.
func (o *Overlay) slotsOf(h sim.HostID) int {
	links, _ := o.truth.LimitRange(h, truth.TabLinks)
	_, side := o.truth.LimitRange(h, truth.SideLinks)
	return min(o.truth.Views.Active, (links-side)/len(o.truth.Host(h).Spaces))
}

// slotsBeyondReach returns how many slots in the active views of some hosts must stay empty, because too few of the others are near enough.
func (o *Overlay) slotsBeyondReach(hosts []sim.HostID) (n int) {
	for _, h := range hosts {
		if !o.hosts[h].hasViews {
			continue
		}
		near := container.CountFunc(hosts, func(peer sim.HostID) bool { return peer != h && !o.truth.TooFarApart(h, peer) })
		n += max(min(o.slotsOf(h), len(hosts)-1)-near, 0)
	}
	return n
}

// A host whose link is saturated gives up its neighbours, and the others swap theirs when it returns.
const (
	skipSlowLinks = "the run has slow links"
	skipLeaves    = "a host has left the mesh"
)

// checkStability checks that settled views stay much as they are among honest hosts: since the last sample, they have
// not each lost a neighbour in every cycle.
func (o *Overlay) checkStability(at time.Duration, views int) {
	p, since := o.props.stableViews, o.settledAt
	limit := func() int { return (views + o.truth.Views.Active) * int(1+(at-since)/o.truth.Views.Cycle) }
	switch {
	case slices.ContainsFunc(o.truth.Hosts, func(h truth.Host) bool { return !h.Honest && len(h.Spaces) > 0 }):
		p.Skip("Byzantine hosts")
	case since <= 0:
		p.Skip(skipUnsettled)
	case !o.truth.AllWorkDuring(truth.Gossip, since, at):
		p.Skip(skipFault)
	case o.removals > limit() && o.hasSlowLinks:
		p.Skip(skipSlowLinks)
	case o.removals > limit() && o.hasLeafChanged(at):
		p.Skip(skipLeaves)
	default:
		p.Check()
		if o.removals > limit() {
			p.Fail(report.At(at).Want("at most %d removals", limit()).Got("%d", o.removals),
				"%d active views kept losing neighbours during %v without faults", views, at-since)
		}
	}
}
