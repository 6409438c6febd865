package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The scheduler's jobs. A job's number determines its timer id and its phase, so the numbers enter digests: add new
// jobs at the end. The scheduler has room for 32.
const (
	compareHeads kernel.Job = iota
	maintainLinks
	flushDisk
	fetchMissing
	requestReceipts
	refreshViews
	writeCaches
	sendAnnouncements
	requestOverdue
	maintainMembership
	connectBeacons
	retryRemoteReads
	probeBeacons
	shareKeys
	migrateDisk
	refreshEstimate
	runModuleTimers
	advanceVotes
	beatBroadcast
)

// onTimer runs the job that is due. sendAnnouncements, requestOverdue and retryRemoteReads have no case: they only
// cause a step, and their work is done at the end of every step.
func (n *Node) onTimer(in *step.Timer) {
	if tasks.Mine(uint64(in.ID)) {
		n.tasks.Timer()
		return
	}
	job, ok := n.scheduler.Due(in, n.out)
	if !ok {
		n.compute.Timer(n.now, n.out)
		return
	}
	switch job {
	case beatBroadcast:
		n.broadcast.Beat()
	case compareHeads:
		if n.cfg.Heartbeat == 0 {
			n.broadcast.Beat()
		}
		if n.overlay.Expire(n.now.Mono, n.out) {
			n.scheduler.Soon(maintainLinks, n.overlay.Wait(), n.out)
		}
		n.compareHeads()
	case maintainLinks:
		n.maintainLinks()
	case maintainMembership:
		n.requireUpgradedPeers()
		n.overlay.Tick(n.out)
		n.peers.Persist(n.now.Mono, n.overlay, n.journal, n.out)
		n.maintainLinks()
	case flushDisk:
		n.consent.Persist(n.journal, n.compute, n.out)
		n.journal.Flush(false, n.out)
	case fetchMissing:
		if n.fetchMissing() {
			n.scheduler.Soon(fetchMissing, repairDelay, n.out)
		}
	case requestReceipts:
		if wait := n.replica.Retry(n.now.Mono, n.out); wait > 0 {
			n.scheduler.Soon(requestReceipts, wait, n.out)
		}
		n.journal.Durable(n.replica.Oldest())
	case connectBeacons:
		n.connectBeacons()
	case probeBeacons:
		n.probeBeacons()
	case shareKeys:
		n.shareKeys()
	case migrateDisk:
		n.migrateDisk()
	case refreshViews:
		n.refreshViews()
	case refreshEstimate:
		n.journal.RefreshEstimate(n.out)
	case runModuleTimers:
		n.runModuleTimers()
	case advanceVotes:
		n.checkpoints.wakeAt = 0
	case writeCaches:
		n.writeCaches()
	}
}
