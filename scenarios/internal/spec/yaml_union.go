package spec

import (
	"context"
	"reflect"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Unions describes workloads, faults and Byzantine strategies to the decoder.
func Unions() yamlfile.Unions {
	return yamlfile.Unions{
		reflect.TypeFor[Work]():  {Noun: "workload", Kinds: workload.Kinds(), New: func(kind string) any { return workload.NewSpec(kind) }},
		reflect.TypeFor[Fault](): {Noun: "fault", Kinds: fault.Kinds(), New: func(kind string) any { return fault.NewSpec(kind) }},
		reflect.TypeFor[Liar]():  {Noun: "strategy", Kinds: byzantine.Kinds(), New: func(kind string) any { return byzantine.NewSpec(kind) }},
	}
}

// decodeUnion serves programs that decode a scenario with the YAML library themselves.
func decodeUnion(into any, n ast.Node) error {
	return yamlfile.DecodeNode("scenario", n, into, Unions()).Err()
}

// encodeUnion returns {kind: K, fields of K} for printing.
func encodeUnion(kind string, value any) (any, error) {
	fields, err := encodeFields(value)
	if err != nil {
		return nil, err
	}
	return append(yaml.MapSlice{{Key: "kind", Value: kind}}, fields...), nil
}

// UnmarshalYAML reads a workload of any kind.
func (w *Work) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(w, n)
}

// MarshalYAML returns the workload's kind and fields.
func (w Work) MarshalYAML() (any, error) { return encodeUnion(w.Kind(), w.Spec) }

// UnmarshalYAML reads a fault of any kind.
func (f *Fault) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(f, n)
}

// MarshalYAML returns the fault's kind and fields.
func (f Fault) MarshalYAML() (any, error) { return encodeUnion(f.Kind(), f.Spec) }

// UnmarshalYAML reads a Byzantine strategy of any kind.
func (l *Liar) UnmarshalYAML(_ context.Context, n ast.Node) error {
	return decodeUnion(l, n)
}

// MarshalYAML returns the strategy's kind and fields.
func (l Liar) MarshalYAML() (any, error) { return encodeUnion(l.Kind(), l.Spec) }
