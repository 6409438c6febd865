package finality

import (
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Point is a checkpoint in the tree. The root has height 0 and covers only the genesis.
type Point struct {
	*op.Checkpoint
	ID      op.CheckpointID
	Parent  *Point    // nil at the root
	Voters  op.Voters // who certifies its successor
	Entry   uint32    // the first of its certificates to arrive
	Covered []uint32  // the entries that it covers and its parent does not, ascending
	Upgrade bool      // it is that of an op.Upgrade, which no voter has certified

	forced   *Point // the nearest forced checkpoint among it and its ancestors, or else the root
	branch   *Point // the first point of its branch, which each first child continues
	hasChild bool
	covers   *Known // what the operations that it covers prove

	election op.CheckpointID // of an upgrade
}

// Extends reports whether q is p or one of its ancestors.
func (p *Point) Extends(q *Point) bool {
	for p != nil && p.branch != q.branch {
		p = p.branch.Parent
	}
	return p != nil && p.Height >= q.Height
}

// Since returns the checkpoints that follow an ancestor, up to and including p. If the ancestor is nil, it leaves out
// only the root.
func (p *Point) Since(ancestor *Point) (path []*Point) {
	for ; p != ancestor && p.Parent != nil; p = p.Parent {
		path = append(path, p)
	}
	slices.Reverse(path)
	return path
}

// Forced returns the nearest forced checkpoint among p and its ancestors, or else the root.
func (p *Point) Forced() *Point { return p.forced }

// Index holds the checkpoints of one log. Admission may run ahead of the node's state, so each entry is first added and
// later applied.
type Index struct {
	Rights Rights // nil if owners never change

	log     *journal.Log
	points  map[op.CheckpointID]*Point
	through []*Known            // by entry: what it and its causal past prove
	cover   []*Point            // by entry: the first point to arrive that has it in Covered, or nil
	rivals  map[uint32][]*Point // the others, which are on other branches
	added   *Known
	applied *Known

	firstOpen uint32 // Open yields no earlier entry
}

// New returns an index of a log's genesis, or nil if the space has no checkpoints.
func New(log *journal.Log) *Index {
	voters := log.Op(0).Charter.Voters
	if voters.IsZero() {
		return nil
	}
	return newIndex(log, voters)
}

func newIndex(log *journal.Log, voters op.Voters) *Index {
	root := &Point{Checkpoint: new(op.Checkpoint), Voters: voters, Covered: []uint32{0}}
	root.forced, root.branch = root, root
	root.covers = &Known{Tips: []*Point{root}, Latest: root, ByTerm: root}
	return &Index{
		log: log, points: map[op.CheckpointID]*Point{root.ID: root}, rivals: map[uint32][]*Point{},
		through: []*Known{root.covers}, cover: []*Point{root}, added: root.covers, applied: root.covers,
	}
}

// Past returns what the causal past of an operation with these parents proves.
func (x *Index) Past(parents []uint32) *Known {
	known := x.through[0]
	for _, i := range parents {
		known = x.union(known, x.through[i])
	}
	return known
}

// Added returns what all added entries prove.
func (x *Index) Added() *Known { return x.added }

// Now returns what the applied entries prove.
func (x *Index) Now() *Known { return x.applied }

// Point returns the added checkpoint with an id, or nil.
func (x *Index) Point(id op.CheckpointID) *Point { return x.points[id] }

// Covering returns the first checkpoint that counts now and covers an entry, or nil.
func (x *Index) Covering(entry uint32) *Point { return x.CoveringUnder(x.applied.Latest, entry) }

// CoveringUnder returns the first among a checkpoint and its ancestors that covers an entry, or nil.
func (x *Index) CoveringUnder(tip *Point, entry uint32) *Point {
	if int(entry) >= len(x.cover) {
		return nil
	}
	first := x.cover[entry]
	if first == nil || tip.Extends(first) {
		return first
	}
	for _, p := range x.rivals[entry] {
		if tip.Extends(p) {
			return p
		}
	}
	return nil
}

// Admits reports whether a certificate with these parents is admissible. The store has verified its signatures.
func (x *Index) Admits(c *op.Certified, parents []uint32, author op.Key, byOwner bool) bool {
	past := x.Past(parents)
	previous := x.points[c.Previous]
	switch {
	case previous == nil || !past.has(previous) || c.Height != previous.Height+1:
		return false
	case !InPast(x.log, c.Heads, parents):
		return false
	case !past.hasVoters():
		return false
	case c.Term != 0:
		return byOwner && c.Term == past.Term()+1 && !c.Next.IsZero()
	}
	voters := previous.Voters
	byOutsider := func(p op.Precommit) bool { return !voters.Has(p.Voter) }
	return voters.Has(author) && len(c.Precommits) >= voters.Quorum && !slices.ContainsFunc(c.Precommits, byOutsider)
}

// InPast reports whether all of some operations are among the parents or in their causal past.
func InPast(log *journal.Log, ids []op.ID, parents []uint32) bool {
	var left []uint32
	for _, id := range ids {
		i, stored := log.Number(id)
		if !stored {
			return false
		}
		if !slices.Contains(parents, i) {
			left = append(left, i)
		}
	}
	for _, parent := range parents {
		left = slices.DeleteFunc(left, func(i uint32) bool { return i < parent && log.Before(i, parent) })
	}
	return len(left) == 0
}

// Add indexes the next admitted entry after the genesis. It returns the checkpoint that the entry is the first to certify, or nil.
func (x *Index) Add(e *journal.Entry, parents []uint32) (added *Point) {
	known := x.Past(parents)
	if e.Op.Certified != nil {
		p := x.pointOf(e)
		if p.Entry == e.Index {
			added = p
		}
		known = x.with(known, p, e.Index)
		x.added = x.union(x.added, known)
	}
	x.through = append(x.through, known)
	x.cover = append(x.cover, nil)
	return added
}

// Apply makes an added entry count for Now.
func (x *Index) Apply(entry uint32) {
	was := x.applied.Latest
	x.applied = x.union(x.applied, x.through[entry])
	if !x.applied.Latest.Extends(was) {
		x.firstOpen = 0
	}
}

// Open yields the added entries that no checkpoint covers now, ascending. It leaves out those that need none.
func (x *Index) Open() iter.Seq[*journal.Entry] {
	isOpen := func(i uint32) bool { return x.Covering(i) == nil && NeedsCover(x.log.Op(i)) }
	return func(yield func(*journal.Entry) bool) {
		for int(x.firstOpen) < len(x.cover) && !isOpen(x.firstOpen) {
			x.firstOpen++
		}
		for i := x.firstOpen; int(i) < len(x.cover); i++ {
			if isOpen(i) && !yield(x.log.Entry(i)) {
				return
			}
		}
	}
}

// HasOpen reports whether Open yields anything.
func (x *Index) HasOpen() bool {
	for range x.Open() {
		return true
	}
	return false
}

// pointOf returns the checkpoint of a certificate, and adds it to the tree if it is new.
func (x *Index) pointOf(e *journal.Entry) *Point {
	c := &e.Op.Certified.Checkpoint
	id := c.ID(x.log.ID)
	if x.points[id] != nil {
		return x.points[id]
	}
	parent := x.points[c.Previous]
	p := &Point{Checkpoint: c, ID: id, Parent: parent, Voters: parent.Voters, Entry: e.Index, forced: parent.forced, branch: parent.branch}
	if !c.Next.IsZero() {
		p.Voters = c.Next
	}
	if e.Op.IsUpgrade() {
		p.Upgrade = true
		p.election = (&op.Upgrade{Voters: p.Voters}).Election(x.log.ID)
	}
	if c.Term != 0 {
		p.forced = p
	}
	if parent.hasChild {
		p.branch = p
	}
	parent.hasChild = true
	x.points[id] = p
	x.markCovered(p)
	if x.Rights != nil {
		x.Rights.AddStage(p)
	}
	return p
}

// markCovered walks from a new checkpoint's heads back to its parent's cut.
func (x *Index) markCovered(p *Point) {
	var stack []uint32
	for _, id := range p.Heads {
		i, _ := x.log.Number(id)
		stack = append(stack, i)
	}
	p.covers = x.union(x.Past(stack), p.Parent.covers)
	for len(stack) > 0 {
		i := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		switch {
		case x.CoveringUnder(p, i) != nil:
			continue
		case x.cover[i] == nil:
			x.cover[i] = p
		default:
			x.rivals[i] = append(x.rivals[i], p)
		}
		p.Covered = append(p.Covered, i)
		stack = x.log.AppendCauses(stack, x.log.Entry(i))
	}
	slices.Sort(p.Covered)
}
