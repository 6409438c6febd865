package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// owedTries is how often a worker must try a job that keeps failing, or the download of its model.
const owedTries = 3

// servedTracker records what decides whether a public task that was denied could have been served.
type servedTracker struct {
	asks     map[decode.Key][]*model.Operation // by task: its extensions and closes
	heardAt  map[assignment]time.Duration      // by host and id: when it first applied a task, an extension or a close
	answers  map[answerKey]*model.Operation    // the first that each honest worker signed
	runs     map[model.RequestID]publicRun     // by host and job
	failures map[assignment]int                // of jobs and downloads
	denials  map[decode.Key]*denial            // by task
}

// answerKey identifies a worker's commitment to a task, or else its result or reveal.
type answerKey struct {
	assignment
	commitment bool
}

// publicRun is a job for a public task.
type publicRun struct {
	task    decode.Key
	fetches []byte // the hash, if it fetches a model
}

// denial is the state of the workers when a client was told that its task has no quorum.
type denial struct {
	at     time.Duration
	closed bool
	able   []ableWorker
}

// ableWorker is a willing worker that had answered the requester, or that had the time and did not answer.
type ableWorker struct {
	host   sim.HostID
	offer  decode.Key
	answer *model.Operation // nil if there is none

	life      uint32 // its boot at the denial
	hadFailed bool   // a job or a download of the task had failed
}

func (w ableWorker) String() string {
	if w.answer == nil {
		return fmt.Sprintf("host %d was idle and willing", w.host)
	}
	return fmt.Sprintf("host %d had answered with operation %s as user %s", w.host, w.answer, decode.ShortID(w.answer.Author))
}

// trackServed records an event of an honest host that does not concern a private job.
func (c *Checker) trackServed(e *sim.Event) {
	s := &c.served
	switch e.Kind {
	case sim.OnRun:
		run := e.Effect.(*step.Run)
		job := publicRun{task: c.idle.taken.task}
		if run.Kernel == step.Fetch {
			job.fetches = bytes.Clone(run.Input)
		}
		put(&s.runs, model.RequestID{Host: e.Host, ID: run.ID}, job)
	case sim.OnJobDone:
		done := e.Input.(*step.JobDone)
		id := model.RequestID{Host: e.Host, ID: done.ID}
		job, k := s.runs[id], assignment{e.Host, s.runs[id].task}
		delete(s.runs, id)
		if done.Err != "" || job.fetches != nil && sha256.Sum256(done.Out) != decode.ToKey(job.fetches) {
			put(&s.failures, k, s.failures[k]+1)
		}
	case sim.OnNote:
		c.trackTaskOp(e, e.Effect.(*step.Note), c.History.LastNotedOp)
	case sim.OnReply:
		out := e.Effect.(*step.Reply)
		r := c.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
		if out.Status == step.Denied && r != nil && r.Kind == "submit_task" && c.History.Ops[r.Op] != nil {
			c.onDenied(c.History.Ops[r.Op], e.Key.At)
		}
	}
}

func (c *Checker) trackTaskOp(e *sim.Event, n *step.Note, o *model.Operation) {
	s := &c.served
	if o == nil || n.Kind != step.NoteApplied && n.Kind != step.NoteAuthored {
		return
	}
	asks := o.Kind == "compute.extend" || o.Kind == closeKind
	if n.Kind == step.NoteApplied {
		if asks || isTask(o) {
			if s.heardAt == nil {
				s.heardAt = map[assignment]time.Duration{}
			}
			container.KeepEarliest(s.heardAt, assignment{e.Host, o.ID}, e.Key.At)
		}
		return
	}
	if !asks && o.Kind != "compute.result" && o.Kind != revealKind && o.Kind != commitmentKind {
		return
	}
	a, _ := model.DecodeArgs[namesTask](c.History.CBOR, o)
	task := decode.ToKey(a.Task)
	k := answerKey{assignment{e.Host, task}, o.Kind == commitmentKind}
	if asks {
		put(&s.asks, task, append(s.asks[task], o))
	} else if s.answers[k] == nil {
		put(&s.answers, k, o)
	}
}

// onDenied records which workers could have served a task until now.
func (c *Checker) onDenied(t *model.Operation, now time.Duration) {
	s := &c.served
	if s.denials[t.ID] != nil {
		return
	}
	x := &denial{at: now, closed: slices.ContainsFunc(s.asks[t.ID], func(o *model.Operation) bool { return o.Kind == closeKind })}
	put(&s.denials, t.ID, x)
	for i := range c.History.Truth.Hosts {
		host := sim.HostID(i + 1)
		consent := c.lastConsent[hostSpace{host, decode.ToKey(t.Header.Space)}]
		if host == t.Host || consent == nil || !consent.On || consent.FirstStatus != step.Accepted {
			continue
		}
		k := assignment{host, t.ID}
		w := ableWorker{host: host, offer: consent.Op, answer: s.answers[answerKey{k, isBlind(t) && !x.closed}]}
		w.life, w.hadFailed = c.History.Lives[host], c.served.failures[k] > 0
		arrived := w.answer != nil && c.arrivedAt[w.answer.ID] > 0
		if arrived || w.answer == nil && c.hadTime(host, consent, t, now) {
			x.able = append(x.able, w)
		}
	}
}

// eitherRetired reports whether a worker or a requester has been retired since a time, so that one may refuse the other's operations.
func (c *Checker) eitherRetired(worker, requester sim.HostID, since time.Duration) bool {
	return c.History.Truth.WasRetired(worker, since, truth.Forever) || c.History.Truth.WasRetired(requester, since, truth.Forever)
}

// hadTime reports whether a worker has known all about a task, and has been idle, in order and without limits, for the
// last two timeouts.
func (c *Checker) hadTime(host sim.HostID, consent *model.Request, t *model.Operation, now time.Duration) bool {
	h, since := &c.private.hosts[host], now-2*c.History.Truth.Node.Patience
	late := func(o *model.Operation) bool {
		at, heard := c.served.heardAt[assignment{host, o.ID}]
		return !heard || at > since || !c.readsTask(host, o, since)
	}
	limited := func(r *termsRequest) bool { return !unlimited(&r.terms) || r.terms.Kinds != nil }
	switch {
	case !h.up || consent.Life != h.life || !c.History.SignedInSince(host, consent.Identity, since):
		return false
	case c.eitherRetired(host, t.Host, since):
		return false
	case h.running > 0 || h.workedAt > since || slices.ContainsFunc(h.terms[consent.Space], limited):
		return false
	case late(t) || slices.ContainsFunc(c.served.asks[t.ID], late) || !c.knowsTask(host, t):
		return false
	}
	return c.served.failures[assignment{host, t.ID}] < owedTries && !c.History.MayHaveLostDisk(host, 0) && c.History.Truth.Host(host).Device != "" &&
		c.History.Truth.Works(host, truth.PromptTimers|truth.Jobs|truth.WritableDisk, since, now)
}

// checkServed checks that a task was not denied while a quorum of workers could have served it. An acceptance that
// comes after the denial does not help the client.
func (d *taskLiveness) checkServed(t *model.Operation, accepted bool) bool {
	p, x := d.props.served, d.served.denials[t.ID]
	if x == nil {
		if accepted {
			p.Check()
		}
		return true
	}
	ta, _ := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	able := d.ableVoters(t, x, d.reference(ta.Kernel, ta.Input).out)
	excuse := cmp.Or(
		d.excuse.noOutput.If(d.hasNoOutput(&ta)),
		d.excuse.invalidated.If(d.voidOffer),
		d.excuse.rights.If(t.Space.MayWrite(t.Author, truth.Forever) != model.Yes),
		d.excuse.fewWorkers.If(uint64(len(able)) < ta.Quorum),
	)
	var hosts []sim.HostID
	evidence := []string{fmt.Sprintf("its quorum is %d", ta.Quorum)}
	for i, w := range able {
		hosts = append(hosts, w.host)
		if uint64(i) < ta.Quorum {
			evidence = append(evidence, w.String())
		}
	}
	return d.failUnless(p, excuse, taskViolation(t, hosts...).Known(d.unservedDefect(able)), t,
		"was denied at %v, although %s", x.at, strings.Join(evidence, " and "))
}

// ableVoters returns one worker of each identity that could have given a denied task its right output.
func (d *taskLiveness) ableVoters(t *model.Operation, x *denial, want []byte) (able []ableWorker) {
	identities := map[decode.Key]bool{}
	for _, w := range x.able {
		offer := d.History.Ops[w.offer]
		precedesTask := offer != nil && offer.Index >= 0 && d.space.PastOf(t).Has(offer.Index)
		isEligible := precedesTask && t.Space.MayWrite(offer.Author, truth.Forever) == model.Yes
		if !isEligible || !d.wouldCount(t, x, w, offer, want) {
			continue
		}
		voter := cmp.Or(w.answer, offer).Author // another user may have signed in since the offer
		if identities[voter] || t.Space.MayWrite(voter, truth.Forever) != model.Yes {
			continue
		}
		identities[voter] = true
		able = append(able, w)
	}
	return able
}

// wouldCount reports whether a worker's answer, or the one that it owes, is a vote for the right output.
func (d *taskLiveness) wouldCount(t *model.Operation, x *denial, w ableWorker, offer *model.Operation, want []byte) bool {
	if x.closed {
		round := d.roundOf(t, d.members)
		if !round.closed() || round.commitmentOf(offer.Chain.Device) == nil {
			return false
		}
	}
	if w.answer == nil || w.answer.Kind == commitmentKind {
		return true
	}
	a, _ := model.DecodeArgs[model.ResultArgs](d.History.CBOR, w.answer)
	return bytes.Equal(a.Output, want) // devices may round differently
}
