package kernel

import (
	"encoding/binary"
	"math/bits"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// timerTag marks the scheduler's timer ids, so that other layers can have timers of their own.
const timerTag = step.TimerID('K') << 56

// Job identifies one of a node's periodic or delayed tasks (NODE-6).
type Job uint8

// maxJobs is the number of job ids, counted from 0. It must be a power of two.
const maxJobs = 32

// Scheduler sets the timers of a node's jobs. The phase of a periodic job derives from the boot entropy, so that a
// thousand nodes started together do not all send at the same time.
type Scheduler struct {
	armed   [maxJobs]bool
	period  [maxJobs]time.Duration
	entropy uint64
}

// NewScheduler returns a scheduler seeded with the boot entropy.
func NewScheduler(entropy [32]byte) *Scheduler {
	return &Scheduler{entropy: binary.BigEndian.Uint64(entropy[24:])}
}

// Every schedules a job periodically. The first run is after a random fraction of the period.
func (s *Scheduler) Every(j Job, period time.Duration, out *step.Effects) {
	s.period[j] = period
	s.armed[j] = true
	x := (s.entropy + uint64(j)) * 0x9e3779b97f4a7c15
	phase, _ := bits.Mul64(x>>33<<33, uint64(period))
	out.SetTimer(timerTag|step.TimerID(j), time.Duration(phase))
}

// Soon schedules a job once after a delay, unless it is already scheduled.
func (s *Scheduler) Soon(j Job, after time.Duration, out *step.Effects) {
	if s.armed[j] {
		return
	}
	s.armed[j] = true
	out.SetTimer(timerTag|step.TimerID(j), after)
}

// Reschedule schedules a job once after a delay, in place of any run that is already scheduled.
func (s *Scheduler) Reschedule(j Job, after time.Duration, out *step.Effects) {
	s.armed[j] = false
	s.Soon(j, after, out)
}

// Due returns the job of a fired timer and schedules its next period. ok is false for another layer's timer.
func (s *Scheduler) Due(t *step.Timer, out *step.Effects) (j Job, ok bool) {
	if t.ID&^(maxJobs-1) != timerTag {
		return 0, false
	}
	j = Job(t.ID)
	s.armed[j] = false
	if p := s.period[j]; p > 0 {
		s.armed[j] = true
		out.SetTimer(t.ID, p)
	}
	return j, true
}
