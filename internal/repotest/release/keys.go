package release

import (
	"cmp"
	"encoding"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// AddCatalog adds the names of scenarios, checkers, properties and outcomes, the --set keys of each scenario, and the
// requests with their fields.
func (n Names) AddCatalog() {
	for _, s := range scenarios.All() {
		n.Add("scenarios", s.Name)
		for _, k := range scenarios.Keys(s) {
			n.Add("--set keys of "+s.Name, k.Name)
		}
	}
	n.Add("checkers", checkers.Names()...)
	for _, p := range checkers.Properties() {
		n.Add("properties", p.ID)
	}
	for _, r := range checkers.Requests() {
		n.Add("requests", r.Name)
		for _, f := range r.Fields {
			n.Add("fields of "+r.Name, f.Name)
		}
	}
	for _, o := range results.Outcomes() {
		n.Add("exit codes of outcomes", fmt.Sprintf("%s=%d", o, o.ExitCode()))
	}
}

// AddKeys adds the keys and kinds of the YAML and JSON files. It writes a scratch file in dir.
func (n Names) AddKeys(dir string) error {
	for file, v := range map[string]any{"a scenario": scenarios.Scenario{}, "a mutant": mutants.Mutant{}, "an explained mutant": mutants.Explained{}} {
		n.Add("YAML keys of "+file, keysOf(reflect.TypeOf(v), "yaml", "", nil)...)
	}
	addKinds(n, "fault", fault.Kinds(), fault.NewSpec)
	addKinds(n, "workload", workload.Kinds(), workload.NewSpec)
	addKinds(n, "Byzantine strategy", byzantine.Kinds(), byzantine.NewSpec)
	for file, v := range map[string]any{
		"a record": results.Record{}, "a baseline": results.Baselines{},
		"bench engine": bench.Table{}, "bench gossip": bench.GossipTable{}, "bench crdt": bench.CRDTTable{}, "bench gpu": bench.GPUTable{},
		"bench tasks": bench.TasksTable{}, "a join request": setup.JoinRequest{}, "an admission": setup.Admission{},
		"shrink": search.Shrunk{}, "mutants": mutants.Report{}, "mutants --auto": mutants.AutoReport{}, "mutants --shrink": mutants.ShrinkReport{},
	} {
		n.Add("JSON keys of "+file, keysOf(reflect.TypeOf(v), "json", "", nil)...)
	}
	return cmp.Or(n.addPlanKeys(), n.addKnownKeys(dir))
}

func addKinds[Spec any](n Names, what string, kinds []string, newSpec func(kind string) Spec) {
	for _, kind := range kinds {
		n.Add("YAML kinds of "+what, kind)
		if keys := keysOf(reflect.TypeOf(newSpec(kind)), "yaml", "", nil); len(keys) > 0 {
			n.Add("YAML keys of "+what+" "+kind, keys...)
		}
	}
}

// keysOf lists the keys at and below a path as PATH=TYPE, by the struct tags of one encoding. outer holds the enclosing
// structs, at which a recursive type ends.
func keysOf(t reflect.Type, tag, path string, outer []reflect.Type) (keys []string) {
	leaf := func(kind string) []string { return []string{path + "=" + kind} }
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		return keysOf(t.Elem(), tag, path, outer)
	case t == reflect.TypeFor[time.Duration]():
		return leaf("duration")
	case kind == reflect.String || reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextMarshaler]()):
		return leaf("text")
	case kind == reflect.Bool:
		return leaf("bool")
	case kind >= reflect.Int && kind <= reflect.Float64:
		return leaf("number")
	case kind == reflect.Slice || kind == reflect.Array:
		return keysOf(t.Elem(), tag, path+"[]", outer)
	case kind == reflect.Map:
		return keysOf(t.Elem(), tag, path+".*", outer)
	case kind != reflect.Struct || slices.Contains(outer, t) || t.Implements(reflect.TypeFor[yaml.InterfaceMarshaler]()):
		return leaf("object")
	}
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get(tag), ",")
		inner := path
		switch inline := strings.Contains(options, "inline") || tag == "json" && f.Anonymous && name == ""; {
		case name == "-" || !f.IsExported() && !f.Anonymous:
			continue
		case inline:
		case tag == "yaml":
			inner += "." + cmp.Or(name, strings.ToLower(f.Name))
		default:
			inner += "." + cmp.Or(name, f.Name)
		}
		keys = append(keys, keysOf(f.Type, tag, strings.TrimPrefix(inner, "."), append(outer, t))...)
	}
	return keys
}

// addPlanKeys writes a plan that has every optional key, and lists its keys if it reads back. The plan's YAML type is not
// exported.
func (n Names) addPlanKeys() error {
	var hosts netsim.HostSet
	hosts.Add(1)
	p := scenarios.PlanFile{
		Scenario: scenarios.All()[0], Bound: 1, LuckAt: sim.Perturb{Luck: 1}, Data: map[string]string{"file": "00"}, Jobs: []sim.JobResult{{Err: "failed"}},
		Settings: scenarios.Settings{Luck: 1, Hosts: hosts, Set: map[string]string{"loss": "0"}},
	}
	b, err := p.Bytes()
	if err != nil {
		return err
	}
	if _, err := scenarios.ReadPlan("a plan with every key", b); err != nil {
		return err
	}
	var top map[string]any
	var nested struct{ Jobs []map[string]any }
	if err := cmp.Or(yaml.Unmarshal(b, &top), yaml.Unmarshal(b, &nested)); err != nil {
		return err
	}
	for key := range top {
		n.Add("YAML keys of a plan", key)
	}
	for _, job := range nested.Jobs {
		for key := range job {
			n.Add("YAML keys of a plan", "jobs[]."+key)
		}
	}
	return nil
}

// addKnownKeys lists the keys of the sample file of known failures if the reader accepts it. The reader has no YAML type.
func (n Names) addKnownKeys(dir string) error {
	if err := writeKnown(dir); err != nil {
		return err
	}
	if _, err := readKnown(dir); err != nil {
		return err
	}
	var entries []map[string]any
	err := yaml.Unmarshal([]byte(knownFailures), &entries)
	for _, entry := range entries {
		for key := range entry {
			n.Add("YAML keys of known failures", key)
		}
	}
	return err
}
