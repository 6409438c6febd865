package journal

import (
	"crypto/ed25519"
	"encoding/binary"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Judge authorizes an entry using only its causal past. It returns "" or a step.Refuse… reason. The entry is not
// admitted yet, but Log.Author and Log.AppendCauses accept it.
type Judge interface {
	Judge(l *Log, e *Entry) string
}

// Bursar is a Judge that also keeps this node from signing operations that a quota would invalidate.
type Bursar interface {
	// Renewal returns the operation, if any, that a write must follow to get its full allowance.
	Renewal(l *Log) []op.ID
	// Affords reports whether an entry, passed as to Judge, keeps itself and its author's other writes within the
	// quota. pending are the earlier operations of its chain that are not admitted yet.
	Affords(l *Log, e *Entry, pending []*op.Operation) bool
}

// HeadChooser is a Judge that knows which heads an operation should follow, if it cannot follow all.
type HeadChooser interface {
	// HeadsWithRights returns those of the heads that bring the log's rights operations into an operation's causal past, the most
	// important for its author first. Heads are given by index.
	HeadsWithRights(l *Log, author op.Key, heads []uint32) []uint32
}

// Signer holds this node's keys. Identity is zero until a user signs in.
type Signer interface {
	Device() ed25519.PrivateKey
	Identity() op.Key
	Certificate() [64]byte // the identity's signature over the device key
}

// Config configures a Journal.
type Config struct {
	Store *op.Store

	Format uint8 // of the disk; 0 means 1

	// RollbackWindow is the running time for which a disk of format 2 stays whole for a release of format 1. 0 means the
	// default, and with a negative one the disk never is.
	RollbackWindow time.Duration

	Limits *limits.Lowered // may be nil
}

// Journal holds the logs of one node.
type Journal struct {
	store        *op.Store
	limits       *limits.Lowered
	authorizer   Judge
	signer       Signer
	batch        batch
	devices      []op.Key // see AddDevices
	logs         []*Log   // ascending by space
	revision     uint64
	blamed       map[op.Key]Proof
	seed         [32]byte // from Boot.Entropy
	incarnations uint64   // number of incarnations derived from seed
	disk         disk
	caches       caches
	budget       budget
	essentials   essentials
	recovery     *recovery // nil outside a boot
	refusedBytes int       // see RefusedBytes

	admitted []*Entry
	queue    []*op.Operation
	from     []step.Addr
	missing  []op.ID
}

// Proof is an equivocation proof: two admitted operations with the same chain and seq.
type Proof struct{ A, B op.ID }

// New returns a journal that has no spaces and has not booted.
func New(cfg Config, judge Judge, signer Signer) *Journal {
	return &Journal{store: cfg.Store, limits: cfg.Limits, authorizer: judge, signer: signer, blamed: map[op.Key]Proof{},
		disk: disk{layout: newLayout(cfg)}}
}

// Found adds a space, given its genesis. Call it before Boot, which admits the genesis without authorizing it. If the
// space already exists, Found returns its log and ErrTwice.
func (j *Journal) Found(genesis []byte) (*Log, error) {
	o, err := j.store.Open(genesis)
	switch {
	case err != nil:
		return nil, err
	case !o.IsGenesis() || o.Fault != "" || o.Clock != 1:
		return nil, ErrGenesis
	case j.Log(o.Space) != nil:
		return j.Log(o.Space), ErrTwice
	}
	l := newLog(o, j.limits)
	j.logs = append(j.logs, l)
	slices.SortFunc(j.logs, func(a, b *Log) int { return a.ID.Compare(b.ID) })
	return l, nil
}

// Logs returns the logs of all spaces, ascending by id.
func (j *Journal) Logs() []*Log { return j.logs }

// Log returns the log of a space, or nil.
func (j *Journal) Log(space op.SpaceID) *Log {
	at, found := slices.BinarySearchFunc(j.logs, space, func(l *Log, id op.SpaceID) int { return l.ID.Compare(id) })
	if !found {
		return nil
	}
	return j.logs[at]
}

// Receive opens an operation from a peer, and admits it once all its parents are admitted. It returns every newly
// admitted entry, parents first; the slice is valid until the next call. A refusal emits a note with the reason and the
// bytes, and with the id if the bytes could be opened.
func (j *Journal) Receive(peer step.Addr, b []byte, out *step.Effects) []*Entry {
	return j.ReceiveFor(nil, peer, b, out)
}

// ReceiveFor is like Receive for bytes sent in the context of one space. It refuses operations of other spaces, to
// which the peer may have no access. A nil log accepts any space.
func (j *Journal) ReceiveFor(only *Log, peer step.Addr, b []byte, out *step.Effects) []*Entry {
	out.Cost += op.CostLookup
	o, err := j.store.Open(b)
	if err != nil {
		reason := err.(*op.Refusal).Reason
		if out.Cost += op.CostHashKB; reason == step.RefuseSignature {
			out.Cost += op.OpenCost(len(b), false)
		}
		n := out.Note(step.NoteRefused)
		n.Peer, n.Text, n.Data = peer, reason, b
		j.refusedBytes += len(b)
		return nil
	}
	admitted := j.ReceiveOpened(only, peer, o, out)
	if l := j.Log(o.Space); len(admitted) == 0 && l != nil && l.refused.reasons[o.ID] != "" {
		j.refusedBytes += len(b)
	}
	return admitted
}

// RefusedBytes returns the total size of the invalid operations that ReceiveFor has refused on their arrival.
func (j *Journal) RefusedBytes() int { return j.refusedBytes }

// ReceiveOpened is like ReceiveFor for an operation that the caller has opened. Once the journal has an operation
// without its body, it does not replace it with the complete one.
func (j *Journal) ReceiveOpened(only *Log, peer step.Addr, o *op.Operation, out *step.Effects) []*Entry {
	j.admitted = j.admitted[:0]
	l, b := j.Log(o.Space), o.Bytes
	switch {
	case l == nil || only != nil && l != only:
		out.Cost += op.OpenCost(len(b), o.Seq == 1)
		refuse(o, step.RefuseSpace, peer, out)
	case l.Has(o):
		j.complete(l, o, out)
	case l.refused.reasons[o.ID] != "":
		refuse(o, l.refused.reasons[o.ID], peer, out)
	case l.buffer.waiting[o.ID] != nil:
	default:
		out.Cost += op.OpenCost(len(b), o.Seq == 1)
		j.offer(l, o, peer, out)
	}
	return j.admitted
}

// offer buffers an opened operation, or admits or refuses it together with the operations that waited for it.
func (j *Journal) offer(l *Log, o *op.Operation, peer step.Addr, out *step.Effects) {
	j.queue, j.from = append(j.queue[:0], o), append(j.from[:0], peer)
	for i := 0; i < len(j.queue); i++ {
		o, peer := j.queue[i], j.from[i]
		reason, ready := j.tryAdmit(l, o, peer, out)
		switch {
		case !ready:
		case reason == "":
			j.queue, j.from = l.buffer.onAdmitted(o.ID, j.queue, j.from)
		default:
			j.refuseWithDependents(l, o, peer, reason, out)
		}
	}
	clear(j.queue)
}

// refuseWithDependents refuses an operation and all buffered operations that depend on it, directly or not.
func (j *Journal) refuseWithDependents(l *Log, o *op.Operation, peer step.Addr, reason string, out *step.Effects) {
	ops, from := []*op.Operation{o}, []step.Addr{peer}
	for i := 0; i < len(ops); i++ {
		l.refused.add(ops[i].ID, reason)
		refuse(ops[i], reason, from[i], out)
		ops, from = l.buffer.onRefused(ops[i].ID, ops, from)
		reason = step.RefuseCause
	}
}

func refuse(o *op.Operation, reason string, peer step.Addr, out *step.Effects) {
	n := out.Note(step.NoteRefused)
	n.Op, n.Peer, n.Text, n.Data = o.ID, peer, reason, o.Bytes
}

// tryAdmit admits an operation or returns the reason to refuse it. If parents are missing, it buffers the operation and
// ready is false.
func (j *Journal) tryAdmit(l *Log, o *op.Operation, peer step.Addr, out *step.Effects) (reason string, ready bool) {
	l.nextParents = l.nextParents[:0]
	j.missing = j.missing[:0]
	refused := false
	addParent := func(id op.ID) {
		if i, ok := l.index.find(id, l.Entries); ok {
			l.nextParents = append(l.nextParents, i)
		} else {
			j.missing = append(j.missing, id)
			refused = refused || l.refused.reasons[id] != ""
		}
	}
	if o.Seq > 1 {
		addParent(o.Prev)
	}
	for i := range o.Deps {
		addParent(o.Deps[i])
	}
	if refused {
		return step.RefuseCause, true
	}
	if len(j.missing) > 0 {
		j.bufferOp(l, o, peer, out)
		return "", false
	}
	e := l.reserve()
	if reason := j.validate(l, o, e); reason != "" {
		return reason, true
	}
	out.Cost += op.CostAdmit
	j.admit(l, e, out)
	return "", true
}

func (j *Journal) bufferOp(l *Log, o *op.Operation, peer step.Addr, out *step.Effects) {
	if j.recovery != nil {
		l.buffer.addStored(o, j.missing)
	} else {
		l.buffer.add(o, j.missing, peer, func(w *waiter) {
			n := out.Note(step.NoteForgotten)
			n.Op, n.Peer = w.op.ID, w.share.peer
		})
	}
	if l.buffer.waiting[o.ID] != nil {
		n := out.Note(step.NoteBuffered)
		n.Op, n.Peer, n.N = o.ID, peer, int64(len(l.buffer.waiting))
	}
}

// validate fills in the entry and returns the reason to refuse it, or "". It uses only the operation and its causal
// past.
func (j *Journal) validate(l *Log, o *op.Operation, e *Entry) string {
	e.Op, l.nextAuthor = o, &o.Identity
	if len(l.nextParents) == 0 {
		if o.ID != l.Genesis {
			return step.RefuseSpace // every other operation descends from the genesis
		}
		return "" // the configured genesis needs no authorization
	}
	if o.Seq > 1 {
		prev := l.Entries[l.nextParents[0]]
		if prev.Op.Device != o.Device || prev.Op.Incarnation != o.Incarnation || prev.Op.Seq != o.Seq-1 {
			return step.RefuseChain
		}
		l.nextAuthor = l.Author(prev)
	}
	var clock uint64
	for _, c := range l.nextParents {
		clock = max(clock, l.Entries[c].Op.Clock)
	}
	if o.Clock != clock+1 {
		return step.RefuseClock
	}
	if reason := j.authorizer.Judge(l, e); reason != "" {
		return reason
	}
	if o.Fault != "" {
		return step.RefuseBody
	}
	return ""
}

// admit adds an entry to the log.
func (j *Journal) admit(l *Log, e *Entry, out *step.Effects) {
	var prev *Entry
	if e.Op.Seq > 1 {
		prev = l.Entries[l.nextParents[0]]
	}
	e.Chain = l.chainNumber(e.Op, prev)
	l.admit(e)
	j.revision++
	l.revision++
	conflict := l.link(e)
	j.admitted = append(j.admitted, e)
	if e.Op.LacksPayloads() {
		notePayloads(e.Op, out)
	}
	out.Note(step.NoteApplied).Op = e.Op.ID
	j.disk.enqueue(l, e)
	if _, known := j.blamed[e.Op.Device]; conflict != nil && !known {
		j.blamed[e.Op.Device] = Proof{conflict.Op.ID, e.Op.ID}
		n := out.Note(step.NoteBlamed)
		n.Op, n.Data = e.Op.ID, e.Op.Device[:]
	}
}

// Proof returns the equivocation proof against a device, if there is one.
func (j *Journal) Proof(device op.Key) (Proof, bool) {
	p, ok := j.blamed[device]
	return p, ok
}

// Blamed returns the devices with a proven equivocation, ascending.
func (j *Journal) Blamed() []op.Key { return slices.SortedFunc(maps.Keys(j.blamed), op.Key.Compare) }

// Waiting reports whether an operation is buffered until its parents arrive.
func (l *Log) Waiting(id op.ID) bool { return l.buffer.waiting[id] != nil }

// Held returns an operation that is admitted or waits for its parents, or nil.
func (l *Log) Held(id op.ID) *op.Operation {
	if e, admitted := l.Get(id); admitted {
		return e.Op
	}
	if w := l.buffer.waiting[id]; w != nil {
		return w.op
	}
	return nil
}

// Waits reports whether there are any operations to request.
func (l *Log) Waits() bool { return len(l.buffer.wanted) > 0 }

// Lacking returns the number of operations that are known to exist but are missing here.
func (l *Log) Lacking() int { return l.buffer.missingCount() }

// Missing returns up to 256 operations to request: missing parents and evicted operations. Successive calls rotate
// through them, with an even split among the peers' shares.
func (l *Log) Missing() []op.ID { return l.AppendMissing(nil) }

// AppendMissing appends the result of Missing to a list.
func (l *Log) AppendMissing(ids []op.ID) []op.ID { return l.buffer.appendMissing(ids) }

// Deep returns the peers with a deep gap in the last result of Missing: requested parents arrived, and their parents
// are missing in turn, or the buffer had no room for the gap. The caller should compare chains with these peers. Fetching one
// parent per request takes as many round trips as the gap is long, and in a full buffer each parent evicts its child.
// The slice is valid until the next call of Missing.
func (l *Log) Deep() []step.Addr { return l.buffer.deep }

// seedFrom takes the index salts and the seed for incarnations from the boot entropy.
func (j *Journal) seedFrom(entropy [32]byte) {
	j.seed = entropy
	for _, l := range j.logs {
		l.index.salt = [2]uint64{binary.BigEndian.Uint64(entropy[:]), binary.BigEndian.Uint64(entropy[8:])}
	}
}
