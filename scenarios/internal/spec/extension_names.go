package spec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An extension's name, as plans and sweeps store it, is one of these prefixes and its own name.
const (
	checkerPrefix  = "checker "
	workloadPrefix = "workload "
	faultPrefix    = "fault "
	strategyPrefix = "strategy "
	processPrefix  = "process "
	kernelPrefix   = "compute kernel "
)

type extension interface{ storedName() string }

// storedName returns the name of an extension. A compute kernel's type is of another package, and so lacks the method.
func storedName(e any) string {
	if k, isKernel := e.(gpu.Custom); isKernel {
		return kernelPrefix + k.Name
	}
	return e.(extension).storedName()
}

func (c CheckerKind) storedName() string { return checkerPrefix + c.Name }
func (p ProcessKind) storedName() string { return processPrefix + p.Name }

func (w WorkloadKind) storedName() string {
	if w.NewSpec == nil || w.NewSpec() == nil { // CheckExtensions reports it
		return workloadPrefix
	}
	return workloadPrefix + w.NewSpec().Kind()
}

func (f FaultKind) storedName() string {
	if f.NewSpec == nil || f.NewSpec() == nil { // CheckExtensions reports it
		return faultPrefix
	}
	return faultPrefix + f.NewSpec().Kind()
}

func storedNames[E any](list []E) (names []string) {
	for _, e := range list {
		names = append(names, storedName(e))
	}
	return names
}

// Names lists the extensions as a plan does, as in "checker uptime".
func (x Extensions) Names() []string {
	names := slices.Concat(storedNames(x.Checkers), storedNames(x.Workloads), storedNames(x.Faults))
	for _, name := range slices.Sorted(maps.Keys(x.Strategies)) {
		names = append(names, strategyPrefix+name)
	}
	return slices.Concat(names, storedNames(x.Processes), storedNames(x.Kernels))
}

// pick returns the extensions of a list that are among names, in the order of names.
func pick[E any](list []E, names []string) (picked []E) {
	have := storedNames(list)
	for _, name := range names {
		if i := slices.Index(have, name); i >= 0 {
			picked = append(picked, list[i])
		}
	}
	return picked
}

// Select returns the extensions with the given Names. The error lists those that x lacks.
func (x Extensions) Select(names []string) (Extensions, error) {
	have := x.Names()
	missing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(have, name) })
	if len(missing) > 0 {
		return Extensions{}, fmt.Errorf("it needs Go code that this program lacks: %s", strings.Join(missing, ", "))
	}
	x.Checkers = pick(x.Checkers, names)
	x.Workloads = pick(x.Workloads, names)
	x.Faults = pick(x.Faults, names)
	x.Processes = pick(x.Processes, names)
	x.Kernels = pick(x.Kernels, names)
	x.Strategies = maps.Clone(x.Strategies)
	for name := range x.Strategies {
		if !slices.Contains(names, strategyPrefix+name) {
			delete(x.Strategies, name)
		}
	}
	return x, nil
}

// merged returns both lists, without the old extensions whose names recur.
func merged[E any](old, added []E) []E {
	names := storedNames(added)
	kept := slices.DeleteFunc(slices.Clone(old), func(e E) bool { return slices.Contains(names, storedName(e)) })
	return append(kept, added...)
}

// Extend returns the scenario with further extensions. They replace only those of the same name.
func Extend(s Scenario, added Extensions) Scenario {
	if added.IsEmpty() {
		return s
	}
	old := s.Extensions()
	x := Extensions{
		Checkers:   merged(old.Checkers, added.Checkers),
		Workloads:  merged(old.Workloads, added.Workloads),
		Faults:     merged(old.Faults, added.Faults),
		Strategies: Strategies{},
		Processes:  merged(old.Processes, added.Processes),
		Kernels:    merged(old.Kernels, added.Kernels),
	}
	maps.Copy(x.Strategies, old.Strategies)
	maps.Copy(x.Strategies, added.Strategies)
	return s.With(x)
}

// NeededExtensions returns the names of the extensions without which a plan cannot be read, or would run differently.
func NeededExtensions(s *Scenario, set map[string]string, plan *sim.Plan) []string {
	x := s.Extensions()
	if x.IsEmpty() {
		return nil
	}
	used := slices.Concat(storedNames(x.Checkers), storedNames(x.Processes), storedNames(x.Kernels))
	used = append(used, strategyPrefix+cmp.Or(set["strategy"], s.Node.Strategy))
	for _, w := range s.Work {
		used = append(used, workloadPrefix+w.Kind())
	}
	for _, script := range plan.Scripts {
		used = append(used, workloadPrefix+script.Kind)
	}
	for _, f := range s.Faults {
		used = append(used, faultPrefix+f.Kind())
	}
	for _, window := range plan.Faults {
		used = append(used, faultPrefix+window.Kind)
	}
	return slices.DeleteFunc(x.Names(), func(name string) bool { return !slices.Contains(used, name) })
}
