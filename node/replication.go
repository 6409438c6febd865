package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Replication tells a node, from kernel 3 on, where spaces are stored.
type Replication struct {
	Placements map[op.SpaceID]replica.Placement // the initial placement of each space that has beacons
	Reserves   map[op.SpaceID]replica.Reserve   // the spare beacons of some of these spaces
	Beacon     step.Addr                        // the node's own address, if it is a beacon
	FirstStart bool                             // the operator asserts that this beacon has never served, unless its disk shows that it has
	Sources    []replica.Source                 // spaces that the node may fetch on demand
	Quota      int                              // how many bytes of fetched spaces it caches
	Keeps      []op.SpaceID                     // the sources whose priority subgraphs it serves as a beacon

	// VoterIdentity, for a beacon from release 6 on, is the seed of the key with which it votes on checkpoints. It equals
	// Config.Timekeeper and Config.ServiceIdentity, if those are set.
	VoterIdentity []byte
}

// replication holds the components of beacon replication. Those that the configuration does not need are nil.
type replication struct {
	quorums         *replica.Quorums
	beacon          *replica.Beacon
	remoteSpaces    *replica.Shelf // see remoteCache
	priorityReplica *replica.Keeper
	pageServer      replica.Lender
	checkpoints     checkpoints

	activeViewChanged bool // in this step
}

// replicates reports whether the node's kernel has beacon replication.
func (n *Node) replicates() bool { return n.cfg.Kernel.Max >= wire.V3 }

// bootReplication creates the components. The journal must be loaded.
func (n *Node) bootReplication(disk []step.Record) {
	cfg := &n.cfg.Replication
	if !n.replicates() || len(cfg.Placements) == 0 {
		return
	}
	n.quorums = replica.NewQuorums(replica.Host{
		Links: n.overlay, Random: n.random, Self: cfg.Beacon, Limits: n.limits, Carried: n.broadcast.Carried,
		Person: n.keys.Identity, Owner: n.owns, ByOwner: n.rights.ByOwner, Author: n.author, Durable: n.onDurable, Withheld: n.isWithheld,
		Checkpoints: n.rights.Checkpoints, ByFormerOwner: n.rights.ByFormerOwner,
		Compare: func(l *overlay.Link, space op.SpaceID) { n.reconciler.Greet(l, space, n.now.Mono, n.out) },
	})
	for _, log := range n.journal.Logs() {
		if p, placed := cfg.Placements[log.ID]; placed {
			n.quorums.Add(log, p)
			if r, has := cfg.Reserves[log.ID]; has {
				n.quorums.Reserve(log.ID, r)
			}
		}
	}
	n.replica.Use(n.quorums)
	if len(cfg.Keeps) > 0 {
		var err error
		if n.priorityReplica, err = replica.NewKeeper(n.remoteCache(), cfg.Keeps, disk, n.out); err != nil {
			panic(err) // a configuration error
		}
	}
	if cfg.Beacon != 0 {
		cfg.FirstStart = cfg.FirstStart && !n.hasCompletedFirstStart(disk)
		n.beacon = replica.NewBeacon(n.quorums, n.journal, cfg.FirstStart, disk, n.out)
	}
	n.scheduler.Every(connectBeacons, n.cfg.Period, n.out)
}

// remoteCache returns the cache of fetched spaces, and creates it on first use.
func (n *Node) remoteCache() *replica.Shelf {
	if cfg := &n.cfg.Replication; n.remoteSpaces == nil {
		n.remoteSpaces = replica.NewShelf(replica.ShelfConfig{
			Links: n.overlay, Store: n.cfg.Store, Signer: &n.keys, Random: n.random, Sources: cfg.Sources, Quota: cfg.Quota,
			KnowsUpgrades: feature.Upgrades.InProtocol(n.cfg.Kernel.Max),
		})
	}
	return n.remoteSpaces
}

// probeBeacons checks the liveness of beacons. It starts at sign-in, and repeats while the user owns a space that has
// spare beacons.
func (n *Node) probeBeacons() {
	if n.quorums != nil && n.quorums.Watch(n.now.Mono, n.out) {
		n.scheduler.Soon(probeBeacons, replica.ProbeEvery, n.out)
	}
}

// hasBeacons reports whether a space is placed on beacons. A move changes which those are, but not whether there are any.
func (n *Node) hasBeacons(space op.SpaceID) bool {
	_, isPlaced := n.cfg.Replication.Placements[space]
	return isPlaced
}

// connectBeacons is the periodic work of replication: it maintains links to beacons and updates priority subgraphs.
func (n *Node) connectBeacons() {
	n.quorums.Pin(n.now.Mono, n.out)
	if n.priorityReplica != nil {
		n.priorityReplica.Follow(n.now.Mono, n.out)
	}
}

// staysOwner reports whether the user is an owner, and has signed no resignation that the next operation would follow.
func (n *Node) staysOwner(log *journal.Log) bool {
	resigns := func(o *op.Operation) bool { return o.Kind == op.RightsRevoke && op.Resigns(o.Args) }
	return n.owns(log, n.keys.Identity()) && !slices.ContainsFunc(n.journal.Pending(log), resigns)
}

func (n *Node) owns(log *journal.Log, user op.Key) bool { return n.rights.Role(log, user) == op.Owner }

// advanceReplication runs at the end of every step, and continues whatever waited for the step's input.
func (n *Node) advanceReplication(in step.Input) {
	if !n.replicates() {
		return
	}
	now := n.now.Mono
	if _, drained := in.(*step.Drained); drained || n.activeViewChanged {
		n.activeViewChanged = false
		n.replica.Resume(now, n.out)
	}
	if done, ok := in.(*step.Committed); ok && n.priorityReplica != nil {
		n.priorityReplica.Committed(done)
	}
	n.replica.Refill(now, n.out)
	n.pageServer.Advance(n.overlay, n.out)
	serving := n.beacon != nil && n.beacon.Advance(now, n.out)
	n.advanceCheckpoints(in)
	requesting := n.quorums != nil && n.quorums.Advance(now, n.out)
	fetching := n.remoteSpaces != nil && n.remoteSpaces.Advance(now, n.out)
	if serving || requesting || fetching {
		n.scheduler.Soon(retryRemoteReads, replica.Pace, n.out)
	}
}

// flushBeaconAnswers sends the answers that have waited for send credit. Call it before a pull continues, which takes all new credit.
// A writer that is catching up would otherwise get no answer until its pull ends, and its later writes would wait as long.
func (n *Node) flushBeaconAnswers() {
	if n.beacon != nil {
		n.beacon.Advance(n.now.Mono, n.out)
	}
}

// onReplicationFrame handles a frame of a quorum round or of a fetch.
func (n *Node) onReplicationFrame(l *overlay.Link, f wire.Frame) {
	switch f := f.(type) {
	case *wire.Ask:
		n.onBeaconRequest(l, f)
	case *wire.Answer:
		if n.quorums != nil {
			n.quorums.Answer(l, f, n.now.Mono)
		}
	case *wire.Fetch:
		n.pageServer.Fetch(l, f, n.journal.Logs())
		if n.priorityReplica != nil {
			n.priorityReplica.Lend(&n.pageServer, l, f, n.now.Mono)
		}
	case *wire.Supply:
		if n.remoteSpaces != nil {
			n.remoteSpaces.Supply(l, f, n.now.Mono, n.out)
		}
	}
}

// onBeaconRequest receives the operations that a quorum request carries, and passes the request to the beacon.
func (n *Node) onBeaconRequest(l *overlay.Link, f *wire.Ask) {
	log := n.journal.Log(f.Space)
	if n.beacon == nil || log == nil || !l.Open(log.ID) {
		n.drop(l, "a question for a beacon of the space", 0)
		return
	}
	n.receiveUnprompted(log, l, f.Ops)
	n.scheduleRepair(log)
	var carried []op.ID
	for _, b := range f.Ops {
		if o, err := n.cfg.Store.Open(b); err == nil {
			carried = append(carried, o.ID)
		}
	}
	n.beacon.Ask(l, f, carried, n.now.Mono)
}
