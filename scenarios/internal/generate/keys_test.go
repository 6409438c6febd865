package generate_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// neverGenerated lists the keys of a group, a space and the node that no run of the newest generator sets, with the reason.
func neverGenerated() map[string]string {
	const external = "it starts another program than the node"
	return map[string]string{
		"groups.share":          "another way to give count",
		"groups.then":           "another way to give later",
		"groups.beside":         "another way to give spaces, for groups whose hosts have different ones",
		"groups.command":        external,
		"groups.later_commands": external,
		"placements.kind":       "another way to give beacons",
		"node.unvetted":         "it leaves only a statistical bound on eclipses, which needs hundreds of hosts",
	}
}

// noteKeys records for each key of a struct whether it has ever been set. A mapping stands for its keys.
func noteKeys(isSet map[string]bool, path string, v reflect.Value) {
	for field, value := range v.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		if name == "" || name == "-" {
			continue
		}
		key := path + "." + name
		isMapping := field.Type.Kind() == reflect.Struct
		hasMapping := field.Type.Kind() == reflect.Pointer && !value.IsNil() && field.Type != reflect.TypeFor[*spec.Liar]()
		if isMapping || hasMapping {
			noteKeys(isSet, key, reflect.Indirect(value))
		}
		if !isMapping {
			isSet[key] = isSet[key] || !value.IsZero()
		}
	}
}

func noteScenario(isSet map[string]bool, s scenarios.Scenario) {
	noteKeys(isSet, "node", reflect.ValueOf(s.Node))
	for _, g := range s.Groups {
		noteKeys(isSet, "groups", reflect.ValueOf(g))
	}
	for _, c := range s.Charters {
		noteKeys(isSet, "charters", reflect.ValueOf(c))
	}
	for _, p := range s.Placements {
		noteKeys(isSet, "placements", reflect.ValueOf(p))
	}
}

// TestEveryKeyIsGenerated fails for a new setting that no run has, since the code behind it would go untested.
func TestEveryKeyIsGenerated(t *testing.T) {
	isSet := map[string]bool{}
	for n := range 1500 {
		noteScenario(isSet, scenario(n))
	}
	for _, theme := range generate.Themes(generate.NewestVersion) {
		for n := range 40 {
			s, _ := focused(theme, n)
			noteScenario(isSet, s)
		}
	}
	excused := neverGenerated()
	for _, key := range slices.Sorted(maps.Keys(isSet)) {
		if !isSet[key] && excused[key] == "" {
			t.Errorf("no generated run sets %s: generate it in focused_settings.go, or give the reason in neverGenerated", key)
		}
	}
	for key := range excused {
		if set, exists := isSet[key]; set || !exists {
			t.Errorf("%s is generated, or is no key: remove it from neverGenerated", key)
		}
	}
}

// TestFocusedRunsVaryTheirSettings takes a theme that requires none of the settings.
func TestFocusedRunsVaryTheirSettings(t *testing.T) {
	const runs = 1000
	seen := map[string]int{}
	for n := range runs {
		s, _ := focused("map", n)
		hasLeaf := slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Leaf })
		for setting, has := range map[string]bool{
			"a leaf":               hasLeaf,
			"a leaf in two spaces": hasLeaf && len(s.Spaces) > 1,
			"three or more spaces": len(s.Spaces) > 2,
			"charter version 1":    s.Charters[0].Version == 1,
			"charter version 2":    s.Charters[0].Version == 2,
			"a quiet time":         len(s.Gaps) > 0,
		} {
			count := seen[setting]
			if has {
				count++
			}
			seen[setting] = count
		}
	}
	for setting, count := range seen {
		if count < runs/100 || count > runs/3 {
			t.Errorf("%d of %d runs have %s, want from a hundredth to a third", count, runs, setting)
		}
	}
}
