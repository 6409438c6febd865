package goals

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The directions of analyze_dependencies.
const waitsFor, blocks = "waits_for", "blocks"

func analyses() map[string]kit.Analysis {
	return map[string]kit.Analysis{
		"analyze_dependencies": {Ask: askDependencies, Fields: kit.Fields{
			"task": kit.Element(taskType), "direction": kit.OneOf(waitsFor, blocks).Optional(), "depth": kit.Depth(),
		}},
		"analyze_task_groups": {Ask: askGroups, Fields: kit.Fields{"goal": kit.Element(goalType, milestoneType).Optional()}},
	}
}

// waiting returns all tasks, with the dependencies in force between open ones. A task that is done holds up nothing.
func (p *plan) waiting() *analysis.Graph {
	g := &analysis.Graph{Vertices: p.Vertices}
	for _, i := range p.open(p.all) {
		for _, needed := range p.open(p.Needs[i]) {
			g.AddEdge(i, needed)
		}
	}
	return g
}

func askDependencies(s *kit.Space, a kit.Args) (analysis.Question, error) {
	q := analysis.Question{Graph: readPlan(s).waiting(), Kernel: analysis.Reach, Source: a.Element("task")}
	if a.Text("direction") == blocks {
		q.Direction = analysis.In
	}
	return q, nil
}

// askGroups analyses all tasks, since two of one goal may be connected through those of another.
func askGroups(s *kit.Space, a kit.Args) (analysis.Question, error) {
	p := readPlan(s)
	q := analysis.Question{Graph: p.waiting(), Kernel: analysis.Components, Weights: map[op.Element]uint32{}}
	for _, i := range p.open(p.selected(a)) {
		q.Weights[p.Vertices[i]] = 1
	}
	return q, nil
}
