package builtin

import (
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The limits of the graph kernels.
const maxAnalysedVertices, maxAnalysedEdges = 1 << 17, 1 << 19

// Analyses describes the analyses of a space's whole graph, and those of the applications. The compute checker checks their
// results.
func Analyses(ofApplications ...map[string]*apps.Analysis) apps.App {
	all := graphAnalyses()
	for _, more := range ofApplications {
		maps.Copy(all, more)
	}
	app := apps.App{
		Name: "analyses", Requests: map[string]apps.Request{},
		Meanings: joined(optionMeanings(), apps.Meanings{
			"limit":     "most items in each list, 50 by default",
			"types":     "the types of the vertices to analyse, at most 32; all if absent",
			"relations": "the types of the relations to analyse, at most 32; all if absent",
			"depth":     "most relations to follow in a row; 1024 if absent",
			"rounds":    "rounds of PageRank; 20 if absent",
		}),
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		a := all[name]
		optional := joined(taskOptions(), a.Optional)
		optional["limit"] = apps.IntRange(1, maxAnalysedVertices)
		app.Requests[name] = apps.Request{
			About: a.About + " Needs release 5.", Meanings: a.Meanings, RequestTraits: submitsTask(), Analysis: a,
			Schema:    apps.Schema{Required: a.Required, Optional: optional, Strict: true, ExactCase: true},
			MinSchema: model.AnalysisSchema, Precondition: analysisCanRun(a),
		}
	}
	return app
}

func graphAnalyses() map[string]*apps.Analysis {
	selection := apps.Fields{"types": typeNames, "relations": typeNames}
	return map[string]*apps.Analysis{
		"analyze_reach": {
			About:    "Has workers find the vertices that an element leads to, and their distances.",
			Meanings: apps.Meanings{"from": "the vertex to start from", "direction": "which way to follow relations: out (if absent), in or both"},
			Required: apps.Fields{"from": apps.ElementID},
			Optional: joined(selection, apps.Fields{"direction": apps.OneOf("out", "in", "both"), "depth": apps.IntRange(1, apps.MaxAnalysisDepth)}),
			Kernel:   gpu.BFS, Ask: askReach,
		},
		"analyze_components": {
			About:    "Has workers find the groups of vertices that relations connect.",
			Optional: selection, Kernel: gpu.Components, Ask: selectedGraph,
		},
		"analyze_ranks": {
			About:    "Has workers rank the vertices with PageRank.",
			Optional: joined(selection, apps.Fields{"rounds": apps.IntRange(1, apps.MaxAnalysisRounds)}), Kernel: gpu.PageRank, Ask: selectedGraph,
		},
	}
}

func typeNames(raw cbor.RawMessage) string {
	n := len(apps.As[[]cbor.RawMessage](raw))
	if n < 1 || n > 32 {
		return "is not a list of 1 to 32 names"
	}
	return apps.ListOf(apps.TextOf(1, 64))(raw)
}

func selectedGraph(s *apps.Scene, f apps.Values) apps.Question {
	return s.SharedGraph(apps.As[[]string](f["types"]), apps.As[[]string](f["relations"]))
}

func askReach(s *apps.Scene, f apps.Values) apps.Question {
	q := selectedGraph(s, f)
	q.Source = f.Element("from")
	q.Direction = f.Text("direction")
	if !slices.Contains(q.Vertices, q.Source) {
		q.NotFound = "it starts from no vertex of the analysed graph"
	}
	return q
}

func analysisCanRun(a *apps.Analysis) apps.Precondition {
	return func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
		spec, ok := f.History.TaskSpecOf(r.Body)
		if !ok {
			return "", false
		}
		a.Complete(&spec, apps.As[apps.Values](r.Body))
		why, allowed := specCanRun(f, r, &spec)
		elements := len(f.Created)
		mayBeTooLarge := elements > min(maxAnalysedVertices, maxAnalysedEdges/2) || spec.Steps*8*(elements+2) > model.MaxTaskStates
		if r.DenialCode == step.DenyNotFound || r.DenialCode == step.DenyLimit && mayBeTooLarge { // see compute/task-named-elements
			return why, false
		}
		return why, allowed
	}
}
