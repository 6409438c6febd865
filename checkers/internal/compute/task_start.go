package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// startTriggers records what in a host's current step may allow it to start a task.
type startTriggers struct {
	step  sim.Key
	any   bool         // any task may start: a job slot became free, or consent or rights changed
	tasks []decode.Key // that arrived, or were extended or closed

	accepted map[decode.Key]*model.Operation // acceptances applied since the boot, by task
	extended map[decode.Key]bool             // tasks of which it has applied an extension after the acceptance
}

// lateWork is work on a task whose acceptance the worker had already applied.
type lateWork struct {
	at       time.Duration
	event    string
	host     sim.HostID
	task     decode.Key
	accepted *model.Operation

	life        uint32
	isReadable  bool // the host's user could read the acceptance
	wasExtended bool // the host had applied an extension after the acceptance
}

// recordTriggers records the events that may allow a host to start a task.
func (c *Checker) recordTriggers(e *sim.Event) {
	p := &c.triggers[e.Host]
	if p.accepted == nil {
		p.accepted = map[decode.Key]*model.Operation{}
		p.extended = map[decode.Key]bool{}
	}
	if p.step != e.Key {
		p.step, p.any, p.tasks = e.Key, false, p.tasks[:0]
	}
	switch e.Kind {
	case sim.OnCrash:
		clear(p.accepted)
		clear(p.extended)
	case sim.OnJobDone, sim.OnBoot, sim.OnLoaded, sim.OnRequest: // a paged boot ends with a Loaded
		p.any = true
	case sim.OnNote:
		n := e.Effect.(*step.Note)
		o := c.History.LastNotedOp
		if n.Kind != step.NoteApplied || o == nil {
			return
		}
		if mayHideAnswer(o, e) {
			p.any = true
		}
		switch o.Kind {
		case "compute.task", blindTaskKind:
			p.tasks = append(p.tasks, o.ID)
			container.KeepEarliest(c.idle.learnedAt, assignment{e.Host, o.ID}, e.Key.At)
		case "compute.extend":
			if a, ok := model.DecodeArgs[model.ExtendArgs](c.History.CBOR, o); ok {
				task := decode.ToKey(a.Task)
				p.tasks = append(p.tasks, task)
				if p.accepted[task] != nil {
					p.extended[task] = true
				}
			}
		case commitmentKind, closeKind: // a worker that has restarted since its commitment computes again
			a, _ := model.DecodeArgs[namesTask](c.History.CBOR, o)
			switch t := c.History.Ops[decode.ToKey(a.Task)]; {
			case t == nil:
			case o.Kind == commitmentKind && o.Host == e.Host:
				p.tasks = append(p.tasks, t.ID)
			case o.Kind == closeKind && o.Chain.Device == t.Chain.Device:
				p.tasks = append(p.tasks, t.ID)
				container.KeepEarliest(c.idle.acceptedAt, assignment{e.Host, t.ID}, e.Key.At)
			}
		case "compute.accept":
			a, ok := model.DecodeArgs[model.AcceptArgs](c.History.CBOR, o)
			if t := c.History.Ops[decode.ToKey(a.Task)]; ok && t != nil && t.Chain.Device == o.Chain.Device {
				p.accepted[t.ID] = o
				container.KeepEarliest(c.idle.acceptedAt, assignment{e.Host, t.ID}, e.Key.At)
			}
		case "compute.offer":
			p.any = p.any || o.Host == e.Host
		case "rights.grant", "rights.revoke", model.DelegateKind, model.RecallKind, model.TimeKind, model.EpochKind, model.CheckpointKind, "keys.share":
			p.any = true
		}
	}
}

// mayHideAnswer reports whether a host applies an encrypted operation that it signed before its last boot. Until the parents of
// that operation had arrived, the host could not read it, and so could not tell whether it had answered a task already.
func mayHideAnswer(o *model.Operation, e *sim.Event) bool {
	return o.Sealed != nil && o.Honest && o.Host == e.Host && o.Life < e.Life
}

// taskStart is the start of a task at a host.
type taskStart struct {
	at    time.Duration
	event string
	host  sim.HostID
	task  decode.Key
}

// checkValidTask checks that a task which a host starts is one that a client could have submitted (TASK-1, SEC-3). It
// reports false if the task is not known yet: the history learns Byzantine operations only from samples.
func (c *Checker) checkValidTask(s taskStart) (known bool) {
	p, t := c.props.validTask, c.History.Ops[s.task]
	if t == nil {
		return false
	}
	a, _ := model.DecodeArgs[model.TaskArgs](c.History.CBOR, t)
	if p.Check(); !a.Valid() {
		p.Fail(report.At(s.at, s.host).Event(s.event).Ops(s.task),
			"host %d started invalid task %s: kernel %.32q, %d bytes of input, a quorum of %d of %d workers",
			s.host, t, a.Kernel, len(a.Input), a.Quorum, a.Workers)
	}
	return true
}

// checkKnownTask checks that a host whose release lacks commit-reveal does not take such a task for a plain one (VER-4).
func (c *Checker) checkKnownTask(e *sim.Event, task decode.Key) {
	if t := c.History.Ops[task]; t != nil && !c.knowsTask(e.Host, t) {
		c.props.validTask.Fail(report.On(e, e.Host).Ops(task), "host %d started task %s, although its release does not know %s", e.Host, t, t.Kind)
	}
}

// checkPromptStart checks that a task starts as soon as it can (TASK-1): in the step in which it arrives, or in which
// it becomes able to run. A start in any other step means that the host had left it waiting.
func (c *Checker) checkPromptStart(e *sim.Event, task decode.Key) {
	p, t, triggers := c.props.promptStart, c.History.Ops[task], &c.triggers[e.Host]
	switch {
	case triggers.any || slices.Contains(triggers.tasks, task):
		p.Check()
	case t == nil || !t.Honest:
		p.Skip("arrival unknown: task of a Byzantine host")
	default:
		excuse := cmp.Or(c.excuse.failedJob.If(c.served.failures[assignment{e.Host, task}] > 0), c.excuse.unwilling.If(c.limited[e.Host]))
		p.FailUnless(excuse, report.On(e, e.Host).Ops(task),
			"host %d started task %s late, in a step in which it neither arrived nor became able to run", e.Host, decode.ShortID(task))
	}
}

// recordWork records work on a task that the host knows to be accepted. Whether that acceptance is valid is known only
// at the end.
func (c *Checker) recordWork(e *sim.Event, task decode.Key) {
	p := &c.triggers[e.Host]
	if p.accepted[task] == nil {
		c.props.noWorkAfterAcceptance.Check()
		return
	}
	c.lateWork = append(c.lateWork, lateWork{
		at: e.Key.At, event: e.ID(), host: e.Host, task: task, accepted: p.accepted[task], life: e.Life,
		isReadable: c.History.ReadsOnArrival(c.History.SignedIn(e.Host), p.accepted[task]), wasExtended: p.extended[task],
	})
}

// checkLateWork checks that no host worked on a task that it knew to be settled (TASK-1). If its author may lose its
// rights, only a checkpoint makes an acceptance final.
func (c *Checker) checkLateWork(s *model.Space) {
	for _, v := range c.lateWork {
		o := v.accepted
		if o.Space != s {
			continue
		}
		excuse := cmp.Or(c.excuse.noKey.If(!v.isReadable), c.excuse.invalidated.If(!c.History.StaysValid(o, v.host, v.at)))
		c.props.noWorkAfterAcceptance.FailUnless(excuse, report.At(v.at, v.host).Event(v.event).Ops(v.task, o.ID).Known(c.lateWorkDefect(v)),
			"host %d worked on task %s after it had applied acceptance %s", v.host, decode.ShortID(v.task), o)
	}
}
