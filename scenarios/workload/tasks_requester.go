package workload

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	maxCancelDelay = 300 * time.Millisecond
	rewatchedDone  = 32 // finished tasks, the latest ones, whose status a client requests after a restart
)

// checkRequest checks the fields that go into run_task.
func (t *Tasks) checkRequest() error {
	errs := []error{
		checkNames("verify", t.Verify, "quorum", "adaptive", "spot-check", "validator", "bisection", freivalds),
		checkNames("referee", strings.Fields(t.Referee), "auto", "none"),
		checkNames("compare", strings.Fields(t.Compare), step.CompareExact, step.CompareTolerance, step.CompareTopK),
		checkRange("quorum", t.Quorum, 16), checkRange("steps", t.Steps, 4096), checkFraction("cancel", t.Cancel),
		checkFraction("linked", t.Linked),
		checkDuration("deadline", t.Deadline, time.Millisecond, 24*time.Hour), checkDuration("lease", t.Lease, 100*time.Millisecond, 10*time.Minute),
	}
	if t.Audit != nil {
		errs = append(errs, checkFraction("audit", *t.Audit))
	}
	if t.Retries != nil {
		errs = append(errs, checkRange("retries", *t.Retries, 64))
	}
	for _, p := range t.Priorities {
		errs = append(errs, checkRange("priorities", p, 9))
	}
	if !(t.Tolerance >= 0) || math.IsInf(t.Tolerance, 0) {
		errs = append(errs, fmt.Errorf("tolerance: %v is not a finite number of at least 0", t.Tolerance))
	}
	isJob := func(name string) bool { return !isAnalysis(name) }
	if t.Steps < 2 && slices.Contains(t.Verify, "bisection") && slices.ContainsFunc(t.kernels(), isJob) {
		errs = append(errs, fmt.Errorf("steps: bisection needs at least 2, as in steps: 64"))
	}
	for _, name := range t.Kernels {
		if t.Steps > 1 && !iterable(name) {
			errs = append(errs, fmt.Errorf("steps: the output of %q is not an input: leave out steps or kernels", name))
		}
	}
	return cmp.Or(cmp.Or(errs...), t.checkFreivalds())
}

// freivalds is the strategy that tests a product of integers.
const freivalds = "freivalds"

func (t *Tasks) checkFreivalds() error {
	switch other := slices.IndexFunc(t.Kernels, func(name string) bool { return name != gpu.MatMulInt8 }); {
	case !slices.Contains(t.Verify, freivalds):
	case other >= 0:
		return fmt.Errorf("verify: freivalds checks only %s: remove %s from kernels, or give it a workload of its own", gpu.MatMulInt8, t.Kernels[other])
	case t.Steps > 1:
		return errors.New("steps: freivalds checks a product, which has one step: leave out steps")
	case t.Tolerance != 0 || t.Compare != "" && t.Compare != step.CompareExact:
		return errors.New("compare: freivalds is exact: leave out compare and tolerance")
	}
	return nil
}

// AsksForFreivalds reports whether a script's client runs tasks under that strategy.
func AsksForFreivalds(s sim.Script) bool {
	isFreivalds := func(a sim.Arg) bool { return a.Name == "verify" && slices.Contains(strings.Fields(a.Value), freivalds) }
	return s.Kind == (*Tasks)(nil).Kind() && slices.ContainsFunc(s.Args, isFreivalds)
}

// requestArgs returns the fields of run_task that are set, in the request's units.
func (t *Tasks) requestArgs() []sim.Arg {
	var list argList
	list.addWords("verify", t.Verify...)
	list.addCount("quorum", t.Quorum)
	if t.Audit != nil {
		list.addWords("audit", strconv.Itoa(int(math.Round(*t.Audit*1000))))
	}
	list.addWords("referee", t.Referee)
	list.addCount("steps", t.Steps)
	list.addWords("compare", t.Compare)
	list.addNumber("tolerance", t.Tolerance)
	list.addWords("priorities", strings.Trim(fmt.Sprint(t.Priorities), "[]"))
	list.addCount("deadline", int(t.Deadline.Milliseconds()))
	list.addCount("lease", int(t.Lease.Milliseconds()))
	if t.Retries != nil {
		list.addWords("retries", strconv.Itoa(*t.Retries))
	}
	list.addWords("devices", t.Devices...)
	list.addNumber("cancel", t.Cancel)
	list.addNumber("remove", t.Remove)
	list.addNumber("linked", t.Linked)
	if t.Canaries {
		list.addWords("canaries", "yes")
	}
	return list
}

// requesterClient runs a task at each scheduled time and follows it to its end.
type requesterClient struct {
	user
	source     taskSource
	fields     map[string]any // of run_task, for any strategy
	verify     []string
	priorities []int
	cancel     float64
	remove     float64
	linked     float64

	signingIn bool                      // it has not acted since its last sign-in
	tasks     []*requestedTask          // those that the node has stored, oldest first
	watched   map[uint64]*requestedTask // by request, in this boot
	cancels   []*requestedTask          // waiting for their cancelAt
	graph     graphTasks
	added     map[operandName]*addedOperand
}

type requestedTask struct {
	id          []byte
	state       string        // as last shown, or "ended" after a denial
	cancelAfter time.Duration // from "pending"; 0 means never
	cancelAt    time.Duration
	counted     bool // in tasksDone

	operand  *addedOperand    // nil if it names none
	resubmit func(*sim.Hands) // until its first reply
}

func newRequesterClient(u user, a args) (_ sim.Person, err error) {
	c := &requesterClient{user: u, verify: strings.Fields(a.text("verify")), watched: map[uint64]*requestedTask{}}
	c.added = map[operandName]*addedOperand{}
	if c.source, err = parseTaskSource(a); err != nil {
		return nil, err
	}
	if c.fields, err = a.countFields("quorum", "audit", "steps", "deadline", "lease", "retries"); err != nil {
		return nil, err
	}
	for _, name := range []string{"referee", "compare"} {
		if a.text(name) != "" {
			c.fields[name] = a.text(name)
		}
	}
	if text := a.text("tolerance"); text != "" {
		if c.fields["tolerance"], err = strconv.ParseFloat(text, 64); err != nil {
			return nil, fmt.Errorf("tolerance: %q is not a number", text)
		}
	}
	if devices := strings.Fields(a.text("devices")); len(devices) > 0 {
		c.fields["devices"] = devices
	}
	if c.priorities, err = a.counts("priorities"); err != nil {
		return nil, err
	}
	c.linked, err = a.share("linked")
	if err != nil {
		return nil, err
	}
	if c.remove, err = a.share("remove"); err != nil {
		return nil, err
	}
	c.cancel, err = a.share("cancel")
	return c, err
}

func (c *requesterClient) Wake(_ step.Now, h *sim.Hands) {
	if h.Life() != c.life {
		clear(c.watched)
		c.signingIn = true
		c.wake(h)
		return
	}
	// A wake-up for a cancellation must not set another timer for the schedule.
	if c.signingIn || c.next < len(c.times) && c.times[c.next] <= h.Time() {
		if c.signingIn {
			c.signingIn = false
			c.rewatch(h)
		}
		due := c.wake(h)
		for _, at := range c.times[c.next-due : c.next] {
			c.submit(h, at)
		}
	}
	c.cancels = slices.DeleteFunc(c.cancels, func(t *requestedTask) bool {
		if t.cancelAt > h.Time() {
			return false
		}
		c.ask(h, "cancel_task", map[string]any{"task": t.id})
		return true
	})
}

func (c *requesterClient) submit(h *sim.Hands, at time.Duration) {
	name, input, r := c.source.taskAt(at)
	input = withCanary(name, input, c.canary(h))
	fields := maps.Clone(c.fields)
	fields["name"] = name
	verify := "quorum"
	if len(c.verify) > 0 {
		verify = c.verify[r.IntN(len(c.verify))]
		fields["verify"] = verify
	}
	if verify != "quorum" {
		delete(fields, "quorum")
	}
	if verify != "adaptive" {
		delete(fields, "referee")
	}
	if verify == "quorum" || verify == "bisection" || verify == freivalds {
		delete(fields, "audit")
	}
	if len(c.priorities) > 0 {
		fields["priority"] = c.priorities[r.IntN(len(c.priorities))]
	}
	t := &requestedTask{}
	if r.Float64() < c.cancel {
		t.cancelAfter = 1 + time.Duration(r.Int64N(int64(maxCancelDelay)))
	}
	send := func(do string) {
		id, issued := c.ask(h, do, fields)
		if issued {
			c.watched[id] = t
		}
	}
	c.link(h, fields, r, func() {
		if count := c.source.operands.count; count > 0 {
			fields["input"] = input
			c.runWithOperand(h, t, operandName{name, r.IntN(count)}, fields)
			return
		}
		if isAnalysis(name) {
			c.completeAnalysis(h, name, input, fields, r, send)
			return
		}
		c.graph.complete(&c.user, h, name, input, r, func(input []byte) {
			fields["input"] = input
			send("run_task")
		})
	})
}

// rewatch requests the status of all open tasks and of the latest finished ones, which may yet be revisited.
func (c *requesterClient) rewatch(h *sim.Hands) {
	for i, t := range c.tasks {
		if t.state == "ended" || t.state == "done" && i < len(c.tasks)-rewatchedDone {
			continue
		}
		if id, issued := c.ask(h, "task_status", map[string]any{"task": t.id}); issued {
			c.watched[id] = t
			h.Count(tasksRewatched, 1)
		}
	}
}

func (c *requesterClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	c.graph.see(&c.user, h, c.answered(r), r)
	t := c.watched[r.Request]
	var body struct {
		Task  []byte          `cbor:"task"`
		State string          `cbor:"state"`
		Code  step.DenialCode `cbor:"code"`
	}
	if t == nil || cbor.Unmarshal(r.Body, &body) != nil {
		return
	}
	if r.Status == step.Denied {
		delete(c.watched, r.Request)
		if !c.resubmits(h, t, body.Code) {
			t.state = "ended"
			h.Count(denialCount(body.Code), 1)
		}
		return
	}
	t.resubmit = nil
	if t.id == nil {
		t.id = body.Task
		c.tasks = append(c.tasks, t)
		if t.cancelAfter > 0 {
			t.cancelAt, c.cancels = h.Time()+t.cancelAfter, append(c.cancels, t)
			h.Wake(t.cancelAfter)
		}
	}
	switch {
	case body.State == "done" && !t.counted:
		t.counted = true
		h.Count(tasksDone, 1)
		c.mayRemove(h, t)
	case body.State == "revisiting" && t.state != body.State:
		h.Count(tasksRevisited, 1)
	}
	t.state = body.State
}

// denialCount returns the ledger count of the tasks that end with a denial code.
func denialCount(code step.DenialCode) string {
	switch code {
	case step.DenyCancelled:
		return tasksCancelled
	case step.DenyDeadline:
		return tasksExpired
	case step.DenyNoQuorum:
		return tasksExhausted
	}
	return tasksDenied
}
