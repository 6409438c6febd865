package workload

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// A Spec in this package may have the optional methods below. The tools reach them through the functions of this file, so
// that they need not know any workload's type.
type (
	// scalable is a workload whose size sweeps may vary. size returns the field that holds it.
	scalable interface{ size() *int }
	// plaintextOnly marks a workload that cannot run in a sealed space.
	plaintextOnly interface{ needsPlaintext() }
	// omissible is a workload that needs a recent node release, and that a scenario may do without.
	omissible interface {
		optional() (is bool, clients []string)
	}
	// recent is a workload whose clients may need more than schema 2. needs names the feature and its schema.
	recent interface {
		needs() (feature string, schema uint8)
	}
	// shared is a workload whose clients may sign in as several users on one host.
	shared interface{ switchesUsers() bool }
	// configurable is a kind that has keys for --set. options is called once, on an empty spec, with all the workloads of
	// a scenario.
	configurable interface{ options(all []Spec) []Option }
)

// Scale replaces the size of a workload (its number of operations, edits or tasks) by resize(size). It does not call resize
// for a workload that sweeps leave alone.
func Scale(s Spec, resize func(int) int) {
	if w, ok := s.(scalable); ok {
		*w.size() = resize(*w.size())
	}
}

// NeedsPlaintext reports whether a workload needs operation bodies to be readable without a key.
func NeedsPlaintext(s Spec) bool {
	_, ok := s.(plaintextOnly)
	return ok
}

// Optional reports whether a workload is to be left out where no host runs the node release that it needs.
func Optional(s Spec) bool {
	is, _ := optionalFor(s)
	return is
}

// ClientsOfOptional returns the groups in which an optional workload needs that release. It is empty if any group will do.
func ClientsOfOptional(s Spec) []string {
	_, clients := optionalFor(s)
	return clients
}

func optionalFor(s Spec) (is bool, clients []string) {
	w, ok := s.(omissible)
	if !ok {
		return false, nil
	}
	return w.optional()
}

// Needs returns the newest feature that a workload's clients use and the schema that has it, or 0 if any release will do.
func Needs(s Spec) (feature string, schema uint8) {
	if w, ok := s.(recent); ok {
		return w.needs()
	}
	return "", 0
}

// RunsAgents reports whether a workload's clients start agents.
func RunsAgents(s Spec) bool {
	switch w := s.(type) {
	case *Apps:
		return w.Agents && !slices.Equal(w.Apps, []string{"ingest"})
	case *Turnover:
		return w.Agents
	case *Collisions:
		return w.uses("agents")
	}
	return s.Kind() == "agents"
}

// RunsTasks reports whether a workload's clients submit public or private tasks, or offer to work on them.
func RunsTasks(s Spec) bool {
	switch w := s.(type) {
	case *Tasks, *Compute:
		return true
	case *Agents:
		return w.Verify != ""
	case *Collisions:
		return w.uses("compute") || w.uses("tasks")
	case *Focus:
		return slices.Contains(w.Subjects, "compute") || w.may().Has(UsePrivateTasks)
	}
	return false
}

// SwitchesUsers reports whether a workload's clients sign in as several users on one host.
func SwitchesUsers(s Spec) bool {
	w, ok := s.(shared)
	return ok && w.switchesUsers()
}

// Option is a key of --set that changes a scenario's workloads.
type Option struct {
	Name, Doc, Default string
	// Set applies a value to the workloads from which the option was made. It replaces elements of all with modified
	// copies, because the specs themselves may be shared with other runs.
	Set func(all []Spec, value string) error
}

// Options returns the keys of --set for the workloads of one scenario.
func Options(all []Spec) []Option {
	var options []Option
	for _, k := range slices.Backward(kinds()) { // run records list their settings in this order
		if c, ok := k.spec().(configurable); ok {
			options = append(options, c.options(all)...)
		}
	}
	return options
}

// fieldOption returns an option that sets one field of all[i], which is a *W.
func fieldOption[W, V any](all []Spec, i int, name, doc string, field func(*W) *V, parse func(string) (V, error)) Option {
	return Option{name, doc, fmt.Sprint(*field(any(all[i]).(*W))), func(all []Spec, text string) error {
		v, err := parse(text)
		if err != nil {
			return err
		}
		changed := *any(all[i]).(*W)
		*field(&changed) = v
		all[i] = any(&changed).(Spec)
		return nil
	}}
}

func parseString(text string) (string, error) { return text, nil }

// parseInt accepts negative numbers, for fields whose range Spec.Deeds checks.
func parseInt(text string) (int, error) {
	n, err := quantity.Int(text)
	if err != nil {
		return 0, fmt.Errorf("%q is not a count", text)
	}
	return n, nil
}

func parseCount(text string) (int, error) {
	n, err := quantity.Int(text)
	if err != nil || n < 0 {
		return 0, fmt.Errorf("%q is not a count", text)
	}
	return n, nil
}

func parseSize(text string) (int, error) {
	size, err := quantity.Size(text)
	if size > math.MaxInt32 {
		return 0, fmt.Errorf("%q is too large a size", text)
	}
	return int(size), err
}

func parseDuration(text string) (time.Duration, error) {
	d, err := quantity.Duration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%q is not a duration such as 100ms", text)
	}
	return d, nil
}

func parsePositiveDuration(text string) (time.Duration, error) {
	d, err := quantity.Duration(text)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%q is not a positive duration such as 30s", text)
	}
	return d, nil
}
