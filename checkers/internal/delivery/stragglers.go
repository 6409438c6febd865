package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	scanInterval = 10 * time.Second // between two searches for hosts that are behind
	maxFormer    = 8                // former neighbours in a space that a host must be able to find again
	searchRounds = 6                // rounds of failed dials that a host may need to get to the right peer
	diskFlush    = 5 * time.Second  // a relaxed commit survives power loss after this long
)

// Reasons for which the promise does not cover a host that is behind.
const (
	skipOlderRelease = "older release"
	skipNoKnownPeer  = "no peer to remember, or disk lost"
	skipPeersBehind  = "known peers down, behind or not honest"
	skipPathFault    = "fault on the host or its peers"
)

// stragglerTracker finds hosts that stay behind although a peer that they know could bring them up to date.
//
// The deadlines of single operations miss these hosts: any open fault suspends all of them, even one on unrelated
// hosts. Here only a fault on the host, on that peer or on the path between them does. The promise also leaves out
// releases 1 and 2, retired hosts, and peers that a host cannot remember: they stayed for less than about two membership cycles while
// its disk took writes, or the disk was lost, restored or damaged.
type stragglerTracker struct {
	known    map[hostSpace][]knownPeer // the latest change first
	up       container.Bitset
	lastScan time.Duration
	progress scanProgress // since the last boot of any host
}

// scanProgress lets a scan leave out the operations that all running replicas had at an earlier one.
type scanProgress struct {
	seen   int              // how many of Checker.order
	open   []*trackedOp     // those of them that are young, or that a running replica lacks
	hasOld container.Bitset // the spaces in which some operation has had time to spread
}

// knownPeer is a current or former neighbour of a host in one space.
type knownPeer struct {
	peer   sim.HostID
	active bool          // it is in the active view
	added  time.Duration // when it last entered the active view
	lasted bool          // it was a neighbour for so long that the host must remember it, also after a restart

	owed      *trackedOp // an operation that the host could have fetched from the peer at every scan since owedSince
	owedSince time.Duration
	excuse    *report.Excuse // for not fetching it, at all those scans
	reported  bool           // owed is overdue without an excuse, and has been reported
}

// stragglerLimit returns how long a host may lack an operation that a known, reachable peer has.
func (d *Checker) stragglerLimit() time.Duration {
	return d.History.Truth.Settle() + searchRounds*(d.History.Truth.Net.DialMax+d.History.Truth.Node.BackoffMax)
}

// trackNeighbour records that a peer entered or left an active view.
func (d *Checker) trackNeighbour(e *sim.Event, n *step.Note) {
	key, p := hostSpace{e.Host, n.Op}, knownPeer{peer: sim.HostOf(n.Peer)}
	peers := d.stragglers.known[key]
	if i := slices.IndexFunc(peers, func(k knownPeer) bool { return k.peer == p.peer }); i >= 0 {
		p = peers[i]
		peers = slices.Delete(peers, i, i+1)
	}
	if n.N > 0 {
		p.active, p.added, p.owed = true, e.Key.At, nil
	} else {
		d.retire(e.Host, &p, e.Key.At)
	}
	d.stragglers.known[key] = trimFormer(slices.Insert(peers, 0, p))
}

// retire turns a neighbour into a former one. The host must remember it if there was time for a periodic write to
// reach the disk.
func (d *Checker) retire(h sim.HostID, p *knownPeer, at time.Duration) {
	if !p.active {
		return
	}
	refused, ever := d.History.CommitRefusedAt[h]
	saveTime := d.History.Truth.Views.Cycle*5/4 + truth.TimerSlack + diskFlush
	hadTime := at >= d.History.Truth.Clock(h, truth.Commits).Deadline(p.added, saveTime)
	p.lasted = p.lasted || hadTime && (!ever || refused.At < p.added)
	p.active, p.owed = false, nil
}

// trimFormer drops all but the first maxFormer former neighbours.
func trimFormer(peers []knownPeer) []knownPeer {
	former := 0
	return slices.DeleteFunc(peers, func(p knownPeer) bool {
		if !p.active {
			former++
		}
		return !p.active && former > maxFormer
	})
}

// trackLifecycle records a boot or a crash. A host keeps what it knew of its peers, unless its disk did not.
func (d *Checker) trackLifecycle(e *sim.Event) {
	h, at := e.Host, e.Key.At
	d.trackLeaf(h, false)
	diskLost := false
	if e.Kind == sim.OnBoot {
		d.stragglers.up.Add(int(h))
		d.stragglers.progress = scanProgress{}
		harmed := d.History.Truth.DiskDamaged(h, d.bootedAt[h], at) || d.History.Truth.RestoreUndid(h, d.bootedAt[h], at, at)
		wiped := len(e.Input.(*step.Boot).Disk) == 0
		diskLost = wiped || harmed || d.inheritsNoPeers(h, e.Life)
	} else {
		d.stragglers.up.Remove(int(h))
	}
	for _, space := range d.History.Truth.Host(h).Spaces {
		key := hostSpace{h, space}
		if diskLost {
			delete(d.stragglers.known, key)
			continue
		}
		var neighbours, former []knownPeer
		for _, p := range d.stragglers.known[key] {
			if p.owed = nil; p.active {
				d.retire(h, &p, at)
				neighbours = append(neighbours, p)
			} else {
				former = append(former, p)
			}
		}
		d.stragglers.known[key] = trimFormer(append(neighbours, former...))
	}
}

// oldOpsLacked returns, by space, the operations that have had time to spread and that some running replica lacks.
func (d *Checker) oldOpsLacked(at time.Duration) [][]*trackedOp {
	p := &d.stragglers.progress
	p.open = append(p.open, d.order[p.seen:]...)
	p.seen = len(d.order)
	running := make([]container.Bitset, len(d.History.Spaces))
	for i := range running {
		running[i] = slices.Clone(d.replicas[i])
		for _, h := range d.replicas[i].MembersNotIn(d.stragglers.up) {
			running[i].Remove(h)
		}
	}
	old, open := make([][]*trackedOp, len(d.History.Spaces)), p.open[:0]
	for _, t := range p.open {
		if s := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]; s != nil && d.isOld(t, at) {
			p.hasOld.Add(s.Number)
			if t.holders.Covers(running[s.Number]) {
				continue
			}
			old[s.Number] = append(old[s.Number], t)
		}
		open = append(open, t)
	}
	p.open = open
	return old
}

// scanStragglers checks every honest replica that is up. It runs once per scanInterval, whatever the plan's samples.
func (d *Checker) scanStragglers(at time.Duration) {
	old := d.oldOpsLacked(at)
	for i, s := range d.History.Spaces {
		if !d.stragglers.progress.hasOld.Has(i) {
			continue
		}
		current := slices.Clone(d.replicas[i]) // the hosts that have them all
		for _, t := range old[i] {
			current = current[:min(len(current), len(t.holders))]
			for word := range current {
				current[word] &= t.holders[word]
			}
		}
		for h := 1; h <= len(d.History.Truth.Hosts); h++ {
			switch {
			case !d.replicas[i].Has(h) || !d.stragglers.up.Has(h):
			case current.Has(h):
				d.props.noStragglers.Check()
				d.checkLeaf(hostSpace{sim.HostID(h), s.ID}, nil, at)
			default:
				missing := slices.DeleteFunc(slices.Clone(old[i]), func(t *trackedOp) bool { return t.holders.Has(h) })
				d.checkStraggler(hostSpace{sim.HostID(h), s.ID}, missing, at)
				d.checkLeaf(hostSpace{sim.HostID(h), s.ID}, missing, at)
			}
		}
	}
	d.stragglers.lastScan = at
}

// checkStraggler checks that no known peer has been able to supply one of a host's missing operations for too long.
func (d *Checker) checkStraggler(key hostSpace, missing []*trackedOp, at time.Duration) {
	h, peers, prop := key.host, d.stragglers.known[key], d.props.noStragglers
	if !d.conns.hosts[h].hasViews {
		prop.Skip(skipOlderRelease)
		return
	}
	neighbours := container.CountFunc(peers, func(p knownPeer) bool { return p.active })
	uncovered, decided := skipNoKnownPeer, false
	for i := range peers {
		p := &peers[i]
		if !p.active && !p.lasted {
			continue
		}
		has := func(t *trackedOp) bool { return t.holders.Has(int(p.peer)) }
		first := slices.IndexFunc(missing, has)
		if why := d.cannotFetch(h, p, first >= 0, at); why != "" {
			if p.owed = nil; uncovered == skipNoKnownPeer || uncovered == skipPeersBehind {
				uncovered = why
			}
			continue
		}
		excuse := d.excuseForNotDialling(p, neighbours)
		if p.owed == nil || !has(p.owed) || p.owed.holders.Has(int(h)) || excuse != p.excuse {
			p.owed, p.owedSince, p.excuse, p.reported = missing[first], at, excuse, false
		}
		decided = true
	}
	if !decided {
		prop.Skip(uncovered)
		return
	}
	limit := d.stragglerLimit()
	p := overduePeer(peers, at-limit)
	if p == nil || slices.ContainsFunc(peers, func(p knownPeer) bool { return p.owed != nil && p.reported }) {
		prop.Check()
		return
	}
	p.reported = p.excuse == nil
	relation := "former neighbour"
	if p.active {
		relation = "neighbour"
	}
	v := report.At(at, h, p.peer).Ops(p.owed.op.ID).Space(key.space).Missing(p.owedSince + limit).Known(d.stragglerDefect(h, p))
	prop.FailUnless(p.excuse, v.Want("at most %v", limit.Round(time.Second)).Got("%v", (at-p.owedSince).Round(time.Second)),
		"host %d stayed behind in space %s although its %s, host %d, was reachable and had operation %s; it lacked %d in all",
		h, decode.ShortID(key.space), relation, p.peer, p.owed.op, len(missing))
}

// overduePeer returns a peer that could have supplied an operation since before a time, or nil. It prefers one without an excuse.
func overduePeer(peers []knownPeer, before time.Duration) (found *knownPeer) {
	for i := range peers {
		p := &peers[i]
		isOverdue := p.owed != nil && p.owedSince < before
		if isOverdue && (found == nil || found.excuse != nil) {
			found = p
		}
	}
	return found
}

// cannotFetch returns why the promise has not covered a known peer since the last scan, or "".
func (d *Checker) cannotFetch(h sim.HostID, p *knownPeer, isAhead bool, at time.Duration) string {
	since := d.stragglers.lastScan
	switch {
	case !isAhead || !d.stragglers.up.Has(int(p.peer)):
		return skipPeersBehind
	case d.History.Truth.IsRetired(h), d.History.Truth.IsRetired(p.peer):
		return truth.SkipRetired
	case !d.conns.hosts[p.peer].hasViews:
		return skipOlderRelease
	case d.History.Truth.UndisturbedSince(h, p.peer, since, at) != since:
		return skipPathFault
	}
	return ""
}

// excuseForNotDialling returns why a host need not reach a former neighbour, or nil. It searches only while it has at most one other.
func (d *Checker) excuseForNotDialling(p *knownPeer, neighbours int) *report.Excuse {
	switch {
	case p.active:
		return nil
	case len(d.History.Truth.Signals.Services) > 0: // NATs and the limits of relays may leave no path
		return d.props.excuses.needsSignaling
	}
	return d.props.excuses.otherNeighbours.If(neighbours > 1)
}
