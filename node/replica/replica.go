// Package replica makes operations durable. An author asks its neighbours for receipts, and a host gives one once it
// has committed the operation strictly. An operation with receipts from enough hosts is durable (REP-3). If a space is
// placed on beacons, they give the receipts and also answer quorum reads (Quorums, Beacon). A node fetches and caches
// the spaces that it does not replicate (Shelf).
package replica

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Config configures a node's replication.
type Config struct {
	Receipts int           // w: receipts from this many other hosts make an operation durable
	Spare    int           // extra hosts asked at once, since some will not answer
	Retry    time.Duration // delay before other hosts are asked

	Limits *limits.Lowered // may be nil
}

// maxRecovered bounds the operations from earlier boots for which receipts are requested at once. The rest wait in the
// backlog.
const maxRecovered = 64

// stalledAttempts is the number of attempts after which a write is retried together with others, up to a period late. Otherwise
// a node that is offline for hours would wake once a period for each write.
const stalledAttempts = 60

// pendingWrite is an own operation that is waiting for receipts.
type pendingWrite struct {
	entry      *journal.Entry
	space      op.SpaceID
	request    uint64
	recovered  bool          // from an earlier boot, so no client is waiting for it
	savedAt    time.Duration // 0 if it is recovered
	askedAt    time.Duration
	attempts   int
	mostNamed  int         // the most beacons that have named it in one round
	askedPeers []step.Addr // cleared once all neighbours have been asked
	from       []step.Addr // the hosts that gave receipts, sorted
	sent       []sentRequest
	urgency    urgency
	isHeld     bool // it is in Replica.held
}

// noteDurable records that some hosts have stored the write, which is enough.
func (p *pendingWrite) noteDurable(by []step.Addr, uplink *flow.Access, out *step.Effects) {
	uplink.AddUnstored(-len(p.entry.Op.Bytes))
	n := out.Note(step.NoteDurable)
	n.Op = p.entry.Op.ID
	for _, a := range by {
		n.Data = binary.BigEndian.AppendUint32(n.Data, uint32(a))
	}
}

// owedReceipt is a receipt to be sent once the operation is strictly on disk.
type owedReceipt struct {
	space op.SpaceID
	id    op.ID
	conn  step.Conn

	wasWaiting bool // for its parents, when it was requested
}

// Replica tracks the receipts that this node is waiting for and those that it owes.
type Replica struct {
	cfg     Config
	overlay *overlay.Overlay
	own     map[op.ID]*pendingWrite
	waiting []*pendingWrite  // the values of own, recovered ones first; may include some that are durable
	backlog []*journal.Entry // own operations from earlier boots that are not in waiting yet
	owed    []owedReceipt
	turn    int
	carried CarriedFunc // may be nil
	holds   HoldsFunc   // may be nil
	targets []*overlay.Link
	batches []*requestBatch // empty between steps
	quorums *Quorums        // nil if no space has beacons

	awaited  int               // the values of own that are from this boot
	held     []*pendingWrite   // writes that wait for a window, oldest first
	receipts map[step.Conn]int // ranks the connections: each receipt that counts adds one
	searches map[op.SpaceID]*search

	durableAt map[op.SpaceID]time.Duration // when an own write last became durable
	receiptAt map[step.Conn]time.Duration  // when the last receipt that counts came on each connection
}

// New returns the replication state of a node.
func New(cfg Config, o *overlay.Overlay) *Replica {
	return &Replica{
		cfg: cfg, overlay: o,
		own: map[op.ID]*pendingWrite{}, receipts: map[step.Conn]int{}, searches: map[op.SpaceID]*search{},
		durableAt: map[op.SpaceID]time.Duration{},
		receiptAt: map[step.Conn]time.Duration{},
	}
}

// Saved starts collecting receipts for an own operation.
func (r *Replica) Saved(space op.SpaceID, e *journal.Entry, request uint64, now time.Duration, out *step.Effects) {
	p := &pendingWrite{entry: e, space: space, request: request, savedAt: now}
	r.overlay.Uplink().AddUnstored(len(e.Op.Bytes))
	if r.quorums.enqueue(p) {
		return
	}
	r.own[e.Op.ID] = p
	r.awaited++
	r.waiting = append(r.waiting, p)
	if r.awaited > 1 && (len(r.held) > 0 || r.overlay.Pace().NoSpares) {
		p.askedAt = now
		r.hold(p)
		r.sendHeld(now, out)
		return
	}
	r.askFirst(p, now, out)
}

// Recovered takes the own operations from earlier boots that may lack receipts, in the order in which they were saved.
func (r *Replica) Recovered(own []*journal.Entry) {
	for _, e := range own {
		r.overlay.Uplink().AddUnstored(len(e.Op.Bytes))
		if !r.quorums.enqueue(&pendingWrite{entry: e, recovered: true}) {
			r.backlog = append(r.backlog, e)
		}
	}
	r.fill()
}

// fill moves operations from the backlog to waiting, up to maxRecovered.
func (r *Replica) fill() {
	n := 0
	for n < len(r.waiting) && r.waiting[n].recovered {
		n++
	}
	for ; n < maxRecovered && len(r.backlog) > 0; n++ {
		p := &pendingWrite{entry: r.backlog[0], space: r.backlog[0].Op.Space, recovered: true}
		r.backlog = r.backlog[1:]
		r.own[p.entry.Op.ID] = p
		r.waiting = slices.Insert(r.waiting, n, p)
	}
}

// Oldest returns the earliest saved own operation that lacks receipts, or nil.
func (r *Replica) Oldest() (oldest *journal.Entry) {
	older := func(e *journal.Entry) {
		if oldest == nil || e.Older(oldest) {
			oldest = e
		}
	}
	for _, p := range r.waiting {
		older(p.entry)
	}
	for _, e := range append(r.quorums.undurable(), r.backlog...) { // unordered: a temporarily lost operation comes late
		older(e)
	}
	return oldest
}

// ask sends an own operation to some neighbours with a receipt request. Each attempt picks different neighbours until
// all have been asked, since one behind a partition will not answer a second time either. It skips links without
// credit, which could overflow.
func (r *Replica) ask(p *pendingWrite, now time.Duration, out *step.Effects) {
	p.askedAt = now
	p.attempts++
	r.targets = r.targets[:0]
	links := r.overlay.Links()
	if r.addTargets(p, links, now); len(r.targets) < r.wantedFor(p, now) {
		p.askedPeers = p.askedPeers[:0]
		for _, l := range r.targets {
			p.askedPeers = append(p.askedPeers, l.Peer)
		}
		r.addTargets(p, links, now)
	}
	r.turn++
	r.send(p, now, out)
}

func (r *Replica) send(p *pendingWrite, now time.Duration, out *step.Effects) {
	for _, l := range r.targets {
		r.noteSent(p, l, now)
		if !r.asksByID(p, l) {
			r.carried.report(l, p.space, p.entry.Op.Bytes)
		}
	}
	if p.isBatched() {
		r.addToBatches(p, now, out)
	} else if len(r.targets) > 0 {
		r.sendAlone(p, out)
	}
}

// sendAlone sends a write's request to each target in a frame of its own.
func (r *Replica) sendAlone(p *pendingWrite, out *step.Effects) {
	if !slices.ContainsFunc(r.targets, func(l *overlay.Link) bool { return r.asksByID(p, l) }) {
		r.overlay.Broadcast(r.targets, step.Reliable, &wire.Push{Space: p.space, Receipt: true, Ops: [][]byte{p.entry.Op.Bytes}}, out)
		return
	}
	for _, l := range r.targets {
		r.overlay.Send(l, step.Reliable, &wire.Push{Space: p.space, Receipt: true, Ops: [][]byte{r.requestFor(p, l)}}, out)
	}
}

// addTargets adds the neighbours that have neither given a receipt nor been asked. It adds none while this host could
// still lose the operation itself.
func (r *Replica) addTargets(p *pendingWrite, links []*overlay.Link, now time.Duration) {
	if !p.entry.Strict() {
		return
	}
	wanted := r.wantedFor(p, now)
	for i := range links {
		l := links[(r.turn+i)%len(links)]
		if r.isUnderWay(p, l, now) || !r.hasRoom(p, l, now) {
			continue
		}
		_, has := slices.BinarySearch(p.from, l.Peer)
		isUnasked := !has && !slices.Contains(p.askedPeers, l.Peer)
		needsMore := len(r.targets) < wanted
		if isUnasked && needsMore && l.Serves(p.space) && l.Roomy() {
			r.targets = append(r.targets, l)
			p.askedPeers = append(p.askedPeers, l.Peer)
		}
	}
}

// Opened asks a new neighbour for receipts for the operations that were saved when there were too few neighbours to ask.
func (r *Replica) Opened(l *overlay.Link, out *step.Effects) {
	now := r.overlay.Now()
	for _, p := range r.waiting {
		if r.own[p.entry.Op.ID] == p && !p.isHeld && len(p.askedPeers) < r.wanted() {
			r.targets = r.targets[:0]
			r.addTargets(p, []*overlay.Link{l}, now)
			r.send(p, now, out)
		}
	}
	r.flushBatches(out)
}

// Asked handles a neighbour's receipt request. If the operation is strictly on disk, it sends the receipt at once.
// Otherwise it records the receipt as owed and returns false, and the caller must commit the operation strictly.
func (r *Replica) Asked(l *overlay.Link, space op.SpaceID, e *journal.Entry, out *step.Effects) bool {
	if e.Strict() {
		r.sendReceipts(l, space, []op.ID{e.Op.ID}, out)
		return true
	}
	r.owe(owedReceipt{space: space, id: e.Op.ID, conn: l.Conn})
	return false
}

// Owe records a neighbour's receipt request for an operation that is waiting for its parents.
func (r *Replica) Owe(l *overlay.Link, space op.SpaceID, id op.ID) {
	r.owe(owedReceipt{space: space, id: id, conn: l.Conn, wasWaiting: true})
}

// owe records a request, or drops one if the connection is at its limit. An honest author repeats that, often with the whole operation.
//
// So an admitted operation takes the place of one that waits for its parents. It needs the place only for one commit. The other may
// keep it until a whole backlog has arrived, and each write of that backlog would have to cross the link twice.
func (r *Replica) owe(request owedReceipt) {
	owed, lastWaiting := 0, -1
	for i, d := range r.owed {
		if d.conn != request.conn {
			continue
		}
		if d.id == request.id {
			return
		}
		owed++
		if d.wasWaiting {
			lastWaiting = i
		}
	}
	switch {
	case r.cfg.Limits.Allows(limits.OwedReceiptsLimit, owed+1):
		r.owed = append(r.owed, request)
	case !request.wasWaiting && lastWaiting >= 0:
		r.owed[lastWaiting] = request
	}
}

// Owes reports whether any neighbour is waiting for a receipt for an operation.
func (r *Replica) Owes(id op.ID) bool {
	for i := range r.owed { // a closure would move id to the heap, for every incoming operation
		if r.owed[i].id == id {
			return true
		}
	}
	return false
}

// Decline forgets the receipts owed for an operation.
func (r *Replica) Decline(id op.ID) {
	r.owed = slices.DeleteFunc(r.owed, func(d owedReceipt) bool { return d.id == id })
}

// ConnDown forgets the receipts owed on a closed connection.
func (r *Replica) ConnDown(in *step.ConnDown) {
	delete(r.receipts, in.Conn)
	delete(r.receiptAt, in.Conn)
	r.owed = slices.DeleteFunc(r.owed, func(d owedReceipt) bool { return d.conn == in.Conn })
}

// Strict takes the operations that are now strictly on disk and sends the receipts owed for them.
func (r *Replica) Strict(ids []op.ID, out *step.Effects) {
	if len(r.owed) == 0 {
		return
	}
	now := make(map[op.ID]bool, len(ids))
	for _, id := range ids {
		now[id] = true
	}
	rest := r.owed[:0]
	for _, d := range r.owed {
		if !now[d.id] {
			rest = append(rest, d)
			continue
		}
		if l := r.overlay.Link(d.conn); l != nil {
			r.sendReceipts(l, d.space, []op.ID{d.id}, out)
		}
	}
	r.owed = rest
}

func (r *Replica) sendReceipts(l *overlay.Link, space op.SpaceID, ids []op.ID, out *step.Effects) {
	if len(ids) == 0 || !l.Open(space) {
		return
	}
	for _, id := range ids {
		n := out.Note(step.NoteReceipt)
		n.Op, n.Peer = id, l.Peer
	}
	r.overlay.Send(l, step.Reliable, &wire.Receipt{Space: space, IDs: wire.IDsOf(ids...)}, out)
}

// Receipt counts a neighbour's receipts, at most one per neighbour and operation. It calls durable for the requests
// whose operations have become durable.
func (r *Replica) Receipt(l *overlay.Link, f *wire.Receipt, durable func(request uint64, id op.ID), out *step.Effects) {
	if !l.Open(f.Space) {
		return
	}
	if f.IDs.Len() == 0 {
		l.TakesRequestsByID = true
	}
	for raw := range f.IDs.All() {
		id := op.ID(raw)
		l.Upload().Answer(receiptKey(id), r.overlay.Now())
		p := r.own[id]
		if p == nil || p.space != f.Space {
			continue
		}
		i, has := slices.BinarySearch(p.from, l.Peer)
		if has {
			continue
		}
		p.from = slices.Insert(p.from, i, l.Peer)
		r.receipts[l.Conn]++
		r.receiptAt[l.Conn] = r.overlay.Now()
		if len(r.own) > typedWrites {
			r.overlay.NoteStored()
			r.overlay.Uplink().Reserve(r.overlay.Now())
		}
		r.extendTurn(p.space, l.Peer, p.askedAt)
		if len(p.from) < r.cfg.Receipts {
			continue
		}
		delete(r.own, id)
		r.durableAt[p.space] = r.overlay.Now()
		p.noteDurable(p.from, r.overlay.Uplink(), out)
		if !p.recovered {
			r.awaited--
			durable(p.request, id)
		}
	}
}

// Retry asks other neighbours about operations that have waited too long, oldest first. It returns the delay until the
// next call; 0 means that none is needed until something is saved.
func (r *Replica) Retry(now time.Duration, out *step.Effects) (wait time.Duration) {
	r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] != p })
	r.fill()
	if len(r.waiting) > typedWrites && now >= r.waiting[0].savedAt+r.cfg.Retry {
		r.overlay.NoteUnstored()
	}
	if r.sendsInOrder() {
		r.retryInOrder(now, out)
		r.probeSilent(r.overlay.Links(), r.cfg.Retry, now, out)
		return r.cfg.Retry / 2
	}
	for _, p := range r.waiting {
		if now >= p.askedAt+r.cfg.Retry && r.mayWait(p, now) {
			p.askedAt = now
		}
		if now >= p.askedAt+r.cfg.Retry {
			r.ask(p, now, out)
			r.askPassivePeers(p, now, out)
			r.holdIfBlocked(p, now)
		}
		w := p.askedAt + r.cfg.Retry - now
		if p.attempts >= stalledAttempts {
			w = r.cfg.Retry
		}
		if wait == 0 || w < wait {
			wait = w
		}
	}
	r.flushBatches(out)
	if len(r.waiting) > 0 {
		// The receipt for an earlier request restarts a silence. A whole period of it would end just after this call.
		r.probeSilent(r.overlay.Links(), r.cfg.Retry/2, now, out)
	}
	return wait
}

// Undurable returns the number of own operations in a space that lack receipts or, being from an earlier boot, may lack them.
func (r *Replica) Undurable(space op.SpaceID) (n int) {
	for _, p := range r.waiting {
		if p.space == space && r.own[p.entry.Op.ID] == p {
			n++
		}
	}
	for _, e := range append(r.quorums.undurable(), r.backlog...) {
		if e.Op.Space == space {
			n++
		}
	}
	return n
}
