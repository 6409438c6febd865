// Package structure has the analyses of a space's whole graph: what an element leads to, which parts are connected, and which
// elements matter most.
package structure

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Module returns the module.
func Module() module.Module {
	names := kit.Custom("a list of 1 to 32 names of 1 to 64 bytes", func(all []string) bool {
		invalid := func(name string) bool { return name == "" || len(name) > 64 }
		return 1 <= len(all) && len(all) <= 32 && !slices.ContainsFunc(all, invalid)
	}).Optional()
	direction := kit.OneOf(analysis.Out, analysis.In, analysis.Both).Optional()
	return kit.App{
		Name: "structure", Since: analysis.Schema,
		Analyses: map[string]kit.Analysis{
			"analyze_reach": {Ask: askReach, Fields: kit.Fields{
				"types": names, "relations": names, "from": kit.AnyElement(), "direction": direction, "depth": kit.Depth(),
			}},
			"analyze_components": {Ask: askComponents, Fields: kit.Fields{"types": names, "relations": names}},
			"analyze_ranks":      {Ask: askRanks, Fields: kit.Fields{"types": names, "relations": names, "rounds": kit.Rounds()}},
		},
	}.Module()
}

func selected(s *kit.Space, a kit.Args) *analysis.Graph {
	return s.SharedGraph(kit.Get[[]string](a, "types"), kit.Get[[]string](a, "relations"))
}

func askReach(s *kit.Space, a kit.Args) (analysis.Question, error) {
	source := op.Element(a.Bytes("from"))
	return analysis.Question{Graph: selected(s, a), Kernel: analysis.Reach, Source: source, Direction: a.Text("direction")}, nil
}

func askComponents(s *kit.Space, a kit.Args) (analysis.Question, error) {
	return analysis.Question{Graph: selected(s, a), Kernel: analysis.Components}, nil
}

func askRanks(s *kit.Space, a kit.Args) (analysis.Question, error) {
	return analysis.Question{Graph: selected(s, a), Kernel: analysis.Ranks}, nil
}
