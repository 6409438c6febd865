package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// job is the result of a compute job, computed once per run.
type job struct {
	out      []byte
	work     uint64
	err      string
	exact    bool
	recorded bool // already in Result.Jobs
	result   JobResult
}

func jobKey(device, kernel string, input [16]byte) string {
	return device + "\x00" + kernel + "\x00" + string(input[:])
}

// hashInput returns the hash of all that a job's result depends on, besides its kernel. It does not trust OperandHash: a host that
// has the wrong operand must get the wrong result.
func hashInput(r *step.Run) [16]byte {
	sum := hashBytes(append(slices.Clip(r.Input), r.Model...)).sum()
	if !r.Large {
		return sum
	}
	operand := hashBytes(r.Operand).sum()
	return hashBytes(append(sum[:], operand[:]...)).sum()
}

// runJob executes a Run effect and converts the job's work to virtual time.
func (w *World) runJob(id HostID, h *host, r *step.Run) {
	x := h.ensureExtra()
	if r.Kernel == step.Fetch && w.cfg.Static != nil && w.download(id, h, r) {
		return
	}
	name := w.cfg.Seats[id-1].Device
	device := w.cfg.Devices[name]
	if device.Runner == nil {
		w.jobDone(id, h, w.now, attachment{id: r.ID, text: "this host has no runner"})
		return
	}
	input := hashInput(r)
	key := jobKey(name, r.Kernel, input)
	var j *job
	w.locked(func() {
		if j = w.jobs[key]; j != nil {
			return
		}
		w.watchdog.jobs.Add(1)
		defer w.watchdog.jobs.Add(-1)
		j = &job{}
		var err error
		if j.out, j.work, j.exact, err = device.Runner.Do(r); err != nil {
			j.err = err.Error()
		}
		j.result = JobResult{name, r.Kernel, input, j.out, j.work, j.err}
		w.jobs[key] = j
	})
	if !j.exact {
		w.inOrder(j.record)
	}
	x.jobsDoneAt = max(x.jobsDoneAt, w.now) + device.JobTime(r.Kernel, j.work)
	done := attachment{id: r.ID, body: j.out, work: j.work, text: j.err}
	if r.Kernel == step.Fetch {
		done.body = w.poisonIfFaulty(x, done.body)
	} else {
		done.seq = x.device.start()
	}
	w.jobDone(id, h, x.jobsDoneAt, done)
}

// JobTime returns how long the device takes for a job.
func (d Device) JobTime(kernel string, work uint64) time.Duration {
	if d.Times != nil {
		took, known := d.Times.Time(kernel, work)
		if known {
			return took
		}
	}
	return d.Start + time.Duration(work/1000)*d.PerWork + time.Duration(work%1000)*d.PerWork/1000
}

// record adds the job to Result.Jobs, unless it is already there.
func (j *job) record(w *World) {
	if !j.recorded {
		j.recorded = true
		w.result.Jobs = append(w.result.Jobs, j.result)
	}
}

func (w *World) jobDone(id HostID, h *host, at time.Duration, x attachment) {
	w.schedule(id, id, h.life, entry{at: int64(at), kind: evJobDone, ref: w.attach(x)})
}
