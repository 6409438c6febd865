package sim

import (
	"fmt"
	"math"
	"math/bits"
	"time"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// World is the simulator's state for one run of a plan. Apart from Run, its exported methods are for faults (within
// Begin, End and Ring) and, as a View, for checkers.
type World struct {
	cfg   Config
	net   *netsim.Network
	now   time.Duration
	queue queue
	hosts []host // indexed by HostID; element 0 is unused
	n     uint32 // counter for the keys of global events

	root  *World    // the World returned by New; the parallel engine makes a copy per shard
	shard *shard    // nil in the sequential engine
	log   *eventLog // buffers events for the checkers; nil if they are called directly

	pipeline *checkerPipeline // nil without Config.ConcurrentCheckers
	batches  *checkerFeed     // nil without Config.BatchCheckers

	congestion netsim.Congestion
	downlinks  bool   // some downlink has a bandwidth limit, or acknowledgements use a limited uplink
	cur        Key    // key of the current event
	curHost    HostID // its host, or 0
	watchdog   *watchdog
	tap        *linkTap // nil without Config.Links

	payloads        payloads
	wire            wireTable
	keys            keyInterner
	controlClass    uint8 // ledger class of the simulator's control packets
	buf             []netsim.Arrival
	attachments     []attachment
	freeAttachments []uint32 // free indexes in attachments
	clients         []*Hands
	windows         []faultWindow
	cause           int // the fault window whose method is running, from 1; 0 if none
	armed           int // windows whose triggers are counting events; kept by the root
	undecided       int // windows whose triggers have neither fired nor expired; at least armed
	jobs            map[string]*job

	out         *step.Effects // effects of the current step
	effectsPool []*step.Effects
	in          inputs
	waited      time.Duration // of in.request; see Event.Waited
	taken       Taken
	tags        []uint8 // Byzantine action tags of the current step, by effect index
	scratch     []byte
	wants       Kinds
	observers   [][]Checker // indexed by bit position in Kinds
	ev          Event
	stepping    HostID // the host whose process is running, to attribute a panic to it
	stepKey     Key    // the key of its input
	inspecting  HostID // the host that was last inspected

	prefetchSink uint32 // keeps the compiler from removing the reads in prefetchHosts
	ledger       *Ledger
	result       *Result
	deliveries   uint64
	events       uint64
	pollAt       uint64 // event count at which the run's limits are next checked
	stopReason   string
	violation    string // the broken invariant, which fails the run
	done         bool
	perturbed    bool
}

// inputs holds one input of each type, reused for every step.
type inputs struct {
	boot      step.Boot
	up        step.ConnUp
	down      step.ConnDown
	packet    step.Packet
	drained   step.Drained
	timer     step.Timer
	request   step.Request
	committed step.Committed
	loaded    step.Loaded
	done      step.JobDone
}

// attachment is the data of a queue entry that does not fit in its fixed fields.
type attachment struct {
	id   uint64
	body []byte
	text string
	work uint64
	seq  uint64 // of a job on the compute device: its number on the host, from 1
	read *step.Read
}

// New builds a world. Errors name the invalid field.
func New(cfg Config) (*World, error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	w := &World{cfg: cfg, net: cfg.Net, controlClass: uint8(len(cfg.Classes)), out: &step.Effects{}, jobs: map[string]*job{}, result: &Result{}}
	w.root, w.watchdog = w, &watchdog{}
	w.congestion = cfg.Net.Congestion()
	w.downlinks = cfg.Net.Downlinks() || w.congestion != netsim.NoCongestion && cfg.Net.SlowestRate() > 0
	w.payloads = newPayloads(w.controlClass)
	w.hosts = make([]host, len(cfg.Seats)+1)
	for i := range cfg.Seats {
		h := &w.hosts[i+1]
		h.byzantine, h.skew = cfg.Seats[i].Liar != "", cfg.Seats[i].Skew
		if cfg.Seats[i].Quota > 0 {
			h.ensureExtra().disk.updateQuota(cfg.Seats[i].Quota)
		}
	}
	for _, id := range cfg.Record {
		w.hosts[id].recorded = true
		w.hosts[id].ensureExtra().tape = &Recording{Host: id}
	}
	for i := range w.hosts[1:] {
		if h := &w.hosts[i+1]; cfg.Tape != nil && !h.recorded {
			h.recorded = true
			h.ensureExtra().tape = cfg.Tape
		}
	}
	w.ledger = newLedger(&cfg)
	w.result.Ledger = w.ledger
	w.result.EventHashes.Stride = 1
	w.observers = make([][]Checker, 64)
	for _, c := range cfg.Checkers {
		w.wants |= c.Wants()
		for i := range w.observers {
			if c.Wants()&(1<<i) != 0 {
				w.observers[i] = append(w.observers[i], c)
			}
		}
	}
	if err := w.initClients(); err != nil {
		return nil, err
	}
	for _, j := range cfg.Jobs {
		w.jobs[jobKey(j.Device, j.Kernel, j.Input)] = &job{out: j.Out, work: j.Work, err: j.Err, result: j}
	}
	if err := w.initFaults(); err != nil {
		return nil, err
	}
	w.initTap()
	if cfg.Workers > 0 {
		w.initShards()
	}
	return w, nil
}

// Run executes the plan. It must be called only once.
//
// If a call hangs (see Config.HangLimit), Run returns a result with the problem Hung. Go cannot stop the goroutine that
// is stuck, so it uses a core until the program exits. The run's checkers and clients must then not be read.
func (w *World) Run() *Result { return w.watch(w.run) }

func (w *World) run() *Result {
	w.scheduleInitial()
	if w.shard != nil {
		w.shard.engine.run()
	} else if w.cfg.ConcurrentCheckers {
		defer w.startPipeline()()
	} else if w.cfg.BatchCheckers {
		w.startBatches()
	}
	for !w.done {
		w.runSequential()
	}
	w.awaitCheckers()
	return w.finish()
}

// scheduleInitial queues the events that are known in advance. The global events of one instant happen in the order
// below.
func (w *World) scheduleInitial() {
	w.pollAt = w.nextPoll()
	w.scheduleGlobal(entry{at: int64(time.Second), kind: evSecond})
	for i := range w.windows {
		w.scheduleGlobal(entry{at: int64(w.windows[i].End), kind: evFaultEnd, arg: uint32(i)})
	}
	w.scheduleGlobal(entry{at: int64(w.cfg.Plan.Calm), kind: evQuiesce})
	for i := range w.windows { // after any boot that another window's end schedules at that instant, so the host can crash again
		w.queue.push(&entry{at: int64(w.windows[i].Begin), kind: evFaultBegin, arg: uint32(i), n: 1<<31 + uint32(i)})
	}
	for i, at := range w.cfg.Plan.Samples {
		w.scheduleGlobal(entry{at: int64(at), kind: evSample, arg: uint32(i)})
	}
	w.scheduleGlobal(entry{at: int64(w.cfg.Plan.End), kind: evEnd})
	if p := w.cfg.Perturb; p.Luck != 0 { // its key does not use the global counter, so no other key changes
		w.queue.push(&entry{at: int64(p.From), kind: evPerturb, n: math.MaxUint32})
	}
	w.scheduleBackups()
	w.scheduleProbe(0)
	for i, s := range w.cfg.Seats {
		id := HostID(i + 1)
		w.schedule(id, id, 0, entry{at: int64(s.Late), kind: evBoot})
	}
}

// runSequential is the sequential engine. It handles events until the run is done or a process panics.
func (w *World) runSequential() {
	defer w.recoverProcess()
	until := w.cfg.Until
	for !w.done {
		e := w.queue.pop()
		if e == nil {
			w.stop("nothing is left to happen")
			return
		}
		if until != nil && until.latest().Compare(e.key()) < 0 {
			over := *e
			w.queue.push(&over)
			w.stop(reachedUntil)
			return
		}
		key, to := e.key(), e.to
		w.enter(e)
		if w.queue.head&(prefetchBatch-1) == 1 && e != &w.queue.heapPopped {
			w.prefetchHosts()
		}
		w.dispatch(e)
		if until != nil {
			w.stopAfterEntry(key, HostID(to))
		}
		if w.cfg.KeepEvents > 0 && to != 0 && w.events&(w.result.EventHashes.Stride-1) == 0 {
			w.result.EventHashes.add(w.events, w.cfg.KeepEvents, EventHash{w.cur, HostID(to), w.hosts[to].sum.a})
		}
		if w.batches != nil && len(w.log.list) >= directBatchEvents {
			w.deliverBatch()
		}
		if w.events == w.pollAt {
			w.poll()
		}
	}
}

// enter makes an entry the current event.
func (w *World) enter(e *entry) {
	w.cur, w.now, w.curHost = e.key(), time.Duration(e.at), HostID(e.to)
	w.events++
}

// recoverProcess must be deferred. It recovers from a panic in a process, and from no other panic.
func (w *World) recoverProcess() {
	if w.stepping != 0 {
		if r := recover(); r != nil {
			w.panicked(r)
		}
	}
}

const prefetchBatch = 16

// prefetchHosts reads from the hosts of upcoming events in a batch, so that their cache misses overlap. With many
// hosts, almost every event would otherwise wait for main memory. It reads the host structs of the batch after next,
// and the processes of the next batch, whose host structs the previous call read.
func (w *World) prefetchHosts() {
	var sum uint32
	run := w.queue.run[w.queue.head:]
	for i := range run[:min(2*prefetchBatch, len(run))] {
		h := &w.hosts[run[i].to]
		if i >= prefetchBatch {
			sum += uint32(h.sum.a) + uint32(h.nextConn)
		} else if p := (*[2]*byte)(unsafe.Pointer(&h.process))[1]; p != nil {
			sum += uint32(*p)
		}
	}
	w.prefetchSink = sum
}

// prefetchConns reads a host's endpoints in a batch, like prefetchHosts, before the host sends on many of them.
func (w *World) prefetchConns(h *host) {
	sum := uint32(0)
	for i := range h.conns[:min(len(h.conns), 16)] {
		sum += h.conns[i].n
	}
	w.prefetchSink = sum
}

// pollInterval is the number of events between checks of the run's limits. It must be a power of two.
const pollInterval = 4096

// nextPoll returns the next multiple of pollInterval, or MaxEvents if that comes first.
func (w *World) nextPoll() uint64 {
	next := w.events&^(pollInterval-1) + pollInterval
	if w.cfg.MaxEvents > w.events {
		next = min(next, w.cfg.MaxEvents)
	}
	return next
}

// poll checks the run's limits and reports progress.
func (w *World) poll() {
	w.deliverBatch()
	w.pollAt = w.nextPoll()
	if w.cfg.MaxEvents > 0 && w.events >= w.cfg.MaxEvents {
		w.stop(fmt.Sprintf("%d events are the bound", w.cfg.MaxEvents))
	}
	if w.cfg.Stop != nil {
		if why := w.cfg.Stop(); why != "" {
			w.stop(why)
		}
	}
	if w.cfg.Progress != nil && w.events&0xffff < pollInterval {
		w.progress()
	}
}

func (w *World) progress() {
	if w.cfg.Progress != nil {
		w.deliverBatch()
		w.cfg.Progress(Progress{w.now, w.cfg.Plan.End, w.events, w.deliveries})
	}
}

// stop ends the run early.
func (w *World) stop(why string) {
	if !w.done {
		w.done, w.stopReason = true, why
	}
}

// schedule gives an entry the next key of host src, and queues it for the given boot of host to.
func (w *World) schedule(src, to HostID, life uint32, e entry) {
	h := &w.hosts[src]
	e.src, e.n, e.to, e.life = uint32(src), h.n, uint32(to), uint16(life)
	h.n++
	if e.at <= int64(w.now+immediate) {
		w.countImmediate(src)
	}
	w.enqueue(&e)
}

// scheduleGlobal queues an entry under the simulator's next key.
func (w *World) scheduleGlobal(e entry) {
	e.n = w.n
	w.n++
	w.enqueue(&e)
}

func (w *World) attach(x attachment) uint32 {
	if n := len(w.freeAttachments); n > 0 {
		ref := w.freeAttachments[n-1]
		w.freeAttachments = w.freeAttachments[:n-1]
		w.attachments[ref] = x
		return ref
	}
	w.attachments = append(w.attachments, x)
	return uint32(len(w.attachments) - 1)
}

func (w *World) takeAttachment(ref uint32) attachment {
	x := w.attachments[ref]
	w.attachments[ref] = attachment{}
	w.freeAttachments = append(w.freeAttachments, ref)
	return x
}

// nowAt returns the current readings of a host's clocks.
func (w *World) nowAt(h *host) step.Now {
	return step.Now{Mono: w.now - h.bootTime - h.slept(w.now), Wall: w.cfg.Wall0 + w.now + h.skew}
}

// observe passes w.ev to the checkers that want its kind.
func (w *World) observe(kind Kinds) {
	w.ev.Kind = kind
	w.ev.Slept = w.hosts[w.ev.Host].slept(w.now)
	w.ev.Waited, w.ev.MessageHash = 0, 0
	if kind == OnRequest {
		w.ev.Waited = w.waited
	}
	if kind&(OnPacket|OnSend) != 0 {
		w.ev.MessageHash = w.payloads.list[w.payloads.last].hash.a
	}
	if w.log != nil {
		if w.log.addEvent(&w.ev); w.pipeline != nil && len(w.log.list) == batchEvents {
			w.log = w.pipeline.submit(w.log)
		}
		return
	}
	for _, c := range w.observers[bits.TrailingZeros64(uint64(kind))] {
		w.watchdog.beat()
		c.Observe(&w.ev)
	}
	w.watchdog.beat()
}
