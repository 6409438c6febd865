package spec

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// IsEmpty reports whether the user gave a group no hosts.
func IsEmpty(g Group) bool { return g.Count == 0 && g.Share == 0 && g.Zeros != "" }

// isEmptyGroup reports whether a name stands only for groups without hosts.
func (s *Scenario) isEmptyGroup(name string) bool {
	empty := false
	for _, g := range s.Groups {
		if g.Name == name && !IsEmpty(g) {
			return false
		}
		empty = empty || g.Name == name
	}
	return empty
}

// Positions holds the index that each active workload and fault has in the scenario as written. Errors and random streams are
// named by it, so turning one entry off leaves the others as they were.
type Positions struct{ Work, Faults []int }

// Active returns a scenario without what its zeros turn off. An empty group stays, because other keys may name it.
func Active(written Scenario) (s Scenario, at Positions) {
	s = written
	s.Groups, s.Work, s.Faults = slices.Clone(s.Groups), nil, nil
	for i, g := range s.Groups {
		switch {
		case IsEmpty(g):
			s.Groups[i] = emptied(g)
		case g.Liar != nil && s.isOff(*g.Liar):
			s.Groups[i].Liar = nil
		}
	}
	for i, w := range written.Work {
		if !s.isOff(w) || written.needsWorkersOf(w) {
			s.Work, at.Work = append(s.Work, w), append(at.Work, i)
		}
	}
	for i, f := range written.Faults {
		if !s.isOff(f) {
			s.Faults, at.Faults = append(s.Faults, f), append(at.Faults, i)
		}
	}
	return s, at
}

// emptied returns a group without the keys by which it would change a run even without hosts, such as an old release.
func emptied(g Group) Group {
	return Group{Name: g.Name, Zeros: g.Zeros, Spaces: g.Spaces, All: g.All, Beacon: g.Beacon, Command: g.Command}
}

// WithInactive returns an active scenario, which a run may have completed, with what Active took from the written one.
func WithInactive(s, written Scenario, at Positions) Scenario {
	work := slices.Clone(written.Work)
	for i, w := range s.Work {
		work[at.Work[i]] = w
	}
	s.Groups, s.Work, s.Faults = slices.Clone(s.Groups), work, written.Faults
	for i, g := range written.Groups {
		s.Groups[i].Liar = g.Liar
		if IsEmpty(g) {
			s.Groups[i] = g
		}
	}
	return s
}

// isOff reports whether a Work, Fault or Liar does nothing, because of a 0 of its own or because it names only empty groups.
func (s *Scenario) isOff(union any) bool {
	m, ok := mappingOf(union)
	if !ok {
		return false
	}
	for _, f := range writtenZeros(m.value) {
		if m.meaningOfZero(f.Key) == zeroOff {
			return true
		}
	}
	if !slices.ContainsFunc(s.Groups, IsEmpty) {
		return false
	}
	switch m.topic {
	case reference.Workload:
		return slices.ContainsFunc(strings.Fields(clientKeys), func(key string) bool { return s.namesNobody(m, key) })
	case reference.Fault:
		return s.namesNobody(m, "to") || s.namesNobody(m, "groups") && !m.isSet("hosts")
	}
	return s.namesNobody(m, "of")
}

// namesNobody reports whether a key names groups, and all of them are empty.
func (s *Scenario) namesNobody(m mapping, key string) bool {
	if !m.isSet(key) {
		return false
	}
	switch names := m.field(key).Interface().(type) {
	case string:
		return s.isEmptyGroup(names)
	case []string:
		return !slices.ContainsFunc(names, func(name string) bool { return !s.isEmptyGroup(name) })
	}
	return false
}

// needsWorkersOf reports whether a workload supplies workers that other workloads or steps may use. Leaving it out would take
// those away unasked, so it stays, and refuses its 0.
func (s *Scenario) needsWorkersOf(w Work) bool {
	m, _ := mappingOf(w)
	supplies := m.isSet("workers") || m.isSet("lenders") || m.isSet("validators")
	byStep := script.Exercises(s.Steps, func(name string, _ bool) bool { return name == "submit_task" || script.SubmitsPrivateTask(name) })
	byWorkload := slices.ContainsFunc(s.Work, func(o Work) bool { return workload.RunsTasks(o.Spec) && !s.isOff(o) })
	return supplies && (byStep || byWorkload)
}
