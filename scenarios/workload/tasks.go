package workload

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Tasks has requesters run private tasks on workers, and verify the results (TASK-1..5). Workers and validators consent and
// publish their terms in the first 3 s. Tasks arrive from 6 s until 4 s before the end. After a restart, a requester asks
// for the status of its tasks. Inputs are generated from a seed during the run, and differ from each other.
type Tasks struct {
	Workers    []string `yaml:"workers,omitempty"`     // groups whose users consent and publish terms; may be empty if another tasks workload names them
	Validators []string `yaml:"validators,omitempty"`  // groups that offer to referee, which counts only for admins and owners
	Requesters []string `yaml:"requesters"`            // groups that run tasks
	Tasks      int      `yaml:"tasks"`                 // total number of tasks
	ForWorkers int      `yaml:"for_workers,omitempty"` // number of workers that tasks is meant for; with fewer, as under --nodes, the tasks shrink in proportion. 0 means that they never do
	Burst      int      `yaml:"burst,omitempty"`       // tasks that a requester submits within a few milliseconds; 0 means 1
	Size       int      `yaml:"size,omitempty"`        // size of an input, in the compute kernel's own unit; 0 means 16
	Shape      string   `yaml:"shape,omitempty"`       // instead of size, the sides of every task, as in 32x768x3072: m, k and n of a matrix product, or n, dim and k of cosine.topk
	Operands   int      `yaml:"operands,omitempty"`    // with shape, the number of kept operands, such as a layer's weights, that all requesters share; each task names one at random. 0 means that each input holds its own
	Kernels    []string `yaml:"kernels,omitempty"`     // jobs, or analyses such as analyze_ranks, of which each task takes one at random; empty means all built-in compute kernels that can run the steps, or matmul.i8 under freivalds, or else matmul.f32 if there is a shape

	Verify     []string      `yaml:"verify,omitempty"`     // strategies, of which each task takes one at random: quorum, adaptive, spot-check, validator, bisection, or freivalds for matmul.i8; empty means quorum
	Quorum     int           `yaml:"quorum,omitempty"`     // agreeing results that the quorum strategy needs; 0 means 2
	Audit      *float64      `yaml:"audit,omitempty"`      // fraction of results that adaptive (at least), spot-check and validator check; absent means 0.2, or 1 for validator
	Referee    string        `yaml:"referee,omitempty"`    // who settles a disagreement under adaptive: auto (a validator or the requester) or none; empty means auto
	Steps      int           `yaml:"steps,omitempty"`      // times that a compute kernel is applied to its own output; bisection needs at least 2
	Compare    string        `yaml:"compare,omitempty"`    // comparator of outputs: exact, tolerance or top-k; empty means the compute kernel's own
	Tolerance  float64       `yaml:"tolerance,omitempty"`  // greatest difference that the comparator accepts; 0 means the compute kernel's own
	Priorities []int         `yaml:"priorities,omitempty"` // priorities in 0..9, of which each task takes one at random; higher ones run first
	Deadline   time.Duration `yaml:"deadline,omitempty"`   // time after which a task without a result fails; 0 means 2m
	Lease      time.Duration `yaml:"lease,omitempty"`      // time for which a worker may show no progress; 0 means 10s
	Retries    *int          `yaml:"retries,omitempty"`    // failed attempts that a task survives; absent means 8
	Devices    []string      `yaml:"devices,omitempty"`    // device profiles that may run the tasks; empty means all
	Cancel     float64       `yaml:"cancel,omitempty"`     // fraction of tasks cancelled within 300 ms of their submission
	Remove     float64       `yaml:"remove,omitempty"`     // with operands, fraction of results after which the client tries to remove the task's operand; it adds that again for a later task
	Linked     float64       `yaml:"linked,omitempty"`     // fraction of tasks that are for a task of Goals, which their users also update; needs node release 5
	Canaries   bool          `yaml:"canaries,omitempty"`   // the inputs of prefixsum.u32 and of the jobs on texts hold 32 random letters, which the confidentiality checker searches for

	Share    float64         `yaml:"share,omitempty"`    // fraction of its time for which a worker may compute; 0 means 1
	Hours    []time.Duration `yaml:"hours,omitempty"`    // start and end of the workers' hours, as times of the UTC day; a run starts at 8h. Empty means always
	Battery  float64         `yaml:"battery,omitempty"`  // least charge, as a fraction, at which an unplugged worker computes; if set, its power status changes about every 3 s
	Kinds    []string        `yaml:"kinds,omitempty"`    // kinds of jobs that workers allow: kernel, inference, query, index, view or agent; empty means all
	Withdraw float64         `yaml:"withdraw,omitempty"` // fraction of workers that withdraw consent in the second half of the run; some give it again
	Once     bool            `yaml:"once,omitempty"`     // users do not repeat their consent and terms after a restart

	OperandBytes *uint64 `yaml:"operand_bytes,omitempty" unit:"bytes"` // limit on the operands that a worker keeps, up to 1 GiB; absent means 128 MiB

	Optional bool `yaml:"optional,omitempty"` // leave the workload out if no requester runs node release 3, as under --set kernel=2

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Ledger counts of the tasks workload.
const (
	tasksDone      = "private tasks done"
	tasksRevisited = "private tasks revisited"
	tasksCancelled = "private tasks cancelled"
	tasksExpired   = "private tasks past their deadline"
	tasksExhausted = "private tasks out of retries"
	tasksDenied    = "private tasks denied"
	tasksRewatched = "private tasks watched again after a restart"
)

const (
	maxPrivateTasks = 200_000
	maxInputSize    = 2 << 20 // numbers of 4 bytes: the node's limit of 8 MiB
	firstTaskTime   = 3 * firstOpTime
	taskFreeTail    = 4 * time.Second
)

func (*Tasks) Kind() string { return "tasks" }

func (*Tasks) abilities(args) Abilities { return UsePrivateTasks }

func (t *Tasks) optional() (bool, []string) { return t.Optional, t.Requesters }

func (t *Tasks) needs() (string, uint8) {
	if t.Operands > 0 {
		return "kept operands", 6
	}
	if t.Linked > 0 || slices.ContainsFunc(t.Kernels, isAnalysis) {
		return "analyses and tasks for Goals", 5
	}
	return "private tasks", 3
}

func (t *Tasks) size() *int { return &t.Tasks }

// options offers the total number of tasks, which is divided among the workloads in their present proportions, and
// their size.
func (*Tasks) options(all []Spec) []Option {
	part := func(scale func(int) int, before, size int) int { return scale(before+size) - scale(before) }
	total := totalOption[Tasks](all, "tasks", "total number of private tasks", maxPrivateTasks, part)
	if total == nil {
		return nil
	}
	return append(total, sizeOption(all), shapeOption(all))
}

// sizeOption sets the size in all tasks workloads, of which there must be one. It has no default if they differ.
func sizeOption(all []Spec) Option {
	var sizes []int
	for _, s := range all {
		if t, ok := s.(*Tasks); ok {
			sizes = append(sizes, cmp.Or(t.Size, 16))
		}
	}
	present := ""
	if slices.Min(sizes) == slices.Max(sizes) {
		present = strconv.Itoa(sizes[0])
	}
	return Option{"size", "size of a private task's input, in the compute kernel's own unit", present, func(all []Spec, v string) error {
		if v == present && !slices.ContainsFunc(all, hasShape) {
			return nil
		}
		size, err := parseInt(v)
		if err != nil || size < 1 || size > maxInputSize {
			return fmt.Errorf("%q is not a count in 1..%d", v, maxInputSize)
		}
		for i, s := range all {
			if t, ok := s.(*Tasks); ok {
				sized := *t
				sized.Size, sized.Shape = size, ""
				sized.Operands, sized.Remove = 0, 0
				all[i] = &sized
			}
		}
		return nil
	}}
}

func (t *Tasks) Deeds() (int, error) {
	return t.Tasks, cmp.Or(checkRange("tasks", t.Tasks, maxPrivateTasks), checkRange("burst", t.Burst, maxPrivateTasks),
		checkRange("for_workers", t.ForWorkers, maxPrivateTasks), checkRange("size", t.Size, maxInputSize),
		t.checkShape(), t.checkOperands(), t.checkRequest(), t.checkTerms())
}

// Claims implements Claimer.
func (t *Tasks) Claims() []string {
	claims := []string{tasksDone}
	if t.Cancel > 0 {
		claims = append(claims, tasksCancelled)
	}
	if t.Withdraw > 0 {
		claims = append(claims, Withdrawn)
	}
	return claims
}

func (t *Tasks) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	if _, err := t.Deeds(); err != nil {
		return nil, err
	}
	workers, err := t.workerScripts(env, r)
	if err != nil {
		return nil, err
	}
	requesters, err := t.requesterScripts(env, r)
	return append(workers, requesters...), err
}

// requesterScripts returns one script for each requester and space that gets a task.
func (t *Tasks) requesterScripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("requesters", t.Requesters...)
	if err != nil {
		return nil, err
	}
	if t.Tasks == 0 {
		return nil, fmt.Errorf("tasks: 0 is not a positive count")
	}
	type requester struct {
		seat   Seat
		space  [32]byte
		source taskSource
		times  []time.Duration
	}
	var all []requester
	kernels, operands := t.kernels(), t.operandSource(r)
	for _, s := range seats {
		for _, space := range s.Spaces {
			source, err := newTaskSource(env.Kernels, r.Uint64(), kernels, cmp.Or(t.Size, 16), t.Shape, operands)
			if err != nil {
				return nil, err
			}
			all = append(all, requester{seat: s, space: space, source: source})
		}
	}
	first := min(firstTaskTime, env.Duration/2)
	span := max(env.Duration-taskFreeTail-first, (env.Duration-first)/4, 1)
	var q *requester
	var at time.Duration
	count, err := t.countIn(env)
	if err != nil {
		return nil, err
	}
	for n := range count {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		if n%max(t.Burst, 1) == 0 {
			q, at = &all[r.IntN(len(all))], (first + time.Duration(r.Int64N(int64(span)))).Round(time.Millisecond)
		}
		at = env.timeOfNewInput(&q.source, at)
		q.times = append(q.times, at)
		at += time.Millisecond
	}
	var scripts []sim.Script
	for _, q := range all {
		if len(q.times) > 0 {
			slices.Sort(q.times)
			list := slices.Concat([]sim.Arg{{Name: "role", Value: "requester"}}, q.source.args(), t.requestArgs(), []sim.Arg{{Name: "times", Value: writeTimes(q.times)}})
			scripts = append(scripts, script(q.seat, "tasks", q.space, list...))
		}
	}
	return scripts, nil
}

// countIn returns the number of tasks in a run.
func (t *Tasks) countIn(env *Env) (int, error) {
	if t.ForWorkers == 0 {
		return t.Tasks, nil
	}
	workers, err := env.hostsWithDevices("workers", t.Workers)
	if err == nil && len(workers) == 0 {
		err = fmt.Errorf("workers: name the groups that for_workers counts")
	}
	return max(int(int64(t.Tasks)*int64(min(len(workers), t.ForWorkers))/int64(t.ForWorkers)), 1), err
}

// timeOfNewInput returns the first millisecond from at on for which the source generates an input that no task of the run
// has. Repeated inputs would let caches and known answers stand in for verification. A generator with very few inputs
// has to repeat one.
func (e *Env) timeOfNewInput(source *taskSource, at time.Duration) time.Duration {
	if e.taskInputs == nil {
		e.taskInputs = map[[32]byte]bool{}
	}
	for try := range 64 {
		t := at + time.Duration(try)*time.Millisecond
		name, input, _ := source.taskAt(t)
		if sum := sha256.Sum256(append([]byte(name), input...)); !e.taskInputs[sum] {
			e.taskInputs[sum] = true
			return t
		}
	}
	return at
}

func newTasksClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	if err != nil {
		return nil, err
	}
	switch a.text("role") {
	case "requester":
		return newRequesterClient(u, a)
	case "worker":
		return newWorkerClient(u, a)
	case "power":
		return &powerClient{u}, nil
	}
	return nil, fmt.Errorf("role: %q is not requester, worker or power", a.text("role"))
}
