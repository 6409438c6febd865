package tasks

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A task has two records: recordPrefix and its id in hex, which never changes, and that key with statusSuffix once its
// state has changed. A value is the SHA-256 of the key and the content, followed by the content in CBOR.
const (
	recordPrefix = "task/"
	statusSuffix = "/status"
)

// maxKeptBytes limits the finished tasks that are kept so that their results can be revisited. The oldest go first.
const maxKeptBytes = limits.KeptTaskBytes

// taskRecord is the first record of a task.
type taskRecord struct {
	Space  hash   `cbor:"space"`
	User   hash   `cbor:"user"`
	Number uint64 `cbor:"number"`
	Due    int64  `cbor:"due"`
	storedSpec
	Epochs Epochs `cbor:"epochs,omitempty"`
	Legend []byte `cbor:"legend,omitempty"`

	ForgetAt erasureLimit `cbor:"forget_at,omitempty"`
	RepinAt  erasureLimit `cbor:"repin_at,omitempty"`
}

// status is the part of a task that changes, and its second record.
type status struct {
	State   string          `cbor:"state"`
	Due     int64           `cbor:"due,omitempty"` // the deadline of an open task, in milliseconds of the wall clock
	Output  []byte          `cbor:"output,omitempty"`
	Checked uint8           `cbor:"checked,omitempty"`
	Workers []op.Key        `cbor:"workers,omitempty"`
	Revised bool            `cbor:"revised,omitempty"`
	Code    step.DenialCode `cbor:"code,omitempty"`
}

// store tracks the tasks on the disk.
type store struct {
	nextNumber uint64
	kept       []*task // finished, oldest first
	keptBytes  int
	creating   int
	changes    []change // of this step
	deletes    []string
	commits    []commit // in flight, in order
	unsaved    []*task  // their status could not be committed
	saveAt     time.Duration

	lockedRecords []lockedRecord // of sealed spaces, sorted by key
	withheld      []*task        // their outputs wait for their user to sign in again
}

// change is a new state of a task, which its watcher learns when the disk has answered.
type change struct {
	task   *task
	update Update // zero if the watcher knows already
	stored func(error)
}

type commit struct {
	id      uint64
	created *task
	changes []change
	deletes []string
}

func recordKey(id ID) string { return recordPrefix + hex.EncodeToString(id[:]) }

func (ts *Tasks) record(key string, content any) step.Record {
	return ts.checksummed(key, ts.encode(content))
}

func (ts *Tasks) checksummed(key string, b []byte) step.Record {
	sum := ts.hashOf(append([]byte(key), b...))
	return step.Record{Key: key, Value: append(sum[:], b...)}
}

// readRecord decodes a record, and reports whether it is intact.
func (ts *Tasks) readRecord(r step.Record, into any) bool {
	n := len(hash{})
	if len(r.Value) < n {
		return false
	}
	sum := ts.hashOf(append([]byte(r.Key), r.Value[n:]...))
	return bytes.Equal(sum[:], r.Value[:n]) && ts.decode(r.Value[n:], into)
}

// create commits a new task. It starts when the commit has succeeded.
func (ts *Tasks) create(t *task) {
	c := commit{id: ts.nextID(), created: t}
	r := ts.recordOf(t, "", &taskRecord{
		Space: t.space.log.ID, User: t.user, Number: t.number, Due: t.Due, storedSpec: storeSpec(t.spec), Epochs: t.epochs,
		Legend: t.spec.Legend, ForgetAt: t.forgetAt, RepinAt: t.pin.outdatedAt,
	})
	ts.out.Commit(c.id, true, []step.Record{r}, nil)
	ts.cfg.Journal.Track(c.id)
	ts.commits = append(ts.commits, c)
	ts.creating++
}

func (ts *Tasks) changed(t *task) {
	ts.changes, ts.dirty = append(ts.changes, change{task: t, update: t.update()}), true
}

// saveStatuses commits the changes and the deletions of this step.
func (ts *Tasks) saveStatuses() {
	isDeletionDue := len(ts.deletes) > 0 && ts.now.Mono >= ts.saveAt
	if len(ts.changes) == 0 && !isDeletionDue {
		return
	}
	c := commit{id: ts.nextID(), changes: ts.changes, deletes: ts.deletes}
	var puts []step.Record
	saved := map[*task]bool{}
	for _, x := range c.changes {
		if t := x.task; !saved[t] && ts.tasks[t.id] == t {
			saved[t] = true
			puts = append(puts, ts.recordOf(t, statusSuffix, &t.status))
		}
	}
	ts.out.Commit(c.id, true, puts, c.deletes)
	ts.cfg.Journal.Track(c.id)
	ts.commits, ts.changes, ts.deletes = append(ts.commits, c), nil, nil
}

// Committed takes the outcome of one of this layer's commits. A watcher learns of a change even if the disk refused it;
// the commit is then repeated, and a restart before that runs the task again.
func (ts *Tasks) Committed(in *step.Committed) {
	i := slices.IndexFunc(ts.commits, func(c commit) bool { return c.id == in.ID })
	if i < 0 {
		return
	}
	c := ts.commits[i]
	ts.commits, ts.dirty = slices.Delete(ts.commits, i, i+1), true
	var err error
	if in.Err != 0 {
		err = step.DenyStorage.Errorf("the task could not be saved: %v", in.Err)
		ts.deletes, ts.saveAt = append(ts.deletes, c.deletes...), ts.now.Mono+timing.Retry
	}
	if c.created != nil {
		ts.onCreated(c.created, err)
	}
	for _, x := range c.changes {
		if err != nil && !slices.Contains(ts.unsaved, x.task) {
			ts.unsaved = append(ts.unsaved, x.task)
		}
		if x.stored != nil {
			x.stored(err)
		}
		if x.update.State != "" {
			ts.show(x.task, x.update)
		}
	}
}

func (ts *Tasks) onCreated(t *task, err error) {
	if ts.creating--; err != nil {
		ts.note(step.TaskFailed, t.id).Data = []byte(step.DenyStorage)
		ts.show(t, Update{Task: t.id, State: Failed, Err: err})
		return
	}
	ts.tasks[t.id] = t
	ts.readDirectory(t.space)
	ts.begin(t)
	ts.show(t, t.update())
}

func (ts *Tasks) show(t *task, u Update) {
	t.shown = u
	if t.watch != nil && !ts.withholds(t) {
		t.watch(u)
	}
}

// retryWrites repeats the commits and the operations that the disk refused.
func (ts *Tasks) retryWrites() {
	if ts.now.Mono < ts.saveAt {
		return
	}
	for _, t := range ts.unsaved {
		ts.changes = append(ts.changes, change{task: t})
	}
	ts.unsaved = nil
	ts.publishEvidence()
}

func (t *task) bytes() int { return len(t.spec.Input) + len(t.spec.Legend) + len(t.Output) }

// keep adds a finished task to those that are kept, and forgets the oldest beyond the limits.
func (ts *Tasks) keep(t *task) {
	if ts.mayQuoteErased(t.space.log, t.forgetAt) {
		ts.forgetTask(t)
		return
	}
	ts.kept, ts.keptBytes = append(ts.kept, t), ts.keptBytes+t.bytes()
	for !ts.cfg.Limits.Allows(limits.KeptTasksLimit, len(ts.kept)) || ts.keptBytes > maxKeptBytes {
		old := ts.kept[0]
		ts.kept[0], ts.kept, ts.keptBytes = nil, ts.kept[1:], ts.keptBytes-old.bytes()
		ts.forgetTask(old)
	}
}

// forgetTask drops a task that is neither open nor kept, also from the disk.
func (ts *Tasks) forgetTask(old *task) {
	delete(ts.tasks, old.id)
	ts.deletes = append(ts.deletes, old.key(), old.key()+statusSuffix)
	ts.dirty = true
}

func (ts *Tasks) unkeep(t *task) {
	ts.kept, ts.keptBytes = without(ts.kept, t), ts.keptBytes-t.bytes()
}

// Restore reads the tasks from the disk, whose records are sorted by key. A task with a damaged status runs again, and
// one that is itself damaged is lost. Tasks of unknown spaces or jobs stay on the disk for a release that knows them.
// Those of sealed spaces wait for KeysChanged.
func (ts *Tasks) Restore(disk []step.Record) {
	for _, l := range ts.cfg.Journal.Logs() {
		if ts.cfg.Host.Content().CopiedOperandBytes(l) > 0 {
			ts.limitOperands(ts.spaceOf(l))
		}
	}
	ts.restore(disk, false)
	if ts.cfg.Schema >= op.SealedComputeSchema {
		ts.holdSealed(disk)
	}
}

// restore resumes the tasks of plain spaces, or the decrypted ones of sealed spaces.
func (ts *Tasks) restore(disk []step.Record, sealed bool) {
	var all []*task
	for i, r := range disk {
		name, ours := strings.CutPrefix(r.Key, recordPrefix)
		if !ours {
			continue
		}
		id, err := hex.DecodeString(name)
		var rec taskRecord
		if err != nil || len(id) != len(ID{}) || !ts.readRecord(r, &rec) {
			continue
		}
		rec.Spec = ts.readSpec(rec.storedSpec)
		log := ts.cfg.Journal.Log(rec.Space)
		if info, _ := ts.kernel(rec.Spec.Name); log == nil || info.Kind == "" || !rec.Spec.isComplete() {
			continue
		}
		if ts.spaceOf(log).sealed != sealed {
			continue
		}
		rec.Spec.Legend = rec.Legend
		t := ts.newTask(ID(id), ts.spaceOf(log), rec.User, rec.Number, rec.Spec)
		t.epochs = rec.Epochs
		t.forgetAt = rec.ForgetAt
		t.pin.outdatedAt = rec.RepinAt
		if ts.mayQuoteErased(log, t.forgetAt) {
			ts.forgetTask(t)
			continue
		}
		if i+1 == len(disk) || disk[i+1].Key != r.Key+statusSuffix || !ts.readRecord(disk[i+1], &t.status) {
			t.status = status{State: Pending, Due: rec.Due}
		}
		all = append(all, t)
	}
	slices.SortFunc(all, func(a, b *task) int { return cmp.Compare(a.number, b.number) })
	for _, t := range all {
		if ts.tasks[t.id], t.shown = t, t.update(); !t.isOpen() {
			ts.keep(t)
			continue
		}
		left := time.Duration(t.Due)*time.Millisecond - ts.now.Wall
		t.deadline = ts.now.Mono + min(max(left, 0), milliseconds(t.spec.Deadline))
		ts.note(step.TaskResumed, t.id)
		ts.begin(t)
	}
	for _, t := range all {
		ts.readDirectory(t.space)
		convicted := func(worker op.Key) bool { return t.space.ownerOf(worker).convicted }
		if sealed && slices.ContainsFunc(t.Workers, convicted) { // the evidence was read before the task could be
			ts.reopen(t)
		}
	}
}
