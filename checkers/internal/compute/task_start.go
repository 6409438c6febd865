package compute

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// prompting is what happened in the step under way of a host that may let it begin a task of others.
type prompting struct {
	step  sim.Key
	any   bool         // room for another job, or a change of what its user or the rules of the space allow
	tasks []decode.Key // that came, or were extended

	over map[decode.Key]*model.Operation // acceptances that came in this life, by task
}

// vain is work at a task of which an acceptance had come.
type vain struct {
	at       time.Duration
	event    string
	host     sim.HostID
	task     decode.Key
	accepted *model.Operation
}

// prompts takes in what may let a host begin a task.
func (c *Checker) prompts(e *sim.Event) {
	p := &c.prompted[e.Host]
	if p.over == nil {
		p.over = map[decode.Key]*model.Operation{}
	}
	if p.step != e.Key {
		p.step, p.any, p.tasks = e.Key, false, p.tasks[:0]
	}
	switch e.Kind {
	case sim.OnCrash:
		clear(p.over)
	case sim.OnJobDone, sim.OnBoot, sim.OnRequest:
		p.any = true
	case sim.OnNote:
		n := e.Effect.(*step.Note)
		o := c.LastNotedOp
		if n.Kind != step.NoteApplied || o == nil {
			return
		}
		switch o.Kind {
		case "compute.task":
			p.tasks = append(p.tasks, o.ID)
			container.KeepEarliest(c.leisure.came, errand{e.Host, o.ID}, e.Key.At)
		case "compute.extend":
			if a, ok := model.DecodeArgs[model.ExtendArgs](c.CBOR, o); ok {
				p.tasks = append(p.tasks, decode.ToKey(a.Task))
			}
		case "compute.accept":
			a, ok := model.DecodeArgs[model.AcceptArgs](c.CBOR, o)
			if t := c.Ops[decode.ToKey(a.Task)]; ok && t != nil && t.Chain.Device == o.Chain.Device {
				p.over[t.ID] = o
				container.KeepEarliest(c.leisure.over, errand{e.Host, t.ID}, e.Key.At)
			}
		case "compute.offer":
			p.any = p.any || o.Host == e.Host
		case "rights.grant", "rights.revoke", model.DelegateKind, model.RecallKind, model.TimeKind, model.EpochKind:
			p.any = true
		}
	}
}

// unprompted judges that a task is begun as soon as it can be (TASK-1): in the step in which it came, or in which there was room
// for it. Who begins one in another step has let it lie.
func (c *Checker) unprompted(e *sim.Event, task decode.Key) {
	if p := c.prompted[e.Host]; !p.any && !slices.Contains(p.tasks, task) {
		c.Fail(e.Key.At, e.ID(), "host %d began task %s in a step in which neither it came nor room for it: it let it lie", e.Host, decode.ShortID(task))
	}
}

// vainly notes that a host works at a task. Whether the acceptance that it knew holds is known at the end.
func (c *Checker) vainly(e *sim.Event, task decode.Key) {
	if o := c.prompted[e.Host].over[task]; o != nil {
		c.vain = append(c.vain, vain{e.Key.At, e.ID(), e.Host, task, o})
	}
}

// wasted judges that nobody works at a task any more of which she knows that it is settled (TASK-1). Whoever may lose her rights
// accepts nothing for sure.
func (c *Checker) wasted(s *model.Space, hall *model.AuthzResult) {
	for _, v := range c.vain {
		if o := v.accepted; o.Space == s && !hall.IsVoid(o) && !s.PossiblyVoidAuthors()[o.Author] {
			c.Fail(v.at, v.event, "host %d works at task %s, and knew of its acceptance %s", v.host, decode.ShortID(v.task), o)
		}
	}
}
