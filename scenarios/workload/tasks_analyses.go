package workload

import (
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// The requests that have workers analyse the graph.
const (
	analyzeReach        = "analyze_reach"
	analyzeComponents   = "analyze_components"
	analyzeRanks        = "analyze_ranks"
	analyzeDependencies = "analyze_dependencies"
	analyzeTaskGroups   = "analyze_task_groups"
	analyzePriorities   = "analyze_priorities"
)

// tasksLinked is a ledger count.
const tasksLinked = "private tasks for a task of Goals"

// Analyses lists the analyses that Tasks.Kernels may name.
func Analyses() []string {
	return []string{analyzeReach, analyzeComponents, analyzeRanks, analyzeDependencies, analyzeTaskGroups, analyzePriorities}
}

func isAnalysis(name string) bool { return slices.Contains(Analyses(), name) }

func oneOf[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// analysisGenerator returns the generator of an analysis's fields, apart from the elements, which only the node knows.
func analysisGenerator(name string) inputGenerator {
	return func(r *rand.Rand, _ int) []byte {
		fields := map[string]any{}
		sometimes := func(field string, value any) {
			if r.IntN(3) == 0 {
				fields[field] = value
			}
		}
		sometimes("limit", oneOf(r, 1+r.IntN(8), 1000))
		switch name {
		case analyzeReach:
			fields["direction"] = oneOf(r, "out", "in", "both")
			sometimes("depth", 1+r.IntN(3))
		case analyzeDependencies:
			fields["direction"] = oneOf(r, "waits_for", "blocks")
			sometimes("depth", 1+r.IntN(2))
		case analyzeRanks, analyzePriorities:
			sometimes("rounds", oneOf(r, 1, 2+r.IntN(8), 64))
		}
		if name == analyzeReach || name == analyzeComponents || name == analyzeRanks {
			sometimes("types", oneOf(r, []string{"Goal", "Milestone", "Task"}, []string{"Channel", "Message", "Task", "Reference"}))
			sometimes("relations", oneOf(r, []string{"part_of", "depends_on"}, []string{"in_channel", "link_from", "link_to"}))
		}
		return encodeInput(fields)
	}
}

// find passes the oldest elements of a type to then.
func (c *requesterClient) find(h *sim.Hands, vertexType string, then func(elements [][]byte)) {
	c.graph.list(&c.user, h, "query", map[string]any{"query": vertexType + " | first 50"}, then)
}

// completeAnalysis turns the fields of run_task into those of an analysis, and calls send with its name. If the node has no
// element to start a search from, it asks for the components instead.
func (c *requesterClient) completeAnalysis(h *sim.Hands, name string, input []byte, fields map[string]any, r *rand.Rand, send func(do string)) {
	var own map[string]any
	err := cbor.Unmarshal(input, &own)
	if err != nil {
		panic(err) // analysisGenerator made it
	}
	for _, field := range []string{"name", "steps", "compare", "tolerance"} {
		delete(fields, field)
	}
	field, vertexType, required := "", "", false
	switch {
	case name == analyzeReach:
		field, vertexType, required = "from", oneOf(r, "Task", "Goal", "Message", "Channel"), true
	case name == analyzeDependencies:
		field, vertexType, required = "task", "Task", true
	case name == analyzeTaskGroups && r.IntN(2) == 0:
		field, vertexType = "goal", oneOf(r, "Goal", "Milestone")
	case name == analyzePriorities && r.IntN(2) == 0:
		field, vertexType = "feed", "Feed"
	default:
		maps.Copy(fields, own)
		send(name)
		return
	}
	c.find(h, vertexType, func(elements [][]byte) {
		if len(elements) == 0 && required {
			send(analyzeComponents)
			return
		}
		if len(elements) > 0 {
			fields[field] = oneOf(r, elements...)
		}
		maps.Copy(fields, own)
		send(name)
	})
}

// link sometimes makes a task one for a task of Goals, and then calls next. It may also update one of those, so that the
// critical path moves while tasks wait.
func (c *requesterClient) link(h *sim.Hands, fields map[string]any, r *rand.Rand, next func()) {
	if c.linked == 0 || r.Float64() >= c.linked {
		next()
		return
	}
	c.find(h, "Task", func(tasks [][]byte) {
		if len(tasks) > 0 {
			fields["for_task"] = oneOf(r, tasks...)
			fields["today"] = oneOf(r, 0, 0, 3, 20)
			h.Count(tasksLinked, 1)
		}
		if len(tasks) > 0 && r.IntN(6) == 0 {
			status := oneOf(r, "todo", "doing", "done")
			c.ask(h, "update_task", map[string]any{"task": oneOf(r, tasks...), "estimate": r.IntN(20), "status": status})
		}
		next()
	})
}
