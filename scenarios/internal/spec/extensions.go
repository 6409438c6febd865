package spec

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Extensions holds the code that a program adds to the built-in kinds. Checkers, processes and compute kernels join every run;
// a scenario selects the others by name. Tools do several runs at once, so the functions must be safe for concurrent use.
type Extensions struct {
	Checkers   []CheckerKind
	Workloads  []WorkloadKind
	Faults     []FaultKind
	Strategies Strategies
	Processes  []ProcessKind
	Kernels    []gpu.Custom
}

// CheckerKind is a checker that joins every run.
type CheckerKind struct {
	Name string                            // as the checker's Name method returns it
	New  func(*checkers.Truth) sim.Checker // called for each run
}

// WorkloadKind is a kind of workload. The scripts that its spec generates must have the spec's kind.
type WorkloadKind struct {
	NewSpec   func() workload.Spec // returns a pointer to a struct with yaml tags, which may hold defaults
	NewClient func(sim.Script) (sim.Person, error)
}

// FaultKind is a kind of fault. The windows that its spec generates must have the spec's kind. A window's argument "hosts"
// says which hosts it disturbs; without it, checkers assume that it disturbs all.
type FaultKind struct {
	NewSpec  func() fault.Spec // returns a pointer to a struct with yaml tags, which may hold defaults
	NewFault func(sim.Window) (sim.Fault, error)
}

// ProcessKind replaces or wraps the processes of some hosts.
type ProcessKind struct {
	Name string // by which plans refer to it

	// Seat is called for every host, several times a run, and returns s for a host that it leaves alone. The checkers expect
	// nothing of a host whose seat has a Liar. New must return a fresh process each time, since tools replay hosts.
	Seat func(h sim.HostID, s sim.Seat) sim.Seat
}

// With returns the scenario with extensions, in place of any that it had. Plans made from it keep them. A plan file names
// those that it needs, and cannot be read without them.
func (s Scenario) With(x Extensions) Scenario {
	s.extensions = &x
	return s
}

// Extensions returns a scenario's extensions.
func (s *Scenario) Extensions() Extensions {
	if s.extensions == nil {
		return Extensions{}
	}
	return *s.extensions
}

// IsEmpty reports whether there are no extensions.
func (x Extensions) IsEmpty() bool { return len(x.Names()) == 0 }

// CheckExtensions rejects extensions that are incomplete, or whose names are taken.
func CheckExtensions(x Extensions) error {
	var errs []error
	claim := func(taken *[]string, list string, i int, name string) {
		if name == "" || slices.Contains(*taken, name) {
			errs = append(errs, fmt.Errorf("scenarios.Extensions.%s[%d]: the name %q is empty or taken; choose another", list, i, name))
		}
		*taken = append(*taken, name)
	}
	isStruct := func(spec any) bool {
		v := reflect.ValueOf(spec)
		return v.Kind() == reflect.Pointer && v.Elem().Kind() == reflect.Struct
	}
	names, workloads, faults := append(slices.Clone(builtinCheckers()), results.ScriptCheckers()...), workload.Kinds(), fault.Kinds()
	for i, c := range x.Checkers {
		if claim(&names, "Checkers", i, c.Name); c.New == nil {
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Checkers[%d]: set New", i))
		}
	}
	for i, w := range x.Workloads {
		if w.NewSpec == nil || w.NewClient == nil || !isStruct(w.NewSpec()) {
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Workloads[%d]: set NewClient, and NewSpec to return a pointer to a struct", i))
			continue
		}
		claim(&workloads, "Workloads", i, w.NewSpec().Kind())
	}
	for i, f := range x.Faults {
		if f.NewSpec == nil || f.NewFault == nil || !isStruct(f.NewSpec()) {
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Faults[%d]: set NewFault, and NewSpec to return a pointer to a struct", i))
			continue
		}
		claim(&faults, "Faults", i, f.NewSpec().Kind())
	}
	var processes []string
	for i, p := range x.Processes {
		claim(&processes, "Processes", i, p.Name)
		if p.Seat == nil {
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Processes[%d]: set Seat", i))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(x.Strategies)) {
		switch {
		case name == "" || builtinStrategies(Node{})[name] != nil:
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Strategies: the name %q is empty or taken; choose another", name))
		case x.Strategies[name] == nil:
			errs = append(errs, fmt.Errorf("scenarios.Extensions.Strategies[%q]: set a constructor", name))
		}
	}
	_, err := KernelSet(x)
	return errors.Join(append(errs, err)...)
}

// KernelSet returns the compute kernels of one run or benchmark.
func KernelSet(x Extensions) (*gpu.Set, error) {
	set, err := gpu.NewSet(x.Kernels...)
	if err != nil {
		return nil, fmt.Errorf("scenarios.Extensions.Kernels%w", err)
	}
	for i, k := range x.Kernels {
		if workload.IsOtherJob(k.Name) || slices.Contains([]string{step.Fetch, agent.StepJob, ingest.Job}, k.Name) {
			return nil, fmt.Errorf("scenarios.Extensions.Kernels[%d]: the name %q is taken; choose another", i, k.Name)
		}
	}
	return set, nil
}

// UnionsWith is Unions with the kinds of valid extensions.
func UnionsWith(x Extensions) yamlfile.Unions {
	unions := Unions()
	add := func(t reflect.Type, kind string, newSpec func() any) {
		u := unions[t]
		unions[t] = yamlfile.Union{Noun: u.Noun, Kinds: append(u.Kinds, kind), New: func(k string) any {
			if k == kind {
				return newSpec()
			}
			return u.New(k)
		}}
	}
	for _, w := range x.Workloads {
		add(reflect.TypeFor[Work](), w.NewSpec().Kind(), func() any { return w.NewSpec() })
	}
	for _, f := range x.Faults {
		add(reflect.TypeFor[Fault](), f.NewSpec().Kind(), func() any { return f.NewSpec() })
	}
	return unions
}

// CheckerNames returns the names of the built-in checkers and of the scenario's extensions.
func CheckerNames(s *Scenario) []string {
	names := append(slices.Clone(builtinCheckers()), results.ScriptCheckers()...)
	for _, c := range s.Extensions().Checkers {
		names = append(names, c.Name)
	}
	return names
}

// builtinCheckers returns the names of the built-in checkers. Listing them constructs them all, which takes longer than reading a file.
var builtinCheckers = sync.OnceValue(checkers.Names)
