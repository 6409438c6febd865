package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
)

// noExcuseFlag is the ids of --no-excuse. They travel as a setting, which plans, records and workers carry.
type noExcuseFlag []string

func (f *noExcuseFlag) add(fs *pflag.FlagSet) {
	fs.Var(f, excuses.Key, "fail on the violations that `EXCUSE` hides, as in gone/no-quorum")
}

func (f *noExcuseFlag) Type() string   { return "stringSlice" }
func (f *noExcuseFlag) String() string { return strings.Join(*f, ",") }

func (f *noExcuseFlag) Set(value string) (err error) {
	*f, err = excuses.Add(*f, value)
	return err
}

// addTo returns settings that also turn the excuses off.
func (f *noExcuseFlag) addTo(set map[string]string) map[string]string {
	if len(*f) == 0 {
		return set
	}
	ids := slices.Clone(*f)
	if earlier, found := set[excuses.Key]; found && earlier != excuses.None {
		ids = append(ids, strings.Split(earlier, ",")...)
	}
	slices.Sort(ids)
	with := map[string]string{}
	maps.Copy(with, set)
	with[excuses.Key] = strings.Join(slices.Compact(ids), ",")
	return with
}

// applyTo turns the excuses off in a target's plan. If that changes it, its record no longer says what the verdicts should be.
func (f *noExcuseFlag) applyTo(t *target) {
	if t.plan == nil {
		return
	}
	for _, id := range *f {
		if !slices.Contains(t.plan.Scenario.NoExcuse, id) {
			t.plan.Scenario.NoExcuse = append(t.plan.Scenario.NoExcuse, id)
			t.record = nil
		}
	}
	t.plan.Settings.Set = f.addTo(t.plan.Settings.Set)
}

// args returns the flag as arguments of a command.
func (f *noExcuseFlag) args() []string {
	if len(*f) == 0 {
		return nil
	}
	return []string{"--" + excuses.Key, f.String()}
}

// after returns a command line with the flag at its end.
func (f *noExcuseFlag) after(command string) string {
	return strings.Join(append([]string{command}, f.args()...), " ")
}
