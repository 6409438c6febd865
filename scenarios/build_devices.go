package scenarios

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// devices returns the compute devices by the names that groups use. A built-in one has a time for a thousand units of work,
// and a time to start a job.
func (b *builder) devices(r *runner.Runner) map[string]sim.Device {
	all := map[string]sim.Device{
		"desktop": {Runner: r, PerWork: 2 * time.Microsecond, Start: 2 * time.Millisecond},
		"laptop":  {Runner: r, PerWork: 5 * time.Microsecond, Start: 4 * time.Millisecond},
		"phone":   {Runner: r, PerWork: 25 * time.Microsecond, Start: 10 * time.Millisecond},
		"fused":   {Runner: runner.NewFused(r), PerWork: 5 * time.Microsecond, Start: 4 * time.Millisecond},
		"hidden":  {Runner: r, PerWork: 25 * time.Microsecond, Start: time.Second}, // browsers throttle a background tab's timers to one a second
	}
	for _, m := range b.measured {
		d := all[unmeasuredDevice]
		d.Times = m
		if m.profile.Inexact {
			d.Runner = runner.NewFusedTab(r)
		}
		all[m.file] = d
	}
	for _, g := range b.scenario.Groups {
		if g.Rounding != "" {
			d := all[g.Device]
			d.Runner = runner.Rounded{Doer: d.Runner, Rounding: g.Rounding}
			all[deviceOf(&g)] = d
		}
	}
	return all
}

// deviceOf returns the simulator's name for a group's device, under which it caches that device's results.
func deviceOf(g *Group) string {
	if g.Rounding == "" {
		return g.Device
	}
	return g.Device + " with " + g.Rounding
}

// unmeasuredDevice gives the times of the jobs that a profile's file lacks.
const unmeasuredDevice = "desktop"

// xeonProfile is the built-in device xeon.
//
//go:embed devices/xeon.yaml
var xeonProfile []byte

// measuredDevice is a profile from a file, or the built-in one that was measured. It remembers for which jobs of the run it had no
// measurement.
type measuredDevice struct {
	file    string
	profile *deviceprofile.Profile

	lock       sync.Mutex // the parallel engine's workers share the device
	unmeasured map[string]bool
	larger     map[string]bool
	fallbacks  map[string]bool // the time was the CPU's, not the adapter's
}

// readDevices reads the profiles that groups name, as data files, so that the plan holds a copy of each.
func (b *builder) readDevices() error {
	for i, g := range b.scenario.Groups {
		if b.measuredDevice(g.Device) != nil {
			continue
		}
		var text []byte
		var err error
		switch {
		case g.Device == spec.MeasuredCPU:
			text = xeonProfile
		case deviceprofile.IsFile(g.Device):
			text, err = b.data.open(g.Device)
		default:
			continue
		}
		if err != nil {
			return fmt.Errorf("groups[%d].device: %w", i, err)
		}
		p, err := deviceprofile.ParseWith(g.Device, text, b.kernels.Names())
		if err != nil {
			return fmt.Errorf("groups[%d].device: cannot read the profile: %w", i, err)
		}
		b.measured = append(b.measured, &measuredDevice{file: g.Device, profile: p, unmeasured: map[string]bool{}, larger: map[string]bool{}, fallbacks: map[string]bool{}})
	}
	return nil
}

// measuredDevice returns the profile of a name, or nil if the name is that of round numbers.
func (b *builder) measuredDevice(name string) *measuredDevice {
	i := slices.IndexFunc(b.measured, func(m *measuredDevice) bool { return m.file == name })
	if i < 0 {
		return nil
	}
	return b.measured[i]
}

// isMeasured reports whether the time of a compute kernel on a host's device rests on a measurement.
func (b *builder) isMeasured(h sim.HostID, kernel string) bool {
	m := b.measuredDevice(b.config.Seats[h-1].Device)
	if m == nil {
		return false
	}
	_, basis := m.profile.Time(kernel, 1)
	return basis != deviceprofile.Unmeasured
}

// Time implements sim.JobTimes.
func (m *measuredDevice) Time(kernel string, work uint64) (time.Duration, bool) {
	took, basis := m.profile.Time(kernel, work)
	m.lock.Lock()
	defer m.lock.Unlock()
	switch {
	case basis == deviceprofile.Extrapolated:
		m.larger[kernel] = true
	case basis == deviceprofile.Unmeasured && kernel != step.Fetch && work > 0: // neither a download nor a refused job
		m.unmeasured[kernel] = true
	}
	if m.profile.UsesFallback(kernel, work) {
		m.fallbacks[kernel] = true
	}
	return took, basis != deviceprofile.Unmeasured
}

// warnings says where the run's times do not rest on a measurement of real hardware.
func (m *measuredDevice) warnings() (list []string) {
	m.lock.Lock()
	defer m.lock.Unlock()
	names := func(set map[string]bool) string { return strings.Join(slices.Sorted(maps.Keys(set)), ", ") }
	if m.profile.Software {
		list = append(list, m.file+results.SoftwareRenderer)
	}
	if len(m.fallbacks) > 0 {
		list = append(list, m.file+" has the CPU's times for jobs of "+names(m.fallbacks)+results.ProfileFallback)
	}
	if len(m.unmeasured) > 0 {
		list = append(list, fmt.Sprintf("%s has no times for %s: those jobs took as long as on the device %s", m.file, names(m.unmeasured), unmeasuredDevice))
	}
	if len(m.larger) > 0 {
		list = append(list, fmt.Sprintf("%s has only smaller jobs of %s: their times were scaled up; measure a larger --size", m.file, names(m.larger)))
	}
	return list
}
