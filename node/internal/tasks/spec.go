package tasks

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Verification strategies.
const (
	Quorum    = "quorum"
	Adaptive  = "adaptive"
	SpotCheck = "spot-check"
	Validator = "validator"
	Bisection = "bisection"
	Freivalds = "freivalds"
)

// Limits of a task.
const (
	MaxBytes     = 8 << 20 // of an input or an output
	maxSteps     = 4096
	MaxStepBytes = 32 << 20 // steps × input
	maxQuorum    = 16
	maxPriority  = 9
	maxRetries   = 64
	maxProfiles  = 16
	maxName      = 128
	minLease     = 100 * time.Millisecond
	maxLease     = 10 * time.Minute
	maxDeadline  = 24 * time.Hour
	perMille     = 1000
)

// Defaults of a task.
const (
	defaultQuorum   = 2
	defaultAudit    = 200
	defaultRetries  = 8
	defaultDeadline = 2 * time.Minute
)

// Spec describes a task. Zero and nil mean the default. Times are milliseconds.
type Spec struct {
	Name      string   `cbor:"name"`
	Input     []byte   `cbor:"input,omitempty"`
	Operand   []byte   `cbor:"operand,omitempty"` // the SHA-256 of the input's end, which the user has added apart
	Steps     uint32   `cbor:"steps,omitempty"`
	Verify    string   `cbor:"verify,omitempty"`
	Quorum    uint32   `cbor:"quorum,omitempty"`
	Audit     *uint32  `cbor:"audit,omitempty"`   // per mille
	Referee   string   `cbor:"referee,omitempty"` // "auto" or "none"
	Compare   string   `cbor:"compare,omitempty"`
	Tolerance float64  `cbor:"tolerance,omitempty"`
	Priority  uint32   `cbor:"priority,omitempty"`
	Deadline  uint32   `cbor:"deadline,omitempty"`
	Lease     uint32   `cbor:"lease,omitempty"`
	Retries   *uint32  `cbor:"retries,omitempty"`
	Devices   []string `cbor:"devices,omitempty"`
	ForTask   []byte   `cbor:"for_task,omitempty"` // the task of Goals that this one serves
	Today     *uint32  `cbor:"today,omitempty"`    // the day from which that is scheduled

	// Legend is set if the node has made the input from the graph. It is kept with the task, and comes back with the output.
	Legend []byte `cbor:"-"`
	// IsLarge is set if the task has an operand, or a side above oldMaxSide.
	IsLarge bool `cbor:"-"`
}

func milliseconds(n uint32) time.Duration { return time.Duration(n) * time.Millisecond }

// complete validates the spec and fills in its defaults.
func (s *Spec) complete(k step.KernelInfo) error {
	if k.Kind == "" {
		return fmt.Errorf("name: this release has no job %.128q", s.Name)
	}
	s.Deadline = cmp.Or(s.Deadline, uint32(defaultDeadline/time.Millisecond))
	s.Lease = cmp.Or(s.Lease, uint32(timing.TaskLease/time.Millisecond))
	if s.Retries == nil {
		s.Retries = new(uint32(defaultRetries))
	}
	switch {
	case len(s.Input) > MaxBytes:
		return errors.New("input: at most 8 MiB")
	case s.Steps > 1 && !k.Iterable:
		return fmt.Errorf("steps: the output of %s is not an input, so it has only one step", s.Name)
	case s.Steps > maxSteps || int64(s.Steps)*int64(len(s.Input)) > MaxStepBytes:
		return fmt.Errorf("steps: at most %d, and at most 32 MiB of states in all", maxSteps)
	case s.Priority > maxPriority:
		return fmt.Errorf("priority: must be 0 to %d", maxPriority)
	case milliseconds(s.Deadline) > maxDeadline:
		return errors.New("deadline: at most a day")
	case milliseconds(s.Lease) < minLease || milliseconds(s.Lease) > maxLease:
		return errors.New("lease: must be 100 to 600000 ms")
	case *s.Retries > maxRetries:
		return fmt.Errorf("retries: at most %d", maxRetries)
	case len(s.Devices) > maxProfiles || slices.ContainsFunc(s.Devices, func(d string) bool { return len(d) > maxName }):
		return fmt.Errorf("devices: at most %d profiles of at most %d bytes", maxProfiles, maxName)
	}
	if s.Steps == 1 {
		s.Steps = 0
	}
	return cmp.Or(s.completeComparator(k), s.completeStrategy())
}

// checkInput refuses an input that no worker could compute.
func checkInput(k step.KernelInfo, s *Spec) error {
	if k.Check == nil || s.IsLarge { // see prepareLarge
		return nil
	}
	if err := (*k.Check)(s.Input); err != nil {
		return fmt.Errorf("input: %w", err)
	}
	return nil
}

// completeComparator allows a task to loosen its kernel's comparator. A tighter one would set honest workers at odds.
func (s *Spec) completeComparator(k step.KernelInfo) error {
	s.Compare, s.Tolerance = cmp.Or(s.Compare, k.Compare), cmp.Or(s.Tolerance, k.Tolerance)
	switch {
	case !slices.Contains([]string{step.CompareExact, step.CompareTolerance, step.CompareTopK}, s.Compare):
		return errors.New("compare: must be exact, tolerance or top-k")
	case s.Compare != k.Compare && k.Compare != step.CompareExact:
		return fmt.Errorf("compare: the outputs of %s differ between devices; use %s", s.Name, k.Compare)
	case !(s.Tolerance >= k.Tolerance) || math.IsInf(s.Tolerance, 0):
		return fmt.Errorf("tolerance: must be a number of at least %g", k.Tolerance)
	case s.Compare == step.CompareExact && s.Tolerance != 0:
		return errors.New("tolerance: an exact comparison has none; set compare to tolerance or top-k")
	}
	return nil
}

func (s *Spec) completeStrategy() error {
	s.Verify, s.Referee = cmp.Or(s.Verify, Quorum), cmp.Or(s.Referee, "auto")
	samples := s.Verify == Adaptive || s.Verify == SpotCheck || s.Verify == Validator
	switch {
	case !samples && s.Verify != Quorum && s.Verify != Bisection && s.Verify != Freivalds:
		return errors.New("verify: must be quorum, adaptive, spot-check, validator, bisection or freivalds")
	case s.Quorum > maxQuorum || s.Quorum != 0 && s.Verify != Quorum:
		return fmt.Errorf("quorum: must be 1 to %d, and needs verify: quorum", maxQuorum)
	case s.Audit != nil && (*s.Audit > perMille || !samples):
		return errors.New("audit: must be 0 to 1000, and needs verify: adaptive, spot-check or validator")
	case s.Referee != "auto" && (s.Referee != "none" || s.Verify != Adaptive):
		return errors.New("referee: must be auto or, with verify: adaptive, none")
	case s.Verify == Bisection && (s.Steps == 0 || s.Compare != step.CompareExact):
		return errors.New("verify: bisection needs at least 2 steps and an exact comparison")
	case s.Verify == Freivalds && s.Name != integerProduct:
		return fmt.Errorf("verify: freivalds checks only %s; choose another strategy for %s", integerProduct, s.Name)
	case s.Verify == Freivalds && s.Compare != step.CompareExact:
		return errors.New("compare: freivalds is exact; leave out compare and tolerance")
	}
	s.Quorum = cmp.Or(s.Quorum, defaultQuorum)
	if s.Audit == nil && s.Verify != Freivalds { // see isComplete
		if s.Audit = new(uint32(defaultAudit)); s.Verify == Validator {
			*s.Audit = perMille
		}
	}
	return nil
}

// isComplete reports whether a stored spec has its defaults. Releases up to v0.7 would accept any result under a strategy that they
// do not know, but they leave a task without Audit on the disk. So one under Freivalds has none.
func (s *Spec) isComplete() bool {
	return s.Retries != nil && (s.Audit != nil || s.Verify == Freivalds)
}

// BisectOneStep turns the bisection of a job that has only one step into what it amounts to: two workers compute that step, and
// the referee does if they disagree.
func (s *Spec) BisectOneStep() error {
	if s.Audit != nil || s.Referee == "none" {
		return errors.New("verify: bisection takes no audit, and needs a referee")
	}
	s.Verify = Adaptive
	s.Audit = new(uint32(perMille))
	return nil
}
