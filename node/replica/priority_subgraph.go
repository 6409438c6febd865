package replica

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Priority defines a subgraph of a space: the vertices and relations of these types (REP-1). An empty Priority means
// the whole space.
type Priority []string

// Has reports whether an element is in the subgraph. An element whose creation is not in the log yet counts as
// included.
func (p Priority) Has(log *journal.Log, e op.Element) bool {
	made, known := log.Get(e.Op())
	return len(p) == 0 || !known || int(e.Index()) < len(made.Op.Mutations) && slices.Contains(p, made.Op.Mutations[e.Index()].Type)
}

// bytes returns an operation as the subgraph needs it: whole if it changes the subgraph or any rights, and otherwise bare.
func (p Priority) bytes(log *journal.Log, o *op.Operation) []byte {
	if o.Certified != nil || o.Kind == op.RightsErasure {
		return o.Bytes
	}
	if len(p) == 0 || o.IsRights() || slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return p.Has(log, m.Element) }) {
		return o.Bytes
	}
	return o.Bare()
}

// Keeper is a replica of priority subgraphs (REP-1). It follows the full beacons, stores its copies on disk and serves
// them, so that the subgraphs stay readable while all full replicas are away.
//
// Like a Paxos learner, it counts in no quorum. An operation that survived only here would lack the bodies of its
// parents, so no full replica could admit it.
type Keeper struct {
	shelf   *Shelf
	saved   []int // entries of each copy that are on disk
	writing []int // the same, once the commit in flight completes; nil if there is none

	outdated  map[*Copy][]uint32 // entries whose records may have other payloads than the copy
	rewriting map[*Copy][]uint32 // those of the commit in flight
}

const keeperCommit = uint64('Y') << 56

// NewKeeper restores the copies of the given spaces from disk. Damaged records are fetched again. It fails with
// ErrUninvited or on an invalid genesis.
func NewKeeper(s *Shelf, spaces []op.SpaceID, disk []step.Record, out *step.Effects) (*Keeper, error) {
	k, found := &Keeper{shelf: s, outdated: map[*Copy][]uint32{}}, 0
	for _, id := range spaces {
		c, err := s.takeCopy(id, true)
		if err != nil {
			return nil, err
		}
		c.holders = s.rotateHolders(s.source(id).Beacons) // other keepers would only confirm each other's stale state
		for _, r := range disk {
			if !strings.HasPrefix(r.Key, c.keyPrefix()) {
				continue
			}
			found, out.Cost = found+1, out.Cost+op.CostLookup
			if o, err := s.cfg.Store.OpenPart(r.Value); err == nil {
				c.admit(0, o, out)
			}
		}
		s.kept, k.saved = append(s.kept, c), append(k.saved, c.Log.Count())
	}
	if found > 0 {
		out.Note(step.NoteRecovered).N = int64(found)
	}
	return k, nil
}

// keyPrefix returns the prefix of a copy's record keys. Clock and id follow it, so parents sort first.
func (c *Copy) keyPrefix() string { return fmt.Sprintf("part/%.4x/", c.Log.ID[:]) }

func (c *Copy) record(o *op.Operation) step.Record {
	return step.Record{Key: fmt.Sprintf("%s%08x/%.12x", c.keyPrefix(), o.Clock, o.ID[:]), Value: o.Bytes}
}

// Follow commits the operations that have arrived and requests newer ones; call it periodically.
func (k *Keeper) Follow(now time.Duration, out *step.Effects) {
	var put []step.Record
	var counts []int
	for i, c := range k.shelf.kept {
		c.wanted, counts = now, append(counts, c.Log.Count())
		c.erase()
		if replaced := c.Log.TakeReplaced(); len(replaced) > 0 {
			k.outdated[c] = append(k.outdated[c], replaced...)
		}
		for _, index := range slices.Compact(slices.Sorted(slices.Values(k.outdated[c]))) {
			if int(index) < k.saved[i] {
				put = append(put, c.record(c.Log.Op(index)))
			}
		}
		for _, e := range c.Log.Entries[k.saved[i]:] {
			put = append(put, c.record(e.Op))
		}
	}
	if len(put) > 0 && k.writing == nil {
		k.writing = counts
		k.rewriting, k.outdated = k.outdated, map[*Copy][]uint32{}
		out.Commit(keeperCommit, true, put, nil)
	}
}

// Committed handles the result of a commit, ignoring those of other layers.
func (k *Keeper) Committed(in *step.Committed) {
	if in.ID != keeperCommit {
		return
	}
	if in.Err == 0 {
		k.saved = k.writing
	} else {
		for _, c := range k.shelf.kept {
			k.outdated[c] = append(k.outdated[c], k.rewriting[c]...)
		}
	}
	k.writing = nil
}

// Lend queues a page request if it asks for exactly the subgraph that is kept. A copy that has not been refreshed for a
// while is marked as behind, because a keeper cannot tell whether the full beacons are gone or are continuing without it.
func (k *Keeper) Lend(d *Lender, l *overlay.Link, f *wire.Fetch, now time.Duration) {
	for _, c := range k.shelf.kept {
		if c.Log.Genesis == f.Genesis && slices.Equal(c.Part, f.Types) {
			d.enqueue(pageRequest{*f, l.Conn, c.Log, c.freshAsOf == never || now > c.freshAsOf+singleHolderTimeout})
		}
	}
}
