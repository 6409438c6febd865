package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
)

// enforceFlag is the conformance rules of --enforce. They travel as a setting, which plans, records and workers carry.
type enforceFlag []string

func (f *enforceFlag) add(fs *pflag.FlagSet) {
	fs.Var(f, conformance.Key, "fail on these conformance `RULES`, all or none; the others warn")
}

func (f *enforceFlag) Type() string   { return "string" }
func (f *enforceFlag) String() string { return strings.Join(*f, ",") }

// Set replaces an earlier value, so that a printed command can be extended by the flag.
func (f *enforceFlag) Set(value string) (err error) {
	*f, err = conformance.ParseList(value)
	return err
}

// addTo returns settings that also choose the enforced rules.
func (f *enforceFlag) addTo(set map[string]string) map[string]string {
	if len(*f) == 0 {
		return set
	}
	with := map[string]string{}
	maps.Copy(with, set)
	with[conformance.Key] = f.String()
	return with
}

// applyTo chooses the enforced rules of a target's plan. If that changes it, its record no longer says what the verdicts should be.
func (f *enforceFlag) applyTo(t *target) {
	if t.plan == nil || len(*f) == 0 || slices.Equal(t.plan.Scenario.Enforce, *f) {
		return
	}
	t.plan.Scenario.Enforce = slices.Clone(*f)
	t.plan.Settings.Set = f.addTo(t.plan.Settings.Set)
	t.record = nil
}

// args returns the flag as arguments of a command.
func (f *enforceFlag) args() []string {
	if len(*f) == 0 {
		return nil
	}
	return []string{"--" + conformance.Key, f.String()}
}

// after returns a command line with the flag at its end.
func (f *enforceFlag) after(command string) string {
	return strings.Join(append([]string{command}, f.args()...), " ")
}
