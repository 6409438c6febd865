package node

import (
	"cmp"
	"errors"
	"math"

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

// boot recovers the node from a whole disk in one step. opening.go spreads the same stages over many.
func (n *Node) boot(in *step.Boot) {
	spaces, contacts := n.createJournal()
	n.journal.Scan(in.Disk, n.out)
	n.createLayers(in, spaces, contacts)
	entries, _ := n.journal.Advance(math.MaxInt, n.out)
	for _, l := range n.journal.Logs() {
		n.recoverGraph(l)
	}
	n.replay(entries)
	n.finishBoot(in, spaces)
}

// createJournal creates the journal, with an empty log for each space, and returns their ids and contacts.
func (n *Node) createJournal() ([]op.SpaceID, []overlay.Contact) {
	n.rights = rights.New()
	n.journal = journal.New(journal.Config{Store: n.cfg.Store, Format: n.cfg.Kernel.DiskFormat(), RollbackWindow: n.cfg.RollbackWindow, Limits: n.limits}, n.rights, &n.keys)
	return n.openSpaces()
}

// createLayers creates the other layers once the journal has scanned the disk, of which in has every record.
func (n *Node) createLayers(in *step.Boot, spaces []op.SpaceID, contacts []overlay.Contact) {
	keyIsNew := n.keys.boot(in, n.cfg.Store)
	if n.cfg.Timekeeper != nil {
		n.keys.signIn(n.cfg.Timekeeper)
	}
	n.scheduler = kernel.NewScheduler(in.Entropy)
	n.graphs, n.snapshotSize = map[*journal.Log]*graph.Graph{}, map[*journal.Log]int{}
	n.enforcers = map[*journal.Log]*enforce.Enforcer{}
	n.instances, n.listeners = nil, nil
	n.compute = compute.New(compute.Config{
		Author: computeAuthor{n}, Verdicts: n.rights, Cache: n.journal, Limits: &n.tasks,
		Models: n.cfg.Models, Profile: n.cfg.Profile, Jobs: n.cfg.Jobs, Patience: taskTimeout, Tries: timing.TaskTries,
		Schema: n.cfg.Kernel.Schema, Secret: n.keys.device.Seed(), Damaged: n.journal.Damaged,
		Read: n.readSealed,
	})
	n.unreadByCompute = map[*journal.Log][]uint32{}
	n.compute.Boot(op.KeyOf(n.keys.device))

	n.overlay = n.newOverlay(in, spaces, contacts)
	n.gossip = gossip.New(gossip.Config{Fanout: n.cfg.Fanout, Heads: cmp.Or(n.cfg.Heads, defaultHeads), Limits: n.limits}, n.journal, n.overlay)
	n.bootBroadcast()
	n.replica = replica.New(replica.Config{Receipts: n.cfg.Receipts, Spare: spareReceipts, Retry: retryDelay, Limits: n.limits}, n.overlay)
	n.replica.OnCarried(n.broadcast.Carried)
	n.replica.UseAdvertisements(n.hasAdvertised)
	n.bootReconciler()
	n.bootTasks(in)
	n.agents.Boot(in.Entropy)
	n.work.boot(in.Entropy)
	n.direct = directState{entropy: in.Entropy}
	n.bootContent()

	if keyIsNew {
		n.saveDeviceKey(true)
	}
	n.journal.AddDevices(n.devicesOn(in.Disk))
	n.startBudget(in)
	n.journal.Settle(in.Entropy, n.out)
	n.bootKeyrings(in.Entropy)
}

// openSpaces creates a log for each space that the node is invited to, and returns their ids and contacts.
func (n *Node) openSpaces() (spaces []op.SpaceID, contacts []overlay.Contact) {
	for _, s := range n.cfg.Spaces {
		log, err := n.journal.Found(s.Genesis)
		if err != nil && !errors.Is(err, journal.ErrTwice) { // two users may send invitations to the same space
			panic(err) // an invalid genesis operation is a configuration error
		}
		genesis, _ := n.cfg.Store.Open(s.Genesis) // Found has opened it
		if genesis.Charter.Version > n.cfg.Kernel.Charter() {
			panic(journal.ErrGenesis) // as in the real code of that release
		}
		if n.cfg.Kernel.Charter() < op.CharterV3 {
			log.RefuseUpgrades()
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

// recoverGraph prepares the state that derives from a recovered log.
func (n *Node) recoverGraph(l *journal.Log) {
	n.graphs[l], n.enforcers[l] = n.loadGraph(l), n.newEnforcer(l)
}

// replay applies recovered operations.
func (n *Node) replay(entries []*journal.Entry) {
	for _, e := range entries {
		n.apply(e, nil)
	}
}

// finishBoot restores what the disk holds besides the journal, and starts the node's work.
func (n *Node) finishBoot(in *step.Boot, spaces []op.SpaceID) {
	for _, o := range n.journal.Early() {
		n.compute.Said(o)
	}
	n.scheduleCaches()
	n.startMigration()
	n.consent.Restore(in.Disk, n.journal, n.compute, n.out)
	n.bootReplication(in.Disk)
	n.bootCheckpoints(in.Disk)
	n.content.RestoreOperands(in.Disk) // open tasks need theirs
	if schema, _ := op.SchemaOf(op.ComputeTerms); n.cfg.Kernel.Schema >= schema {
		n.tasks.Restore(in.Disk)
	}
	n.content.Restore(in.Disk)
	n.resumeReceipts(n.journal.Undurable(n.out))
	n.peers.Restore(in.Disk, spaces, n.overlay, n.membership().Cycle)
	n.scheduler.Every(compareHeads, n.cfg.Period, n.out)
	if n.cfg.Heartbeat > 0 {
		n.scheduler.Every(beatBroadcast, n.cfg.Heartbeat, n.out)
	}
	n.maintainLinks()
	n.startServices()
}
