package search

import (
	"fmt"
	"reflect"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// faultOf returns the entry of a scenario that generates a window. groupsOf names hosts. The window comes out exactly, except
// for a clock's skew, of which a scenario can only give the bound.
func faultOf(w sim.Window, groupsOf func(netsim.HostSet) []string) (scenarios.Fault, error) {
	if w.Kind == (&fault.ClosedTabSpec{}).Kind() || w.Kind == (&fault.LateTabSpec{}).Kind() {
		w.Kind = tabCrash // the same, but at a given time
	}
	s := fault.NewSpec(w.Kind)
	if s == nil {
		return scenarios.Fault{}, fmt.Errorf("a scenario file has no fault %s", w.Kind)
	}
	values := keysOf(w, groupsOf)
	for _, f := range yamlfile.Fields(reflect.ValueOf(s).Elem()) {
		switch v := values[f.Key].(type) {
		case nil:
		case string:
			err := yaml.Unmarshal([]byte(v), f.Value.Addr().Interface())
			if err != nil {
				return scenarios.Fault{}, fmt.Errorf("fault %s: %s: %w", w.Kind, f.Key, err)
			}
		default:
			f.Value.Set(reflect.ValueOf(v))
		}
	}
	return scenarios.Fault{Spec: s}, nil
}

// keysOf returns the values that a window gives to the keys of its spec, which need not have them all. A string is YAML.
func keysOf(w sim.Window, groupsOf func(netsim.HostSet) []string) map[string]any {
	length := w.End - w.Begin
	keys := map[string]any{"begin": w.Begin, "end": max(w.End, w.Begin+1)}
	if w.Trigger != nil {
		length = min(length, w.Trigger.Length)
		keys["length"] = length
		keys["trigger"] = triggerOf(w.Trigger, groupsOf)
	}
	keys["restart"] = fault.Restart{Least: length}
	keys["least"] = length
	for _, a := range w.Args {
		hosts, isHosts := hostsOf(a)
		d, _ := time.ParseDuration(a.Value)
		switch {
		case a.Name == "to":
			keys["to"] = groupsOf(hosts)
		case isHosts:
			keys["groups"] = groupsOf(hosts)
			keys["at_once"] = len(groupsOf(hosts))
		case a.Name == "restart": // of a torn step, whose window is the time for which it is armed
			keys["restart"] = fault.Restart{Least: d}
			keys["length"] = length
			keys["end"] = max(w.End, w.Begin+d)
		case a.Name == "skew" || a.Name == "jump":
			keys["least"] = d.Abs()
			keys["most"] = d.Abs()
			keys["back"] = float64(max(0, -d/d.Abs()))
		default:
			keys[a.Name] = a.Value
		}
	}
	if w.Lasts() {
		keys["lasting"] = true
		keys["groups"] = groupsOf(w.Lasting)
		from, _ := hostsOf(w.Args[0])
		keys["inward"] = !from.Without(w.Lasting).IsZero()
	}
	return keys
}

func triggerOf(t *sim.Trigger, groupsOf func(netsim.HostSet) []string) *fault.Trigger {
	out := &fault.Trigger{After: t.Event, Of: t.Of, Nth: t.Nth, Groups: groupsOf(t.Hosts)}
	if t.Before {
		out.After, out.Before = "", t.Event
	}
	return out
}
