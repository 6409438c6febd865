// Package delivery checks that operations reach every honest replica in time, and that nodes follow the sync protocol.
package delivery

import (
	"math"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies that the operations of honest authors reach all honest replicas of their space by a computed
// deadline, and that no local request waits for the network (VM-6, VM-9; I2). It also checks the rules of the sync
// protocol, whose violations retries would hide from that deadline.
type Checker struct {
	report.Builder
	History *model.History
	props   properties

	tracked    map[decode.Key]*trackedOp
	order      []*trackedOp // as authored
	index      opIndex
	bootedAt   map[sim.HostID]time.Duration
	numHonest  []int              // by space: the number of honest replicas
	replicas   []container.Bitset // by space: the honest replicas
	spread     time.Duration
	withAuthor map[decode.Key]bool // operations that no honest replica has, because their author is down or lost its disk

	latency   *hdrhistogram.Histogram // of single deliveries, in microseconds
	slowest   delays.Sample           // of those
	samples   []delays.Sample         // all of those, after KeepDeliveries
	keepsAll  bool
	due, done int           // deliveries that saved operations require, and those that were made
	tick      time.Duration // the time of the last point of delivered
	delivered sim.Series
	backlog   backlog

	commitQueues []*commitQueue // by host
	replies      []*pendingReply
	unissued     []time.Duration // the times of the requests that found their host down

	sync        syncState
	catchUps    catchUpTracker
	conns       connTracker
	stragglers  stragglerTracker
	leaves      map[sim.HostID]leafWaits // the hosts that are leaves now
	slowLinks   slowLinkTracker
	linkUse     map[sim.HostID]*linkUse // of the hosts with a slow link
	recovery    *recovery               // nil until its first use
	costs       []catchUpCost           // by host
	obligations []stepObligations       // by host
}

// trackedOp follows one operation of an honest author.
type trackedOp struct {
	op       *model.Operation
	saved    time.Duration    // when its author saved it and could send it; -1 before that
	space    *model.Space     // nil until it is saved, and if the checkers do not know the space
	reached  container.Bitset // hosts that have ever applied it
	holders  container.Bitset // hosts that have applied it since their last boot
	buffered container.Bitset // hosts that buffer it until its causal parents arrive
	count    int              // of reached
	t50, t99 time.Duration    // when it had reached 50 % and 99 % of the replicas
	last     time.Duration    // when it last reached a new replica

	durableAt time.Duration // when its author first said so; 0 before that
}

// work identifies the operation's way to a host in a measure of delay.
func (t *trackedOp) work(h sim.HostID) delays.Work {
	return delays.Work{Host: h, Op: t.op.ID, Begin: t.saved}
}

// New returns the delivery checker for a run's history.
func New(history *model.History) *Checker {
	slots := len(history.Truth.Hosts) + 1
	d := &Checker{
		Builder:      report.Builder{CheckerName: "delivery"},
		History:      history,
		tracked:      map[decode.Key]*trackedOp{},
		index:        opIndex{bySuffix: map[uint64]*trackedOp{}, chains: map[decode.Key][]*chainLog{}},
		bootedAt:     map[sim.HostID]time.Duration{},
		numHonest:    make([]int, len(history.Spaces)),
		replicas:     make([]container.Bitset, len(history.Spaces)),
		spread:       history.Truth.Spread(),
		withAuthor:   map[decode.Key]bool{},
		latency:      hdrhistogram.New(1, math.MaxInt64/int64(time.Microsecond), 2),
		delivered:    sim.Series{Name: "deliveries made of those owed", Unit: "%"},
		commitQueues: make([]*commitQueue, slots),
		sync:         syncState{received: make([]receivedFrame, slots), summarized: map[connSpace]bool{}},
		catchUps:     newCatchUpTracker(),
		conns:        connTracker{hosts: make([]connSet, slots)},
		stragglers:   stragglerTracker{known: map[hostSpace][]knownPeer{}},
		leaves:       map[sim.HostID]leafWaits{},
		linkUse:      slowLinkUse(history.Truth.Truth),
		costs:        make([]catchUpCost, slots),
		obligations:  make([]stepObligations, slots),
	}
	d.props = report.Declare(&d.Builder, declareProperties)
	for i := range history.Truth.Hosts {
		h := &history.Truth.Hosts[i]
		for _, id := range h.Spaces {
			if s := history.SpaceByID[id]; s != nil && h.Honest {
				d.numHonest[s.Number]++
				d.replicas[s.Number].Add(i + 1)
			}
		}
	}
	return d
}

// KeepDeliveries makes the checker keep every delivery, and not only a histogram, so that a bound can select some. It must
// be called before the run.
func (d *Checker) KeepDeliveries() { d.keepsAll = true }

// UnissuedRequests returns the times at which clients made requests to hosts that were down.
func (d *Checker) UnissuedRequests() []time.Duration { return d.unissued }

// Wants implements sim.Checker.
func (d *Checker) Wants() sim.Kinds {
	return d.History.WantedEvents() | sim.OnUnissued | sim.OnLoaded | sim.OnCommit | sim.OnPacket | sim.OnSend | sim.OnDrained | model.ConnEvents
}

// Observe implements sim.Checker.
func (d *Checker) Observe(e *sim.Event) {
	d.History.Conns.Stalls.Observe(e)
	if e = d.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	if e.Key.At >= d.backlog.next {
		d.extendBacklog(e.Key.At)
	}
	d.beginBacklogs(e.Key.At)
	if e.Key.At >= d.stragglers.lastScan+scanInterval {
		d.scanStragglers(e.Key.At)
	}
	switch e.Kind { // most events are packets
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		d.onFrame(e, in, d.catchUps.onResponse(e, in, d.History.Truth.Node.CatchUp))
		d.onPacket(e, in.Conn)
		d.chargeBacklog(e.Host, false, in.Bytes)
		d.noteForeignOps(e.Host, in.Bytes)
		return
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		d.endpoint(e, out.Conn).spend(d.History.Conns.Frames.WireBytes(out))
		d.onSend(e, out)
		d.countIfAbandons(e, out)
		d.checkRepeats(e, out)
		d.chargeBacklog(e.Host, true, out.Bytes)
		return
	case sim.OnDrained:
		d.endpoint(e, e.Input.(*step.Drained).Conn).spend(-step.SendCredit)
		return
	}
	d.History.Record(e)
	switch e.Kind {
	case sim.OnDial, sim.OnConnUp, sim.OnConnDown, sim.OnClose:
		d.onConnEvent(e)
	case sim.OnCrash:
		d.onConnEvent(e)
		d.trackLifecycle(e)
		d.abandonBacklogs(e.Host)
	case sim.OnNote:
		d.onNote(e, e.Effect.(*step.Note))
	case sim.OnBoot:
		d.onConnEvent(e)
		d.trackLifecycle(e)
		d.onBoot(e)
	case sim.OnLoaded: // the boot goes on in this step
		d.costs[e.Host].boot = e.Key
	case sim.OnRequest:
		d.onRequest(e)
	case sim.OnCommit:
		if q := d.commitQueues[e.Host]; q != nil {
			q.onCommit(e.Key)
		}
	case sim.OnCommitted:
		if q := d.commitQueues[e.Host]; q != nil {
			q.onCommitted(e.Key, e.Input.(*step.Committed).Err != 0)
		}
	case sim.OnUnissued:
		d.unissued = append(d.unissued, e.Key.At)
	}
}

func (d *Checker) onNote(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		d.onAuthored(n)
	case step.NoteSaved:
		d.onSaved(e, n)
	case step.NoteApplied:
		d.onApplied(e, n)
		d.countLeafDelivery(e.Host, n)
		d.drainBacklog(e, n)
	case step.NoteDurable:
		d.onDurable(e, n)
		d.drainBacklog(e, n)
	case step.NoteBuffered:
		if t := d.tracked[n.Op]; t != nil {
			t.buffered.Add(int(e.Host))
		}
	case step.NoteForgotten:
		d.skipResponse(e.Host, skipDropped)
		if t := d.tracked[n.Op]; t != nil {
			t.buffered.Remove(int(e.Host))
		}
	case step.NoteRefused:
		d.skipResponse(e.Host, skipDropped)
		d.checkReadable(e, n)
	case step.NoteNeighbour:
		d.onViewChange(e, n)
		d.trackNeighbour(e, n)
	case step.NoteLeaf:
		d.trackLeaf(e.Host, n.N == 1)
	case step.NoteVersion:
		d.onHandshake(e, n)
		d.onConnEvent(e)
	}
}

// onBoot starts a new process of a host, which has no operation until it applies it again.
func (d *Checker) onBoot(e *sim.Event) {
	d.bootedAt[e.Host], d.costs[e.Host].boot = e.Key.At, e.Key
	for _, t := range d.order {
		t.holders.Remove(int(e.Host))
		t.buffered.Remove(int(e.Host))
	}
	d.backlog.rebooted = true
	d.commitQueues[e.Host] = &commitQueue{}
}

func (d *Checker) honest(h sim.HostID) bool { return d.History.Truth.Host(h).Honest }

// Sample implements sim.Checker.
func (d *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (d *Checker) Verdict(end sim.End) sim.Verdict {
	s := d.History.TakeSnapshot(end.At, end.View, true)
	d.extendSeries(end.At)
	saved, notDue := 0, 0
	for _, t := range d.order {
		if t.saved >= 0 {
			saved++
		}
	}
	if end.Cut == "" {
		d.checkCatchUpCost()
		d.checkBacklogsLeft(end.At)
		notDue = d.checkMissing(s, end)
		for h := range d.conns.hosts {
			d.checkRedial(sim.HostID(h), end.At, skipNotDue)
		}
		d.checkLinksUsed(end)
		for h := range d.obligations {
			d.checkResponded(sim.HostID(h))
			d.checkResponseProcessed(sim.HostID(h))
			d.checkReceiptRequested(sim.HostID(h))
		}
	} else {
		d.skipFinalChecks()
	}
	replyTimes := d.checkReplies(end)
	d.addCountMetrics(saved, notDue)
	everywhere := d.addLatencyMetrics(s, end.View, saved, replyTimes)
	d.addRecoveryTimes(end)
	d.addBacklogSeries(end.At)
	return d.Build(end, report.Counts(saved, "operations", d.done, "deliveries", everywhere,
		"operations on every honest replica", len(replyTimes), "requests answered locally", d.sync.responses,
		"sync responses", d.conns.linksChecked, "links in use", d.conns.dialsDue, "redials"))
}

// skipFinalChecks counts the cases that a run which was cut short leaves open.
func (d *Checker) skipFinalChecks() {
	d.props.eventualDelivery.SkipN(skipCutShort, d.due)
	for i := range d.conns.hosts {
		h, c := sim.HostID(i), &d.conns.hosts[i]
		d.skipObligations(h, skipCutShort)
		if d.costs[h].responses > 0 {
			d.props.catchUpCost.Skip(skipCutShort)
		}
		if c.dialDue > 0 {
			d.props.redial.Skip(skipCutShort)
		}
		for peer, since := range c.peers(d.History.Truth.Calm) {
			if d.mustUseLink(peer, h) && since != truth.Forever {
				d.props.linksUsed.Skip(skipCutShort)
			}
		}
	}
}
