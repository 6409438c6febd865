package compute

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// slack is how late a host may act on a timer, or on what it reads from its disk.
const slack = truth.TimerSlack

// death is a task's failure or stall. Without an excuse, nothing but an invalid input can justify it.
type death struct {
	property *report.Property
	task     *task
	job      jobID
	at       report.Violation
	why      string
	excuse   *report.Excuse
}

// taskReply is the body of a reply about a task.
type taskReply struct {
	Task    []byte          `cbor:"task"`
	State   string          `cbor:"state"`
	Output  []byte          `cbor:"output"`
	Result  cbor.RawMessage `cbor:"result"` // of an analysis, which has no output
	Checked string          `cbor:"checked"`
	Workers [][]byte        `cbor:"workers"`
	Code    step.DenialCode `cbor:"code"`
}

// deadline returns when the current round must end.
func (t *task) deadline() time.Duration {
	return t.began + time.Duration(t.spec.Deadline)*time.Millisecond
}

// attended reports whether a task's requester is up on a release that can run it, and its user has been signed in there since a time.
func (v *privateTasks) attended(t *task, since time.Duration) bool {
	return v.hosts[t.host].up && v.History.SignedInSince(t.host, t.user, since) && !v.lostByRollback(t)
}

// lostByRollback reports whether a requester has gone back to a release that cannot run a task.
func (v *privateTasks) lostByRollback(t *task) bool {
	return v.History.LostTasksByRollback(t.host, t.space, t.at) || v.lacksStrategy(t) || v.lacksLargeTasks(t)
}

// absenceExcuse returns why a task was not attended since a time, or nil if it was.
func (v *privateTasks) absenceExcuse(t *task, since time.Duration) *report.Excuse {
	switch {
	case v.attended(t, since):
		return nil
	case !v.hosts[t.host].up:
		return v.excuse.hostDown
	case v.lostByRollback(t):
		return v.excuse.oldRelease
	}
	return v.excuse.signedOut
}

// abandonedExcuse returns why a requester may no longer look after a task at the end of the run, or nil.
func (v *privateTasks) abandonedExcuse(t *task, end sim.End) *report.Excuse {
	return cmp.Or(
		v.absenceExcuse(t, end.At-slack),
		v.excuse.diskFault.If(v.History.MayHaveLostDisk(t.host, t.at)),
		v.excuse.erased.If(v.goesWithErasure(t)),
	)
}

// clockExcuse returns the excuse for a missed deadline in a run with wrong wall clocks, or nil.
func (v *privateTasks) clockExcuse() *report.Excuse {
	return v.excuse.clockFault.If(v.History.Truth.HasClockFaults())
}

// timerExcuse returns why a task's timers were unreliable, or nil if they were not.
func (v *privateTasks) timerExcuse(t *task, now time.Duration) *report.Excuse {
	return cmp.Or(v.clockExcuse(), v.excuse.paused.If(v.timersUnreliable(t, now)))
}

// timersUnreliable reports whether a fault may have shifted a task's deadline or delayed its timer, or the
// commit with which it starts.
func (v *privateTasks) timersUnreliable(t *task, now time.Duration) bool {
	startedLate := !v.History.Truth.Works(t.host, truth.DiskAnswers, t.began-slack, t.began+slack)
	return startedLate || v.History.Truth.HasClockFaults() || !v.History.Truth.Works(t.host, truth.PromptTimers, t.began, now)
}

func (v *privateTasks) onTaskRequest(h *taskHost, r *model.Request) {
	var body taskReply
	if v.History.CBOR.Unmarshal(r.Body, &body) != nil {
		return
	}
	t := v.tasks[decode.ToKey(body.Task)]
	switch {
	case t == nil || t.host != r.Host || t.space.ID != r.Space || t.user != r.Identity:
	case r.Kind == "cancel_task":
		t.cancelled = true
		put(&h.watched, r.ID, t)
	default:
		t.watcher, t.shown = r, false
		put(&h.watched, r.ID, t)
	}
}

// onReply compares what a client is told about a task with what its node settled.
func (v *privateTasks) onReply(e *sim.Event, h *taskHost, out *step.Reply) {
	t := h.watched[out.Request]
	if t == nil {
		return
	}
	r := v.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	var body taskReply
	why := ""
	switch err := v.History.WideCBOR.Unmarshal(out.Body, &body); {
	case err != nil || out.Status == step.Shown && decode.ToKey(body.Task) != t.id:
		why = "a reply that does not name the task"
	case out.Status == step.Denied:
		why = v.checkDenial(h, t, r, body.Code)
	case body.State == "pending":
		t.acknowledged = true
		v.enqueue(h, t)
	case body.State == "done":
		why = t.checkDone(r, &body)
	case body.State == "cancelled":
		if t.promised = true; t.state != taskFailed || t.code != step.DenyCancelled {
			why = "that the task was cancelled, which it was not"
		}
	}
	if v.p.outcomeShown.Check(); why != "" {
		v.p.outcomeShown.Fail(report.On(e, e.Host).Request(r.ID), "host %d told its client, about task %s, %s", e.Host, t, why)
	}
}

// checkDone says what is wrong with a reply that shows a result, or returns "". The reply follows a commit, during which
// the task may have been reopened and even settled again.
func (t *task) checkDone(r *model.Request, body *taskReply) string {
	for _, s := range slices.Backward(t.settlements) {
		same := (t.isAnalysis() || bytes.Equal(s.output, body.Output)) && len(s.supports) == len(body.Workers) &&
			slices.Index([]string{"none", "peers", "referee", model.VerifyFreivalds}, body.Checked) == s.checked
		for _, x := range s.supports {
			same = same && slices.ContainsFunc(body.Workers, func(w []byte) bool { return decode.ToKey(w) == x.identity })
		}
		if same {
			t.recordAnswer(s, body.Result)
			if t.acknowledged = true; s == t.last && t.state == taskSettled {
				t.promised, t.shown = true, t.shown || r == t.watcher
			}
			return ""
		}
	}
	return "an output, a check or workers other than it had settled"
}

// checkDenial says what is wrong with a denial of a request about a task, or returns "".
func (v *privateTasks) checkDenial(h *taskHost, t *task, r *model.Request, code step.DenialCode) string {
	switch {
	case t.state == taskFailed && code == t.code:
		t.promised, t.shown = true, t.shown || r == t.watcher
	case !t.acknowledged && r == t.request: // the disk did not take it
		v.unqueue(h, t)
		t.state, t.shown = taskFailed, true
		delete(h.open, t)
	case code == step.DenyNotFound && t.acknowledged && !v.mayBeForgotten(h, t):
		return "that it does not know the task"
	case code == step.DenyNoChange && t.state == taskOpen && !t.interrupted:
		return "that the task had ended, which it had not"
	case code == step.DenyDeadline || code == step.DenyNoQuorum || code == step.DenyCancelled:
		return "that the task failed with code " + string(code) + ", which it had not"
	case r == t.watcher:
		t.watcher = nil
	}
	return ""
}

func (v *privateTasks) mayBeForgotten(h *taskHost, t *task) bool {
	isTooNew := v.lacksStrategy(t) || v.lacksLargeTasks(t)
	mayBeEvicted := t.state != taskOpen && h.keepsMany()
	return v.History.MayHaveLostDisk(t.host, t.at) || mayBeEvicted || v.goesWithErasure(t) || isTooNew
}

// goesWithErasure reports whether a requester may have forgotten a task, because it has erased text since.
func (v *privateTasks) goesWithErasure(t *task) bool {
	return t.isErasable() && v.History.MayHaveErasedSince(t.host, t.space, t.at)
}

// isErasable reports whether a task may quote text of its space, and has ended or was interrupted by a restart.
func (t *task) isErasable() bool {
	isDerived := t.request == nil || model.IsGraphKind(t.info.Kind)
	return isDerived && (t.state != taskOpen || t.forgotten)
}

// checkOutcomeKept checks a task that had ended before its requester restarted, and is open again.
func (v *privateTasks) checkOutcomeKept(e *sim.Event, t *task) {
	p := v.p.outcomeShown
	if !t.promised {
		p.Check()
		return
	}
	undone := v.History.Truth.RestoreUndid(t.host, t.endedAt, v.History.Truth.Clock(t.host, truth.Commits).Deadline(t.endedAt, slack), e.Key.At)
	mayBeLost := undone || v.History.Truth.DiskDamaged(t.host, t.at, e.Key.At) || v.History.CommitRefusedAt[t.host].At >= t.endedAt
	p.FailUnless(v.excuse.diskFault.If(mayBeLost), t.violation(e.Key.At).Event(e.ID()),
		"host %d resumed task %s after a restart, although it had shown its client how the task ended", t.host, t)
}

// checkStillWanted checks that a requester gives out no work for a task that has ended or is overdue.
func (v *privateTasks) checkStillWanted(e *sim.Event, t *task, a *attempt) {
	p := v.p.noWorkAfterEnd
	switch overdue := t.spec != nil && a.at > t.deadline()+slack; {
	case t.state == taskFailed:
		p.Check()
		p.Fail(t.violation(a.at, a.peer).Event(e.ID()), "host %d gave out work for task %s, which had ended with code %s", t.host, t, t.code)
	case overdue && t.state == taskOpen:
		p.FailUnless(v.clockExcuse(), t.violation(a.at, a.peer).Event(e.ID()).Known(v.overdueDefect(a)),
			"host %d gave out work for task %s, whose deadline was at %v", t.host, t, t.deadline())
	default:
		p.Check()
	}
}

// checkDeadline checks that a round which ends now does so in time.
func (v *privateTasks) checkDeadline(e *sim.Event, t *task) {
	p, now := v.p.taskEnds, e.Key.At
	if t.spec == nil {
		p.Skip(skipNoSpec)
		return
	}
	signedInAt := v.History.SessionAt(t.host, truth.Forever).From // not at now, when a restart may just have ended an earlier session
	due := v.History.Truth.Clock(t.host, truth.Commits).Deadline(max(t.deadline(), min(signedInAt, now)), slack)
	if now <= due {
		p.Check()
	} else {
		p.FailUnless(v.clockExcuse(), t.violation(now).Event(e.ID()).Want("by %v", due).Got("%v", now).Known(v.sleepDefect(t, now)),
			"host %d ended task %s after its deadline", t.host, t)
	}
}

// checkEnd checks at the end of the run that a task has ended if it is due, and that its client knows.
func (v *privateTasks) checkEnd(t *task, end sim.End) {
	if t.state != taskOpen {
		v.checkOutcomeShown(t, end)
		return
	}
	switch p, excuse := v.p.taskEnds, v.abandonedExcuse(t, end); {
	case t.spec == nil:
		p.Skip(skipNoSpec)
	case !t.acknowledged:
	case t.forgotten:
		p.FailUnless(excuse, t.violation(v.bootedAt[t.host]), "host %d did not resume task %s after its restart", t.host, t)
	case v.History.Truth.Clock(t.host, truth.Timers).Deadline(t.deadline(), slack) > end.At:
		p.Skip(skipNotDue)
		v.checkNotStalled(&v.hosts[t.host], t, t.violation(t.activeAt), end.At, excuse)
	default:
		p.FailUnless(cmp.Or(excuse, v.clockExcuse()), t.violation(t.deadline()).SlowReply().Known(v.sleepDefect(t, end.At)),
			"host %d never ended task %s, whose deadline was at %v", t.host, t, t.deadline())
	}
}

func (v *privateTasks) checkOutcomeShown(t *task, end sim.End) {
	r, p := t.watcher, v.p.outcomeShown
	if r == nil {
		return
	}
	since := max(t.endedAt, r.At)
	switch {
	case t.shown:
		p.Check()
	case v.History.Truth.Clock(t.host, truth.Timers).Deadline(since, 2*v.History.Truth.Node.DiskStrict+slack) > end.At:
		p.Skip(skipNotDue)
	default:
		excuse := cmp.Or(
			v.excuse.hostDown.If(r.HostDown),
			v.excuse.signedOut.If(v.History.SignedIn(t.host) != t.user),
			v.excuse.diskFault.If(v.History.CommitRefusedAt[t.host].At >= since),
			v.clockExcuse(),
		)
		p.FailUnless(excuse, t.violation(since).Request(r.ID).SlowReply(),
			"host %d never told its client how task %s ended at %v", t.host, t, t.endedAt)
	}
}

// checkFailure checks the cause of a failure, and whether workers could have prevented it.
func (v *privateTasks) checkFailure(e *sim.Event, h *taskHost, t *task) {
	p, now := v.p.justifiedFailure, e.Key.At
	at := t.violation(now).Event(e.ID())
	if t.spec == nil {
		v.p.served.Skip(skipNoSpec)
	} else if t.code == step.DenyDeadline || t.code == step.DenyNoQuorum {
		v.checkServed(h, t, at, now)
	}
	switch {
	case t.spec == nil:
		p.Skip(skipNoSpec)
	case t.code == step.DenyCancelled:
		if p.Check(); !t.cancelled {
			p.Fail(at, "host %d cancelled task %s, which its user had not asked for", t.host, t)
		}
	case t.code == step.DenyNotFound && t.job.hasOperand():
		v.checkOperandLoss(t, at, now)
	case t.code != step.DenyDeadline && t.code != step.DenyNoQuorum:
		wasRefused := t.code == step.DenyStorage && v.History.CommitRefusedAt[t.host].At >= t.at
		p.FailUnless(v.excuse.diskFault.If(wasRefused), at, "host %d ended task %s with code %q", t.host, t, t.code)
	case t.code == step.DenyDeadline && now < t.deadline()-2*time.Millisecond:
		p.FailUnless(v.clockExcuse(), at.Want("%v", t.deadline()).Got("%v", now), "host %d gave up task %s before its deadline", t.host, t)
	case t.code == step.DenyDeadline:
		v.checkNotStalled(h, t, at, now, nil)
	default:
		v.checkRetriesUsed(t, at, now)
	}
}

// willing reports whether an honest host has been able and allowed to work on a task, without limits, since a time.
func (v *privateTasks) willing(host sim.HostID, t *task, since time.Duration) bool {
	return v.offers(host, t, since) && !v.hosts[host].failed && (!t.space.Sealed() || v.unlocks(host, t, since)) &&
		t.space.MayWrite(t.user, truth.Forever) == model.Yes && t.space.MayWrite(v.History.ActorAt(host, truth.Forever), truth.Forever) == model.Yes
}

// offers reports whether an honest host has been up, with a device and its user's consent and without limits, since a time.
func (v *privateTasks) offers(host sim.HostID, t *task, since time.Duration) bool {
	h, request := &v.hosts[host], v.lastConsent[hostSpace{host, t.space.ID}]
	list := v.termsInForce(host, t.space.ID)
	if !h.up || v.bootedAt[host] > since || request == nil || !request.On || request.FirstStatus != step.Accepted ||
		request.At > since || len(list) != 1 || h.terms[t.space.ID][len(h.terms[t.space.ID])-1].At > since {
		return false
	}
	if v.eitherRetired(host, t.host, since) {
		return false
	}
	if t.job.isLarge && !(v.History.RunsLargeTasks(host, h.life) && t.isLargeEnough(list[0])) {
		return false
	}
	return unlimited(list[0]) && list[0].AllowsKind(t.info.Kind) && v.History.Truth.Host(host).Device != ""
}

// checkRetriesUsed checks that a task ran out of retries through attempts that may fail: not those that reached a
// willing, honest worker who had time for them, unless its result disagreed with another, nor those on a broken device.
func (v *privateTasks) checkRetriesUsed(t *task, at report.Violation, now time.Duration) {
	excused, broken := 0, 0
	for _, a := range t.attempts[t.first:] {
		if a.hadBrokenDevice {
			broken++
			continue
		}
		w := &v.hosts[a.peer]
		idle := len(w.jobs) == 0 && w.activeAt < a.at+t.lease()/2 && t.lease() > 4*v.crossing(t.host, a.peer)+2*slack
		if a.peer == 0 || len(a.results) > 0 || !a.delivered || v.History.Truth.Disturbed(a.at-v.History.Truth.Net.DownMax, now) ||
			!v.willing(a.peer, t, a.at) || model.IsGraphKind(t.info.Kind) ||
			a.declined == "" && (!idle || len(v.inputs[a.job.input]) > chunkBytes || a.job.hasOperand() || t.isAnalysis() && v.inputs[a.job.input] == nil) {
			excused++
		}
	}
	if excused > t.spec.Retries || t.strategy() == model.VerifyBisection && t.results > 1 {
		v.p.justifiedFailure.Check()
		return
	}
	if excused+broken > t.spec.Retries {
		at = at.Known(v.brokenDeviceDefect(t))
	}
	v.deaths = append(v.deaths, death{v.p.justifiedFailure, t, t.job, at.Want("more than %d", t.spec.Retries).Got("%d", excused),
		"ran out of retries, although too few of its attempts had a reason to fail",
		cmp.Or(v.timerExcuse(t, now), v.excuse.hostDown.If(t.interrupted))})
}

// checkNotStalled checks that a task which is still open, at its deadline or at the end of the run, has not been left
// waiting. The excuse, which may be nil, comes before those of stallExcuse.
func (v *privateTasks) checkNotStalled(h *taskHost, t *task, at report.Violation, now time.Duration, excuse *report.Excuse) {
	p, wait, failures := v.p.justifiedFailure, time.Duration(0), 0
	for _, a := range t.attempts[t.first:] {
		awaited := len(a.results) == 0 || !a.results[0].hasData || t.strategy() == model.VerifyBisection
		if awaited {
			wait = t.lease() << min(failures, 3)
		}
		if awaited || !a.results[0].timely || !v.History.Truth.Host(a.peer).Honest { // it may have failed, which doubles later leases
			failures++
		}
	}
	since := t.activeAt + wait + slack
	if since+slack > now { // work is in progress
		p.Check()
		return
	}
	v.deaths = append(v.deaths, death{
		property: p, task: t, job: t.job, at: at, excuse: cmp.Or(excuse, v.stallExcuse(h, t, now)),
		why: "was left without a result, although enough honest, willing workers were free",
	})
}

// stallExcuse returns why a requester may leave a task waiting, or nil.
func (v *privateTasks) stallExcuse(h *taskHost, t *task, now time.Duration) *report.Excuse {
	validatorBusy := h.loaded > 0 || h.unloadedAt > now-slack
	needsReferee := t.strategy() == model.VerifyValidator || t.mayNeedReferee() && (validatorBusy || !v.refereesItself(t))
	isOwnReferee := slices.ContainsFunc(t.attempts, func(a *attempt) bool { return a.peer == 0 })
	needed, free := max(t.spec.Needed(), 2), 0
	if t.strategy() == model.VerifyFreivalds {
		needed = 1
	}
	for _, c := range v.pool(h, t, now-slack, now) {
		if v.willing(c.host, t, now-slack) && h.learnedAt < now-slack {
			free++
		}
	}
	return cmp.Or(
		v.timerExcuse(t, now),
		v.excuse.atLimit.If(h.crowded() || h.crowdedAt > now-slack),
		v.absenceExcuse(t, now-2*slack),
		v.excuse.noReferee.If(t.results > 0 && needsReferee || isOwnReferee),
		v.excuse.fewWorkers.If(free < needed),
	)
}

// checkDeaths reports the failures and stalls of tasks, now that their references can be computed.
func (v *privateTasks) checkDeaths() {
	for _, d := range v.deaths {
		excuse := d.excuse
		if excuse == nil {
			err := v.expected(d.task.space, d.job).err
			if errors.Is(err, errNoReference) {
				d.property.Skip(skipNoReference)
				continue
			}
			excuse = v.excuse.noOutput.If(err != nil)
		}
		d.property.FailUnless(excuse, d.at, "task %s of host %d %s", d.task, d.task.host, d.why)
	}
}
