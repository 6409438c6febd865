package tasks

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxLoad limits a requester's unanswered attempts at one worker.
const maxLoad = limits.WorkerLoad

// directory is what a requester knows about the workers of a space.
type directory struct {
	owners     []*owner // in order of their first terms
	byIdentity map[op.Key]*owner
	byDevice   map[op.Key]*worker
	validators []*worker
	known      []*knownAnswer // oldest first
}

// owner is the user behind some workers. Draws, trust and convictions go by user, because devices are free.
type owner struct {
	identity  op.Key
	devices   []*worker
	streak    int // results accepted since the last one that was not
	convicted bool
}

// worker is a device that has published terms.
type worker struct {
	owner   *owner
	op      *op.Operation // its latest terms
	terms   Terms
	load    int           // unanswered attempts
	retryAt time.Duration // it is not drawn before this time
	refusal string        // why it has declined the attempt that set retryAt; "" if it has not
	silent  bool          // its last attempt expired
	absence *absence      // nil unless it has been out of reach, and shown no life since
	passOf  op.Key        // the user who signed pass
	pass    []byte
}

// readDirectory reads the terms and the evidence that have arrived.
func (ts *Tasks) readDirectory(s *space) {
	if s.directory == nil {
		s.directory = &directory{byIdentity: map[op.Key]*owner{}, byDevice: map[op.Key]*worker{}}
	}
	for _, e := range s.unread {
		if e.Op.Kind == op.ComputeTerms {
			ts.onTerms(s, e)
		} else {
			ts.onEvidence(s, e.Op)
		}
		ts.dirty, ts.canDispatch = true, true
	}
	s.unread = nil
}

func (d *directory) ownerOf(identity op.Key) *owner {
	o := d.byIdentity[identity]
	if o == nil {
		o = &owner{identity: identity}
		d.byIdentity[identity] = o
		d.owners = append(d.owners, o)
	}
	return o
}

// onTerms replaces a device's entry. Attempts that are under way keep the old one.
func (ts *Tasks) onTerms(s *space, e *journal.Entry) {
	w := &worker{op: e.Op}
	old := s.byDevice[e.Op.Device]
	if e.Op.Device == ts.device() || old != nil && later(old.op, e.Op) || !ts.decode(e.Op.Args, &w.terms) {
		return
	}
	w.owner = s.ownerOf(*s.log.Author(e))
	if old != nil {
		old.owner.devices, s.validators = without(old.owner.devices, old), without(s.validators, old)
		if old.owner == w.owner && old.terms.Addr == w.terms.Addr { // keep its load and its back-off
			old.op, old.terms, w = w.op, w.terms, old
			ts.markPresent(w.terms.Addr)
		}
	}
	s.byDevice[e.Op.Device] = w
	if w.terms.Addr == 0 || w.terms.Addr == ts.cfg.Self {
		return
	}
	if w.owner.devices = append(w.owner.devices, w); w.terms.Validator {
		s.validators = append(s.validators, w)
	}
}

// validates reports whether a worker is a validator: an admin or owner, whom the members trust anyway.
func (ts *Tasks) validates(s *space, w *worker) bool {
	return w.terms.Validator && ts.cfg.Host.RoleOf(s.log, w.owner.identity) >= op.Admin
}

// capable reports whether a worker is willing and entitled to do a task, whatever its load.
func (ts *Tasks) capable(t *task, w *worker) bool {
	if !t.isLargeEnough(&w.terms) {
		return false
	}
	_, local := ts.kernel(t.spec.Name)
	return !w.owner.convicted && w.terms.allowsKind(t.kernel.Kind) && (local || w.terms.Profile != "") &&
		ts.cfg.Compute.Consents(t.space.log, w.op.Device) && ts.cfg.Host.May(t.space.log, w.owner.identity, op.ComputeResult)
}

func (ts *Tasks) available(t *task, w *worker) bool { return w.load < maxLoad && !ts.backsOff(t, w) }

// backsOff reports whether a worker has just declined or failed a job, so that a task is not given to it.
func (ts *Tasks) backsOff(t *task, w *worker) bool { return ts.now.Mono < max(w.retryAt, t.avoided[w]) }

// eligibleDevice returns a random one of a user's devices that may be given a task now, or nil.
func (ts *Tasks) eligibleDevice(t *task, o *owner) *worker {
	if t.involves(o) {
		return nil
	}
	var eligible []*worker
	for _, w := range o.devices {
		suits := len(t.spec.Devices) == 0 || slices.Contains(t.spec.Devices, w.terms.Profile)
		if suits && ts.available(t, w) && !ts.validates(t.space, w) && ts.capable(t, w) {
			eligible = append(eligible, w)
		}
	}
	if slices.ContainsFunc(eligible, (*worker).isPresent) {
		eligible = slices.DeleteFunc(eligible, func(w *worker) bool { return !w.isPresent() })
	}
	return ts.pick(eligible)
}

func (ts *Tasks) pick(workers []*worker) *worker {
	if len(workers) == 0 {
		return nil
	}
	return workers[ts.rand().IntN(len(workers))]
}

// drawWorker draws a worker for a task, or returns nil. A user who has failed the task gets it again only if nobody else
// is eligible. Otherwise a few dead or hostile workers could use up all its retries.
func (ts *Tasks) drawWorker(t *task) *worker {
	w := ts.drawUntried(t)
	if w == nil && len(t.tried) > 0 {
		w = ts.drawAmong(t, t.tried)
	}
	return w
}

// drawUntried draws among the users who have not failed a task, and among absent ones only if no other is eligible.
func (ts *Tasks) drawUntried(t *task) *worker {
	owners := t.space.owners
	if len(t.tried) > 0 {
		owners = slices.DeleteFunc(slices.Clone(owners), func(o *owner) bool { return slices.Contains(t.tried, o) })
	}
	if len(ts.absent) > 0 {
		present := slices.DeleteFunc(slices.Clone(owners), func(o *owner) bool { return !slices.ContainsFunc(o.devices, (*worker).isPresent) })
		if w := ts.drawAmong(t, present); w != nil {
			return w
		}
	}
	return ts.drawAmong(t, owners)
}

// drawAmong draws uniformly among the eligible users, or returns nil. A few blind draws usually spare it the scan.
func (ts *Tasks) drawAmong(t *task, owners []*owner) *worker {
	for range min(len(owners), 4) {
		if w := ts.eligibleDevice(t, owners[ts.rand().IntN(len(owners))]); w != nil {
			return w
		}
	}
	var eligible []*worker
	for _, o := range owners {
		if w := ts.eligibleDevice(t, o); w != nil {
			eligible = append(eligible, w)
		}
	}
	return ts.pick(eligible)
}

// validatorsFor returns the validators that could referee a task, without those that have just been silent.
func (ts *Tasks) validatorsFor(t *task) (validators []*worker) {
	for _, w := range t.space.validators {
		if !(w.silent && ts.now.Mono < w.retryAt) && ts.validates(t.space, w) && ts.capable(t, w) {
			validators = append(validators, w)
		}
	}
	return validators
}

// canRefereeItself reports whether the node may and can recompute a task.
func (ts *Tasks) canRefereeItself(t *task) bool {
	_, local := ts.kernel(t.spec.Name)
	hasDevice := ts.cfg.Profile != "" && ts.now.Mono >= ts.ownRetryAt
	return t.spec.Verify != Validator && (local || hasDevice)
}

// hasReferee reports whether a dispute about a task could be decided.
func (ts *Tasks) hasReferee(t *task) bool {
	return t.spec.Referee != "none" && (ts.canRefereeItself(t) || len(ts.validatorsFor(t)) > 0)
}
