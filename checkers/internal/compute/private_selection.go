package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// roster lists the honest devices of a space that have offered to work.
type roster struct {
	space      *model.Space
	candidates []*candidate
	byHost     map[sim.HostID]*candidate
	identities []decode.Key // of all hosts
	byzantine  int          // how many of those are Byzantine
	draws      []trials     // for each of identities
	rounds     int
	borrowed   map[sim.HostID]bool // addresses that another host's terms name

	scanned      int // operations that badValidator is derived from
	badValidator bool
}

// candidate is what an honest host has published in one space.
type candidate struct {
	host     sim.HostID
	identity decode.Key
	offer    *model.Operation // the latest
	consents bool
	everOn   bool
	termsOps []*model.Operation // all, in order
	terms    []model.Terms      // their arguments
}

// relation is how a requester stands with one identity.
type relation struct {
	open    []*attempt     // without a complete answer
	avoided time.Duration  // until when the requester may be backing off
	fullAt  time.Duration  // when the worker last had as many attempts as it may
	given   map[jobID]bool // the jobs of spot-check tasks that it has answered, and its probes
}

func (v *privateTasks) rosterOf(s *model.Space) *roster {
	r := v.workers[s.ID]
	if r != nil {
		return r
	}
	r = &roster{space: s, byHost: map[sim.HostID]*candidate{}}
	seen := map[decode.Key]bool{}
	for i := range v.History.Truth.Hosts {
		if h := &v.History.Truth.Hosts[i]; !seen[h.Identity] && slices.Contains(h.Spaces, s.ID) {
			seen[h.Identity], r.identities = true, append(r.identities, h.Identity)
			if !v.History.Identities[h.Identity] {
				r.byzantine++
			}
		}
	}
	v.workers[s.ID] = r
	return r
}

// onAuthored records an operation that a host has signed.
func (v *privateTasks) onAuthored(h sim.HostID, o *model.Operation) {
	if !o.Honest {
		v.noteAddress(h, o)
		return
	}
	s := v.History.SpaceByID[decode.ToKey(o.Header.Space)]
	if s == nil {
		return
	}
	switch o.Kind {
	case "compute.offer":
		a, _ := model.DecodeArgs[model.OfferArgs](v.History.CBOR, o)
		c := v.rosterOf(s).candidate(o)
		c.offer, c.consents, c.everOn = o, a.Consent, c.everOn || a.Consent
	case model.TermsKind:
		terms, _ := v.History.TermsOf(o)
		c := v.rosterOf(s).candidate(o)
		c.termsOps, c.terms = append(c.termsOps, o), append(c.terms, terms)
	case model.EvidenceKind:
		x, _ := v.openEvidence(o)
		v.evidence = append(v.evidence, x)
	}
}

func (r *roster) candidate(o *model.Operation) *candidate {
	c := r.byHost[o.Host]
	if c == nil {
		c = &candidate{host: o.Host}
		r.byHost[o.Host], r.candidates = c, append(r.candidates, c)
	}
	c.identity = o.Signer
	return c
}

// latestTerms returns the last terms that the host has signed, or nil.
func (c *candidate) latestTerms() *model.Operation {
	if len(c.termsOps) == 0 {
		return nil
	}
	return c.termsOps[len(c.termsOps)-1]
}

// termsKnownTo returns the last of the host's terms that a requester was seen to apply, or else the latest. c may be nil.
func (c *candidate) termsKnownTo(history *model.History, requester sim.HostID) *model.Operation {
	if c == nil {
		return nil
	}
	for _, o := range slices.Backward(c.termsOps) {
		if history.HasApplied(requester, o) {
			return o
		}
	}
	return c.latestTerms()
}

// fits reports whether terms invite a task, as a worker or as its validator.
func (t *task) fits(terms *model.Terms, validator bool) bool {
	if !t.isLargeEnough(terms) {
		return false
	}
	if validator {
		return terms.Validator
	}
	return (t.info.Kind == "" || terms.AllowsKind(t.info.Kind)) &&
		(t.spec == nil || len(t.spec.Devices) == 0 || slices.Contains(t.spec.Devices, terms.Profile))
}

// pool lists one device of each honest identity that a requester may certainly draw for a task now, and could have
// drawn since a given time. Others may be eligible too.
func (v *privateTasks) pool(h *taskHost, t *task, since, now time.Duration) (pool []*candidate) {
	r, taken := v.rosterOf(t.space), map[decode.Key]bool{t.user: true}
	for _, a := range t.attempts {
		taken[v.History.Truth.Host(a.peer).Identity] = true
		if a.terms != nil {
			taken[a.terms.Signer] = true
		}
	}
	for _, c := range r.candidates {
		termsOp := c.latestTerms()
		if !c.consents || termsOp == nil {
			continue
		}
		isKnown := v.History.HasApplied(t.host, c.offer) && v.History.HasApplied(t.host, termsOp)
		isOwnDevice := c.offer.Chain.Device == termsOp.Chain.Device && c.identity == v.History.Truth.Host(c.host).Identity
		if !isKnown || !isOwnDevice {
			continue
		}
		if taken[c.identity] || t.space.MayLoseRights(c.identity) || !v.History.Identities[c.identity] {
			continue
		}
		terms, who := &c.terms[len(c.terms)-1], spaceIdentity{t.space.ID, c.identity}
		equipped := terms.Profile != "" || model.IsGraphKind(t.info.Kind)
		if equipped && !terms.Validator && t.fits(terms, false) && h.convicted[who] == nil && h.relations[who].free(since, now, h.limit(truth.WorkerLoad)) {
			pool, taken[c.identity] = append(pool, c), true
		}
	}
	return pool
}

// mayBeChosenLast reports whether the requester may take a worker for absent. It then draws that worker only if no other is eligible.
func (h *taskHost) mayBeChosenLast(space decode.Key, c *candidate, now time.Duration) bool {
	if h.unheard[c.host] {
		return true
	}
	r := h.relations[spaceIdentity{space, c.identity}]
	return r != nil && slices.ContainsFunc(r.open, func(a *attempt) bool { return a.isReplaceable(now) })
}

// free reports whether neither load nor a back-off has kept the requester from drawing the identity since a time.
func (r *relation) free(since, now time.Duration, maxLoad int) bool {
	return r == nil || len(r.open) < maxLoad && r.avoided < since && r.fullAt <= since &&
		!slices.ContainsFunc(r.open, func(a *attempt) bool { return now >= a.at+a.task.lease() })
}

func (v *privateTasks) relationOf(h *taskHost, a *attempt) *relation {
	who := spaceIdentity{a.task.space.ID, v.History.Truth.Host(a.peer).Identity}
	if h.relations[who] == nil {
		put(&h.relations, who, &relation{})
	}
	return h.relations[who]
}

// closeAttempt records that an attempt no longer loads its worker.
func (v *privateTasks) closeAttempt(h *taskHost, a *attempt, now time.Duration) {
	if a.peer == 0 {
		return
	}
	r := v.relationOf(h, a)
	if a.declined != "" || now >= a.at+a.task.lease() {
		r.avoided = now + truth.DelayOf(h.limits, truth.WorkerBackoffMS) + slack
	}
	if i := slices.Index(r.open, a); i >= 0 {
		if a.isReplaceable(now) {
			put(&h.unheard, a.peer, true)
		}
		if len(r.open) >= h.limit(truth.WorkerLoad) {
			r.fullAt = now
		}
		if h.crowded() {
			h.crowdedAt = now
		}
		r.open, h.loaded, h.unloadedAt = slices.Delete(r.open, i, i+1), h.loaded-1, now
	}
}

// checkDraw checks the choice of a worker, before the attempt is recorded.
func (v *privateTasks) checkDraw(e *sim.Event, h *taskHost, a *attempt) {
	t, identity := a.task, v.workerOf(a)
	v.testDraw(h, t, identity, a.at)
	why := v.unfit(t, a.peer, false)
	for _, b := range t.attempts[t.first:] {
		if b.role != step.TaskAssigned || b.life != a.life {
			continue
		}
		b.replaced = b.replaced || b.isReplaceable(a.at)
		if b.replaced || v.workerOf(b) != identity || !v.History.Identities[identity] {
			continue
		}
		hasResult := len(b.results) > 0 && b.results[0].timely && b.results[0].hasData && !t.multiStep()
		if b.awaited(a.at) || hasResult {
			why = "its identity already had the task"
		} else {
			b.replaced = b.traffic.heardAt == 0
		}
	}
	if why != "" && a.peer != t.host && v.rosterOf(t.space).borrowed[a.peer] {
		v.p.eligibleWorker.Skip(borrowedAddress)
	} else if v.p.eligibleWorker.Check(); why != "" {
		v.p.eligibleWorker.Fail(t.violation(a.at, a.peer).Event(e.ID()), "host %d gave task %s to host %d, although %s", t.host, t, a.peer, why)
	}
	if !v.History.Truth.Host(a.peer).Honest || v.History.MayHaveLostDisk(a.peer, 0) { // it may stand for several devices
		return
	}
	load := 0
	for _, b := range v.relationOf(h, a).open {
		if b.role == step.TaskAssigned && b.peer == a.peer && b.awaited(a.at) {
			load++
		}
	}
	v.p.workerLoad.Check()
	if load >= h.limit(truth.WorkerLoad) {
		v.p.workerLoad.Fail(t.violation(a.at, a.peer).Event(e.ID()),
			"host %d gave task %s to host %d, which had %d of its attempts open", t.host, t, a.peer, load)
	}
}

// multiStep reports whether a worker can forfeit after it has given its result.
func (t *task) multiStep() bool { return t.spec == nil || t.spec.Verify == model.VerifyBisection }

// unfit says why an honest host's offers and terms rule it out for a task, whichever of them the requester has seen.
func (v *privateTasks) unfit(t *task, peer sim.HostID, validator bool) string {
	r := v.rosterOf(t.space)
	c := r.byHost[peer]
	fits := func(terms model.Terms) bool {
		return t.fits(&terms, validator) && (validator || !terms.Validator || t.space.HasRole(c.identity, model.RoleAdmin, truth.Forever) != model.Yes)
	}
	switch {
	case peer == t.host:
		return "that is the requester itself"
	case !v.History.Truth.Host(peer).Honest || r.borrowed[peer]:
		return ""
	case c == nil || !c.everOn:
		return "it had never offered to work"
	case !slices.ContainsFunc(c.terms, fits):
		return "none of its terms fit the task"
	}
	return ""
}

// checkReferee checks that a referee is a validator, or the requester itself where the strategy allows that.
func (v *privateTasks) checkReferee(e *sim.Event, a *attempt) {
	t, why := a.task, ""
	switch {
	case a.peer == 0 && t.strategy() == model.VerifyValidator:
		why = "its strategy requires a validator"
	case a.peer == 0:
	case t.space.HasRole(v.workerOf(a), model.RoleAdmin, truth.Forever) == model.No:
		why = "its user is neither admin nor owner"
	default:
		why = v.unfit(t, a.peer, true)
	}
	if v.p.eligibleWorker.Check(); why != "" {
		v.p.eligibleWorker.Fail(t.violation(a.at, a.peer).Event(e.ID()), "host %d let host %d referee task %s, although %s",
			t.host, cmp.Or(a.peer, t.host), t, why)
	}
}

// checkFreshProbe checks that a worker cannot recognise a probe as a job that it has had before.
func (v *privateTasks) checkFreshProbe(e *sim.Event, h *taskHost, a *attempt) {
	t, r, p := a.task, v.relationOf(h, a), v.p.freshProbe
	if !r.given[a.job] {
		p.Check()
	} else {
		p.FailUnless(v.excuse.repeatedInput.If(v.repeated[a.job.input] || model.IsGraphKind(t.info.Kind)), t.violation(e.Key.At, a.peer).Event(e.ID()),
			"host %d probed host %d, for task %s, with a job that it had given it before", t.host, a.peer, t)
	}
	put(&r.given, a.job, true)
}

// taskClass groups the tasks of one requester that any worker for one of them could do as well.
type taskClass struct {
	space, user    decode.Key
	name, strategy string
	quorum         int
	isLarge        bool
	operandSize    int
}

// class returns a task's class. A task that is limited to some devices has none.
func (t *task) class() (taskClass, bool) {
	if t.spec == nil || len(t.spec.Devices) > 0 {
		return taskClass{}, false
	}
	return taskClass{t.space.ID, t.user, t.spec.Name, t.spec.Verify, t.spec.Needed(), t.job.isLarge, t.operandSize}, t.spec.Priority >= 0 && t.spec.Priority <= 9
}

// enqueue records that an acknowledged task waits for its first worker.
func (v *privateTasks) enqueue(h *taskHost, t *task) {
	if class, ok := t.class(); ok && t.state == taskOpen && len(t.attempts) == 0 && !t.queued {
		if h.waiting[class] == nil {
			put(&h.waiting, class, new([10]int))
		}
		h.waiting[class][t.spec.Priority]++
		t.queued = true
	}
}

func (v *privateTasks) unqueue(h *taskHost, t *task) {
	if class, _ := t.class(); t.queued {
		h.waiting[class][t.spec.Priority]--
		t.queued = false
	}
}

// checkPriority checks that a task does not get its first worker while one of its class and of a higher priority waits
// for its first.
func (v *privateTasks) checkPriority(e *sim.Event, h *taskHost, t *task) {
	v.unqueue(h, t)
	class, ok := t.class()
	if !ok || len(t.attempts) > 0 || h.waiting[class] == nil || t.spec.ForTask != nil { // see checkLinkedStarts
		return
	}
	v.p.priorityOrder.Check()
	if !slices.ContainsFunc(h.waiting[class][t.spec.Priority+1:], func(n int) bool { return n > 0 }) {
		return
	}
	for _, other := range h.openTasks() {
		if c, _ := other.class(); other.queued && c == class && other.spec.Priority > t.spec.Priority && other.deadline() > e.Key.At+slack {
			v.p.priorityOrder.Fail(t.violation(e.Key.At).Event(e.ID()), "host %d gave out task %s of priority %d while task %s of priority %d waited",
				t.host, t, t.spec.Priority, other, other.spec.Priority)
			return
		}
	}
}
