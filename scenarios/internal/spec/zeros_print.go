package spec

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// writtenZeros returns the fields of a struct that its Zeros names, and that are still zero.
func writtenZeros(v reflect.Value) []yamlfile.Field {
	if v.Kind() != reflect.Struct || !v.CanAddr() {
		return nil
	}
	zeros := explicit.Of(v)
	if zeros == nil || *zeros == "" {
		return nil
	}
	return slices.DeleteFunc(yamlfile.Fields(v), func(f yamlfile.Field) bool { return !explicit.Has(*zeros, f.Key) || !isZero(f.Value) })
}

// encodeFields returns the keys of a struct for printing, with the zeros that the user wrote.
func encodeFields(value any) (yaml.MapSlice, error) {
	text, err := yaml.Marshal(value)
	if err != nil {
		return nil, err
	}
	var fields yaml.MapSlice
	if err := yaml.Unmarshal(text, &fields); err != nil {
		return nil, err
	}
	for _, f := range writtenZeros(reflect.Indirect(reflect.ValueOf(value))) {
		item := yaml.MapItem{Key: f.Key, Value: 0}
		if zeroText(f.Value) == "[]" {
			item.Value = []any{}
		}
		if !slices.ContainsFunc(fields, func(printed yaml.MapItem) bool { return printed.Key == f.Key }) {
			fields = append(fields, item)
		}
	}
	return fields, nil
}

// MarshalYAML returns the group's fields, with the zeros that the user wrote.
func (g Group) MarshalYAML(context.Context) (any, error) {
	type plain Group
	if g.Zeros == "" {
		return plain(g), nil
	}
	return encodeFields((*plain)(&g))
}

// MarshalYAML returns the publication's fields, with the zeros that the user wrote.
func (p Publication) MarshalYAML(context.Context) (any, error) {
	type plain Publication
	if p.Zeros == "" {
		return plain(p), nil
	}
	return encodeFields((*plain)(&p))
}

// ZeroPaths returns the keys whose 0 the user wrote, such as groups[1].count. A plan lists them, because any other 0 in a
// plan stands for the default.
func ZeroPaths(s *Scenario) (paths []string) {
	for _, m := range s.mappings() {
		for _, f := range writtenZeros(m.value) {
			paths = append(paths, m.path+f.Key)
		}
	}
	return paths
}

// RestoreZeros is the reverse of ZeroPaths.
func RestoreZeros(s *Scenario, paths []string) error {
	byPath := map[string]mapping{}
	for _, m := range s.mappings() {
		byPath[m.path] = m
	}
	for _, path := range paths {
		cut := strings.LastIndexByte(path, '.') + 1
		m, found := byPath[path[:cut]]
		key := path[cut:]
		if !found || !m.field(key).IsValid() || explicit.Of(m.value) == nil {
			return fmt.Errorf("the scenario has no key %q that can be 0; remove it from this list", path)
		}
		explicit.Add(explicit.Of(m.value), key)
	}
	return nil
}
