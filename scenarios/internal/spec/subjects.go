package spec

import (
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// MissingSubject returns why a scenario gives a checker nothing to check, or "" if it should have something. Such a checker
// needs no waiver. One whose subject is present and that saw nothing stays vacuous.
func MissingSubject(s *Scenario, checker string) string {
	has := func(kind, request string) bool {
		return slices.ContainsFunc(s.Work, func(w Work) bool { return w.Kind() == kind }) ||
			script.Exercises(s.Steps, func(name string, _ bool) bool { return name == request })
	}
	writes := slices.ContainsFunc(s.Work, func(w Work) bool { return !slices.Contains([]string{"across", "queries", "backups"}, w.Kind()) })
	writes = writes || script.Exercises(s.Steps, func(_ string, writes bool) bool { return writes })
	runsTasks := script.Exercises(s.Steps, func(name string, _ bool) bool { return script.SubmitsPrivateTask(name) })
	switch {
	case !writes && len(s.Work)+len(s.Steps) > 0 && (checker == "durability" || checker == "conservation"):
		return "the scenario only reads"
	case !writes && len(s.Steps) > 0 && checker == "confidentiality":
		return "the scenario only reads"
	case checker == "confidentiality" && !slices.ContainsFunc(s.Charters, func(c Charter) bool { return c.Sealed != "" }):
		return "no space is sealed, and nothing was written in a closed room"
	case checker == "compute" && !has("compute", "submit_task") && !has("tasks", "") && !runsTasks:
		return "the scenario submits no compute tasks"
	case checker == "compatibility" && startsUniform(s):
		return "all nodes start with one release, and none came to work with another"
	case checker == "conservation" && onlyOtherBuildsBroadcast(s):
		return "only nodes of other builds speak protocol 3, and no broadcast passed between them"
	case checker == "intent" && !has("coediting", ""):
		return "no user was shown a document that it could follow"
	case checker == "kept":
		return "no saved text was left with a reader"
	case checker == "gone":
		return "no deleted text was due to be erased"
	case checker == "secret":
		return "no text had an audience"
	case checker == "linearizability" && !has("quorum", "view_quorum"):
		return "the scenario makes no quorum reads"
	}
	return ""
}

// onlyOtherBuildsBroadcast reports whether the scenario has nodes of this build, and all of them act as a release without
// the broadcast layer of protocol 3. A launcher chooses its own build.
func onlyOtherBuildsBroadcast(s *Scenario) bool {
	thisBuild := func(g Group) bool { return g.Build == "" && !Nodeless(&g) && !HasLauncher(s, g) }
	broadcasts := func(g Group) bool { return thisBuild(g) && max(Release(s, g), g.Then) >= wire.V3 }
	return slices.ContainsFunc(s.Groups, thisBuild) && !slices.ContainsFunc(s.Groups, broadcasts)
}

// startsUniform reports whether all honest nodes run the same build in their first boot.
func startsUniform(s *Scenario) bool {
	var first []string
	for _, g := range s.Groups {
		if g.Liar == nil && !Nodeless(&g) && !IsEmpty(g) {
			first = append(first, Builds(s, g)[0])
		}
	}
	return len(slices.Compact(first)) < 2
}

// HasEarlyFault reports whether a fault that can keep a host's writes from others begins with the run, as faults do by default.
func HasEarlyFault(s *Scenario) bool {
	kinds := []string{"partition", "one-way-cut", "offline", "hold", "full-disk", "stalled-disk", "late-tab"}
	for _, f := range s.Faults {
		if f.Spec == nil || !slices.Contains(kinds, f.Kind()) {
			continue
		}
		for _, field := range yamlfile.Fields(reflect.ValueOf(f.Spec).Elem()) {
			if field.Key == "begin" && field.Value.IsZero() {
				return true
			}
		}
	}
	return false
}
