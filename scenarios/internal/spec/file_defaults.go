package spec

import (
	"cmp"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// FileDefault is the value of a key that a scenario file may leave out, although a run needs it. Defaults fill in only
// what would otherwise be an error, so they change the meaning of no valid file. The exception is network.transport.
type FileDefault struct {
	In   string   // empty for the top level; "network"; or "work" or "faults" for each item of that list that has the key
	Kind string   // of the workload or fault; empty for all
	Keys []string // it applies to each of these
	Doc  string   // the value, in words

	value func(s *Scenario, item any) any // nil if there is none for this scenario
}

const (
	defaultNodes      = 20
	defaultDuration   = 30 * time.Second
	defaultOperations = 50
)

// FileDefaults returns the defaults in the order in which they are applied.
func FileDefaults() []FileDefault {
	fixed := func(v any) func(*Scenario, any) any { return func(*Scenario, any) any { return v } }
	groups := func(match func(*Group) bool) func(*Scenario, any) any {
		return func(s *Scenario, _ any) any { return honestGroups(s, match) }
	}
	return []FileDefault{
		{"", "", []string{"duration"}, "30s", fixed(defaultDuration)},
		{"", "", []string{"sample"}, "a sixth of the duration", func(s *Scenario, _ any) any { return max(s.Duration/6, time.Millisecond) }},
		{"", "", []string{"spaces"}, "one space, project", fixed([]string{"project"})},
		{"", "", []string{"groups"}, "one owner in the group owners, and all other hosts as members with laptops in the group people",
			fixed([]Group{{Name: "owners", Count: 1, Role: "owner"}, {Name: "people", Role: "member", Device: "laptop"}})},
		{"", "", []string{"nodes"}, "the sum of the groups' counts, plus 19 if a group has no count", defaultNodeCount},
		{"network", "", []string{"kind"}, "matrix if there is a file, fixed if there is a latency, otherwise regions", defaultNetworkKind},
		{"network", "", []string{"transport"}, "webrtc, unless keep_window is set", func(s *Scenario, _ any) any { return defaultTransport(&s.Network) }},
		{"network", "", []string{"tab_timeout"}, "3s", func(s *Scenario, _ any) any { return defaultTabTimeout(&s.Network) }},
		{"network", "", []string{"unreliable"}, "shared", func(s *Scenario, _ any) any { return defaultUnreliable(&s.Network) }},

		{"work", "", []string{"groups", "givers", "writers", "requesters"}, "every honest group with the role member or above, or with a command",
			groups(func(g *Group) bool { return slices.Index(Roles(), g.Role) >= 1 || len(g.Command) > 0 })},
		{"work", "", []string{"lenders"}, "every honest group with a device", groups(func(g *Group) bool { return g.Device != "" })},
		{"work", "tasks", []string{"workers"}, "every honest group with a device, but the validators, unless another tasks workload has workers", defaultWorkers},
		{"work", "", []string{"by"}, "every honest group of owners", groups(func(g *Group) bool { return g.Role == "owner" })},
		{"work", "", []string{"of"}, "every honest group of members", groups(func(g *Group) bool { return g.Role == "member" })},
		{"work", "", []string{"among"}, "every honest group of admins", groups(func(g *Group) bool { return g.Role == "admin" })},
		{"work", "", []string{"operations", "edits"}, "50", fixed(defaultOperations)},
		{"work", "", []string{"tasks", "changes"}, "10", fixed(10)},
		{"work", "broadcasts", []string{"begin"}, "2s", fixed(2 * time.Second)},
		{"work", "broadcasts", []string{"every"}, "200ms", fixed(200 * time.Millisecond)},

		{"faults", "", []string{"end"}, "the scenario's duration", func(s *Scenario, _ any) any { return s.Duration }},
		{"faults", "", []string{"share"}, "0.3, unless hosts, groups or sites select the hosts", unless(0.3, "hosts", "groups", "sites")},
		{"faults", "", []string{"restart"}, "after 1s", fixed(fault.Restart{Least: time.Second})},
		{"faults", "", []string{"loss", "dup", "reorder", "corrupt", "records"}, "0.1", fixed(0.1)},
		{"faults", "slow", []string{"factor"}, "4, unless extra or bandwidth is set", unless(4.0, "extra", "bandwidth")},
		{"faults", "partial-partition", []string{"other"}, "0.5, unless to is set", unless(0.5, "to")},
		{"faults", "clock-jump", []string{"most"}, "1m", fixed(time.Minute)},
		{"faults", "hidden-tab", []string{"least"}, "5s, unless most is set", unless(5*time.Second, "most")},
		{"faults", "frozen-tab", []string{"least"}, "5s, unless most is set", unless(5*time.Second, "most")},
		{"faults", "sleep", []string{"least"}, "5s, unless most is set", unless(5*time.Second, "most")},
		{"faults", "closed-tab", []string{"scale"}, "10s, unless tab is set", unless(10*time.Second, "tab")},
	}
}

// fillDefaults sets the fields that the file leaves out.
func fillDefaults(s *Scenario, doc *yamlfile.Document) {
	if !doc.Has("name") {
		s.Name = nameOfFile(doc.File)
	}
	for _, d := range FileDefaults() {
		fill := func(path string, item any) {
			for _, f := range yamlfile.Fields(reflect.ValueOf(item).Elem()) {
				if !slices.Contains(d.Keys, f.Key) || doc.Has(path+f.Key) {
					continue
				}
				if v := reflect.ValueOf(d.value(s, item)); v.IsValid() && v.Type() == f.Value.Type() {
					f.Value.Set(v)
				}
			}
		}
		switch d.In {
		case "":
			fill("", s)
		case "network":
			fill("network.", &s.Network)
		default:
			for path, item := range s.builtinSpecs(d.In) {
				if d.Kind == "" || d.Kind == item.(interface{ Kind() string }).Kind() {
					fill(path+".", item)
				}
			}
		}
	}
}

// nameOfFile returns a file's name without its folder and extension, as a valid name of a scenario.
func nameOfFile(file string) string {
	base := filepath.Base(file)
	return cmp.Or(strings.NewReplacer(" ", "-", "@", "-", "\\", "-", "/", "-").Replace(strings.TrimSuffix(base, filepath.Ext(base))), "scenario")
}

func honestGroups(s *Scenario, match func(*Group) bool) (names []string) {
	for i := range s.Groups {
		if g := &s.Groups[i]; g.Liar == nil && !g.Beacon && !Nodeless(g) && match(g) {
			names = append(names, g.Name)
		}
	}
	return names
}

func defaultWorkers(s *Scenario, item any) any {
	for _, w := range s.Work {
		if t, ok := w.Spec.(*workload.Tasks); ok && len(t.Workers) > 0 {
			return nil
		}
	}
	return honestGroups(s, func(g *Group) bool {
		return g.Device != "" && !slices.Contains(item.(*workload.Tasks).Validators, g.Name)
	})
}

func defaultNodeCount(s *Scenario, _ any) any {
	counted, open := 0, 0
	for _, g := range s.Groups {
		if counted += min(max(g.Count, 0), MaxNodes); g.Count == 0 && !IsEmpty(g) {
			open = defaultNodes - 1
		}
	}
	return counted + open
}

func defaultNetworkKind(s *Scenario, _ any) any {
	switch {
	case s.Network.File != "":
		return "matrix"
	case s.Network.Latency != 0:
		return "fixed"
	}
	return "regions"
}

// unless returns a default that does not apply to an item in which one of the other keys is set.
func unless(value any, others ...string) func(*Scenario, any) any {
	return func(_ *Scenario, item any) any {
		v := reflect.ValueOf(item).Elem()
		for _, f := range yamlfile.Fields(v) {
			isSet := !f.Value.IsZero() || explicit.Has(*explicit.Of(v), f.Key)
			if slices.Contains(others, f.Key) && isSet {
				return nil
			}
		}
		return value
	}
}

// normalize corrects the case of the values that are one of a fixed set.
func normalize(s *Scenario) {
	choose := func(value *string, choices []string) { *value = cmp.Or(yamlfile.Match(*value, choices), *value) }
	choose(&s.Network.Kind, NetworkKinds())
	choose(&s.Network.Transport, Transports())
	choose(&s.Network.Downlinks, DownlinkModels())
	choose(&s.Network.Granularity, Granularities())
	choose(&s.Network.Unreliable, UnreliableModels())
	choose(&s.Topology, Topologies())
	choose(&s.Network.Times, LatencyTimes())
	s.Network.Unit = cmp.Or(latencyfile.UnitName(s.Network.Unit), s.Network.Unit)
	for i := range s.Groups {
		choose(&s.Groups[i].Role, Roles())
		choose(&s.Groups[i].Device, Devices())
		choose(&s.Groups[i].Rounding, gpu.Roundings())
	}
	for i := range s.Charters {
		choose(&s.Charters[i].Resolver, Resolvers())
		choose(&s.Charters[i].Sealed, Secrecies())
	}
}

// itemPath returns the path of a list's item in errors.
func itemPath(list string, i int) string { return fmt.Sprintf("%s[%d]", list, i) }
