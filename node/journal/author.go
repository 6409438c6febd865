package journal

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Errors returned by Found and Author.
var (
	ErrGenesis = errors.New("journal: not the genesis of a space")
	ErrTwice   = errors.New("journal: the space is already replicated")
	ErrSpace   = errors.New("journal: the space is not replicated here")
	ErrNobody  = errors.New("journal: nobody has signed in")
	ErrVersion = errors.New("journal: the version names no admitted operations, or too many")
)

// localChain is the chain that this node writes in one space. It ends when the node shuts down, when a commit fails,
// and when another user signs in.
type localChain struct {
	open        bool
	identity    op.Key
	incarnation uint64
	seq         uint64
	last        op.ID
	clock       uint64
	pending     []*pendingOp // signed but not yet strictly committed
}

// pendingOp is a local operation that is being committed. Until the commit completes it is neither admitted nor sent: a
// host that lost it could otherwise sign a different operation in its place.
type pendingOp struct {
	log     *Log
	op      *op.Operation
	request uint64
	record  uint32
	failed  bool
	next    *pendingOp // shares its commit; see Together

	enclosure op.Enclosure
	enclosed  []step.Record // its records
}

// Author signs the next operation of the local chain and commits it strictly. Its parents are the current heads and the
// chain's last operation. If this node would itself refuse the operation, Author issues nothing and returns an
// *op.Refusal.
func (j *Journal) Author(space op.SpaceID, d *op.Draft, request uint64, wallMS int64, out *step.Effects) (op.ID, error) {
	return j.AuthorAt(nil, space, d, request, wallMS, out)
}

// AuthorAt is like Author, but uses the operations of a version as parents instead of the heads.
func (j *Journal) AuthorAt(version []op.ID, space op.SpaceID, d *op.Draft, request uint64, wallMS int64, out *step.Effects) (op.ID, error) {
	l := j.Log(space)
	if l == nil {
		return op.ID{}, ErrSpace
	}
	device, identity := j.signer.Device(), j.signer.Identity()
	if device == nil || identity == (op.Key{}) {
		return op.ID{}, ErrNobody
	}
	if !l.local.open || l.local.identity != identity {
		l.local = localChain{open: true, identity: identity, incarnation: j.newIncarnation(), pending: l.local.pending}
	}
	w := &l.local
	h := op.Header{Format: 1, Space: space, Device: op.KeyOf(device), Incarnation: w.incarnation, Seq: w.seq + 1, Prev: w.last,
		Clock: w.clock, Schema: d.Schema(), WallMS: wallMS}
	if h.Seq == 1 {
		h.Identity, h.Certificate = identity, j.signer.Certificate()
	}
	var renewal []op.ID
	if b, ok := j.authorizer.(Bursar); ok {
		renewal = b.Renewal(l)
	}
	var err error
	if h.Deps, err = j.deps(l, version, renewal, d); err != nil {
		return op.ID{}, err
	}
	for _, id := range h.Deps {
		e, _ := l.Get(id)
		h.Clock = max(h.Clock, e.Op.Clock)
	}
	h.Clock++
	o, err := j.store.Sign(h, d.Body(), device)
	if err != nil {
		return op.ID{}, err
	}
	out.Cost += op.CostSign + op.CostHashKB
	if err := j.precheck(l, o); err != nil {
		return op.ID{}, err
	}
	w.seq, w.last, w.clock = h.Seq, o.ID, h.Clock
	p := &pendingOp{log: l, op: o, request: request, enclosure: d.Enclosure}
	if d.Enclosure != nil {
		p.enclosed = d.Enclosure.Records(o.ID)
	}
	w.pending = append(w.pending, p)
	if j.batch.open {
		j.batch.ops = append(j.batch.ops, p)
	} else {
		j.commitLocal(p, out)
	}
	return o.ID, nil
}

// commitLocal strictly commits an operation that has just been signed, and those that share its commit.
func (j *Journal) commitLocal(p *pendingOp, out *step.Effects) {
	for x := p; x != nil; x = x.next {
		n := out.Note(step.NoteAuthored)
		n.Op, n.N, n.Data = x.op.ID, int64(x.request), x.op.Bytes
		if j.keepsEssentials() {
			j.keep(x.log, j.essentials.reader.Names(x.log, x.op))
		}
	}
	if j.disk.failing {
		j.disk.deferred = append(j.disk.deferred, p)
		return
	}
	// Write the operation's unwritten ancestors in the same commit, unless the disk has just rejected a write.
	c := commit{local: p}
	if j.disk.failedAt == 0 {
		c.entries, j.disk.needStrict = j.takeUnwritten(out), false
	}
	j.disk.issue(c, nil, true, out)
}

// deps returns the parents other than prev, ascending: the given version, or else the heads. It omits those that the
// local chain already refers to, since prev covers them.
func (j *Journal) deps(l *Log, version, renewal []op.ID, d *op.Draft) (deps []op.ID, err error) {
	from := version
	if version == nil {
		from = l.Heads()
	}
	for _, id := range from {
		switch _, ok := l.index.find(id, l.Entries); {
		case l.local.seq > 0 && l.local.covers(id):
		case !ok:
			return nil, ErrVersion
		default:
			deps = append(deps, id)
		}
	}
	slices.SortFunc(deps, op.ID.Compare)
	deps = slices.Compact(deps)
	if len(deps) > op.MaxDeps {
		if version != nil {
			return nil, ErrVersion
		}
		deps = j.chooseDeps(l, deps, append(renewal, d.Named()...)) // the rest remain heads for the next operation
	}
	if len(deps) == 0 && l.local.seq == 0 {
		return nil, ErrVersion
	}
	return deps, nil
}

// chooseDeps selects op.MaxDeps of the heads and returns them ascending. In order of priority, it takes:
//   - for each operation in named, the first head that is that operation or descends from it;
//   - a head with the greatest clock, or the new operation could lose to its author's writes from an earlier boot (I6);
//   - heads that follow the rights operations, or the new operation could be refused although its author has the right;
//   - the newest heads.
func (j *Journal) chooseDeps(l *Log, heads, named []op.ID) []op.ID {
	var tops []uint32
	for _, id := range heads {
		i, _ := l.index.find(id, l.Entries)
		tops = append(tops, i)
	}
	slices.Sort(tops)
	var chosen, parents []uint32
	for _, id := range named {
		at, ok := l.index.find(id, l.Entries)
		clear(l.visited)
		for i := at; ok && int(i) < len(l.Entries); i++ {
			if parents = l.AppendCauses(parents[:0], l.Entries[i]); i != at && !slices.ContainsFunc(parents, l.visited.has) {
				continue
			}
			l.visited.set(i)
			if _, top := slices.BinarySearch(tops, i); top {
				chosen = append(chosen, i)
				break
			}
		}
	}
	slices.Reverse(tops)
	latest := slices.MaxFunc(tops, func(a, b uint32) int { return cmp.Compare(l.Op(a).Clock, l.Op(b).Clock) })
	chosen = append(chosen, latest)
	if c, ok := j.authorizer.(HeadChooser); ok {
		chosen = append(chosen, c.HeadsWithRights(l, l.local.identity, tops)...)
	}
	deps := make([]op.ID, 0, op.MaxDeps)
	for _, i := range append(chosen, tops...) {
		if id := l.Entries[i].Op.ID; len(deps) < op.MaxDeps && !slices.Contains(deps, id) {
			deps = append(deps, id)
		}
	}
	slices.SortFunc(deps, op.ID.Compare)
	return deps
}

// covers reports whether an operation is the chain's last one, a pending one of the chain, or a parent of a pending
// one.
func (w *localChain) covers(id op.ID) bool {
	if id == w.last {
		return true
	}
	for _, p := range w.pending {
		if p.op.Incarnation == w.incarnation && (p.op.ID == id || p.op.Prev == id || slices.Contains(p.op.Deps, id)) {
			return true
		}
	}
	return false
}

// Pending returns the operations of the local chain that are still being committed, in signing order. The next local
// operation will follow them. No client or peer has seen them yet.
func (j *Journal) Pending(l *Log) (ops []*op.Operation) {
	if !l.local.open || l.local.identity != j.signer.Identity() {
		return nil // the next operation begins a new chain
	}
	for _, p := range l.local.pending {
		if p.op.Incarnation == l.local.incarnation {
			ops = append(ops, p.op)
		}
	}
	return ops
}

// precheck reports whether admission or a quota would reject a local operation. Pending operations are not in the log
// yet, so it uses their parents in their place: a right may depend on those, and newer heads need not descend from
// them.
func (j *Journal) precheck(l *Log, o *op.Operation) error {
	const refused = "this node would refuse its own operation"
	if o.Fault != "" {
		return &op.Refusal{Reason: step.RefuseBody, Detail: refused}
	}
	e := l.reserve()
	e.Op, l.nextAuthor = o, &l.local.identity
	parents := append([]op.ID{o.Prev}, o.Deps...)
	pending := j.Pending(l)
	for _, u := range pending {
		parents = append(append(parents, u.Prev), u.Deps...)
	}
	l.nextParents = l.nextParents[:0]
	for _, id := range parents {
		if i, ok := l.index.find(id, l.Entries); ok {
			l.nextParents = append(l.nextParents, i)
		}
	}
	if b, ok := j.authorizer.(Bursar); ok && !b.Affords(l, e, pending) {
		return &op.Refusal{Reason: step.RefuseRights, Detail: "this write, or another of yours, would exceed your quota"}
	}
	if reason := j.authorizer.Judge(l, e); reason != "" {
		return &op.Refusal{Reason: reason, Detail: refused}
	}
	return nil
}

// admitCommitted admits a local operation once it is strictly committed. No other node can have built on it yet.
func (j *Journal) admitCommitted(p *pendingOp, out *step.Effects) *Entry {
	l := p.log
	l.local.pending = slices.DeleteFunc(l.local.pending, func(q *pendingOp) bool { return q == p })
	l.records[p.op.ID] = p.record
	j.offer(l, p.op, 0, out)
	e, ok := l.Get(p.op.ID)
	if !ok {
		return nil
	}
	e.persistence = savedPinned
	out.Note(step.NoteSaved).Op = p.op.ID
	return e
}

// failCommit fails the local operation of a failed commit, and those of the later commits: all of them or, if c was
// itself aborted by an earlier failure, only those in the same chain. It returns their requests.
func (j *Journal) failCommit(c commit, at int, aborted bool) (requests []uint64) {
	requests = c.local.fail(requests)
	for i := at; i < len(j.disk.inFlight); i++ {
		if p := j.disk.inFlight[i].local; !aborted || p != nil && c.local != nil && p.log == c.local.log && p.op.Incarnation == c.local.op.Incarnation {
			requests = p.fail(requests)
		}
	}
	return requests
}

// fail fails the operation and the rest of its commit, ends their chain and appends their requests.
// It does nothing if p is nil or has already failed.
func (p *pendingOp) fail(requests []uint64) []uint64 {
	if p == nil || p.failed {
		return requests
	}
	p.failed = true
	p.log.local.pending = slices.DeleteFunc(p.log.local.pending, func(q *pendingOp) bool { return q == p })
	if p.op.Incarnation == p.log.local.incarnation {
		p.log.local.open = false
	}
	return p.next.fail(append(requests, p.request))
}

// newIncarnation generates the id of a new chain. It is never read from disk, because a rolled-back disk cannot be
// distinguished from a good one.
func (j *Journal) newIncarnation() uint64 {
	j.incarnations++
	h := sha256.New()
	h.Write([]byte("lgos-incarnation-1"))
	h.Write(j.seed[:])
	h.Write(binary.BigEndian.AppendUint64(nil, j.incarnations))
	return binary.BigEndian.Uint64(h.Sum(nil))
}

// Boot admits the genesis operations and recovers a whole disk at once. It returns all admitted entries, parents first.
func (j *Journal) Boot(in *step.Boot, out *step.Effects) []*Entry {
	j.Scan(in.Disk, out)
	j.Settle(in.Entropy, out)
	entries, _ := j.Advance(math.MaxInt, out)
	return entries
}
