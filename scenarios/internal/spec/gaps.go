package spec

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// Gap is idle time that is inserted into a run. Client operations, faults and publications that are scheduled after it are
// postponed by its length. A fault that is open when it begins lasts throughout.
type Gap struct {
	At     time.Duration `yaml:"at"`     // where it is inserted, within the duration and not counting earlier gaps; required
	Length time.Duration `yaml:"length"` // how long it lasts; required
}

const maxGaps = 100

// AfterGaps converts a time of a scenario to the time in its run.
func AfterGaps(s *Scenario, at time.Duration) time.Duration {
	postponed := at
	for _, g := range s.Gaps {
		if g.At < at {
			postponed += g.Length
		}
	}
	return postponed
}

// RolloutAfterGaps returns a rollout whose publications have their times in the run.
func RolloutAfterGaps(s *Scenario, r Rollout) Rollout {
	r.Publish = slices.Clone(r.Publish)
	for i := range r.Publish {
		r.Publish[i].At = AfterGaps(s, r.Publish[i].At)
	}
	return r
}

// WithGapsApplied returns the scenario that goes with a plan, whose scripts and windows include the gaps already. The tools
// that edit a plan thus deal with one time scale.
func WithGapsApplied(s Scenario) Scenario {
	const samples = 100 // at most, in a story that is made from the plan
	if len(s.Gaps) == 0 {
		return s
	}
	if s.Rollout != nil {
		s.Rollout = new(RolloutAfterGaps(&s, *s.Rollout))
	}
	s.Steps = slices.Clone(s.Steps)
	for i := range s.Steps {
		s.Steps[i].At = AfterGaps(&s, s.Steps[i].At)
	}
	s.Duration = AfterGaps(&s, s.Duration)
	s.Sample = max(s.Sample, (s.Duration / samples).Round(time.Second))
	s.Gaps = nil
	return s
}

// spanKey is the key of --set that stretches the gaps.
const spanKey = "span"

// setSpan scales all gaps by one factor, so that the duration with them is a given time.
func setSpan(s *Scenario, v string) error {
	span, err := quantity.Duration(v)
	least := s.Duration + time.Duration(len(s.Gaps))*time.Millisecond
	if err != nil || span < least || span > MaxDuration {
		return fmt.Errorf("%q is not a time from %v to %v", v, least, MaxDuration)
	}
	var idle time.Duration
	for _, g := range s.Gaps {
		idle += g.Length
	}
	s.Gaps = slices.Clone(s.Gaps)
	scale, left := float64(span-least)/float64(max(idle, 1)), span-s.Duration
	for i := range s.Gaps {
		g := &s.Gaps[i]
		g.Length = time.Duration(scale*float64(g.Length)).Truncate(time.Millisecond) + time.Millisecond
		left -= g.Length
	}
	s.Gaps[len(s.Gaps)-1].Length += left
	return nil
}

// hasSpan reports whether a scenario lasts for a value of spanKey already, as that of a plan does.
func hasSpan(s *Scenario, v string) bool {
	span, err := quantity.Duration(v)
	return err == nil && len(s.Gaps) == 0 && span == s.Duration
}

// checkIdleTime checks the gaps and the tail.
func (s *Scenario) checkIdleTime() error {
	errs := []error{InRange("tail", s.Tail, 0, MaxDuration), InRange("gaps", len(s.Gaps), 0, maxGaps)}
	var previous time.Duration
	for i, g := range s.Gaps {
		path := itemPath("gaps", i)
		switch {
		case g.At >= s.Duration:
			errs = append(errs, fmt.Errorf("%s.at: %v is not before the duration of %v: for idle time at the end, use tail", path, g.At, s.Duration))
		case g.At <= previous:
			errs = append(errs, fmt.Errorf("%s.at: %v is not after %v: list the gaps in the order of time", path, g.At, previous))
		}
		errs = append(errs, InRange(path+".length", g.Length, time.Millisecond, MaxDuration))
		previous = g.At
	}
	err := errors.Join(errs...)
	if err != nil || len(s.Gaps) == 0 {
		return err
	}
	isTimed := func(a script.Assertion) bool {
		return a.At != "" && a.At != "end" || a.After+a.Always+a.Sometimes+a.From+a.To != "" || a.Eventually != 0
	}
	namesTime := func(step script.Step) bool { return step.With["until"] != nil }
	isTrace := func(w Work) bool { return w.Kind() == (&workload.Trace{}).Kind() }
	switch {
	case AfterGaps(s, s.Duration) > MaxDuration:
		return fmt.Errorf("gaps: with them the run lasts %v, over the limit of %v", AfterGaps(s, s.Duration), MaxDuration)
	case slices.ContainsFunc(s.Steps, namesTime) || slices.ContainsFunc(s.Assert, isTimed):
		return errors.New("gaps: they do not move timed assertions, or the field until of steps: remove the gaps, and give those later times")
	case slices.ContainsFunc(s.Work, isTrace):
		return errors.New("gaps: the workload trace has no schedule to postpone: remove it or the gaps")
	}
	return nil
}
