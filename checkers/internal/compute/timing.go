package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file measures where the time of tasks goes. It checks nothing. A task's time is split along the first execution whose
// result reached the requester from an honest worker; what follows that result is verification.

// execution is the course of a task at one worker. A time is 0 until its event.
type execution struct {
	worker sim.HostID

	sent, ready        time.Duration // the task left the requester; the worker had all its input
	answered, returned time.Duration // the result left the worker; it reached the requester
	jobs               []deviceJob
}

// deviceJob is a step of a task, or the download of its model.
type deviceJob struct {
	kernel string
	work   uint64
}

// timedTask is a settled task.
type timedTask struct {
	work               delays.Work // its host is the requester
	submitted, settled time.Duration
	first              execution
	outputTransfer     time.Duration // of an output that is too large to travel with its result
}

// timing follows the executions of public and private tasks.
type timing struct {
	running  map[hostJob]runningJob
	public   map[assignment]*execution
	taken    map[sim.HostID]*execution // the public one whose job the host starts next
	earliest map[decode.Key]*execution // by public task, until it is settled
	settled  []timedTask

	requesters map[sim.HostID]bool // of public tasks

	// What all tasks have cost, on honest and Byzantine hosts, including the attempts that led to nothing.
	deviceTime   time.Duration
	privateBytes int
}

type hostJob struct {
	host sim.HostID
	id   uint64
}

type runningJob struct {
	*execution // nil if the job is of no attempt that the checker follows
	kernel     string
}

// mark records the first time of an event.
func mark(at *time.Duration, now time.Duration) { *at = cmp.Or(*at, now) }

// timeEvent handles the jobs of all tasks, and the notes of public ones.
func (v *privateTasks) timeEvent(e *sim.Event, h *taskHost) {
	t := &v.timing
	switch e.Kind {
	case sim.OnRun:
		run := e.Effect.(*step.Run)
		x := t.taken[e.Host]
		delete(t.taken, e.Host)
		if h.starting != nil && h.starting.attempt != nil {
			x = &h.starting.attempt.execution
		}
		key := hostJob{e.Host, run.ID}
		delete(t.running, key) // of an earlier boot
		if x != nil || decode.IsTaskID(run.ID) {
			put(&t.running, key, runningJob{x, run.Kernel})
		}
	case sim.OnJobDone:
		done := e.Input.(*step.JobDone)
		key := hostJob{e.Host, done.ID}
		j, known := t.running[key]
		delete(t.running, key)
		if known && j.kernel != step.Fetch && v.History.Truth.JobTime != nil {
			t.deviceTime += v.History.Truth.JobTime(e.Host, j.kernel, done.Work)
		}
		if !known || j.execution == nil || done.Err != "" || j.answered != 0 {
			return
		}
		j.jobs = append(j.jobs, deviceJob{j.kernel, done.Work})
		if j.kernel == step.Fetch && !decode.IsTaskID(done.ID) { // the job follows without another note
			put(&t.taken, e.Host, j.execution)
		}
	case sim.OnNote:
		if v.History.Truth.Host(e.Host).Honest {
			v.timePublicNote(e, e.Effect.(*step.Note))
		}
	}
}

func (v *privateTasks) timePublicNote(e *sim.Event, n *step.Note) {
	t, o, now := &v.timing, v.History.LastNotedOp, e.Key.At
	key := assignment{e.Host, n.Op}
	switch {
	case n.Kind == step.NoteTaken && t.public[key] != nil:
		x := t.public[key]
		if x.answered == 0 {
			x.jobs = nil // a restart has lost their output
		}
		put(&t.taken, e.Host, x)
	case n.Kind == step.NoteSettled && t.earliest[n.Op] != nil:
		task := v.History.Ops[n.Op]
		t.settled = append(t.settled, timedTask{work: v.workOf(task), submitted: task.At, settled: now, first: *t.earliest[n.Op]})
		delete(t.earliest, n.Op)
	case n.Kind != step.NoteApplied || o == nil || !o.Honest:
	case o.Kind == "compute.task" && v.lastConsent[hostSpace{e.Host, decode.ToKey(o.Header.Space)}] != nil && t.public[key] == nil:
		put(&t.public, key, &execution{worker: e.Host, sent: o.At, ready: now})
		put(&t.requesters, o.Host, true)
	case (o.Kind == "compute.result" || o.Kind == commitmentKind) && t.requesters[e.Host]:
		v.timePublicResult(e, o)
	}
}

func (v *privateTasks) timePublicResult(e *sim.Event, result *model.Operation) {
	t := &v.timing
	args, ok := model.DecodeArgs[namesTask](v.History.CBOR, result)
	if !ok {
		return
	}
	task := decode.ToKey(args.Task)
	x := t.public[assignment{result.Host, task}]
	if x == nil || v.History.Ops[task].Host != e.Host || t.earliest[task] != nil {
		return
	}
	x.answered, x.returned = result.At, e.Key.At
	put(&t.earliest, task, x)
}

// timeFrame handles the frames of private tasks.
func (v *privateTasks) timeFrame(e *sim.Event, h *taskHost, peer sim.HostID, space decode.Key, m *decode.TaskMessage) {
	sends, now := e.Kind == sim.OnSend, e.Key.At
	if sends && m.Type == "result" {
		x := h.assigned[assignKey{space, peer, m.ID}]
		if x != nil && x.attempt != nil {
			mark(&x.attempt.execution.answered, now)
		}
		return
	}
	a := h.attempts[m.ID]
	switch {
	case a == nil || a.peer != peer:
	case sends && m.Type == "assign":
		a.execution.worker = peer
		mark(&a.execution.sent, now)
	case sends && m.Type == "want-output":
		mark(&a.outputAsked, now)
	case !sends && m.Type == "output" && a.outputAsked != 0:
		a.outputTransfer = now - a.outputAsked
	case !sends && m.Type == "result":
		mark(&a.execution.returned, now)
	}
}

// timeSettled records the first settlement of a private task.
func (v *privateTasks) timeSettled(t *task, now time.Duration) {
	timed := timedTask{work: t.work(), submitted: t.at, settled: now}
	for _, a := range t.attempts {
		x := a.execution
		if a.role != step.TaskAssigned || x.answered == 0 || x.returned == 0 {
			continue
		}
		if timed.first.returned == 0 || x.returned < timed.first.returned {
			timed.first = x
		}
		timed.outputTransfer = max(timed.outputTransfer, a.outputTransfer)
	}
	if timed.first.returned != 0 {
		v.timing.settled = append(v.timing.settled, timed)
	}
}

// deviceTime returns how long a host's device takes for the jobs of an execution.
func (v *privateTasks) deviceTime(host sim.HostID, x *execution) (computing, downloading time.Duration) {
	for _, j := range x.jobs {
		took := v.History.Truth.JobTime(host, j.kernel, j.work)
		if j.kernel == step.Fetch {
			downloading += took
		} else {
			computing += took
		}
	}
	return computing, downloading
}

// reportTiming adds the distributions of the four parts, which for each task add up to its time to settle.
func (v *privateTasks) reportTiming() {
	tasks := v.timing.settled
	if len(tasks) == 0 || v.History.Truth.JobTime == nil {
		return
	}
	var waiting, transfer, computing, verification []delays.Sample
	for _, t := range tasks {
		x := &t.first
		left := t.settled - t.work.Begin
		take := func(d time.Duration) delays.Sample {
			d = min(max(d, 0), left)
			left -= d
			return delays.Sample{Work: t.work, Took: d}
		}
		computed, downloaded := v.deviceTime(x.worker, x)
		input := max(x.ready-x.sent, 0) + downloaded
		computing = append(computing, take(computed))
		transfer = append(transfer, take(input+x.returned-x.answered+t.outputTransfer))
		verification = append(verification, take(t.settled-x.returned-t.outputTransfer))
		waiting = append(waiting, take(left))
	}
	for range len(v.settleTimes) - len(tasks) { // settled without the result of an honest worker
		for _, name := range taskParts() {
			v.Miss(name, delays.Work{}, delays.Unobserved)
		}
	}
	v.Percentiles("task waiting time", waiting, len(tasks))
	v.Percentiles("task transfer time", transfer, len(tasks))
	v.Percentiles("task computing time", computing, len(tasks))
	v.Percentiles("task verification time", verification, len(tasks))
	v.reportLocalTimes(tasks)
}

// reportLocalTimes compares with requesters that compute their tasks one after another, and have the models. A requester
// without a device is given that of the task's worker.
func (v *privateTasks) reportLocalTimes(tasks []timedTask) {
	slices.SortStableFunc(tasks, func(a, b timedTask) int { return cmp.Compare(a.submitted, b.submitted) })
	busyUntil := map[sim.HostID]time.Duration{}
	var local []delays.Sample
	faster, borrowed, measured := 0, 0, 0
	for _, t := range tasks {
		if len(t.first.jobs) == 0 { // it read the graph, and needed no device
			continue
		}
		device := t.work.Host
		if v.History.Truth.Host(device).Device == "" {
			device = t.first.worker
			borrowed++
		}
		if v.isMeasured(t.work.Host, &t.first) && v.isMeasured(t.first.worker, &t.first) {
			measured++
		}
		took, _ := v.deviceTime(device, &t.first)
		done := max(t.submitted, busyUntil[t.work.Host]) + took
		busyUntil[t.work.Host] = done
		local = append(local, t.work.EndingAt(done))
		if done < t.settled {
			faster++
		}
	}
	v.Percentiles("time to compute locally", local, len(local))
	v.Metric("tasks faster locally", float64(faster), "")
	v.Metric("tasks without a local device", float64(borrowed), "")
	v.Metric("tasks between measured devices", float64(measured), "")
}

// isMeasured reports whether a host's device has measured times for all that an execution computed.
func (v *privateTasks) isMeasured(host sim.HostID, x *execution) bool {
	return !slices.ContainsFunc(x.jobs, func(j deviceJob) bool {
		return j.kernel != step.Fetch && !v.History.Truth.IsJobTimeMeasured(host, j.kernel)
	})
}

// reportCosts divides what all tasks have cost among those that settled.
func (v *privateTasks) reportCosts(public, private int) {
	if public+private > 0 && v.History.Truth.JobTime != nil {
		v.Metric("worker time per task", v.timing.deviceTime.Seconds()/float64(public+private), "s")
	}
	if private > 0 {
		v.Metric("bytes per private task", float64(v.timing.privateBytes)/float64(private), "B")
	}
}
