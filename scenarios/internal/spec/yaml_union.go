package spec

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// decodeUnion reads {kind: K, fields of K} into a new spec of kind K and stores it in dst. It works on the syntax tree so
// that errors have the right line and column.
func decodeUnion[S any](dst *S, node ast.Node, what string, kinds []string, newSpec func(kind string) S) error {
	at := node.GetToken().Position
	fields, ok := node.(*ast.MappingNode)
	if single, one := node.(*ast.MappingValueNode); one {
		fields, ok = ast.Mapping(single.GetToken(), false, single), true
	}
	if !ok {
		return fmt.Errorf("[%d:%d] %s must be a mapping with a kind", at.Line, at.Column, what)
	}
	rest := ast.Mapping(fields.GetToken(), false)
	kind := ""
	for _, v := range fields.Values {
		if v.Key.String() == "kind" {
			kind = strings.Trim(v.Value.String(), `"'`)
			at = v.Value.GetToken().Position
		} else {
			rest.Values = append(rest.Values, v)
		}
	}
	if !slices.Contains(kinds, kind) {
		return fmt.Errorf("[%d:%d] %s has no kind %q: it is one of %s", at.Line, at.Column, what, kind, strings.Join(kinds, ", "))
	}
	value := newSpec(kind)
	if len(rest.Values) > 0 {
		if err := yaml.NodeToValue(rest, value, yaml.Strict()); err != nil {
			return err
		}
	}
	*dst = value
	return nil
}

// encodeUnion returns {kind: K, fields of K} for printing.
func encodeUnion(kind string, value any) (any, error) {
	text, err := yaml.Marshal(value)
	if err != nil {
		return nil, err
	}
	var fields yaml.MapSlice
	if err := yaml.Unmarshal(text, &fields); err != nil {
		return nil, err
	}
	return append(yaml.MapSlice{{Key: "kind", Value: kind}}, fields...), nil
}

// UnmarshalYAML reads a workload of any kind.
func (w *Work) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(&w.Spec, n, "work", workload.Kinds(), workload.NewSpec)
}

// MarshalYAML returns the workload's kind and fields.
func (w Work) MarshalYAML() (any, error) { return encodeUnion(w.Kind(), w.Spec) }

// UnmarshalYAML reads a fault of any kind.
func (f *Fault) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(&f.Spec, n, "fault", fault.Kinds(), fault.NewSpec)
}

// MarshalYAML returns the fault's kind and fields.
func (f Fault) MarshalYAML() (any, error) { return encodeUnion(f.Kind(), f.Spec) }

// UnmarshalYAML reads a Byzantine strategy of any kind.
func (l *Liar) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(&l.Spec, n, "liar", byzantine.Kinds(), byzantine.NewSpec)
}

// MarshalYAML returns the strategy's kind and fields.
func (l Liar) MarshalYAML() (any, error) { return encodeUnion(l.Kind(), l.Spec) }
