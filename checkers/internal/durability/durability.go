// Package durability checks that operations reported as durable are stored and survive, and that operations become
// durable in time.
package durability

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies the durability guarantee: the author has strictly committed the operation, and so had w other hosts
// when they gave their receipts. The operation survives while at most w-1 of these holders lose their disks or are
// Byzantine (REP-3; I3). The loss of an operation with more faulty holders is excused.
type Checker struct {
	report.Builder
	History        *model.History
	props          properties
	tracked        map[decode.Key]*trackedOp
	authored       []*trackedOp        // in the order of signing
	honestReplicas map[decode.Key]int  // by space
	contentBytes   map[contentCopy]int // that strict commits have written
	contentDeleted map[contentCopy]bool

	// By host.
	disks               []*commits
	diskQueues          []diskQueue
	peers               []peerState
	hosts               []hostState
	quotas              []quotaState
	quorate             [][]quorateOp                // in the host's last step
	appliedAt           []time.Duration              // when the host last applied an operation
	crashedAt, bootedAt map[sim.HostID]time.Duration // the latest of each

	// Metrics.
	unissued       int
	receiptsOwed   int            // requested by one honest host of another
	receiptsGiven  int            // of those owed
	dueDurable     int            // operations that had time to become durable
	askablePeers   int            // pairs of an operation and a neighbour that could be asked for a receipt
	replicasOnDisk int            // replicas that had to be on disk at the end
	rewritten      int            // writes of operations that the disk had refused before
	evictions      int            // records evicted from full disks for a user's write
	withheld       int            // writes and receipts for which a storage budget had no room
	packs          int            // packs of old operations written
	cacheEvents    map[string]int // by the text of the cache note
	restored       int            // samples at which a dead beacon had to have been replaced

	byzantine bool // some node is not honest; set for the verdict

	askedByByzantine container.Bitset // the hosts that a Byzantine one has asked for a receipt
}

// New returns the durability checker of a run.
func New(b *model.History) *Checker {
	hosts := len(b.Truth.Hosts) + 1
	d := &Checker{
		Builder: report.Builder{CheckerName: "durability"}, History: b,
		tracked:        map[decode.Key]*trackedOp{},
		honestReplicas: map[decode.Key]int{}, cacheEvents: map[string]int{}, contentBytes: map[contentCopy]int{}, contentDeleted: map[contentCopy]bool{},
		disks: make([]*commits, hosts), peers: make([]peerState, hosts), hosts: make([]hostState, hosts),
		quorate: make([][]quorateOp, hosts), appliedAt: make([]time.Duration, hosts), quotas: make([]quotaState, hosts),
		diskQueues: make([]diskQueue, hosts),
		crashedAt:  map[sim.HostID]time.Duration{}, bootedAt: map[sim.HostID]time.Duration{},
	}
	d.props = report.Declare(&d.Builder, declareProperties)
	for i := range b.Truth.Hosts {
		for _, id := range b.Truth.Hosts[i].Spaces {
			if b.Truth.Hosts[i].Honest {
				d.honestReplicas[id]++
			}
		}
	}
	for h := range d.peers {
		d.peers[h] = peerState{since: map[sim.HostID]time.Duration{}, lost: map[sim.HostID][]time.Duration{}}
	}
	return d
}

// Wants implements sim.Checker.
func (d *Checker) Wants() sim.Kinds {
	return d.History.WantedEvents() | sim.OnCommit | sim.OnUnissued | model.ConnEvents | model.StallEvents
}

// Observe implements sim.Checker.
func (d *Checker) Observe(e *sim.Event) {
	d.History.Conns.Stalls.Observe(e)
	if e.Kind == sim.OnSend || e.Kind == sim.OnDrained {
		return
	}
	if e = d.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	if e.Kind == sim.OnPacket { // most events are packets
		d.checkAcknowledged(e.Host, e.Key)
		if in := e.Input.(*step.Packet); decode.FrameKind(in.Bytes) == decode.ReceiptFrame {
			d.countReceipts(e, in)
		}
		d.onReceiptRequest(e)
		return
	}
	d.History.Record(e)
	d.trackConnections(e)
	d.trackDiskQueue(e)
	switch e.Kind {
	case sim.OnRequest:
		d.onRequest(e, e.Input.(*step.Request))
	case sim.OnNote:
		d.onNote(e, e.Effect.(*step.Note))
	case sim.OnCommit:
		d.commit(e, e.Effect.(*step.Commit))
		d.onContentCommit(e, e.Effect.(*step.Commit))
	case sim.OnCommitted:
		d.budgetCommitted(e, e.Input.(*step.Committed))
		d.committed(e, e.Input.(*step.Committed))
		d.onContentCommitted(e, e.Input.(*step.Committed))
	case sim.OnCrash:
		d.checkImportFlush(e.Host, e.Key.At, e.ID())
		d.crashedAt[e.Host] = e.Key.At
		d.cancelOwed(e.Host, skipHostDown, func(*owedReceipt) bool { return true })
		d.props.commitOnRequest.SkipN(skipHostDown, len(d.hosts[e.Host].needStrict))
		d.props.ackOnLastReceipt.SkipN(skipHostDown, len(d.quorate[e.Host]))
		d.quorate[e.Host] = d.quorate[e.Host][:0]
		d.disks[e.Host] = nil
		d.hosts[e.Host] = hostState{}
	case sim.OnBoot:
		d.forgetLostCopies(e, d.bootedAt[e.Host])
		d.bootedAt[e.Host] = e.Key.At
		d.disks[e.Host] = nil
		d.hosts[e.Host] = hostState{}
		d.onEstimate(e, e.Input.(*step.Boot).Storage)
		d.onBoot(e.Host, e.Input.(*step.Boot))
	case sim.OnReply:
		out := e.Effect.(*step.Reply)
		d.checkReply(e, out)
		d.checkPendingCount(e, out)
		d.checkBudgetView(e, out)
		d.checkDiskFullDenial(e, out)
		d.checkContentReply(e, out)
	case sim.OnUnissued:
		d.unissued++
	}
}

// checkReply reports what the history found wrong with the reply of an honest host.
func (d *Checker) checkReply(e *sim.Event, out *step.Reply) {
	if !d.History.Truth.Host(e.Host).Honest {
		return
	}
	if d.props.validReplies.Check(); d.History.ReplyError != "" {
		d.props.validReplies.Fail(report.On(e, e.Host),
			"host %d answered request %d with %v, %s", e.Host, out.Request, out.Status, d.History.ReplyError)
	}
}

func (d *Checker) onNote(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if o := d.History.Ops[n.Op]; o != nil && o.Honest && d.tracked[n.Op] == nil && len(o.Bytes) >= 8 {
			p := &trackedOp{op: o, number: len(d.authored), at: -1}
			d.tracked[n.Op] = p
			d.authored = append(d.authored, p)
		}
	case step.NoteSaved:
		if p := d.tracked[n.Op]; p != nil && p.op.Host == e.Host {
			d.Checked++
			d.props.savedOnDisk.Check()
			d.onSaved(e.Host, p)
			p.saved, p.receiptSources = max(e.Key.At, 1), d.receiptSources(p)
			d.peers[e.Host].awaiting = append(d.peers[e.Host].awaiting, p)
			if !p.safe.Has(int(e.Host)) {
				d.props.savedOnDisk.Fail(report.On(e, e.Host).Ops(p.op.ID),
					"host %d reported its operation %s as saved before a strict commit covered it", e.Host, p.op)
			}
		}
	case step.NoteBuffered:
		if k, p := &d.hosts[e.Host], d.tracked[n.Op]; p != nil && k.found.Has(p.number) {
			k.buffered.Add(p.number) // until its dependencies arrive, the node cannot know whether it may be evicted
		}
	case step.NoteRecovered:
		d.checkRecovery(e, n)
	case step.NoteApplied:
		d.appliedAt[e.Host] = e.Key.At
		d.onApplied(e, n.Op)
		if p := d.tracked[n.Op]; p != nil {
			d.hosts[e.Host].noteApplied(e, p)
		}
		if w := d.tracked[n.Op].source(e.Host); w != nil && w.appliedAt == 0 {
			w.appliedAt = e.Key.At
		}
	case step.NoteReceipt:
		p := d.tracked[n.Op]
		if p == nil || !d.History.Truth.Host(e.Host).Honest {
			return
		}
		d.Checked++
		d.props.receiptOnDisk.Check()
		d.onReceiptGiven(e, p, sim.HostOf(n.Peer))
		p.receipts = append(p.receipts, receipt{e.Host, sim.HostOf(n.Peer), e.Key.At})
		if !p.safe.Has(int(e.Host)) {
			d.props.receiptOnDisk.Fail(report.On(e, e.Host).Ops(p.op.ID),
				"host %d gave a receipt for operation %s before a strict commit covered it", e.Host, p.op)
		}
	case step.NoteDurable:
		if p := d.tracked[n.Op]; p != nil && p.op.Host == e.Host && p.at < 0 {
			d.checkDurable(e, n, p)
		}
	case step.NoteVersion:
		d.peers[e.Host].onHandshake(sim.HostOf(n.Peer), e.Key.At)
	case step.NoteNeighbour:
		d.onViewChange(e, n)
	case step.NoteEvicted:
		d.checkEviction(e, d.tracked[n.Op])
	case step.NoteWithheld:
		d.onWithheld(e, n)
		if n.N != step.WithheldPin {
			d.tracked[n.Op].noteDeclined(e.Host, e.Key.At)
		}
	case step.NoteCache:
		d.cacheEvents[n.Text]++
	case step.NoteForgotten:
		if p := d.tracked[n.Op]; p != nil {
			d.excuseForgotten(e, p)
		}
	}
}

// Verdict implements sim.Checker.
func (d *Checker) Verdict(end sim.End) sim.Verdict {
	end.View = model.ReadOnce(end.View)
	d.byzantine = slices.ContainsFunc(d.History.Truth.Hosts, func(h truth.Host) bool { return !h.Honest && !h.Nodeless })
	s := d.History.TakeSnapshot(end.At, end.View, true)
	union := d.History.HonestUnion(s)
	durable, out := 0, 0
	disks := map[sim.HostID]container.Bitset{}
	for _, p := range d.authored {
		if p.at < 0 {
			continue
		}
		durable++
		excuse := d.excuseForLoss(p, end.View)
		if excuse != nil {
			out++
		} else {
			d.Checked++
		}
		d.checkSurvival(p, excuse, union, disks, end)
	}
	if end.Cut == "" {
		d.checkPersisted(s, disks, end)
	} else {
		d.props.eventualPersistence.SkipN(skipCutShort, len(s.Replicas))
	}
	d.checkRetirements(end.View)
	d.checkReplacements()
	issued, done, times := d.checkRequests()
	for h := range d.peers {
		d.checkReceiptRequests(sim.HostID(h), end.At)
		if k := &d.hosts[h]; k.unread && d.History.Truth.Host(sim.HostID(h)).Honest && end.View.Up(sim.HostID(h)) {
			d.props.completeRecovery.Fail(report.At(d.bootedAt[sim.HostID(h)], sim.HostID(h)).
				Want("%d operations", k.found.Count()).Got("none"),
				"host %d did not read its disk back at boot", h)
		}
		if end.Cut == "" {
			d.checkImportFlush(sim.HostID(h), end.At, "")
			d.checkAcknowledged(sim.HostID(h), sim.Key{})
		}
	}
	d.Metric("operations durable", float64(durable), "")
	d.Metric("operations durable, out of contract", float64(out), "")
	d.Metric("requests that write", float64(issued), "")
	d.Metric("requests that became durable", float64(done), "")
	d.Metric("durable share", report.Percent(done, issued), "%")
	d.Metric("requests unissued", float64(d.unissued), "")
	d.Metric("receipts wished for", float64(d.receiptsOwed), "")
	d.Metric("neighbours who could be asked for receipts", float64(d.askablePeers), "")
	d.Metric("operations written again", float64(d.rewritten), "")
	d.Metric("records that gave way on full disks", float64(d.evictions), "")
	d.Metric("writes and receipts withheld by storage budgets", float64(d.withheld), "")
	d.Metric("packs written to disks", float64(d.packs), "")
	for _, kind := range slices.Sorted(maps.Keys(d.cacheEvents)) {
		d.Metric("caches: "+kind, float64(d.cacheEvents[kind]), "")
	}
	d.Metric("replicas that are to be on disks", float64(d.replicasOnDisk), "")
	d.Metric("receipts given to them", float64(d.receiptsGiven), "")
	d.Percentiles("time to durable", times, issued)
	classes := d.latencyClasses(end)
	if end.Cut == "" {
		d.checkDurableShare(end, done, issued)
		d.checkLatency(end)
		stranded := d.History.StrandedAt(end.View, d.History.CoreUnion(s))
		d.checkEventuallyDurable(end, stranded) // last, because these violations say least about the cause
		d.checkDurableReplies(end, stranded)
	} else {
		d.props.durableShare.SkipN(skipCutShort, issued)
		d.props.eventualDurability.SkipN(skipCutShort, len(d.authored))
		d.checkLatency(end)
	}
	d.Metric("operations that had the time to become durable", float64(d.dueDurable), "")
	if durable == 0 && d.Violations == 0 {
		d.Checked = 0 // receipts alone guarantee nothing
	}
	summary := []any{
		durable, "durable operations", done, fmt.Sprintf("of %d requests durable", issued),
		out, "beyond the guarantee", d.receiptsOwed, "receipts requested",
	}
	for i := range classes {
		w := &classes[i]
		d.Metric("requests "+w.name, float64(len(w.times)), "")
		d.Metric("durable in time "+w.name, float64(w.within(w.due)), "")
		d.Metric("due "+w.name, w.due.Seconds(), "s")
		if len(w.times) > 0 {
			summary = append(summary, w.within(w.due),
				fmt.Sprintf("of %d %s within %v", len(w.times), w.label, w.due.Round(time.Millisecond)))
		}
	}
	if len(times) > 0 {
		summary[len(summary)-1] = fmt.Sprintf("%s, the slowest after %v",
			summary[len(summary)-1], times[len(times)-1].Took.Round(time.Millisecond))
	}
	text := report.Counts(summary...)
	if why := d.History.Truth.MinDurableWhy; why != "" {
		text += fmt.Sprintf("; only %.0f %% must become durable: %s", 100*d.History.Truth.MinDurable, why)
	}
	return d.Build(end, text)
}

// canBeDurable reports whether a space has enough honest hosts for its operations to become durable.
func (d *Checker) canBeDurable(space decode.Key) bool {
	if s := d.History.SpaceByID[space]; s != nil && d.History.Truth.Spaces[s.Number].Acks > 0 {
		return truth.QuorumMet(&d.History.Truth.Spaces[s.Number].Placement, func(h sim.HostID) bool { return d.History.Truth.Host(h).Honest })
	}
	return d.honestReplicas[space]-d.History.Truth.CountRetired(space, truth.Forever, truth.Forever) > d.History.Truth.Receipts
}

// checkRequests checks that no request was reported as durable before its operation. It counts the write requests that
// could become durable and those that did, and returns their latencies. A request whose host went down before it
// replied counts as a write, because its fate is what durability is about.
func (d *Checker) checkRequests() (issued, done int, times []delays.Sample) {
	for _, r := range d.History.Requests {
		if r.AwaitsDurability() {
			d.Miss("time to durable", r.Work(), d.History.WhyUnfinished(r))
		}
		switch {
		case r.Traits.ReadOnly:
			continue
		case r.DurableAt == 0 && d.History.Truth.WasRetired(r.Host, r.At, cmp.Or(r.HostDownAt, truth.Forever)):
			continue
		case r.FirstStatus == step.Denied || r.FirstStatus == step.Shown:
			continue
		case r.FirstStatus == step.Accepted && r.Op == (decode.Key{}):
			continue
		case r.DurableAt == 0 && r.ContentBytes > 0:
			continue
		case r.DurableAt == 0 && !d.canBeDurable(r.Space):
			continue
		}
		issued++
		if r.DurableAt == 0 {
			continue
		}
		d.props.durableReply.Check()
		done++
		times = append(times, r.Work().EndingAt(r.DurableAt))
		if p := d.tracked[r.Op]; p == nil || p.at < 0 || p.at > r.DurableAt {
			d.props.durableReply.Fail(report.At(r.DurableAt, r.Host).Event(r.Event).Request(r.ID).Ops(r.Op),
				"host %d reported request %d (%s) as durable before its operation %s was", r.Host, r.ID, r.Kind, decode.ShortID(r.Op))
		}
	}
	return issued, done, times
}
