package node

import (
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/stamps"
	"github.com/lifegraph-os/lgos-sim/node/internal/voting"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// candidateCommits sets the ids of the candidates' commits apart from the voters'.
const candidateCommits = voting.CommitTag | 1<<32

// candidate is a beacon's state in a space that an upgrade would give checkpoints.
type candidate struct {
	log *journal.Log
	*voting.Candidate
}

func (n *Node) addCandidate(log *journal.Log, disk []step.Record) {
	c := &n.checkpoints
	key := ed25519.NewKeyFromSeed(n.cfg.Replication.VoterIdentity)
	id := candidateCommits | uint64(len(c.candidates))
	c.candidates = append(c.candidates, candidate{log, voting.NewCandidate(log.ID, key, n.voterNonce(log), id, disk)})
}

// candidate returns that of a space, or nil.
func (n *Node) candidate(log *journal.Log) *voting.Candidate {
	for _, c := range n.checkpoints.candidates {
		if c.log == log {
			return c.Candidate
		}
	}
	return nil
}

// followUpgrade starts what a space lacked under its former charter. A boot does the same for a log that has an upgrade.
func (n *Node) followUpgrade(log *journal.Log, upgrade *journal.Entry) {
	stamps.FollowCharter(n.graphs[log], log, n.rights.Checkpoints)
	n.enforceAgain(log, upgrade)
	kit.Forget(n.asHost(), log)
	if log.Charter().Voters.IsZero() || n.checkpointed(log) != nil {
		return
	}
	var disk []step.Record
	if c := n.candidate(log); c != nil {
		disk = c.Disk()
	}
	n.startCheckpoints(log, disk)
}

// requireUpgradedPeers has the overlay bridge the older releases in each space whose charter they do not know. In a space with
// beacons, the links to those do that.
func (n *Node) requireUpgradedPeers() {
	for _, log := range n.journal.Logs() {
		if !n.hasBeacons(log.ID) && log.Charter().Version >= op.CharterV3 {
			n.overlay.Require(log.ID, feature.Upgrades.Release())
		}
	}
}

// enforceAgain gives a log a new enforcer, which has seen the entries up to one.
func (n *Node) enforceAgain(log *journal.Log, last *journal.Entry) {
	enforcer, changed := n.enforcers[log].AfterUpgrade(last)
	n.enforcers[log] = enforcer
	n.out.Cost += op.CostAdmit * time.Duration(last.Index+1)
	n.updateEffect(log, changed)
}

// Upgrading implements finalityapi.Host.
func (h host) Upgrading(log *journal.Log) bool {
	return slices.ContainsFunc(h.n.journal.Pending(log), (*op.Operation).IsUpgrade)
}

// OlderPeers implements finalityapi.ViewHost.
func (h host) OlderPeers(log *journal.Log) (peers []step.Addr) {
	for _, l := range h.n.overlay.Links() {
		if l.Open(log.ID) && !feature.Upgrades.InProtocol(l.Version) {
			peers = append(peers, l.Peer)
		}
	}
	slices.Sort(peers)
	return slices.Compact(peers)
}

// OlderPeers implements finalityapi.ViewHost.
func (h *readOnlyHost) OlderPeers(log *journal.Log) []step.Addr { return host{h.n}.OlderPeers(log) }
