// Package compute checks distributed compute tasks: consent, worker selection, accepted results and liveness.
package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker judges shared computation: what an honest requester accepted is what the kernel's Reference gives, on the word
// of a quorum of workers that the lottery drew, and no host computes for others without the consent of its user
// (TASK-2, TASK-3; I23, I24).
type Checker struct {
	report.Builder
	*model.History
	modelled map[sim.HostID][]decode.Key // hashes of the files that a host has
	consents map[consenting]consent
	most     map[consenting]uint64 // jobs at once that the user allows; the greatest that she ever did
	running  map[sim.HostID]int    // jobs of others in this life
	told     map[sim.HostID]bool   // what the host last said of consent in this life
	taken    int
	beside   int // of these, where another ran already
	results  int
	settled  int
	took     []time.Duration               // from task to acceptance
	last     map[consenting]*model.Request // the user's last word
	boots    map[sim.HostID]time.Duration
	broken   map[sim.HostID]bool               // a job of it failed
	shown    map[model.RequestID]bool          // requests that were answered with something to look at
	hopeless map[model.RequestID]time.Duration // those that were denied, at first or in the end
	tried    map[effort]bool
	came     map[decode.Key]time.Duration // results and extensions, when the host whose task it is first applied them
	open     int                          // tasks without an answer that were judged at the end
	memo     map[decode.Key]reference
	prompted []prompting // by host
	vain     []vain
	leisure  leisure
}

// consenting names a user's word for one space.
type consenting struct {
	host  sim.HostID
	space decode.Key
}

// consent is what a user last said, as far as it binds.
type consent uint8

const (
	never    consent = iota
	allowed          // or perhaps: a withdrawal that a crash overtook may not have been kept
	withdrew         // asked, not yet confirmed: it binds this life
	forbidden
)

type reference struct {
	out []byte
	err error
}

func New(b *model.History) *Checker {
	return &Checker{
		Builder: report.Builder{CheckerName: "compute"}, History: b, consents: map[consenting]consent{}, most: map[consenting]uint64{}, running: map[sim.HostID]int{}, told: map[sim.HostID]bool{},
		last: map[consenting]*model.Request{}, boots: map[sim.HostID]time.Duration{}, broken: map[sim.HostID]bool{}, shown: map[model.RequestID]bool{}, hopeless: map[model.RequestID]time.Duration{}, tried: map[effort]bool{}, came: map[decode.Key]time.Duration{}, memo: map[decode.Key]reference{}, prompted: make([]prompting, len(b.Truth.Hosts)+1),
		leisure: newLeisure(), modelled: map[sim.HostID][]decode.Key{},
	}
}

// Name implements sim.Checker.
func (c *Checker) Name() string { return c.CheckerName }

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.History.WantedEvents() | sim.OnRun | sim.OnJobDone }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.Record(e)
	if !c.Truth.Host(e.Host).Honest {
		return
	}
	c.watch(e)
	c.prompts(e)
	c.models(e)
	switch e.Kind {
	case sim.OnRequest:
		c.word(e.Host, e.Input.(*step.Request), e.Life)
	case sim.OnReply:
		c.confirmed(e.Host, e.Effect.(*step.Reply))
	case sim.OnCrash, sim.OnBoot:
		for _, s := range c.Spaces {
			if k := (consenting{e.Host, s.ID}); c.consents[k] == withdrew {
				c.consents[k] = allowed
				if c.kept(c.last[k], e.Key.At) {
					c.consents[k] = forbidden
				}
			}
		}
		delete(c.told, e.Host)
		delete(c.running, e.Host)
		delete(c.leisure.rests, e.Host)
		c.leisure.free[e.Host] = e.Key.At
	case sim.OnJobDone:
		if c.running[e.Host]--; c.running[e.Host] == 0 {
			c.leisure.free[e.Host] = e.Key.At
		}
	case sim.OnNote:
		c.note(e, e.Effect.(*step.Note))
	}
}

func (c *Checker) note(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteConsent:
		c.told[e.Host] = n.N == 1
	case step.NoteTaken:
		c.taken++
		c.Checked++
		c.unprompted(e, n.Op)
		c.vainly(e, n.Op)
		if why := c.refuses(e.Host, n.Op); why != "" {
			c.Fail(e.Key.At, e.ID(), "host %d ran task %s without consent: %s", e.Host, decode.ShortID(n.Op), why)
		}
		c.running[e.Host]++
		c.leisure.works(e.Host, e.Key.At)
		c.leisure.taken = errand{e.Host, n.Op}
		c.leisure.begun[c.leisure.taken] = true
		if why := c.crowded(e.Host, n.Op); why != "" {
			c.Fail(e.Key.At, e.ID(), "host %d ran task %s beside others: %s", e.Host, decode.ShortID(n.Op), why)
		}
	case step.NoteResult:
		c.results++
		c.vainly(e, n.Op)
		if why := c.refuses(e.Host, n.Op); why != "" {
			c.Fail(e.Key.At, e.ID(), "host %d gave a result for task %s without consent: %s", e.Host, decode.ShortID(n.Op), why)
		}
	case step.NoteSettled:
		if t := c.Ops[n.Op]; t != nil && t.Honest {
			c.took = append(c.took, e.Key.At-t.At)
		}
	}
}

// word takes what a user says about consent.
func (c *Checker) word(h sim.HostID, in *step.Request, life uint32) {
	r := c.RequestByID[model.RequestID{Host: h, ID: in.ID}]
	if r == nil || r.Kind != "consent" || r.Life != life {
		return
	}
	k := consenting{h, r.Space}
	c.last[k] = r
	if r.On {
		c.consents[k] = allowed
		if r.MaxJobs == 0 {
			r.MaxJobs = math.MaxUint64
		}
		c.most[k] = max(c.most[k], r.MaxJobs)
	} else {
		c.consents[k] = withdrew
		c.leisure.wavering[k] = true
	}
}

// confirmed makes a withdrawal bind for good once the host has acknowledged it.
func (c *Checker) confirmed(h sim.HostID, out *step.Reply) {
	r := c.RequestByID[model.RequestID{Host: h, ID: out.Request}]
	if r == nil || r.Kind != "consent" || r.On {
		return
	}
	k := consenting{h, r.Space}
	if c.consents[k] == withdrew && out.Status == step.Accepted {
		c.consents[k] = forbidden
	}
}

// kept tells whether a host that went down had the time to write a withdrawal to its disk, though it denied the request: the user
// may lack the right to say it to others.
func (c *Checker) kept(r *model.Request, down time.Duration) bool {
	n := &c.Truth.Node
	write := n.Retry + n.StepCPU + 2*n.DiskStrict
	return down > r.At+write && !c.Truth.UnderFault(r.Host, down-write, down, "full-disk", "hidden-tab", "frozen-tab")
}

// refuses says why a host may not run a task, or nothing.
func (c *Checker) refuses(h sim.HostID, task decode.Key) string {
	if said, known := c.told[h]; known && !said {
		return "it said itself that its user forbids it"
	}
	best := never
	for _, s := range c.Spaces {
		if t := c.Ops[task]; t != nil && decode.ToKey(t.Header.Space) != s.ID {
			continue
		}
		if w := c.consents[consenting{h, s.ID}]; best == never || w == allowed {
			best = w
		}
	}
	switch best {
	case never:
		return "its user never allowed it"
	case withdrew, forbidden:
		return "its user has withdrawn it"
	}
	return ""
}

// crowded says why a host that has begun a task runs too many, or nothing. A user who lowers her bound is not held to it: the
// offer that says so may be void, and then the one before it stands.
func (c *Checker) crowded(h sim.HostID, task decode.Key) string {
	n := c.running[h]
	t := c.Ops[task]
	if n > c.Truth.Node.Jobs {
		return fmt.Sprintf("it runs %d jobs, and was configured for %d at once", n, c.Truth.Node.Jobs)
	}
	if t == nil {
		return ""
	}
	if n > 1 {
		c.beside++
	}
	if most := c.most[consenting{h, decode.ToKey(t.Header.Space)}]; uint64(n) > most {
		return fmt.Sprintf("it runs %d jobs, and its user allows %d at once", n, most)
	}
	return ""
}

// Sample implements sim.Checker.
func (c *Checker) Sample(time.Duration, sim.View) {}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	s := c.TakeSnapshot(end.At, end.View, true)
	union := c.HonestUnion(s)
	tasks, foreign, wrong := 0, 0, 0
	settled, drawn, answered := map[decode.Key]bool{}, map[decode.Key]map[decode.Key]bool{}, map[effort]*model.Operation{}
	for n, sp := range c.Spaces {
		hall := sp.AuthorizeSet(union[n]).Strictest()
		c.wasted(sp, hall)
		for _, o := range sp.Ops {
			if !union[n].Has(o.Index) || hall.IsVoid(o) {
				continue
			}
			switch o.Kind {
			case "compute.task":
				if c.Identities[o.Author] {
					tasks++
				}
			case "compute.result":
				if c.Identities[o.Author] {
					c.Checked++
					why := c.worked(sp, hall, union[n], o, drawn)
					if why = cmp.Or(why, c.repeated(o, answered)); why != "" {
						c.Fail(o.At, "", "result %s by host %d: %s", o, o.Host, why)
					}
				}
			case "compute.accept":
				if !c.Identities[o.Author] {
					foreign++ // a liar may fool himself
					continue
				}
				c.Checked++
				task, why := c.accept(sp, hall, o)
				if why != "" {
					wrong++
					c.Fail(o.At, "", "acceptance %s by host %d: %s", o, o.Host, why)
				}
				settled[task] = true
			}
		}
		if end.Cut == "" {
			d := c.diligence(s, n, union[n], end)
			d.tasks(union[n])
			d.deaf()
		}
	}
	c.settled = len(settled)
	c.Metric("tasks of honest requesters", float64(tasks), "")
	c.Metric("tasks settled", float64(c.settled), "")
	c.Metric("tasks judged without an answer", float64(c.open), "")
	c.Metric("wrong acceptances", float64(wrong), "")
	c.Metric("tasks taken", float64(c.taken), "")
	c.Metric("tasks taken beside another", float64(c.beside), "")
	c.Metric("results by honest workers", float64(c.results), "")
	c.Metric("acceptances of liars", float64(foreign), "")
	c.Percentiles("time to settle", c.took, tasks)
	return c.Build(end, report.Counts(c.settled, fmt.Sprintf("of %d tasks settled", tasks), c.taken, "runs by consenting workers", c.results, "results"))
}

// accept judges one acceptance.
func (c *Checker) accept(s *model.Space, hall *model.AuthzResult, o *model.Operation) (task decode.Key, why string) {
	a, ok := model.DecodeArgs[model.AcceptArgs](c.CBOR, o)
	t := c.Ops[decode.ToKey(a.Task)]
	past := s.PastOf(o)
	if !ok || t == nil || t.Space != s || t.Kind != "compute.task" || t.Index < 0 || !past.Has(t.Index) {
		return task, "it names no task of its past"
	}
	ta, ok := model.DecodeArgs[model.TaskArgs](c.CBOR, t)
	if !ok {
		return t.ID, "its task has no arguments"
	}
	if t.Chain.Device != o.Chain.Device {
		return t.ID, "it is not the requester's"
	}
	drawn := c.drawn(s, hall, past, t, ta.Workers)
	workers := map[decode.Key]bool{} // by identity: who has two devices is still one
	for _, id := range a.Results {
		r := c.Ops[decode.ToKey(id)]
		if r == nil || r.Space != s || r.Index < 0 || !past.Has(r.Index) {
			return t.ID, fmt.Sprintf("it names %x, which is not in its past", id[:min(6, len(id))])
		}
		ra, ok := model.DecodeArgs[model.ResultArgs](c.CBOR, r)
		switch {
		case !ok || r.Kind != "compute.result" || decode.ToKey(ra.Task) != t.ID:
			return t.ID, fmt.Sprintf("%s is no result for task %s", r, t)
		case !bytes.Equal(ra.Output, a.Output):
			return t.ID, fmt.Sprintf("result %s gives another output", r)
		case workers[c.DeviceOwner[r.Chain.Device]]:
			return t.ID, fmt.Sprintf("identity %s counts twice", decode.ShortID(c.DeviceOwner[r.Chain.Device]))
		case !drawn[r.Chain.Device]:
			return t.ID, fmt.Sprintf("device %s was not drawn for task %s", decode.ShortID(r.Chain.Device), t)
		case s.AuthorizeSet(past).IsVoid(r):
			return t.ID, fmt.Sprintf("result %s is void by what its host knew then", r)
		}
		workers[c.DeviceOwner[r.Chain.Device]] = true
	}
	if uint64(len(workers)) < ta.Quorum || len(workers) == 0 {
		return t.ID, fmt.Sprintf("it rests on %d results; task %s asks for %d", len(workers), t, ta.Quorum)
	}
	if ref := c.reference(ta.Kernel, ta.Input); ref.err != nil {
		return t.ID, fmt.Sprintf("kernel %s has no result on this input: %v", ta.Kernel, ref.err)
	} else if !bytes.Equal(ref.out, a.Output) {
		return t.ID, fmt.Sprintf("the accepted output of %s is wrong: %s", ta.Kernel, report.Diff(ref.out, a.Output))
	}
	return t.ID, ""
}

// reference computes what a kernel gives by its definition, once for equal jobs.
func (c *Checker) reference(kernel string, input []byte) reference {
	k := sha256.Sum256(slices.Concat([]byte(kernel), []byte{0}, input))
	r, ok := c.memo[k]
	if !ok {
		if c.Truth.Reference != nil {
			r.out, r.err = c.Truth.Reference(kernel, input)
		} else if g, found := gpu.Find(kernel); found {
			r.out, _, r.err = g.Reference(input)
		} else {
			r.err = fmt.Errorf("there is no such kernel")
		}
		c.memo[k] = r
	}
	return r
}
