package compute

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Author signs drafts. The operation comes back through Applied once it is committed. If the commit fails, Failed is
// called with the request id. This layer's ids have the top byte 'C'.
type Author interface {
	Author(space op.SpaceID, d op.Draft, request uint64) (op.ID, error)
}

// Verdicts reports which entries have no effect. rights.Rights implements it.
type Verdicts interface {
	IsVoid(l *journal.Log, index uint32) bool
}

// Config configures the compute layer of one host.
type Config struct {
	Author   Author
	Verdicts Verdicts
	Cache    Cache
	Limits   Limits              // nil means none
	Models   map[string][32]byte // SHA-256 of the model of each kernel that needs one
	Profile  string              // the device profile, as advertised in its offers
	Jobs     int                 // concurrent jobs; at least 1
	Patience time.Duration       // timeout after which a requester asks more workers
	Tries    int                 // further timeouts to wait when no workers are left to ask

	// For tasks with commit-reveal.
	Schema  uint64     // the highest schema that the node's release knows; they need 3
	Secret  []byte     // known only to this device, and the same in each of its boots
	Damaged func() int // how many damaged records the disk had at boot; may be nil

	// Read returns a sealed operation with its plaintext body, or nil if the signed-in user cannot read it. Applied gets
	// such operations in that form. Read may be nil if no space is sealed.
	Read func(*journal.Log, *journal.Entry) *op.Operation
}

// Compute is the compute layer of one node.
type Compute struct {
	cfg          Config
	device       op.Key
	spaces       map[*journal.Log]*spaceState
	order        []*spaceState // in order of first use
	queue        []*task       // waiting to run
	unpublished  []*task       // with a result that could not be signed or committed
	retries      []*task       // whose job or download has failed
	jobs         map[uint64]*task
	committing   map[uint64]*task  // by request id: tasks with an operation being committed
	answered     map[op.ID]bool    // tasks that this device has answered or closed, though the log may not show it yet
	unread       []*op.Operation   // sealed operations that were given to Said, and not yet with their plaintext
	taskRequests map[op.ID]uint64  // by task: the client's request id, until the operation is applied
	openTasks    []*task           // this node's tasks that have no accepted result
	models       map[string][]byte // by kernel
	past         causalPast
	serial       uint64
	dirty        bool
	allowed      bool // the consent last reported in a note
	timer        time.Duration
	timerSet     bool
}

const idPrefix = uint64('C') << 56

// Mine reports whether a timer, job or request id belongs to this layer.
func Mine(id uint64) bool { return id>>56 == 'C' }

const timerID = step.TimerID(idPrefix | 1)

// New returns the compute layer of a node that has no spaces yet.
func New(cfg Config) *Compute {
	cfg.Jobs, cfg.Tries = max(cfg.Jobs, 1), max(cfg.Tries, 1)
	if cfg.Limits == nil {
		cfg.Limits = noLimits{}
	}
	if cfg.Patience <= 0 {
		cfg.Patience = 5 * time.Second
	}
	return &Compute{cfg: cfg, spaces: map[*journal.Log]*spaceState{}, jobs: map[uint64]*task{}, committing: map[uint64]*task{}, answered: map[op.ID]bool{}, taskRequests: map[op.ID]uint64{}, models: map[string][]byte{}}
}

// Boot sets the device key of this host. It must be called before Applied.
func (c *Compute) Boot(device op.Key) { c.device = device }

// Said takes an operation that this device signed in an earlier boot and that is still waiting for its parents, so that
// the device does not answer a task, or close its round, twice.
func (c *Compute) Said(o *op.Operation) {
	c.unread = slices.DeleteFunc(c.unread, func(sealed *op.Operation) bool { return sealed.ID == o.ID })
	switch o.Kind {
	case op.Sealed:
		c.unread = append(c.unread, o)
	case op.ComputeResult, op.ComputeReveal:
		r, _ := op.ResultOf(o.Args)
		c.answered[r.Task] = true
	case op.ComputeClose:
		a, _ := op.ClosingOf(o.Args)
		c.answered[a.Task] = true
	}
}

// mayHaveAnswered reports whether an operation of an earlier boot, which the device cannot read yet, may be its answer to a task.
func (c *Compute) mayHaveAnswered(t *task) bool {
	log := t.space.log
	return slices.ContainsFunc(c.unread, func(o *op.Operation) bool { return log.Waiting(o.ID) && o.Clock > log.Op(t.entry).Clock })
}

func (c *Compute) spaceOf(l *journal.Log) *spaceState {
	p, ok := c.spaces[l]
	if !ok {
		p = &spaceState{log: l, read: c.cfg.Read, tasks: map[op.ID]*task{}}
		c.spaces[l] = p
		c.order = append(c.order, p)
	}
	return p
}

// effectiveInPast returns a predicate for the effective offers in the causal past of an entry. It is valid until the
// next call.
func (c *Compute) effectiveInPast(p *spaceState, at uint32) func(uint32) bool {
	if len(p.offers.all) > 0 {
		c.past.compute(p.log, at, p.offers.all[0].entry)
	}
	return func(i uint32) bool { return c.past.has(i) && !c.cfg.Verdicts.IsVoid(p.log, i) }
}

func (c *Compute) effective(p *spaceState) func(uint32) bool {
	return func(i uint32) bool { return !c.cfg.Verdicts.IsVoid(p.log, i) }
}

// Request handles a client request. An error is the reason for denying it; otherwise the commit of its operation
// answers it.
func (c *Compute) Request(l *journal.Log, do string, body []byte, request uint64, out *step.Effects) error {
	switch do {
	case "consent":
		var r consentRequest
		if err := codec.AnyCase.Decode(body, &r); err != nil {
			return err
		}
		if r.On == nil {
			return errors.New("consent: on must be true or false")
		}
		if c.spaceOf(l).withdrawn = false; !*r.On {
			c.Refuse(l, out)
		}
		o := op.Offer{Consent: *r.On, MaxWork: r.Max, Profile: c.cfg.Profile}
		return c.signOffer(c.spaceOf(l), o.Args(), request)
	case "submit_task":
		var r taskRequest
		if err := codec.AnyCase.Decode(body, &r); err != nil {
			return err
		}
		t, err := r.task()
		if err != nil {
			return err
		}
		id, err := c.cfg.Author.Author(l.ID, op.Draft{Kind: r.kind(), Args: t.Args()}, request)
		if err == nil {
			c.taskRequests[id] = request
		}
		return err
	}
	return errors.New("unknown request")
}

// Applied processes an admitted entry, in log order. out is nil while the log is replayed at boot.
func (c *Compute) Applied(l *journal.Log, e *journal.Entry, out *step.Effects) {
	o := e.Op
	switch o.Kind {
	case op.Sealed:
		if slices.ContainsFunc(c.unread, func(own *op.Operation) bool { return own.ID == o.ID }) {
			c.Wake()
		}
	case op.ComputeOffer:
		if a, ok := op.OfferOf(o.Args); ok {
			p := c.spaceOf(l)
			p.offers.add(l, e, a.Consent)
			if o.Device == c.device {
				p.offered = true
				if o.ID == p.lastOfferID {
					p.lastOffer = o
				}
				c.updateConsent(p, out)
			}
		}
	case op.ComputeTask, op.ComputeBlindTask:
		if a, ok := c.taskOf(o); ok {
			c.onTask(c.spaceOf(l), e, &a)
		}
	case op.ComputeExtend:
		if a, ok := op.ExtensionOf(o.Args); ok && a.Workers <= MaxWorkers {
			c.onExtend(c.spaceOf(l), e, &a)
		}
	case op.ComputeResult:
		if a, ok := op.ResultOf(o.Args); ok {
			if t := c.spaceOf(l).tasks[a.Task]; t != nil && t.round == nil && l.Before(t.entry, e.Index) {
				c.onResult(t, e)
			}
		}
	case op.ComputeCommitment, op.ComputeClose, op.ComputeReveal:
		c.onRoundOp(c.spaceOf(l), e)
	case op.ComputeAccept:
		if a, ok := op.AcceptanceOf(o.Args); ok {
			if t := c.spaceOf(l).tasks[a.Task]; t != nil && l.Entries[t.entry].Op.Device == o.Device && !c.cfg.Verdicts.IsVoid(l, e.Index) {
				c.onAccepted(t, a.Output, out)
			}
		}
	}
}

// Failed handles the failed commit of an own operation.
func (c *Compute) Failed(request uint64) {
	if t := c.committing[request]; t != nil {
		delete(c.committing, request)
		t.commitRequest = 0 // retried at the next timeout
		if t.output != nil {
			c.deferPublish(t)
		}
	}
}

// author signs an operation about a task and reports whether it could. A task has one such operation in flight at a time.
func (c *Compute) author(t *task, d op.Draft) bool {
	if t.locked() {
		return false
	}
	c.serial++
	d.About = append([]op.ID{t.id}, d.About...)
	id, err := c.cfg.Author.Author(t.space.log.ID, d, idPrefix|c.serial)
	if err != nil {
		return false
	}
	t.commitRequest, t.commitOp = idPrefix|c.serial, id
	c.committing[t.commitRequest] = t
	return true
}

// commitDone records that the task no longer has an operation in flight.
func (c *Compute) commitDone(t *task) {
	delete(c.committing, t.commitRequest)
	t.commitRequest = 0
}

// Flush acts on the changes that Applied and JobDone made. It is called once at the end of every step, and returns at
// once if there were none.
func (c *Compute) Flush(now step.Now, out *step.Effects) {
	if !c.dirty {
		return
	}
	c.dirty = false
	for _, t := range c.openTasks {
		if t.dirty {
			t.dirty = false
			c.tryAccept(t)
		}
		if t.deadline == 0 {
			t.deadline = now.Mono + c.cfg.Patience
		}
	}
	c.openTasks = slices.DeleteFunc(c.openTasks, func(t *task) bool { return t.closed })
	for _, p := range c.order {
		c.reoffer(p, now.Mono)
	}
	c.revealHeld(out)
	c.retryJobs(now.Mono)
	c.armTimer(now, out)
	c.noteConsent(out)
	c.startQueued(out)
}

// Timer handles task timeouts and retries unpublished results.
func (c *Compute) Timer(now step.Now, out *step.Effects) {
	c.timerSet = false
	c.dirty = true
	c.retryPublish(out)
	for _, t := range c.openTasks {
		if t.deadline != 0 && t.deadline <= now.Mono && !t.closed {
			c.onTimeout(t, now, out)
		}
	}
	c.Flush(now, out)
}

func (c *Compute) armTimer(now step.Now, out *step.Effects) {
	var next time.Duration
	for _, t := range c.openTasks {
		if t.idleTimeouts < c.cfg.Tries && (next == 0 || t.deadline < next) {
			next = t.deadline
		}
	}
	for _, t := range c.retries {
		next = min(cmp.Or(next, t.retryAt), t.retryAt)
	}
	if next == 0 && (len(c.unpublished) > 0 || slices.ContainsFunc(c.order, c.offerSuperseded)) {
		next = now.Mono + c.cfg.Patience
	}
	if next == 0 || c.timerSet && c.timer <= next {
		return
	}
	c.timer, c.timerSet = next, true
	out.SetTimer(timerID, max(next-now.Mono, 0))
}
