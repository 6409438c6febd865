package kit

import (
	"maps"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Analysis is a request that has workers run a graph kernel, as a private task. Every analysis also takes "limit" and the
// options of such a task. It needs analysis.Schema.
type Analysis struct {
	Fields Fields
	// Ask returns the question, or denies the request. The elements that the fields name are live and have their types. The
	// fields "depth", "rounds" and "limit" are copied into the question afterwards.
	Ask func(s *Space, a Args) (analysis.Question, error)
}

// Analyst is the part of a node that runs analyses.
type Analyst interface {
	// Analyze submits a question as a private task with the request's options, and replies as run_task does. It calls ask only
	// if the user may submit tasks.
	Analyze(r module.Request, ask func() (analysis.Question, error)) error
}

// Depth is the field "depth" of a search.
func Depth() Field { return Int(1, analysis.MaxDepth).Optional() }

// Rounds is the field "rounds" of a ranking.
func Rounds() Field { return Int(1, analysis.MaxRounds).Optional() }

// AnyElement returns a field that is the id of an element which need not be an application's, and need not exist.
func AnyElement() Field { return Bytes(len(op.Element{}), len(op.Element{})) }

// taskOptions declares the types of a private task's options. Package tasks checks their values.
func taskOptions() Fields {
	number := Int(0, math.MaxUint32).Optional()
	word := Custom("a text", func(string) bool { return true }).Optional()
	return Fields{
		"verify": word, "referee": word, "quorum": number, "audit": number, "priority": number, "deadline": number,
		"lease": number, "retries": number, "today": number, "for_task": AnyElement().Optional(),
		"devices": Custom("a list of texts", func([]string) bool { return true }).Optional(),
	}
}

func (x Analysis) handler() func(*instance, module.Request) error {
	fields := taskOptions()
	fields["limit"] = Int(1, analysis.MaxVertices).Optional()
	maps.Copy(fields, x.Fields)
	return func(in *instance, r module.Request) error {
		analyst, able := in.host.(Analyst)
		if !able || in.host.Schema() < analysis.Schema {
			return step.DenyUnsupported.Errorf("unknown request %q", r.Name)
		}
		a, err := fields.Parse(r)
		if err != nil {
			return err
		}
		return r.Wrap(analyst.Analyze(r, func() (analysis.Question, error) {
			s := in.space(r.Log)
			err := fields.CheckElements(s, a)
			if err != nil {
				return analysis.Question{}, err
			}
			q, err := x.Ask(s, a)
			q.Depth = uint32(a.Int("depth"))
			q.Rounds = uint32(a.Int("rounds"))
			q.Limit = listLimit(a)
			return q, err
		}))
	}
}

// SharedGraph returns analysis.Shared of the space. Unlike the getters, it also has the elements of generic requests.
func (s *Space) SharedGraph(types, relations []string) *analysis.Graph {
	return analysis.Shared(s.graph, types, relations)
}
