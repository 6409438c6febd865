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

// Priority names a subgraph of a space: its nodes and relations of these types (REP-1). None is the whole space.
type Priority []string

// Has tells whether an element is in the subgraph. One whose making is not in the log may turn out to be.
func (p Priority) Has(log *journal.Log, e op.Element) bool {
	made, known := log.Get(e.Op())
	return len(p) == 0 || !known || int(e.Index()) < len(made.Op.Mutations) && slices.Contains(p, made.Op.Mutations[e.Index()].Type)
}

// bytes is an operation as the subgraph needs it: whole if it changes that, or who may; else bare.
func (p Priority) bytes(log *journal.Log, o *op.Operation) []byte {
	if len(p) == 0 || o.IsRights() || slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool { return p.Has(log, m.Element) }) {
		return o.Bytes
	}
	return o.Bare()
}

// Keeper is a beacon of priority subgraphs (REP-1). It follows the full beacons, has its copies on its disk, and lends them, so that
// these can be read while all who hold the spaces are away.
//
// Like a learner of Paxos it counts in no quorum: an operation that survived here alone would lack the bodies of its causes, and no
// holder could admit it.
type Keeper struct {
	shelf   *Shelf
	saved   []int // entries of each kept copy that are on the disk
	writing []int // and that will be, by the commit on its way; nil while none is
}

const keeperCommit = uint64('Y') << 56

// NewKeeper reads back what the disk has of some spaces. What is damaged is fetched again. The error is ErrUninvited, or of a Genesis.
func NewKeeper(s *Shelf, spaces []op.SpaceID, disk []step.Record, out *step.Effects) (*Keeper, error) {
	k, found := &Keeper{shelf: s}, 0
	for _, id := range spaces {
		c, err := s.take(id, true)
		if err != nil {
			return nil, err
		}
		c.holders = s.turned(s.source(id).Beacons) // keepers would tell each other that nothing is new
		for _, r := range disk {
			if !strings.HasPrefix(r.Key, c.folder()) {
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

// folder begins the keys of a copy's records. Clock and id follow, so that causes come first.
func (c *Copy) folder() string { return fmt.Sprintf("part/%.4x/", c.Log.ID[:]) }

// Follow writes what has come, and has more fetched; call it periodically.
func (k *Keeper) Follow(now time.Duration, out *step.Effects) {
	var put []step.Record
	var counts []int
	for i, c := range k.shelf.kept {
		c.wanted, counts = now, append(counts, c.Log.Count())
		for _, e := range c.Log.Entries[k.saved[i]:] {
			put = append(put, step.Record{Key: fmt.Sprintf("%s%08x/%.12x", c.folder(), e.Op.Clock, e.Op.ID[:]), Value: e.Op.Bytes})
		}
	}
	if len(put) > 0 && k.writing == nil {
		k.writing = counts
		out.Commit(keeperCommit, true, put, nil)
	}
}

// Committed takes the disk's answer to any commit.
func (k *Keeper) Committed(in *step.Committed) {
	if in.ID != keeperCommit {
		return
	}
	if in.Err == 0 {
		k.saved = k.writing
	}
	k.writing = nil
}

// Lend has a wish for exactly its subgraph answered. A copy that has not been up to date for a while is said to be behind, for
// a keeper cannot tell whether the full beacons are gone or go on without it.
func (k *Keeper) Lend(d *Lender, l *overlay.Link, f *wire.Fetch, now time.Duration) {
	for _, c := range k.shelf.kept {
		if c.Log.Genesis == f.Genesis && slices.Equal(c.Part, f.Types) {
			d.take(order{*f, l.Conn, c.Log, c.fresh == never || now > c.fresh+loneWait})
		}
	}
}
