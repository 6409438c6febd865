package compute

import (
	"bytes"
	"cmp"
	"math"
	"math/bits"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// extensions returns the operations by which a task's requester asked more workers.
func (d *taskLiveness) extensions(t *model.Operation, among container.Bitset) (all []*model.Operation) {
	for _, i := range among.Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device {
			if a, ok := model.DecodeArgs[model.ExtendArgs](d.History.CBOR, o); ok && decode.ToKey(a.Task) == t.ID {
				all = append(all, o)
			}
		}
	}
	return all
}

// checkAllAsked checks that the requester asked every device that has offered to compute, without a break, since before
// the task.
func (d *taskLiveness) checkAllAsked(t *model.Operation, own *model.OpSet, selected map[decode.Key]bool) bool {
	if !d.hadTimeToAskAll(t, own, 0) {
		d.props.allWorkersAsked.Skip(skipNotDue)
		return true
	}
	left := d.neverAsked(t, own.Members, selected)
	if left == 0 {
		d.props.allWorkersAsked.Check()
		return true
	}
	return d.failUnless(d.props.allWorkersAsked, d.requesterExcuse(t), taskViolation(t), t,
		"was never assigned to %d devices that had offered before it", left)
}

// hadTimeToAskAll reports whether the timeouts to ask all workers, and some more, have passed since a task and since its
// requester booted.
func (d *taskLiveness) hadTimeToAskAll(t *model.Operation, own *model.OpSet, more int) bool {
	candidates := d.lottery(d.space, d.authz, own.Members, t, math.MaxInt)
	allowed := (timeoutsToAskAll(len(candidates)) + time.Duration(more)) * d.History.Truth.Node.Patience
	return d.timeoutClock(t).Deadline(max(t.At, d.bootedAt[t.Host]), allowed) <= d.end.At
}

// timeoutClock returns the clock of a task's timeouts. They are monotonic, and start when the task or an extension is on disk.
func (d *taskLiveness) timeoutClock(t *model.Operation) truth.Clock {
	return d.History.Truth.Clock(t.Host, truth.MonotonicClock|truth.DiskAnswers)
}

// neverAsked counts the devices that are not selected, although they have offered without a break since before a task.
func (d *taskLiveness) neverAsked(t *model.Operation, among container.Bitset, selected map[decode.Key]bool) (left int) {
	candidates, past := d.lottery(d.space, d.authz, among, t, math.MaxInt), d.space.PastOf(t)
	for _, device := range candidates {
		always := !selected[device]
		before := false
		for _, o := range d.offers[device] {
			a, ok := model.DecodeArgs[model.OfferArgs](d.History.CBOR, o)
			always = always && ok && a.Consent
			before = before || past.Has(o.Index)
		}
		if always && before {
			left++
		}
	}
	return left
}

// checkRetries checks how a requester asked more workers. When its timeout expires it asks twice as many, at most all
// that offer and at least one more. All tasks of a host share one timer.
func (d *taskLiveness) checkRetries(t *model.Operation, extensions []*model.Operation) bool {
	for _, x := range extensions {
		if x.Honest && !(d.checkDoubling(t, x) && d.checkRetryInterval(t, x)) {
			return false
		}
	}
	return true
}

func (d *taskLiveness) checkDoubling(t, extension *model.Operation) bool {
	a, _ := model.DecodeArgs[model.ExtendArgs](d.History.CBOR, extension)
	p, past := d.props.retryDoubling, d.space.PastOf(extension)
	asked, all := d.workersAsked(t, past), uint64(len(d.lottery(d.space, nil, past, t, math.MaxInt)))
	want := max(asked+1, min(2*asked, all))
	if a.Workers == want {
		p.Check()
		return true
	}
	return d.failUnless(p, d.excuse.invalidated.If(d.selectionUnknown(t)), taskViolation(t).Want("%d", want).Got("%d", a.Workers), t,
		"was extended from %d to the wrong number of workers, of %d that offered", asked, all)
}

func (d *taskLiveness) checkRetryInterval(t, extension *model.Operation) bool {
	p, timeout, after := d.props.retryInterval, d.History.Truth.Node.Patience, extension.At-t.At
	saving := max(0, d.idle.learnedAt[assignment{t.Host, t.ID}]-t.At) // the timeout starts once the task is on disk
	if after%timeout <= saving+timeoutSlack {
		p.Check()
		return true
	}
	excuse := cmp.Or( // either shifts all later timeouts
		d.excuse.hostDown.If(d.bootedAt[t.Host] >= t.At),
		d.excuse.paused.If(d.History.Truth.Clock(t.Host, truth.Storage).Paused(t.At, extension.At)),
	)
	return d.failUnless(p, excuse, taskViolation(t).Want("after a multiple of %v", timeout).Got("after %v", after), t,
		"was extended between two timeouts")
}

// workersAsked returns how many workers a task has asked, according to a causal past. A requester that restarts without
// part of its log does not know of the extensions in that part.
func (d *taskLiveness) workersAsked(t *model.Operation, past container.Bitset) uint64 {
	ta, _ := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	asked := ta.Workers
	for _, x := range d.extensions(t, past) {
		a, _ := model.DecodeArgs[model.ExtendArgs](d.History.CBOR, x)
		asked = max(asked, a.Workers)
	}
	return asked
}

// timeoutSlack is how long an expired timeout may wait for the CPU.
const timeoutSlack = 200 * time.Millisecond

// timeoutsToAskAll returns how many timeouts pass until all candidates are asked. The number of workers doubles each
// time, which takes one timeout per binary digit; one more is for a user who signs in late, and one is slack.
func timeoutsToAskAll(candidates int) time.Duration {
	return time.Duration(bits.Len(uint(candidates)) + 2)
}

// checkGivingUp checks that a waiting client is told that no worker will answer once its host has asked all and waited
// for a few more timeouts, and no earlier.
func (d *taskLiveness) checkGivingUp(t *model.Operation, own *model.OpSet) bool {
	n, r := &d.History.Truth.Node, d.History.RequestOf(t)
	if r == nil || r.FirstStatus != step.Accepted {
		return true
	}
	excuse := cmp.Or(d.requesterExcuse(t), d.excuse.hostDown.If(r.HostDown))
	tries := time.Duration(n.Tries) * n.Patience
	if at, denied := d.deniedAt[r.RequestID]; denied {
		d.props.failureReported.Check()
		if at >= t.At+tries*9/10 {
			d.props.giveUpDelay.Check()
			return true
		}
		v := taskViolation(t).Want("after at least %v", tries).Got("after %v", at-t.At)
		d.failUnless(d.props.giveUpDelay, excuse, v, t, "was given up too early")
		return true
	}
	if isBlind(t) {
		tries *= 2 // once for the commitments and once for the reveals
	}
	asking := timeoutsToAskAll(len(d.lottery(d.space, d.authz, own.Members, t, math.MaxInt))) * n.Patience
	if d.timeoutClock(t).Deadline(t.At, asking+tries) >= d.end.At {
		d.props.failureReported.Skip(skipNotDue)
		return true
	}
	return d.failUnless(d.props.failureReported, excuse, taskViolation(t), t, "had no worker left to ask, and its client was not told")
}

// checkResultShown checks that a waiting client was shown the output that its host accepted.
func (d *taskLiveness) checkResultShown(t, acceptance *model.Operation) bool {
	r := d.History.RequestOf(t)
	own := d.sets[t.Host]
	switch p := d.props.resultShown; {
	case r == nil:
	case d.shown[r.RequestID]:
		p.Check()
	case !d.due(acceptance):
		p.Skip(skipNotDue)
	default:
		excuse := cmp.Or(
			d.excuse.hostDown.If(r.HostDown || own == nil || !own.Members.Has(acceptance.Index)),
			d.excuse.invalidated.If(!acceptance.IsAlwaysValid()),
		)
		return d.failUnless(p, excuse, taskViolation(t).Request(r.ID), t, "was settled, but request %d was never shown the output", r.ID)
	}
	return true
}

// checkPromptAcceptance checks that a quorum waited at the requester for at most one step before it was accepted.
func (d *taskLiveness) checkPromptAcceptance(t, acceptance *model.Operation) {
	a, ok := model.DecodeArgs[model.AcceptArgs](d.History.CBOR, acceptance)
	ready := time.Duration(0)
	selected := d.selectionTimes(t)
	for _, id := range a.Results {
		ready = max(ready, d.arrivedAt[decode.ToKey(id)])
		if result := d.History.Ops[decode.ToKey(id)]; result != nil { // a Byzantine worker may answer before it is selected
			ready = max(ready, selected[result.Chain.Device])
		}
	}
	// The history learns what a strategy signs only from samples, so the arrival of such a result is not recorded.
	unknown := slices.ContainsFunc(a.Results, func(id []byte) bool { return d.arrivedAt[decode.ToKey(id)] == 0 })
	if first := d.quorumTime(t, a.Output); first > 0 && (unknown || first < ready) {
		ready, unknown = first, false
	}
	for _, i := range d.space.PastOf(acceptance).Members() {
		if o := d.space.Ops[i]; o.Kind == "compute.extend" && o.Chain.Device == t.Chain.Device && o.At <= ready {
			ready = max(ready, d.arrivedAt[o.ID]) // nothing else could be signed while it was being committed
		}
	}
	if r := d.roundOf(t, d.space.PastOf(acceptance)); r.closed() {
		ready = max(ready, d.arrivedAt[r.closes[0].ID]) // a Byzantine worker may reveal before the close
	}
	switch p, wait := d.props.promptAcceptance, acceptance.At-ready; {
	case !ok || !acceptance.Honest:
	case ready == 0 || unknown:
		p.Skip("time of the quorum unknown")
	case wait <= d.History.Truth.Node.StepCPU:
		p.Check()
	default:
		v := taskViolation(t).Ops(acceptance.ID).Want("within %v", d.History.Truth.Node.StepCPU).Got("%v", wait)
		d.failUnless(p, d.lateAcceptanceExcuse(t, acceptance, ready), v, t, "had its quorum at %v, but acceptance %s came late", ready, acceptance)
	}
}

// lateAcceptanceExcuse returns why a requester may not have accepted a quorum when it was ready, or nil. Soon after a boot
// the user may not have signed in, and a fault may have cost it the first attempt.
func (d *taskLiveness) lateAcceptanceExcuse(t, acceptance *model.Operation, ready time.Duration) *report.Excuse {
	boot, user := d.bootedAt[t.Host], d.History.ActorAt(t.Host, ready)
	return cmp.Or(
		d.excuse.hostDown.If(boot > 0 && ready < boot+d.History.Truth.Settle()),
		d.excuse.paused.If(d.History.Truth.Clock(t.Host, truth.Storage).Paused(ready, acceptance.At)),
		d.excuse.rights.If(d.rightsMayHaveDelayed(t, acceptance, user) || user != acceptance.Signer && d.mayLackRight(t.Host, user)),
	)
}

// rightsMayHaveDelayed reports whether rights changed between a task and its acceptance, and that may concern the
// requester's user, a cited worker, the lottery or the key of a sealed space.
func (d *taskLiveness) rightsMayHaveDelayed(t, acceptance *model.Operation, user decode.Key) bool {
	since, until := d.space.PastOf(t), d.space.PastOf(acceptance)
	isBetween := func(r *model.RightsOp) bool { return until.Has(r.Op.Index) && !since.Has(r.Op.Index) }
	if !slices.ContainsFunc(d.space.RightsOps, isBetween) {
		return false
	}
	involved := []decode.Key{user, t.Author, acceptance.Author}
	a, _ := model.DecodeArgs[model.AcceptArgs](d.History.CBOR, acceptance)
	for _, id := range a.Results {
		if result := d.History.Ops[decode.ToKey(id)]; result != nil {
			involved = append(involved, result.Author)
		}
	}
	isInDoubt := func(who decode.Key) bool { return d.space.MayWrite(who, truth.Forever) != model.Yes }
	return d.space.Sealed() || d.selectionUnknown(t) || slices.ContainsFunc(involved, isInDoubt)
}

// selectionTimes returns when the requester selected each device for a task, or nil if that is unknown.
func (d *taskLiveness) selectionTimes(t *model.Operation) map[decode.Key]time.Duration {
	ta, ok := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	own := d.sets[t.Host]
	if !ok || d.selectionUnknown(t) || own == nil {
		return nil
	}
	selected := map[decode.Key]time.Duration{}
	selectBy := func(by *model.Operation, workers uint64, at time.Duration) {
		for _, device := range d.lottery(d.space, nil, d.space.PastOf(by), t, workers) {
			if _, before := selected[device]; !before {
				selected[device] = at
			}
		}
	}
	selectBy(t, ta.Workers, t.At)
	for _, x := range d.extensions(t, own.Members) {
		a, _ := model.DecodeArgs[model.ExtendArgs](d.History.CBOR, x)
		selectBy(x, a.Workers, d.arrivedAt[x.ID])
	}
	return selected
}

// quorumTime returns when the requester first had an output from as many identities as the task requires, each from a
// device selected by then. It returns 0 if that is unknown: the selection is unknown, or the requester has too few
// results.
func (d *taskLiveness) quorumTime(t *model.Operation, output []byte) time.Duration {
	ta, ok := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	own := d.sets[t.Host]
	selected := d.selectionTimes(t)
	if !ok || selected == nil {
		return 0
	}
	round := d.roundOf(t, own.Members)
	gave := map[decode.Key][]time.Duration{} // when each identity's results counted
	for _, i := range own.Members.Members() {
		o := d.space.Ops[i]
		a, ok := model.DecodeArgs[model.ResultArgs](d.History.CBOR, o)
		since, asked := selected[o.Chain.Device]
		isRequestedResult := isResultKind(o, t) && ok && decode.ToKey(a.Task) == t.ID && asked
		if !isRequestedResult || !o.IsAlwaysValid() || !d.counts(round, o) {
			continue
		}
		if !d.space.PastOf(o).Has(t.Index) { // an acceptance may not cite it
			continue
		}
		if at := max(since, d.arrivedAt[o.ID]); bytes.Equal(a.Output, output) && d.arrivedAt[o.ID] > 0 {
			gave[o.Author] = append(gave[o.Author], at)
		} else {
			gave[o.Author] = append(gave[o.Author], math.MaxInt64)
		}
	}
	var times []time.Duration
	for _, identity := range decode.SortedKeys(gave) {
		if all := gave[identity]; len(all) == 1 && all[0] < math.MaxInt64 { // of several results, it is unknown which counts
			times = append(times, all[0])
		}
	}
	slices.Sort(times)
	if uint64(len(times)) < ta.Quorum {
		return 0
	}
	return times[ta.Quorum-1]
}
