package spec

import (
	"reflect"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// mapping is one struct of a scenario, as a file and the reference see it.
type mapping struct {
	path        string // in a file, with a final dot; empty for the top level
	topic, name string // of its entry in the reference
	value       reflect.Value
}

func (m mapping) fields() []yamlfile.Field { return yamlfile.Fields(m.value) }

// field returns the value of a key, which is invalid if the mapping has no such key.
func (m mapping) field(key string) reflect.Value {
	for _, f := range m.fields() {
		if f.Key == key {
			return f.Value
		}
	}
	return reflect.Value{}
}

// isSet reports whether the mapping has a key, and its value is neither 0 nor empty.
func (m mapping) isSet(key string) bool {
	v := m.field(key)
	return v.IsValid() && !isZero(v)
}

func isZero(v reflect.Value) bool {
	if hosts, ok := v.Interface().(netsim.HostSet); ok {
		return hosts.Len() == 0
	}
	return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0
}

// mappingOf returns the spec of a Work, Fault or Liar. ok is false for a kind that a user added, whose keys need not mean
// what ours do.
func mappingOf(union any) (m mapping, ok bool) {
	var kind interface{ Kind() string }
	var builtin any
	switch u := union.(type) {
	case Work:
		if u.Spec != nil {
			m.topic, kind, builtin = reference.Workload, u.Spec, workload.NewSpec(u.Kind())
		}
	case Fault:
		if u.Spec != nil {
			m.topic, kind, builtin = reference.Fault, u.Spec, fault.NewSpec(u.Kind())
		}
	case Liar:
		if u.Spec != nil {
			m.topic, kind, builtin = reference.Strategy, u.Spec, byzantine.NewSpec(u.Kind())
		}
	}
	if builtin == nil || reflect.TypeOf(kind) != reflect.TypeOf(builtin) {
		return m, false
	}
	m.name, m.value = kind.Kind(), reflect.ValueOf(kind).Elem()
	return m, true
}

// mappings returns the scenario and all mappings inside it.
func (s *Scenario) mappings() []mapping {
	return mapping{topic: reference.Key, name: reference.TopLevel, value: reflect.ValueOf(s).Elem()}.withInner()
}

func (m mapping) withInner() []mapping {
	all := []mapping{m}
	prefix := ""
	if m.topic == reference.Key && m.name != reference.TopLevel {
		prefix = m.name + "."
	}
	for _, f := range m.fields() {
		all = append(all, mappingsIn(f.Value, m.path+f.Key, prefix+f.Key)...)
	}
	return all
}

func mappingsIn(v reflect.Value, path, name string) (all []mapping) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			all = append(all, mappingsIn(v.Index(i), itemPath(path, i), name)...)
		}
	case reflect.Struct:
		m, isUnion := mappingOf(v.Interface())
		if !isUnion {
			m = mapping{topic: reference.Key, name: name, value: v}
		}
		m.path = path + "."
		return m.withInner()
	}
	return all
}
