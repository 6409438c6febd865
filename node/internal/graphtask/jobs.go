package graphtask

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// input holds the fields of all jobs' inputs. Each job takes its own and rejects the others.
type input struct {
	Version [][]byte `cbor:"version,omitempty"` // ids of operations; Prepare sorts them
	Schema  uint64   `cbor:"schema,omitempty"`  // operations of later schemas have no effect, so that releases agree

	Epochs tasks.Epochs `cbor:"epochs,omitempty"` // in a sealed space: operations under other keys have no effect

	Query string `cbor:"query,omitempty"` // graph.query

	Type string `cbor:"type,omitempty"` // graph.index: only elements of this type
	Prop string `cbor:"prop,omitempty"` // graph.index: only this property

	View string          `cbor:"view,omitempty"` // graph.view: the name of the request
	Args cbor.RawMessage `cbor:"args,omitempty"` // graph.view: its other fields, without the space
}

// job is a valid input.
type job struct {
	input
	heads   []op.ID // Version, ascending and distinct
	compute computation
}

// computation returns the fields of a job's output, given the state at its version.
type computation func(*graph.Graph) (map[string]any, error)

// decodeJob decodes and validates an input, in which the version and the schema may be missing.
func (w *Worker) decodeJob(log *journal.Log, name string, body []byte) (*job, error) {
	j := &job{}
	if len(body) == 0 { // an index needs no field
		body = []byte{emptyMap}
	}
	w.cfg.Charge(op.HashCost(len(body)))
	if err := codec.Strict.Decode(body, &j.input); err != nil {
		return nil, fmt.Errorf("%s: the input must be a CBOR map of its fields: %w", name, err)
	}
	if err := j.checkFields(name); err != nil {
		return nil, err
	}
	var err error
	if j.heads, err = decodeVersion(j.Version); err == nil {
		j.compute, err = w.plan(log, name, &j.input)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return j, nil
}

// emptyMap is the CBOR of a map without entries.
const emptyMap = 0xa0

// checkFields checks that the input has only the fields of one job, within their limit.
func (in *input) checkFields(name string) error {
	for _, f := range []struct {
		job, name string
		size      int
	}{
		{Query, "query", len(in.Query)},
		{Index, "type", len(in.Type)}, {Index, "prop", len(in.Prop)},
		{View, "view", len(in.View)}, {View, "args", len(in.Args)},
	} {
		switch {
		case f.size > 0 && f.job != name:
			return fmt.Errorf("%s takes no %s", name, f.name)
		case f.size > maxArgs:
			return step.DenyLimit.Errorf("%s: %s has %d bytes; the limit is %d", name, f.name, f.size, maxArgs)
		}
	}
	return nil
}

// decodeVersion returns the distinct ids of a version, ascending.
func decodeVersion(version [][]byte) (heads []op.ID, err error) {
	if version != nil && len(version) == 0 {
		return nil, fmt.Errorf("version is empty; leave it out for the current one")
	}
	for i, id := range version {
		if len(id) != len(op.ID{}) {
			return nil, fmt.Errorf("version[%d] is not an operation id of %d bytes", i, len(op.ID{}))
		}
		heads = append(heads, op.ID(id))
	}
	slices.SortFunc(heads, op.ID.Compare)
	return slices.Compact(heads), nil
}

// plan validates the fields of one job and returns its computation.
func (w *Worker) plan(log *journal.Log, name string, in *input) (computation, error) {
	switch name {
	case Query:
		return w.planQuery(in)
	case Index:
		return func(g *graph.Graph) (map[string]any, error) { return w.buildIndex(g, in.Type, in.Prop) }, nil
	case View:
		return w.planView(log, in)
	}
	return nil, step.DenyUnsupported.Errorf("there is no such job")
}

func (w *Worker) planQuery(in *input) (computation, error) {
	q, err := graph.ParseQuery(in.Query)
	return func(g *graph.Graph) (map[string]any, error) {
		r, work, ok := g.AskWithin(q, w.limits.work)
		w.cfg.Charge(costWork * time.Duration(work))
		switch {
		case !ok:
			return nil, w.tooMuchWork(Query)
		case r.IsTotal:
			return map[string]any{"total": r.Total}, nil
		}
		return map[string]any{"elements": append([]op.Element{}, r.Elements...)}, nil
	}, err
}

// tooMuchWork is the error of a job that reached the limit on work. It is not an output, because the count may differ
// between workers.
func (w *Worker) tooMuchWork(name string) error {
	return step.DenyLimit.Errorf("%s: it examines more than %d elements, values and words", name, w.limits.work)
}

func (w *Worker) planView(log *journal.Log, in *input) (computation, error) {
	views := w.cfg.Router.Views()
	render := views[in.View]
	if render == nil {
		return nil, fmt.Errorf("view is %q; want one of %s", in.View, strings.Join(slices.Sorted(maps.Keys(views)), ", "))
	}
	r := module.Request{Name: in.View, Body: in.Args, Log: log}
	if len(r.Body) == 0 {
		r.Body = []byte{emptyMap}
	}
	_, err := render(r, graph.New(nil)) // the empty state validates the arguments at no cost
	return func(g *graph.Graph) (map[string]any, error) {
		view, err := render(r, g)
		if err != nil {
			return nil, err
		}
		encoded := codec.Encode(view)
		w.cfg.Charge(costViewKB * time.Duration(1+len(encoded)/1024))
		return map[string]any{"view": cbor.RawMessage(encoded)}, nil
	}, err
}
