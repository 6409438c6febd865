package tasks

import (
	"cmp"
	"crypto/cipher"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxOpen is the number of open tasks beyond which a node refuses new ones.
const maxOpen = limits.OpenTasks

// ID identifies a task. Only its requester knows it.
type ID = [32]byte

// States of a task.
const (
	Pending    = "pending"
	Done       = "done"
	Revisiting = "revisiting" // its result rested on a worker that has been convicted
	Failed     = "failed"
)

// How a result was checked.
const (
	unchecked = iota
	byPeers
	byReferee
	byTest
)

// Update is the state of a task, as its watcher is told.
type Update struct {
	Task    ID
	State   string
	Output  []byte   // if Done
	Legend  []byte   // that of the spec, if Done
	Checked string   // "none", "peers", "referee" or "freivalds"
	Workers []op.Key // the identities that the output rests on; none if a referee computed it, or it passed Freivalds' test
	Revised bool     // the output differs from an earlier one
	Err     error    // a *step.Denial, if Failed
}

// requesterState is the part of the layer that submits tasks.
type requesterState struct {
	tasks         map[ID]*task
	open          []*task
	touched       []*task // something has happened to them in this step
	waiting       []*task // they need a worker or a referee; by priority, then age
	canDispatch   bool    // a waiting task may have become able to start
	reorder       bool    // the priority of a waiting task may have changed
	attempts      map[uint64]*attempt
	awaited       []*attempt // an answer is due
	late          []*attempt // their leases have ended, but their results would still count
	replaced      []*attempt // the latest whose workers were out of reach
	absent        []*worker  // those that have an absence
	busyWorkers   int
	operandChecks []operandCheck  // oldest first
	challenges    []keptChallenge // least recently used first
	ownRetryAt    time.Duration   // the node's own device has failed, and referees nothing before this time
	unpublished   []*unpublished
	store
}

// task is one of the node's own tasks.
type task struct {
	id     ID
	space  *space
	user   op.Key
	number uint64 // orders tasks by age
	spec   Spec
	kernel step.KernelInfo
	job    job
	epochs Epochs      // in a sealed space, those from which its input or output derives
	vault  cipher.AEAD // in a sealed space, for its records and notes
	requestedOperand
	status
	deadline time.Duration
	priority uint8 // while it waits: the spec's, and criticalBoost if that applies
	forgetAt erasureLimit
	pin      pin

	attempts     []*attempt                // of workers, except those that failed
	tried        []*owner                  // the users of the attempts that failed, each once
	avoided      map[*worker]time.Duration // until when it does not draw the workers at which its job has failed
	referee      *attempt
	dispute      *dispute
	failures     uint32
	wantsWorkers int
	wantsReferee bool
	slowLinks    bool // a worker that it replaced was alive
	isTouched    bool
	isWaiting    bool

	shown Update // the last update that has reached the disk
	watch func(Update)

	hasClient bool // watch replies to a client
}

func (t *task) isOpen() bool { return t.State == Pending || t.State == Revisiting }

// involves reports whether one of a user's devices has the task.
func (t *task) involves(o *owner) bool {
	return slices.ContainsFunc(t.attempts, func(a *attempt) bool { return a.worker.owner == o })
}

// Submit validates a task and commits it. watch is told of every change, from Pending on, once that is on the disk.
// The input may hold whatever the user can read, so in a sealed space only workers who can read as much get it.
func (ts *Tasks) Submit(l *journal.Log, spec Spec, watch func(Update)) (ID, error) {
	return ts.SubmitFor(0, l, spec, watch)
}

// SubmitFor is Submit on behalf of a client's request. The input that a client gives may go to any member, unlike
// one that the node has made from the graph.
func (ts *Tasks) SubmitFor(request uint64, l *journal.Log, spec Spec, watch func(Update)) (id ID, err error) {
	info, local := ts.kernel(spec.Name)
	hasDeadline := spec.Deadline != 0
	if err := cmp.Or(spec.complete(info), ts.MaySubmit(l), ts.checkLink(l, &spec)); err != nil {
		return id, err
	}
	operand, err := ts.prepareLarge(l, info, &spec)
	if err != nil {
		return id, err
	}
	if operand != nil && !hasDeadline {
		spec.allowForTransfer(operand)
	}
	if err := checkInput(info, &spec); err != nil {
		ts.out.Cost += op.HashCost(len(spec.Input)) // newTask charges that of a valid one
		return id, err
	}
	if _, isTestable := productOf(spec.Input, operand.Data()); spec.Verify == Freivalds && !isTestable {
		return id, fmt.Errorf("input: freivalds needs a whole product with sides of at most %d", maxTestedSide)
	}
	choosesVersion := local && !ts.cfg.Local.NamesVersion(spec.Input)
	if local {
		if spec.Input, err = ts.cfg.Local.Prepare(l, spec.Name, spec.Input); err != nil {
			return id, err
		}
	}
	var epochs Epochs
	if local || request == 0 || spec.Legend != nil {
		epochs = ts.cfg.Host.HeldEpochs(l)
	}
	if _, fits := epochs.Split(); !fits {
		return id, step.DenyLimit.Errorf("a task can read at most %d key epochs", MaxEpochs)
	}
	for i := 0; i < len(id); i += 8 {
		binary.BigEndian.PutUint64(id[i:], ts.rand().Uint64())
	}
	t := ts.newTask(id, ts.spaceOf(l), ts.user(), ts.nextNumber, spec)
	t.epochs = epochs
	t.operand = operand
	if local || request == 0 {
		t.forgetAt = ts.nextErasure(l)
	}
	if choosesVersion {
		t.pin.outdatedAt = ts.nextErasure(l)
	}
	t.hasClient = request != 0
	t.watch = watch
	ts.setDeadline(t, Pending)
	n := ts.note(step.TaskSubmitted, id)
	n.N, n.Data = int64(request), l.ID[:]
	ts.create(t)
	return id, nil
}

// MaySubmit returns an error unless the user may submit a task now.
func (ts *Tasks) MaySubmit(l *journal.Log) error {
	switch user := ts.user(); {
	case module.Sealed(l) && ts.cfg.Schema < op.SealedComputeSchema:
		return step.DenyUnsupported.Errorf("this node's release runs no tasks in sealed spaces")
	case user == op.Key{}:
		return journal.ErrNobody
	case !ts.cfg.Host.May(l, user, op.ComputeTask):
		return step.DenyRights.Errorf("%s", ts.cfg.Host.WhyForbidden(l, user))
	case len(ts.open)+ts.creating >= maxOpen:
		return step.DenyLimit.Errorf("this node already has %d open tasks", maxOpen)
	}
	return nil
}

func (ts *Tasks) newTask(id ID, s *space, user op.Key, number uint64, spec Spec) *task {
	if ts.tasks == nil {
		ts.tasks, ts.attempts = map[ID]*task{}, map[uint64]*attempt{}
	}
	ts.nextNumber = max(ts.nextNumber, number+1)
	ts.out.Cost += op.HashCost(len(spec.Input))
	t := &task{id: id, space: s, user: user, number: number, spec: spec, job: newJob(spec.Name, spec.Input, spec.Steps)}
	t.kernel, _ = ts.kernel(spec.Name)
	t.vault = ts.vault(s)
	t.job.IsLarge, t.job.Operand = spec.IsLarge, spec.operandHash()
	if t.job.hasOperand() {
		t.operandKey = ts.keyOfOperand(s, t.job.Operand)
	}
	return t
}

// setDeadline gives a task its full time. The disk keeps the deadline by the wall clock, which outlasts a restart.
func (ts *Tasks) setDeadline(t *task, state string) {
	d := milliseconds(t.spec.Deadline)
	t.State, t.deadline, t.Due = state, ts.now.Mono+d, (ts.now.Wall + d).Milliseconds()
}

// isOverdue reports whether a task's deadline has come by either clock. The monotonic one stands still while the machine
// sleeps, and the wall clock may be set back.
func (ts *Tasks) isOverdue(t *task) bool {
	return ts.now.Mono >= t.deadline || ts.now.Wall.Milliseconds() > t.Due
}

// begin starts work on a task that is new, resumed or revisited.
func (ts *Tasks) begin(t *task) {
	t.failures = 0
	t.tried = nil
	t.slowLinks = false
	ts.bindOperand(t)
	ts.open = append(ts.open, t)
	ts.touch(t)
	ts.wake(t.deadline)
}

func (ts *Tasks) touch(t *task) {
	if ts.dirty = true; !t.isTouched {
		t.isTouched = true
		ts.touched = append(ts.touched, t)
	}
}

// find returns a task of the user who is signed in.
func (ts *Tasks) find(l *journal.Log, id ID) (*task, error) {
	if ts.user() == (op.Key{}) {
		return nil, journal.ErrNobody
	}
	if t := ts.tasks[id]; t != nil && t.space.log == l && t.user == ts.user() {
		return t, nil
	}
	return nil, step.DenyNotFound.Errorf("you have no such task on this node")
}

// Watch replaces the watcher of a task, and tells it the current state.
func (ts *Tasks) Watch(l *journal.Log, id ID, watch func(Update)) error {
	t, err := ts.find(l, id)
	if err == nil {
		t.hasClient = true
		t.watch = watch
		watch(t.shown)
	}
	return err
}

// Cancel ends an open task at once. It calls stored when the disk has answered, with an error if the task would resume
// after a restart.
func (ts *Tasks) Cancel(l *journal.Log, id ID, stored func(error)) error {
	t, err := ts.find(l, id)
	if err != nil {
		return err
	}
	if !t.isOpen() {
		return step.DenyNoChange.Errorf("the task has ended")
	}
	ts.abandon(t, step.DenyCancelled)
	ts.changes[len(ts.changes)-1].stored = stored
	return nil
}

// expireTasks ends the tasks whose deadline has come.
func (ts *Tasks) expireTasks() {
	next := ts.now.Mono + maxDeadline
	for _, t := range slices.Clone(ts.open) {
		if ts.isOverdue(t) {
			ts.abandon(t, step.DenyDeadline)
		} else {
			next = min(next, t.deadline)
		}
	}
	if len(ts.open) > 0 {
		ts.wake(next)
	}
}

// abandon ends a task without a result.
func (ts *Tasks) abandon(t *task, code step.DenialCode) {
	t.status = status{State: Failed, Code: code}
	ts.note(step.TaskFailed, t.id).Data = []byte(code)
	ts.end(t)
}

// settle accepts an output, which rests on the given attempts.
func (ts *Tasks) settle(t *task, output []byte, checked uint8, support ...*attempt) {
	revised := t.State == Revisiting && !t.agree(t.Output, output)
	t.status = status{State: Done, Output: output, Checked: checked, Revised: revised}
	for _, a := range support {
		t.Workers = append(t.Workers, a.worker.owner.identity)
		n := ts.note(step.TaskSupported, t.id)
		n.Peer, n.Data = a.worker.terms.Addr, a.worker.owner.identity[:]
	}
	for _, a := range t.results() {
		if o := a.worker.owner; t.agree(a.output, output) {
			o.streak++
		} else {
			o.streak = 0
		}
	}
	n := ts.note(step.TaskSettled, t.id)
	n.N = int64(checked)
	n.Data = ts.noteData(t.vault, t.id, output)
	ts.end(t)
}

// end releases what an open task holds, and saves its outcome.
func (ts *Tasks) end(t *task) {
	ts.dropAttempts(t)
	ts.open = without(ts.open, t)
	ts.keep(t)
	ts.changed(t)
}

// dropAttempts ends all work on a task, and drops its results.
func (ts *Tasks) dropAttempts(t *task) {
	ts.releaseLate(func(a *attempt) bool { return a.task == t })
	for _, a := range t.attempts {
		ts.release(a)
	}
	ts.dropDispute(t)
	ts.replaced = slices.DeleteFunc(ts.replaced, func(a *attempt) bool { return a.task == t })
	t.attempts, t.wantsWorkers, t.wantsReferee = nil, 0, false
	t.avoided = nil
}

// reopen runs a finished task again. It keeps the old output, so that a different one is checked.
func (ts *Tasks) reopen(t *task) {
	ts.unkeep(t)
	t.status = status{Output: t.Output}
	ts.setDeadline(t, Revisiting)
	ts.note(step.TaskReopened, t.id)
	ts.changed(t)
	ts.begin(t)
}

// update describes the task's current state.
func (t *task) update() Update {
	u := Update{Task: t.id, State: t.State}
	switch t.State {
	case Done:
		u.Output, u.Workers, u.Revised = t.Output, t.Workers, t.Revised
		u.Legend = t.spec.Legend
		u.Checked = [...]string{"none", "peers", "referee", Freivalds}[min(t.Checked, byTest)]
	case Failed:
		why := "too many attempts failed"
		if t.Code == step.DenyDeadline {
			why = "the task had no verified result by its deadline"
		} else if t.Code == step.DenyCancelled {
			why = "the task was cancelled"
		} else if t.Code == step.DenyNotFound {
			why = "the task's operand was removed or lost: give it again with add_operand, and submit the task again"
		}
		u.Err = &step.Denial{Code: t.Code, Why: why}
	}
	return u
}
