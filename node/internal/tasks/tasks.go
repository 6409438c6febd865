package tasks

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Host is what this layer needs from the node.
type Host interface {
	Goals
	content.Provider

	// DeviceKey signs results.
	DeviceKey() ed25519.PrivateKey
	// UserKey returns the identity key of the user who is signed in, or nil.
	UserKey() ed25519.PrivateKey
	// RoleOf returns an identity's current role.
	RoleOf(l *journal.Log, identity op.Key) op.Role
	// May reports whether an identity may currently write operations of a kind.
	May(l *journal.Log, identity op.Key, kind string) bool
	// WhyForbidden explains why an identity may not submit tasks.
	WhyForbidden(l *journal.Log, identity op.Key) string
	// Sign signs and commits an operation. If the commit fails, Failed is called with the request id.
	Sign(l *journal.Log, d op.Draft, request uint64) error
	// CountErased returns the number of payloads that a space's checkpoints have erased.
	CountErased(l *journal.Log) int
	// HeldEpochs returns the key epochs under which the signed-in user can read operations. A plain space has none.
	HeldEpochs(l *journal.Log) Epochs
	// EpochKeys returns the data keys of some epochs, joined, and whether the signed-in user has them all.
	EpochKeys(l *journal.Log, epochs []op.Epoch) (keys []byte, all bool)
}

// Local computes the jobs that need the node's replica rather than its compute device.
type Local interface {
	// Kernels describes these jobs, by name. The map must not be modified.
	Kernels() map[string]step.KernelInfo
	// Prepare validates a client's input, and returns the input for workers, from which alone the output follows.
	Prepare(l *journal.Log, name string, input []byte) ([]byte, error)
	// NamesVersion reports whether a valid input of a client asks for a certain version.
	NamesVersion(input []byte) bool
	// Repin returns an input for workers with the log's current heads in the place of its version.
	Repin(l *journal.Log, name string, input []byte) ([]byte, error)
	// Do computes a job. It returns ErrNotYet while the replica lacks operations or payloads that the input refers to.
	Do(l *journal.Log, name string, input []byte) ([]byte, error)
	// Epochs returns the key epochs whose operations a job decrypts, given its input for workers.
	Epochs(input []byte) Epochs
	// Forget drops what has been decrypted of a space.
	Forget(l *journal.Log)
}

// ErrNotYet means that a local job must wait for operations.
var ErrNotYet = errors.New("the replica does not have the version yet")

// Config configures the layer.
type Config struct {
	Host    Host
	Local   Local // may be nil
	Journal *journal.Journal
	Overlay *overlay.Overlay
	Compute *compute.Compute           // holds the user's consent and the models, and shares the job slots
	Kernels map[string]step.KernelInfo // the jobs of the host's runner
	Self    step.Addr                  // 0 if unknown; the node then cannot be a worker
	Profile string                     // of the compute device; "" if there is none
	Entropy [32]byte
	Schema  uint64          // of the node's release
	Limits  *limits.Lowered // may be nil
	Store   *op.Store       // signs and verifies; may be nil
}

// Tasks is the layer of one node. The zero value is ready for Boot.
type Tasks struct {
	cfg    Config
	now    step.Now
	out    *step.Effects
	cbor   *codec     // nil until used, like random: most nodes never take part in a task
	random *rand.Rand // secret, since it decides the audits
	spaces []*space
	serial uint64
	dirty  bool          // Flush has something to do
	wakeAt time.Duration // when the timer fires; 0 if it is not set

	requesterState
	workerState
	usage
	partials []*download   // unfinished downloads that a later attempt may resume
	held     []heldMessage // oldest first
}

// space is the layer's state in one space.
type space struct {
	log    *journal.Log
	sealed bool
	unread []*journal.Entry // entries with terms or evidence, which only a requester reads

	own        *Terms // this device's terms; nil if it has none
	ownOp      *op.Operation
	ownChanged bool // the user has set the terms since the boot

	critical map[uint32]func(op.Element) bool // results of Goals.Critical since the last change, by day

	*directory // nil until the node submits a task
}

const (
	idPrefix = uint64('T') << 56
	timerID  = step.TimerID(idPrefix)
)

// Mine reports whether a timer, job, commit or request id belongs to this layer.
func Mine(id uint64) bool { return id>>56 == 'T' }

func (ts *Tasks) nextID() uint64 {
	ts.serial++
	return idPrefix | ts.serial
}

// Begin must be called at the start of every step.
func (ts *Tasks) Begin(now step.Now, out *step.Effects) {
	ts.sleep.follow(ts.now, now)
	ts.now, ts.out = now, out
}

// End must be called at the end of every step. It uses the send credit that the other layers have left, and lets go of
// the step's effects, whose pools may be large.
func (ts *Tasks) End() {
	ts.sendHeld()
	ts.out = nil
}

// Boot configures the layer. It must precede the replay of the journal, and Restore must follow it.
func (ts *Tasks) Boot(cfg Config) { *ts = Tasks{cfg: cfg, now: ts.now, out: ts.out} }

func (ts *Tasks) rand() *rand.Rand {
	if ts.random == nil {
		ts.random = rand.New(rand.NewChaCha8(sha256.Sum256(append([]byte("lgos-tasks-1"), ts.cfg.Entropy[:]...))))
	}
	return ts.random
}

func (ts *Tasks) spaceOf(l *journal.Log) *space {
	for _, s := range ts.spaces {
		if s.log == l {
			return s
		}
	}
	s := &space{log: l, sealed: module.Sealed(l)}
	ts.spaces = append(ts.spaces, s)
	return s
}

func (ts *Tasks) device() op.Key { return op.KeyOf(ts.cfg.Host.DeviceKey()) }

// user returns the identity that is signed in, or the zero key.
func (ts *Tasks) user() op.Key {
	if key := ts.cfg.Host.UserKey(); key != nil {
		return op.KeyOf(key)
	}
	return op.Key{}
}

// kernel describes a job, and reports whether the node computes it from its replica. The kind of an unknown job is "".
func (ts *Tasks) kernel(name string) (info step.KernelInfo, local bool) {
	if ts.cfg.Local != nil {
		if info, ok := ts.cfg.Local.Kernels()[name]; ok {
			return info, true
		}
	}
	return ts.cfg.Kernels[name], false
}

// Applied takes an admitted operation of a kind that the node's release knows. Sealed evidence comes with its
// plaintext body.
func (ts *Tasks) Applied(l *journal.Log, e *journal.Entry) {
	ts.dirty = ts.dirty || ts.awaitsOps
	if e.Op.Kind != op.ComputeTerms && e.Op.Kind != op.ComputeEvidence {
		return
	}
	s := ts.spaceOf(l)
	if e.Op.Kind == op.ComputeTerms && e.Op.Device == ts.device() {
		ts.onOwnTerms(s, e.Op)
	}
	s.unread = append(s.unread, e)
	if s.directory != nil {
		ts.readDirectory(s)
	}
}

// LinkOpened must be called when the handshake with a peer completes.
func (ts *Tasks) LinkOpened(peer step.Addr) {
	ts.onLateSign(peer, 0)
	for _, a := range ts.awaited {
		if a.worker != nil && a.worker.terms.Addr == peer {
			ts.connect(a)
		}
	}
}

// Timer handles deadlines, leases and retries.
func (ts *Tasks) Timer() {
	ts.wakeAt, ts.dirty, ts.canDispatch = 0, true, true
	ts.expireTasks()
	ts.checkAttempts()
	ts.expireAssignments()
	ts.retryWrites()
	if ts.publicWaits {
		ts.publicWaits = false
		ts.cfg.Compute.Wake()
	}
}

// Flush acts on what the step has changed. It must be called after the step's input has been handled.
func (ts *Tasks) Flush() {
	if !ts.dirty {
		return
	}
	for again := true; again; again = len(ts.touched) > 0 { // a local job of the node's own ends within the step
		ts.advanceTouched()
		ts.dispatch()
		ts.startJobs()
	}
	ts.saveStatuses()
	ts.dirty = false
	if len(ts.open)+len(ts.awaited)+len(ts.queue)+len(ts.unsaved)+len(ts.deletes)+len(ts.unpublished) > 0 || ts.publicWaits {
		ts.wake(ts.now.Mono + timing.TaskTick)
	}
}

// wake makes sure that the timer fires no later than the given time.
func (ts *Tasks) wake(at time.Duration) {
	if ts.wakeAt == 0 || at < ts.wakeAt {
		ts.wakeAt = at
		ts.out.SetTimer(timerID, max(at-ts.now.Mono, 0))
	}
}

func (ts *Tasks) note(event string, about hash) *step.Note {
	n := ts.out.Note(step.NoteTask)
	n.Text, n.Op = event, about
	return n
}

// Queues reports the layer's queues, on a node that has used them.
func (ts *Tasks) Queues(report step.Gauge) {
	if ts.serial == 0 && len(ts.tasks) == 0 {
		return
	}
	report("tasks.kept", len(ts.kept), ts.cfg.Limits.Of(limits.KeptTasksLimit))
	report("tasks.assigned", ts.queuedFor(nil), ts.cfg.Limits.Of(limits.QueuedJobsLimit))
	report("tasks.answered", len(ts.answered), maxAnswered)
	report("tasks.partial", len(ts.partials), maxPartials)
}

// without removes the first occurrence of an item.
func without[T comparable](list []T, item T) []T {
	for i := range list {
		if list[i] == item {
			copy(list[i:], list[i+1:])
			clear(list[len(list)-1:])
			return list[:len(list)-1]
		}
	}
	return list
}
