package workload

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// scheduleArgs names the arguments of scripts that list times of the run, as opposed to durations.
func scheduleArgs() []string { return []string{"times", "together", "spare", "views"} }

// Reschedule returns a copy of some scripts in which each scheduled time is replaced by move(time).
func Reschedule(scripts []sim.Script, move func(time.Duration) time.Duration) ([]sim.Script, error) {
	scripts = slices.Clone(scripts)
	for i := range scripts {
		s := &scripts[i]
		s.Args = slices.Clone(s.Args)
		for k, a := range s.Args {
			if !slices.Contains(scheduleArgs(), a.Name) {
				continue
			}
			times, err := args{list: []sim.Arg{a}}.times(a.Name)
			if err != nil {
				return nil, fmt.Errorf("script %s at host %d: %w", s.Kind, s.Host, err)
			}
			for n := range times {
				times[n] = move(times[n])
			}
			s.Args[k].Value = writeTimes(times)
		}
	}
	return scripts, nil
}
