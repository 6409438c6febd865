package compute

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// termsRequest is a user's set_terms request.
type termsRequest struct {
	*model.Request
	terms model.Terms
}

// heeded reports whether the request bound its host: it was not denied at once.
func (r *termsRequest) heeded() bool { return r.FirstStatus != step.Denied || r.RepliedAt > r.At }

// powerStatus is a user's power_status request.
type powerStatus struct {
	request  *model.Request
	before   *powerStatus
	Battery  int  `cbor:"battery"`
	Charging bool `cbor:"charging"`
}

// job is one Run of a host, private or public.
type job struct {
	own      bool // the requester referees its own task
	space    decode.Key
	share    int // the most that the user may have allowed when it started
	attempt  *attempt
	assigned *assigned
	serves   *attempt      // like attempt, but also set for a download
	fetches  []byte        // the hash, if it fetches a model
	from, to time.Duration // by the host's monotonic clock
}

func (j *job) forOthers() bool { return !j.own && j.fetches == nil }

func (v *privateTasks) onPowerStatus(h *taskHost, r *model.Request) {
	status := &powerStatus{request: r, before: h.currentPower()}
	if v.History.CBOR.Unmarshal(r.Body, status) == nil {
		h.power = status
	}
}

// currentPower returns the last status since the boot that was not denied, or nil.
func (h *taskHost) currentPower() *powerStatus {
	if h.power != nil && h.power.request.FirstStatus == step.Denied {
		return h.power.before
	}
	return h.power
}

// termsInForce lists the terms of which one binds a host. That is the user's last request; after a restart it is the last
// that reached the disk. It returns nil if the host may be bound by none.
func (v *privateTasks) termsInForce(host sim.HostID, space decode.Key) (list []*model.Terms) {
	h := &v.hosts[host]
	for _, r := range slices.Backward(h.terms[space]) {
		if !r.heeded() {
			continue
		}
		if user := v.History.SignedIn(host); user != (decode.Key{}) && user != r.Identity {
			return nil
		}
		if list = append(list, &r.terms); r.Life == h.life {
			return list
		}
		if v.History.MayHaveLostDisk(host, r.At) || v.History.SpaceByID[space].MayLoseRights(r.Identity) {
			return nil
		}
		if r.FirstStatus == step.Accepted {
			return list
		}
	}
	return nil
}

// forbids says why terms rule out a job, or returns "". The event carries one time for the whole step.
func (v *privateTasks) forbids(t *model.Terms, h *taskHost, kind string, wall time.Duration) string {
	switch power := h.currentPower(); {
	case !t.AllowsKind(kind):
		return fmt.Sprintf("its user allows only %v", t.Kinds)
	case !t.AllowsTime(wall) && !t.AllowsTime(wall+v.History.Truth.Node.StepCPU):
		return fmt.Sprintf("second %d of the day is outside its user's hours %v", wall/time.Second%model.SecondsPerDay, t.Hours)
	case t.Battery > 0 && power == nil:
		return "its user has a battery limit and the charge was not known"
	case t.Battery > 0 && !power.Charging && power.Battery < t.Battery:
		return fmt.Sprintf("the battery was at %d %%, below its user's limit of %d %%", power.Battery, t.Battery)
	}
	return ""
}

// checkLimits checks a job that starts against the user's hours, battery limit and kinds. It returns the greatest share
// that may be in force.
func (v *privateTasks) checkLimits(e *sim.Event, h *taskHost, space decode.Key, kind string) (share int) {
	if len(h.terms[space]) == 0 {
		return 100
	}
	list := v.termsInForce(e.Host, space)
	if list == nil {
		v.p.userLimits.Skip("terms in force unknown")
		return 100
	}
	permitted := false
	for _, t := range list {
		share, permitted = max(share, t.Share), permitted || v.forbids(t, h, kind, e.Now.Wall) == ""
	}
	if v.p.userLimits.Check(); !permitted {
		v.p.userLimits.Fail(report.On(e, e.Host).Space(space), "host %d started a job of kind %s, although %s",
			e.Host, kind, v.forbids(list[0], h, kind, e.Now.Wall))
	}
	return share
}

func (v *privateTasks) onPublicStart(e *sim.Event, h *taskHost, t *model.Operation) {
	h.starting = &job{space: decode.ToKey(t.Header.Space), share: 100}
	if len(h.terms) > 0 {
		a, _ := model.DecodeArgs[model.TaskArgs](v.History.CBOR, t)
		h.starting.share = v.checkLimits(e, h, h.starting.space, v.kernelInfo(a.Kernel).Kind)
	}
}

// takesSlot reports whether a job is for a public or private task, and not for the host's own user.
func takesSlot(job uint64) bool { return !model.OfAgent(job) && !model.OfModule(job) }

// unlimited reports whether terms allow work at any time.
func unlimited(t *model.Terms) bool { return t.Share == 100 && t.Hours == nil && t.Battery == 0 }

func (v *privateTasks) onRun(e *sim.Event, h *taskHost, run *step.Run) {
	j, private := h.starting, decode.IsTaskID(run.ID)
	h.starting = nil
	if takesSlot(run.ID) {
		v.checkNotIdle(e.Host, e.Key.At)
		h.running++
	}
	var serves *attempt
	if j != nil {
		serves = j.attempt
		j.serves = serves
	}
	if run.Kernel == step.Fetch {
		put(&h.jobs, run.ID, &job{fetches: bytes.Clone(run.Input), serves: serves})
		return
	}
	if j == nil {
		if private {
			v.p.consent.Check()
			v.p.consent.Fail(report.On(e, e.Host), "host %d ran %s for no task that it had been given", e.Host, run.Kernel)
		}
		return
	}
	if j.from = e.Now.Mono; j.forOthers() {
		v.checkSlots(e, h, j)
	}
	if put(&h.jobs, run.ID, j); private {
		v.countStep(e, j)
		v.checkModel(e, run)
		v.checkOperandOfRun(e, h, j, run)
	}
}

// checkSlots checks a job for others that is about to run against the job limit and the share of the time.
func (v *privateTasks) checkSlots(e *sim.Event, h *taskHost, j *job) {
	running, inSpace, private := 1, 1, j.assigned != nil
	for _, id := range slices.Sorted(maps.Keys(h.jobs)) {
		if other := h.jobs[id]; other.forOthers() {
			running, private = running+1, private || other.assigned != nil
			if other.space == j.space {
				inSpace++
			}
		}
	}
	if p := v.props.jobLimit; private { // checkJobLimit covers public jobs alone
		limit := min(v.maxJobs[hostSpace{e.Host, j.space}], uint64(v.History.Truth.Node.Jobs))
		if p.Check(); running > v.History.Truth.Node.Jobs || uint64(inSpace) > max(limit, 1) {
			p.Fail(report.On(e, e.Host).Want("at most %d", limit).Got("%d", running), "host %d ran more private and public jobs at once than it may", e.Host)
		}
	}
	if j.share == 100 {
		return
	}
	p := v.p.timeShare
	if p.Check(); inSpace > 1 {
		p.Fail(report.On(e, e.Host).Space(j.space),
			"host %d ran %d jobs at once, although its user shares only %d %% of the time", e.Host, inSpace, j.share)
	} else if last := h.restFrom; last != nil && last.space == j.space {
		share := max(j.share, last.share)
		// The node may read its clock later in a step than the event does.
		rest := (last.to-last.from-shareSlack)*time.Duration(100-share)/time.Duration(share) - shareSlack
		if j.from-last.to < rest {
			p.Fail(report.On(e, e.Host).Space(j.space).Want("%v", rest).Got("%v", j.from-last.to),
				"host %d rested too briefly after a job of %v for a share of %d %%", e.Host, last.to-last.from, share)
		}
	}
}

const shareSlack = 100 * time.Microsecond

func (v *privateTasks) onJobDone(e *sim.Event, h *taskHost, done *step.JobDone) {
	if takesSlot(done.ID) {
		h.running--
		h.workedAt = e.Key.At
	}
	j := h.jobs[done.ID]
	if j == nil {
		return
	}
	v.onServiceJobDone(h, j, done)
	delete(h.jobs, done.ID)
	h.failed = h.failed || done.Err != ""
	if j.own && j.attempt != nil && done.Err != "" {
		j.attempt.noteFailedJob()
	}
	j.to, h.activeAt = e.Now.Mono, e.Key.At
	if j.assigned != nil {
		j.assigned.unwanted = v.consents[hostSpace{e.Host, j.space}] != allowed
	}
	if j.forOthers() {
		if h.restFrom = j; j.share < 100 { // the share may have been raised meanwhile
			for _, t := range v.termsInForce(e.Host, j.space) {
				j.share = max(j.share, t.Share)
			}
		}
	}
	if j.fetches != nil && done.Err == "" {
		v.p.noPoisonedCache.Check()
		if hash := sha256.Sum256(done.Out); !bytes.Equal(hash[:], j.fetches) && len(done.Out) > 0 {
			h.poisoned, h.failed = append(h.poisoned, bytes.Clone(done.Out)), true
		}
	}
}

// checkModel checks that a private job runs with the model that the release names for it (TASK-4).
func (v *privateTasks) checkModel(e *sim.Event, run *step.Run) {
	p := v.props.correctModel
	right := false
	if k, found := gpu.Find(run.Kernel); found {
		right = bytes.Equal(k.Model, run.Model)
	} else if hash, listed := v.History.Truth.Models[run.Kernel]; listed {
		right = v.hashOfModel(run.Model) == hash
	} else {
		p.Skip("model not known")
		return
	}
	if p.Check(); !right {
		p.Fail(report.On(e, e.Host), "host %d ran %s with the wrong model, of %d bytes", e.Host, run.Kernel, len(run.Model))
	}
}

// hashOfModel returns the SHA-256 of a model. Models are large and few, and comparing is faster than hashing.
func (v *privateTasks) hashOfModel(file []byte) decode.Key {
	for _, m := range v.modelFiles {
		if bytes.Equal(m.file, file) {
			return m.hash
		}
	}
	v.modelFiles = append(v.modelFiles, modelFile{bytes.Clone(file), sha256.Sum256(file)})
	return v.modelFiles[len(v.modelFiles)-1].hash
}

type modelFile struct {
	file []byte
	hash decode.Key
}

// checkCommit checks that a host which has fetched a poisoned file does not store it.
func (v *privateTasks) checkCommit(e *sim.Event, h *taskHost, c *step.Commit) {
	for _, r := range c.Put {
		if decode.IsCacheKey(r.Key) && slices.ContainsFunc(h.poisoned, func(file []byte) bool { return bytes.HasPrefix(r.Value, file) }) {
			v.p.noPoisonedCache.Fail(report.On(e, e.Host), "host %d stored a fetched file that does not match its hash as %q", e.Host, r.Key)
		}
	}
}
