package node

import (
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Replication is what kernel 3 is told of where spaces are.
type Replication struct {
	Placements map[op.SpaceID]replica.Placement // the first of each space that has beacons
	Reserves   map[op.SpaceID]replica.Reserve   // of some of these
	Beacon     step.Addr                        // the node's own address, if it is one
	FirstStart bool                             // its operator says that this beacon has never served
	Sources    []replica.Source                 // spaces that it may fetch
	Quota      int                              // bytes of them that it keeps
	Keeps      []op.SpaceID                     // those of them of whose priority subgraphs it is a beacon
}

// replication is the parts that this calls for; the others are nil.
type replication struct {
	quorums *replica.Quorums
	beacon  *replica.Beacon
	shelf   *replica.Shelf
	keeper  *replica.Keeper
	lender  replica.Lender

	viewChanged bool // in this step
}

func (n *Node) replicates() bool { return n.cfg.Kernel.Max >= wire.V3 }

// bootReplication follows the reading of the journal.
func (n *Node) bootReplication(disk []step.Record) {
	cfg := &n.cfg.Replication
	if !n.replicates() || len(cfg.Placements) == 0 {
		return
	}
	n.quorums = replica.NewQuorums(replica.Host{
		Links: n.overlay, Random: n.random, Self: cfg.Beacon, Person: n.keys.Identity, Owner: n.owns, Author: n.author, Durable: n.durable,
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
		if n.keeper, err = replica.NewKeeper(n.shelved(), cfg.Keeps, disk, n.out); err != nil {
			panic(err) // a mistake of whoever configured the node
		}
	}
	if cfg.Beacon != 0 {
		n.beacon = replica.NewBeacon(n.quorums, n.journal, cfg.FirstStart, disk, n.out)
	}
	n.scheduler.Every(pinBeacons, n.cfg.Period, n.out)
}

// watchBeacons begins when somebody signs in, and goes on while that is the owner of a space with spares.
func (n *Node) watchBeacons() {
	if n.quorums != nil && n.quorums.Watch(n.now.Mono, n.out) {
		n.scheduler.Soon(probeBeacons, replica.ProbeEvery, n.out)
	}
}

// tendBeacons is the periodic work of replication.
func (n *Node) tendBeacons() {
	n.quorums.Pin(n.now.Mono, n.out)
	if n.keeper != nil {
		n.keeper.Follow(n.now.Mono, n.out)
	}
}

func (n *Node) owns(log *journal.Log, who op.Key) bool { return n.rights.Role(log, who) == op.Owner }

// replicate ends each step of kernel 3: whatever waited for this input goes on.
func (n *Node) replicate(in step.Input) {
	if !n.replicates() {
		return
	}
	now := n.now.Mono
	if _, drained := in.(*step.Drained); drained || n.viewChanged {
		n.viewChanged = false
		n.replica.Resume(now, n.out)
	}
	if done, is := in.(*step.Committed); is && n.keeper != nil {
		n.keeper.Committed(done)
	}
	n.replica.Refill(now, n.out)
	n.lender.Advance(n.overlay, n.out)
	serves := n.beacon != nil && n.beacon.Advance(now, n.out)
	asks := n.quorums != nil && n.quorums.Advance(now, n.out)
	fetches := n.shelf != nil && n.shelf.Advance(now, n.out)
	if serves || asks || fetches {
		n.scheduler.Soon(paceRounds, replica.Pace, n.out)
	}
}

// replicated takes a frame of replication.
func (n *Node) replicated(l *overlay.Link, f wire.Frame) {
	switch f := f.(type) {
	case *wire.Ask:
		n.asked(l, f)
	case *wire.Answer:
		if n.quorums != nil {
			n.quorums.Answer(l, f, n.now.Mono)
		}
	case *wire.Fetch:
		if n.lender.Fetch(l, f, n.journal.Logs()); n.keeper != nil {
			n.keeper.Lend(&n.lender, l, f, n.now.Mono)
		}
	case *wire.Supply:
		if n.shelf != nil {
			n.shelf.Supply(l, f, n.now.Mono, n.out)
		}
	}
}

func (n *Node) asked(l *overlay.Link, f *wire.Ask) {
	log := n.journal.Log(f.Space)
	if n.beacon == nil || log == nil || !l.Open(log.ID) {
		n.drop(l, "a question for a beacon of the space", 0)
		return
	}
	n.promise(l, log, new(wire.Push), n.receive(log, l, f.Ops))
	n.missing(log)
	var brought []op.ID
	for _, b := range f.Ops {
		if o, err := n.cfg.Store.Open(b); err == nil {
			brought = append(brought, o.ID)
		}
	}
	n.beacon.Ask(l, f, brought, n.now.Mono)
}

// viewQuorum shows the ids of the operations on an element, ascending, as a quorum of beacons has them (REP-5). Local views show their
// effect from then on.
func (n *Node) viewQuorum(request uint64, body []byte, log *journal.Log) error {
	var f graphFields
	if err := cbor.Unmarshal(body, &f); err != nil {
		return fmt.Errorf("view_quorum: %w", err)
	}
	e, err := element("element", f.Element)
	if err != nil {
		return fmt.Errorf("view_quorum: %w", err)
	}
	if sealed(log) {
		return errors.New("view_quorum: the space is sealed, and its beacons cannot tell which operations are on an element")
	}
	return n.quorums.Read(log.ID, e, n.now.Mono, func(set []*journal.Entry) {
		ids := make([]op.ID, len(set))
		for i, x := range set {
			ids[i] = x.Op.ID
		}
		slices.SortFunc(ids, op.ID.Compare)
		n.show(request, map[string]any{"ops": ids})
	}, n.unknown(request))
}

// placeSpace moves a space to other beacons, or replaces some (REP-2).
func (n *Node) placeSpace(request uint64, body []byte, log *journal.Log) error {
	var to struct {
		Beacons []step.Addr `cbor:"beacons"`
		Acks    int         `cbor:"acks"`
	}
	if err := cbor.Unmarshal(body, &to); err != nil {
		return fmt.Errorf("place_space: %w", err)
	}
	asker := n.keys.Identity()
	if !n.owns(log, asker) {
		return errors.New("place_space: only an owner moves a space")
	}
	return n.quorums.Propose(log.ID, replica.Placement(to), n.now.Mono, func(d op.Draft) {
		if n.keys.Identity() != asker {
			n.unknown(request)()
		} else if err := n.author(log.ID, &d, request); err != nil {
			n.deny(request, err)
		}
	}, n.unknown(request))
}

// unknown answers a request for which too few beacons did.
func (n *Node) unknown(request uint64) func() {
	return func() { n.show(request, map[string]any{"unknown": true}) }
}
