package node

import (
	"cmp"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/enforce"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// boot creates the layers and recovers their state from the disk.
func (n *Node) boot(in *step.Boot) {
	keyIsNew := n.keys.boot(in)
	if n.cfg.Timekeeper != nil {
		n.keys.signIn(n.cfg.Timekeeper)
	}
	n.scheduler = kernel.NewScheduler(in.Entropy)
	n.rights = rights.New()
	n.graphs, n.snapshotSize = map[*journal.Log]*graph.Graph{}, map[*journal.Log]int{}
	n.enforcers = map[*journal.Log]*enforce.Enforcer{}
	n.instances, n.listeners = nil, nil
	n.journal = journal.New(journal.Config{Store: n.cfg.Store, Format: n.cfg.Kernel.DiskFormat(), RollbackWindow: n.cfg.RollbackWindow}, n.rights, &n.keys)
	n.compute = compute.New(compute.Config{
		Author: computeAuthor{n}, Verdicts: n.rights, Cache: n.journal, Limits: &n.tasks,
		Models: n.cfg.Models, Profile: n.cfg.Profile, Jobs: n.cfg.Jobs, Patience: taskTimeout, Tries: timing.TaskTries,
		Schema: n.cfg.Kernel.Schema, Secret: n.keys.device.Seed(), Damaged: n.journal.Damaged,
	})
	n.compute.Boot(op.KeyOf(n.keys.device))

	spaces, contacts := n.openSpaces()
	n.overlay = n.newOverlay(in, spaces, contacts)
	n.gossip = gossip.New(gossip.Config{Fanout: n.cfg.Fanout, Heads: cmp.Or(n.cfg.Heads, defaultHeads)}, n.journal, n.overlay)
	n.bootBroadcast()
	n.replica = replica.New(replica.Config{Receipts: n.cfg.Receipts, Spare: spareReceipts, Retry: retryDelay}, n.overlay)
	n.bootReconciler()
	n.bootTasks(in)
	n.agents.Boot(in.Entropy)

	if keyIsNew {
		n.saveDeviceKey(true)
	}
	n.recoverState(in)
	n.peers.Restore(in.Disk, spaces, n.overlay, n.membership().Cycle)
	n.scheduler.Every(compareHeads, n.cfg.Period, n.out)
	n.maintainLinks()
}

// openSpaces creates a log for each space that the node is invited to, and returns their ids and contacts.
func (n *Node) openSpaces() (spaces []op.SpaceID, contacts []overlay.Contact) {
	for _, s := range n.cfg.Spaces {
		log, err := n.journal.Found(s.Genesis)
		if err != nil && !errors.Is(err, journal.ErrTwice) { // two users may send invitations to the same space
			panic(err) // an invalid genesis operation is a configuration error
		}
		for _, c := range s.Contacts {
			contacts = append(contacts, overlay.Contact{Peer: c, Spaces: []op.SpaceID{log.ID}})
		}
	}
	for _, l := range n.journal.Logs() {
		spaces = append(spaces, l.ID)
	}
	return spaces, contacts
}

// recoverState loads the journal and rebuilds what derives from it.
func (n *Node) recoverState(in *step.Boot) {
	n.journal.AddDevices(n.devicesOn(in.Disk))
	n.startBudget(in)
	entries := n.journal.Boot(in, n.out)
	n.bootKeyrings(in.Entropy)
	for _, l := range n.journal.Logs() {
		n.graphs[l], n.enforcers[l] = n.loadGraph(l), n.newEnforcer(l)
	}
	for _, e := range entries {
		n.apply(e, nil)
	}
	for _, o := range n.journal.Early() {
		n.compute.Said(o)
	}
	n.scheduleCaches()
	n.startMigration()
	n.consent.Restore(in.Disk, n.journal, n.compute, n.out)
	n.bootReplication(in.Disk)
	if schema, _ := op.SchemaOf(op.ComputeTerms); n.cfg.Kernel.Schema >= schema {
		n.tasks.Restore(in.Disk)
	}
	n.resumeReceipts(n.journal.Undurable(n.out))
}
