package bench

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const ownTasks = `
name: layers
nodes: 7
duration: 14s
groups:
  - {name: asker, count: 1, role: owner}
  - {name: fast, share: 0.3, role: member, device: xeon}
  - {name: slow, role: member, device: phone}
work:
  - {kind: tasks, requesters: [asker], workers: [fast, slow], tasks: 12, shape: 8x64x64, quorum: 1}
assert:
  - {metric: wrong results returned, equals: 0}
`

func TestTasksOfAScenario(t *testing.T) {
	s, err := scenarios.Parse("layers.yaml", []byte(ownTasks))
	if err != nil {
		t.Fatal(err)
	}
	table, err := Tasks(TasksOptions{Scenario: &s, Strategies: []string{"quorum-1", "quorum-2"}, Byzantine: []float64{0, 0.5}, Repeat: 1, Seed: 1})
	if err != nil || len(table.Rows) != 4 {
		t.Fatalf("error %v, table:\n%s", err, table)
	}
	const input = 4 * (8*64 + 64*64)
	alone, cheated, pair := table.Rows[0], table.Rows[1], table.Rows[2]
	if alone.Workers != 6 || alone.Accepted.Value != 0 || cheated.Accepted.Value == 0 || alone.Bytes < input || pair.Bytes < 1.7*alone.Bytes || pair.WorkerTime <= alone.WorkerTime {
		t.Errorf("want wrong results only with cheaters, and a higher cost for a quorum of 2:\n%s", table)
	}
	if !strings.Contains(table.String(), "What a task costs in layers:") || len(s.Groups) != 3 || s.Groups[1].Count != 0 {
		t.Errorf("the scenario has the groups %+v afterwards, and the table is:\n%s", s.Groups, table)
	}
}

func TestTasksOfAKernel(t *testing.T) {
	cases, err := (&TasksOptions{Kernel: gpu.BFS}).cases()
	if err != nil || len(cases) == 0 || slices.ContainsFunc(cases, func(c TasksCase) bool { return c.Strategy == "bisection" || c.Cheat != 1 }) {
		t.Errorf("error %v, cases %+v", err, cases)
	}
	table, err := Tasks(TasksOptions{Shape: "4x32x64", Strategies: []string{"quorum-1"}, Byzantine: []float64{0}, Workers: 4, Tasks: 5, Repeat: 1})
	if least := 4.0 * (4*32 + 32*64 + 4*64); err != nil || table.Rows[0].Bytes < least || table.Rows[0].Bytes > 1.2*least {
		t.Errorf("want a little over %v bytes (error: %v):\n%s", least, err, table)
	}
	idle := scenarios.Scenario{Name: "idle"}
	for want, o := range map[string]TasksOptions{
		"there is no such kernel":          {Kernel: "matmul"},
		"bisection verifies only pagerank": {Kernel: gpu.BFS, Strategies: []string{"bisection"}},
		"--shape: bfs.u32 takes a size":    {Kernel: gpu.BFS, Shape: "1x1x1"},
		"and there are 0":                  {Scenario: &idle},
		"change the groups":                {Scenario: &idle, Workers: 5},
	} {
		if _, err := Tasks(o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}
