package compute

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxOutput is the longest output that a result may hold.
const maxOutput = 32 << 10

// taskLiveness checks what became of one space's tasks by the end of the run (TASK-1, TASK-3). A selected, willing
// worker computes. A requester accepts a quorum, asks more workers until it has one or has asked all, and shows its
// client the outcome. Each method that checks a task reports whether it found no violation other than an excused one.
type taskLiveness struct {
	*Checker
	space     *model.Space
	authz     *model.AuthzResult
	end       sim.End
	sets      map[sim.HostID]*model.OpSet
	offers    map[decode.Key][]*model.Operation // by device
	voidOffer bool                              // an offer is invalidated

	members container.Bitset // the operations that honest hosts have
}

// taskDevice identifies one device's work on one task.
type taskDevice struct{ task, device decode.Key }

func (c *Checker) newTaskLiveness(s *model.Snapshot, n int, members container.Bitset, end sim.End) *taskLiveness {
	d := &taskLiveness{
		Checker: c, space: c.History.Spaces[n], end: end, members: members,
		sets: map[sim.HostID]*model.OpSet{}, offers: map[decode.Key][]*model.Operation{},
	}
	d.authz = d.space.AuthorizeSet(members).Strictest()
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Space == d.space && k.Set != nil {
			d.sets[k.Host] = k.Set
		}
	}
	for _, i := range members.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.offer" {
			d.offers[o.Chain.Device] = append(d.offers[o.Chain.Device], o)
			d.voidOffer = d.voidOffer || !o.IsAlwaysValid()
		}
	}
	return d
}

// selectionUnknown reports whether the lottery for a task depends on an offer that only some hosts may have invalidated.
func (d *taskLiveness) selectionUnknown(t *model.Operation) bool {
	return d.voidOffer && d.drawsFromVoidOffer(d.members, t)
}

// stable reports whether an honest host has been up long enough to have caught up, and has kept its disk since a given
// time.
func (d *taskLiveness) stable(h sim.HostID, since time.Duration) bool {
	return d.History.Truth.Host(h).Honest && d.end.View.Up(h) && d.History.Truth.Due(0, d.bootedAt[h]) <= d.end.At &&
		!d.History.MayHaveLostDisk(h, since) && d.sets[h] != nil
}

// due reports whether every host must have an operation by the end.
func (d *taskLiveness) due(o *model.Operation) bool {
	since := o.AdmittedAt
	if o.Honest {
		since = o.At + d.History.Truth.Node.DiskStrict
	}
	return d.History.Truth.Due(since, 0) <= d.end.At
}

// mayLackRight reports whether a host may deny an identity the right to sign compute operations at the end.
func (d *taskLiveness) mayLackRight(h sim.HostID, who decode.Key) bool {
	if always := d.space.MayWrite(who, truth.Forever); always != model.Unknown {
		return always == model.No
	}
	spent := d.space.HasQuota(who) && d.space.AuthorizeSet(d.members).QuotaSpent[who] >= d.space.Allowance(d.authz.RightsOps)
	return spent || d.History.AppliedBy(h, d.space.ID).HasRightToCompute(who) != model.Yes
}

// readsTask reports whether a host has been able to read an operation of a public task since a time, if it had it then.
// In a sealed space that takes a release that can, and a user who is signed in and has the key.
func (c *Checker) readsTask(h sim.HostID, o *model.Operation, since time.Duration) bool {
	if o.Sealed == nil {
		return true
	}
	state, user := &c.private.hosts[h], c.History.Truth.Host(h).Identity
	return truth.SchemaIn(c.History.Truth.Host(h), state.life) >= model.SealedComputeSchema &&
		c.History.SignedInSince(h, user, since) && c.History.ReadsOnArrival(user, o)
}

// taskViolation starts a violation that concerns a task, its requester and some workers.
func taskViolation(t *model.Operation, workers ...sim.HostID) report.Violation {
	return report.At(t.At, append([]sim.HostID{t.Host}, workers...)...).Ops(t.ID)
}

// failUnless counts a violation whose sentence has the task as its subject, and reports whether it is excused.
func (d *taskLiveness) failUnless(p *report.Property, excuse *report.Excuse, v report.Violation, t *model.Operation,
	format string, args ...any) bool {
	p.FailUnless(excuse, v, "task %s of host %d "+format, append([]any{t, t.Host}, args...)...)
	return excuse != nil
}

// requesterExcuse returns why a task without an acceptance may have made no progress at its requester, or nil. With an
// invalidated offer, the checker cannot know which offers a host counted in the lottery.
func (d *taskLiveness) requesterExcuse(t *model.Operation) *report.Excuse {
	x, user := d.excuse, d.History.SignedIn(t.Host)
	return cmp.Or(
		x.invalidated.If(d.voidOffer),
		x.outsideCore.If(!d.History.Truth.InCore(t.Host)),
		x.hostDown.If(!d.stable(t.Host, t.At)),
		x.signedOut.If(user != t.Author && user != decode.Key{}),
		x.oldRelease.If(!d.knowsTask(t.Host, t)),
		x.noKey.If(!d.readsTask(t.Host, t, d.end.At-d.History.Truth.Node.Patience)),
		x.rights.If(d.mayLackRight(t.Host, t.Author)),
	)
}

// skipOpenTask counts a task without an acceptance as not evaluated.
func (d *taskLiveness) skipOpenTask(reason string) {
	p := &d.props
	for _, liveness := range []*report.Property{p.quorumAccepted, p.workerResponds, p.allWorkersAsked, p.failureReported} {
		liveness.Skip(reason)
	}
}

// checkOpenTask checks a task that has no acceptance.
func (d *taskLiveness) checkOpenTask(t *model.Operation) bool {
	own := d.sets[t.Host]
	ta, ok := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	switch {
	case !ok:
		return true
	case own == nil || !own.Members.Has(t.Index):
		d.skipOpenTask("not observable: the requester is down or has lost the task")
		return true
	case !d.due(t):
		d.skipOpenTask(skipNotDue)
		return true
	case d.requesterExcuse(t) == nil && !d.hasNoOutput(&ta):
		d.open++
	}
	selected := d.selected(d.space, d.authz, own.Members, t, ta.Workers)
	asked := append([]*model.Operation{t}, d.extensions(t, own.Members)...)
	r := d.roundOf(t, own.Members)
	switch {
	case r.closed(): // nobody more is asked, and only the workers that the close names owe a reveal
		d.props.roundClosed.Check()
		maps.DeleteFunc(selected, func(device decode.Key, _ bool) bool { return r.commitmentOf(device) == nil })
		return d.checkQuorumAccepted(t, &ta, own, selected) &&
			d.checkWorkersResponded(t, append(asked, r.closes...), selected, d.signed, "reveal") && d.checkGivingUp(t, own)
	case r != nil:
		return d.checkRoundClosed(t, &ta, own, selected) && d.checkWorkersResponded(t, asked, selected, d.committed, "commitment") &&
			d.checkAllAsked(t, own, selected) && d.checkGivingUp(t, own)
	}
	return d.checkQuorumAccepted(t, &ta, own, selected) && d.checkWorkersResponded(t, asked, selected, d.signed, "result") &&
		d.checkAllAsked(t, own, selected) && d.checkGivingUp(t, own)
}

// checkQuorumAccepted checks that the requester of an open task has no quorum of equal results.
func (d *taskLiveness) checkQuorumAccepted(t *model.Operation, ta *model.TaskArgs, own *model.OpSet,
	selected map[decode.Key]bool) bool {
	first := map[decode.Key]*model.Operation{} // by identity
	round := d.roundOf(t, own.Members)
	for _, i := range own.Members.Members() {
		o := d.space.Ops[i]
		if !isResultKind(o, t) || !selected[o.Chain.Device] || !o.IsAlwaysValid() || !d.space.PastOf(o).Has(t.Index) {
			continue
		}
		if a, ok := model.DecodeArgs[model.ResultArgs](d.History.CBOR, o); !ok || decode.ToKey(a.Task) != t.ID || !d.counts(round, o) {
			continue
		}
		if p := first[o.Author]; p == nil || cmp.Or(cmp.Compare(o.Header.Clock, p.Header.Clock), bytes.Compare(o.ID[:], p.ID[:])) < 0 {
			first[o.Author] = o
		}
	}
	votes := map[string]uint64{}
	for _, identity := range decode.SortedKeys(first) {
		o := first[identity]
		a, _ := model.DecodeArgs[model.ResultArgs](d.History.CBOR, o)
		if !d.due(o) {
			d.props.quorumAccepted.Skip(skipNotDue) // the result may overturn the others
			return true
		}
		if votes[string(a.Output)]++; votes[string(a.Output)] >= ta.Quorum {
			return d.failUnless(d.props.quorumAccepted, d.requesterExcuse(t), taskViolation(t), t,
				"was never settled, although %d selected workers gave the same output and its quorum is %d", votes[string(a.Output)], ta.Quorum)
		}
	}
	d.props.quorumAccepted.Check()
	return true
}

// checkWorkersResponded checks that each selected, willing worker signed the response that is due, which what names.
func (d *taskLiveness) checkWorkersResponded(t *model.Operation, asked []*model.Operation, selected map[decode.Key]bool,
	signed map[taskDevice]bool, what string) bool {
	p := d.props.workerResponds
	if slices.ContainsFunc(asked, func(o *model.Operation) bool { return !d.due(o) }) {
		p.Skip(skipNotDue)
		return true
	}
	var silent *model.Operation // the first offer of a worker that did not respond
	var excuse *report.Excuse
	for _, device := range decode.SortedKeys(selected) {
		offers := d.offers[device]
		if len(offers) == 0 || signed[taskDevice{t.ID, device}] || !d.History.Truth.Host(offers[0].Host).Honest {
			continue
		}
		silent, excuse = offers[0], d.silenceExcuse(t, offers[0], asked)
		if excuse == nil {
			break
		}
	}
	if silent == nil {
		p.Check()
		return true
	}
	h := silent.Host
	v := taskViolation(t, h).Known(d.silenceDefect(h, t))
	return d.failUnless(p, excuse, v, t,
		"got no %s from selected device %s of host %d, which had consent and was idle", what, decode.ShortID(silent.Chain.Device), h)
}

// silenceExcuse returns why the host of an offer may not have responded to the operations that asked it, or nil.
func (d *taskLiveness) silenceExcuse(t, offer *model.Operation, asked []*model.Operation) *report.Excuse {
	h, x := offer.Host, d.excuse
	ta, _ := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	isMissing := func(o *model.Operation) bool { return !d.sets[h].Members.Has(o.Index) }
	isUnreadable := func(o *model.Operation) bool { return !d.readsTask(h, o, d.end.At-d.History.Truth.Node.Patience) }
	mayBeIgnored := func(o *model.Operation) bool { return o != t && o.Sealed != nil && !o.IsAlwaysValid() } // as readers must
	return cmp.Or(
		x.noOutput.If(d.hasNoOutput(&ta)),
		d.requesterExcuse(t),
		x.outsideCore.If(!d.History.Truth.InCore(h)),
		x.hostDown.If(!d.stable(h, offer.At) || slices.ContainsFunc(asked, isMissing)),
		x.oldRelease.If(!d.knowsTask(h, t)),
		x.noKey.If(slices.ContainsFunc(asked, isUnreadable)),
		x.failedJob.If(d.jobFailed[h] || d.served.failures[assignment{h, t.ID}] >= owedTries),
		x.rights.If(d.mayLackRight(h, offer.Author)),
		x.unwilling.If(!d.willing(h) || d.limited[h]),
		x.busy.If(d.ranPrivate[h] || d.running[h] > 0),
		x.invalidated.If(slices.ContainsFunc(asked, mayBeIgnored)),
	)
}

// willing reports whether the user's last request in this space gave consent, and the host accepted and follows it.
func (d *taskLiveness) willing(h sim.HostID) bool {
	reported, known := d.reportedConsent[h]
	r := d.lastConsent[hostSpace{h, d.space.ID}]
	return r != nil && r.On && r.FirstStatus == step.Accepted && (!known || reported)
}

// checkTasks checks each task of an honest requester in the space, up to its first broken promise: a rule may only warn.
func (d *taskLiveness) checkTasks(members container.Bitset) {
	accepted := map[decode.Key]*model.Operation{}
	for _, i := range members.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.accept" {
			if a, ok := model.DecodeArgs[model.AcceptArgs](d.History.CBOR, o); ok {
				if t := d.History.Ops[decode.ToKey(a.Task)]; t != nil && t.Chain.Device == o.Chain.Device && accepted[t.ID] == nil {
					accepted[t.ID] = o
				}
			}
		}
	}
	for _, i := range members.Members() {
		t := d.space.Ops[i]
		if !isTask(t) || !t.Honest || !t.IsAlwaysValid() {
			continue
		}
		var ok bool
		if a := accepted[t.ID]; a != nil {
			d.props.quorumAccepted.Check()
			d.checkPromptAcceptance(t, a)
			ok = d.checkResultShown(t, a)
		} else {
			ok = d.checkOpenTask(t)
		}
		if d.checkServed(t, accepted[t.ID] != nil) && ok && d.checkSpareCommitments(t) && d.checkRetries(t, d.extensions(t, members)) {
			d.checkIdleWorkers(t)
		}
	}
}

// checkConsentHonoured checks that a host follows its user's last consent request (TASK-2); a withdrawal needs no
// right. A host reports one consent for all its spaces. After a disk loss, an older
// request may come back from peers and count as the later one.
func (d *taskLiveness) checkConsentHonoured() {
	for _, h := range slices.Sorted(maps.Keys(d.sets)) {
		r := d.lastConsent[hostSpace{h, d.space.ID}]
		if r == nil || r.FirstStatus != step.Accepted && r.DenialCode != step.DenyRights {
			continue
		}
		p := d.props.withdrawalHonoured
		if r.On {
			p = d.props.consentHonoured
		}
		reported, known := d.reportedConsent[h]
		switch {
		case r.RepliedAt+model.ViewRefreshDelay > d.end.At:
			p.Skip(skipNotDue)
		case r.On == reported:
			p.Check()
		case !known && !r.HostDown:
			p.Skip("not observable: the host has reported nothing")
		case r.On:
			d.props.consentHonoured.FailUnless(d.consentExcuse(r), report.At(r.RepliedAt, h).Event(r.Event),
				"host %d still reported that it may not compute after its user gave consent at %v", h, r.RepliedAt)
		default:
			excuse := cmp.Or(d.excuse.hostDown.If(r.HostDown && !d.survivesRestart(r)), d.excuse.otherSpace.If(d.mayConsentElsewhere(h)))
			d.props.withdrawalHonoured.FailUnless(excuse, report.At(r.RepliedAt, h).Event(r.Event),
				"host %d still reported that it may compute after its user withdrew consent at %v", h, r.RepliedAt)
		}
	}
}

// consentExcuse returns why a host may not follow a request that gave consent, or nil.
func (d *taskLiveness) consentExcuse(r *model.Request) *report.Excuse {
	x, user := d.excuse, d.History.ActorAt(r.Host, r.At)
	return cmp.Or(
		x.hostDown.If(r.HostDown && !d.survivesRestart(r) || !d.stable(r.Host, 0)),
		x.rights.If(r.FirstStatus != step.Accepted || d.mayLackRight(r.Host, user)),
		x.invalidated.If(d.voidOffer && d.space.MayLoseRights(user)),
		x.outsideCore.If(!d.History.Truth.InCore(r.Host)),
	)
}

// mayConsentElsewhere reports whether a host may rightly report consent because of another space.
func (d *taskLiveness) mayConsentElsewhere(h sim.HostID) bool {
	return slices.ContainsFunc(d.History.Spaces, func(s *model.Space) bool {
		r := d.lastConsent[hostSpace{h, s.ID}]
		switch {
		case s == d.space || r == nil:
			return false
		case r.On || r.FirstStatus != step.Accepted:
			return true
		}
		return r.HostDown && !d.survivesRestart(r)
	})
}

// survivesRestart reports whether a consent or a withdrawal must outlive the tab in which it was made (NODE-2). A host may
// fall back to its user's earlier choice if it had no time to write this one, or if the disk may have refused or lost a
// commit.
func (d *taskLiveness) survivesRestart(r *model.Request) bool {
	if !r.On && d.History.MayHaveLostDisk(r.Host, 0) { // even an earlier loss may bring an older consent back as the later one
		return false
	}
	return d.hadTimeToPersist(r, r.HostDownAt-(r.RepliedAt-r.At)) &&
		d.History.Truth.Works(r.Host, truth.Power|truth.DiskSpace, 0, d.end.At)
}

// recordProgress records the facts that the final state does not show.
func (c *Checker) recordProgress(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		c.bootedAt[e.Host] = e.Key.At
	case sim.OnJobDone:
		if e.Input.(*step.JobDone).Err != "" {
			c.jobFailed[e.Host] = true // it has no compute device, or one that cannot run some job
		}
	case sim.OnNote:
		if n := e.Effect.(*step.Note); n.Kind == step.NoteApplied || n.Kind == step.NoteAuthored {
			c.recordResult(e, n)
		}
	case sim.OnReply:
		switch out := e.Effect.(*step.Reply); out.Status {
		case step.Shown:
			c.shown[model.RequestID{Host: e.Host, ID: out.Request}] = true
		case step.Denied:
			c.deniedAt[model.RequestID{Host: e.Host, ID: out.Request}] = e.Key.At
		}
	}
}

// recordResult records which devices signed a result, a commitment or a reveal, on disk or not, and when a requester
// first applied each of those, each extension and each close. Signing a commitment needs consent, like a result.
func (c *Checker) recordResult(e *sim.Event, n *step.Note) {
	o := c.History.LastNotedOp
	if o == nil || !slices.Contains([]string{"compute.result", "compute.extend", commitmentKind, closeKind, revealKind}, o.Kind) {
		return
	}
	a, ok := model.DecodeArgs[namesTask](c.History.CBOR, o)
	if !ok {
		return
	}
	task := decode.ToKey(a.Task)
	if n.Kind == step.NoteAuthored {
		switch o.Kind {
		case "compute.result", revealKind:
			c.signed[taskDevice{task, o.Chain.Device}] = true
		case commitmentKind:
			c.committed[taskDevice{task, o.Chain.Device}] = true
			c.checkConsent(e, task, "committed to a result for")
		}
	} else if t := c.History.Ops[task]; t != nil && t.Host == e.Host && c.arrivedAt[o.ID] == 0 {
		c.arrivedAt[o.ID] = e.Key.At
	}
}
