package goals

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Analyses describes the analyses of Goals.
func Analyses() map[string]*apps.Analysis {
	return map[string]*apps.Analysis{
		"analyze_dependencies": {
			About:    "Has workers find the open tasks that a task of Goals waits for or blocks, directly or not.",
			Meanings: apps.Meanings{"task": "the task", "direction": "waits_for (if absent) or blocks"},
			Required: apps.Fields{"task": apps.ElementID},
			Optional: apps.Fields{"direction": apps.OneOf("waits_for", "blocks"), "depth": apps.IntRange(1, apps.MaxAnalysisDepth)},
			Kernel:   gpu.BFS, Ask: askDependencies,
		},
		"analyze_task_groups": {
			About:    "Has workers divide the open tasks of Goals into groups that do not depend on each other.",
			Meanings: apps.Meanings{"goal": "a goal or a milestone; without it, all tasks"},
			Optional: apps.Fields{"goal": apps.ElementID},
			Kernel:   gpu.Components, Ask: askGroups,
		},
	}
}

// blocking returns a question about all tasks, with an arc from each open one to its blockers.
func (p project) blocking() apps.Question {
	q := apps.Question{Vertices: p.tasks}
	for _, task := range apps.Where(p.tasks, p.isOpen) {
		for _, blocker := range p.blockers(task) {
			q.Arcs = append(q.Arcs, apps.Arc{From: task, To: blocker})
		}
	}
	return q
}

func askDependencies(s *apps.Scene, f apps.Values) apps.Question {
	q := newProject(s, f).blocking()
	q.Source = f.Element("task")
	if f.Text("direction") == "blocks" {
		q.Direction = "in"
	}
	if !s.Is(q.Source, "Task") {
		q.NotFound = "its task is no live Task"
	}
	return q
}

func askGroups(s *apps.Scene, f apps.Values) apps.Question {
	p := newProject(s, f)
	q := p.blocking()
	q.Weights = map[apps.ID]int64{}
	for _, task := range apps.Where(p.scope(), p.isOpen) {
		q.Weights[task] = 1
	}
	if f.Has("goal") && !s.Is(f.Element("goal"), "Goal", "Milestone") {
		q.NotFound = "its goal is no live Goal or Milestone"
	}
	return q
}

// isCritical reports whether a task's goal would finish later if the task took a day longer.
func isCritical(s *apps.Scene, task apps.ID, today int64) bool {
	if !s.Is(task, "Task") {
		return false
	}
	p := newProject(s, apps.Values{"today": decode.Encode(today)})
	open := apps.Where(p.within(p.goalOf(task)), p.isOpen)
	delayed := func(t apps.ID) int64 {
		if t == task {
			return p.left(t) + 1
		}
		return p.left(t)
	}
	return p.longestPath(open, delayed) > p.longestPath(open, p.left)
}
