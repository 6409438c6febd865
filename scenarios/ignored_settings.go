package scenarios

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// IgnoredSetting is a key of Settings.Set that does nothing in a run, or less than it says.
type IgnoredSetting struct {
	Key    string
	Why    string // completes "because"
	Partly bool   // it has some effect, as on some of the hosts

	// Overridden says that something else decides in its place throughout, so that the run is not the one that was asked for.
	// It is false if the run merely has nothing for the setting to act on.
	Overridden bool
}

func (x IgnoredSetting) String() string {
	if x.Partly {
		return "--set " + x.Key + " applies only in part, because " + x.Why
	}
	return "--set " + x.Key + " has no effect, because " + x.Why
}

// IgnoredSettings returns the keys of set.Set that the scenario, another key or Settings.Against keeps from taking full effect.
// It prepares the run without simulating it, and returns nothing if that fails, since the run then reports why.
//
// Such a key cannot be made to prevail instead: a plan stores its settings and applies them again, so it would change its digest.
func IgnoredSettings(s Scenario, set Settings) (ignored []IgnoredSetting) {
	defer func() { _ = recover() }() // the run panics in the same place, and makes a record of it
	applied, err := spec.Apply(s, set.Set)
	if err != nil {
		return nil
	}
	set.Stop = stopAtLimits(set, time.Now())
	set.Seat, set.Observe, set.Links, set.Say = nil, nil, nil, nil // they belong to the run itself
	rules := settingRules()
	var b *builder
	for _, key := range slices.Sorted(maps.Keys(set.Set)) {
		x := missingWorkloads(s, applied, key, set.Set[key])
		if rule := rules[key]; rule != nil && x.Why == "" {
			if b == nil {
				b, err = prepare(s, set, nil, nil)
			}
			if err != nil {
				return nil
			}
			x = rule(b, set.Set[key])
		}
		if x.Why != "" {
			x.Key = key
			ignored = append(ignored, x)
		}
	}
	return ignored
}

// A settingRule says why a value of one key falls short in a prepared run. It returns the zero value if it does not.
type settingRule func(b *builder, value string) IgnoredSetting

func overridden(why string) IgnoredSetting { return IgnoredSetting{Why: why, Overridden: true} }
func inPart(why string) IgnoredSetting     { return IgnoredSetting{Why: why, Partly: true} }
func unused(why string) IgnoredSetting     { return IgnoredSetting{Why: why} }

// missingWorkloads is the rule for all keys of workloads. A key misses those that are turned off, and all but the first of those
// that each offer it.
func missingWorkloads(written, applied Scenario, key, value string) IgnoredSetting {
	alone, err := spec.Apply(written, map[string]string{key: value})
	if err != nil || len(spec.WorkloadValues(&written, key)) == 0 {
		return IgnoredSetting{}
	}
	active, _ := spec.Active(applied)
	want, got := spec.WorkloadValues(&alone, key), spec.WorkloadValues(&active, key)
	switch {
	case slices.Equal(want, []string{"0"}) && len(got) == 0: // this value turns them off
	case len(got) == 0:
		return unused("its workloads are turned off, or no host can run them")
	case len(got) > 1:
		return inPart("it changes only the first of " + plural.Count(len(got), "workload"))
	case !slices.Equal(want, got):
		return inPart("some of its workloads are turned off, or no host can run them")
	}
	return IgnoredSetting{}
}

// settingReach collects what a setting misses, which is usually hosts.
type settingReach struct {
	names   []string // such as their groups, or the flag that sets them apart
	reached bool     // some host has the setting, at least for a time or in one direction
}

// maxMissedNames limits the groups that a warning lists.
const maxMissedNames = 6

// add counts a host, which may both miss the setting and have it.
func (h *settingReach) add(name string, misses, has bool) {
	h.reached = h.reached || has
	if misses && !slices.Contains(h.names, name) {
		h.names = append(h.names, name)
	}
}

// because returns the result of a rule, with the names after the reason.
func (h *settingReach) because(why string) IgnoredSetting {
	if len(h.names) == 0 {
		return IgnoredSetting{}
	}
	names := slices.Sorted(slices.Values(h.names))
	if len(names) > maxMissedNames {
		names = append(names[:maxMissedNames], "and others")
	}
	why += " (" + strings.Join(names, ", ") + ")"
	if h.reached {
		return inPart(why)
	}
	return overridden(why)
}

// nodesMissed returns the nodes that may boot a release which ignores a setting.
func (b *builder) nodesMissed(ignores func(*release) bool) *settingReach {
	var missed settingReach
	heeds := func(r *release) bool { return !ignores(r) }
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		if m.absent || spec.Nodeless(m.group) {
			continue
		}
		name, releases := "group "+m.group.Name, b.pathOf(m)
		if b.mix != nil && b.mix.hosts.Has(m.host) {
			name = "--against " + b.settings.Against
		}
		if b.bundled(m) != nil {
			releases = slices.Concat(releases, b.published())
		}
		missed.add(name, slices.ContainsFunc(releases, ignores), slices.ContainsFunc(releases, heeds))
	}
	return &missed
}
