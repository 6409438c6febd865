package bench

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// shapedTasks is the default number of tasks of a shape, which may be thousands of times as large as the usual ones.
const shapedTasks = 200

// load returns what all cases have in common, and the default cheating rates. Rare cheaters need too many tasks for a user's load.
func (o *TasksOptions) load() (c TasksCase, rates []float64, err error) {
	c = TasksCase{Kernel: o.Kernel, Shape: o.Shape}
	if o.Shape != "" && o.Scenario == nil {
		c.Kernel, c.Tasks = cmp.Or(o.Kernel, gpu.MatMul), shapedTasks
	}
	if o.Kernel != "" && !slices.Contains(gpu.Names(), o.Kernel) {
		return c, nil, fmt.Errorf("--kernel %s: there is no such kernel; there are %s", o.Kernel, strings.Join(gpu.Names(), ", "))
	}
	if o.Scenario != nil {
		if c.Workers, c.Tasks, err = o.sizeOfScenario(); err != nil {
			return c, nil, err
		}
		c.Scenario = o.Scenario.Name
	}
	if o.Shape != "" {
		tasks := o.ownTasks()
		if _, err := tasks.Deeds(); err != nil {
			return c, nil, fmt.Errorf("--%w", err)
		}
	}
	if c == (TasksCase{}) {
		return c, []float64{1, 0.01}, nil
	}
	return c, []float64{1}, nil
}

// ownTasks returns the scenario's workload tasks, or an empty one, with the options' kernel and shape.
func (o *TasksOptions) ownTasks() (tasks workload.Tasks) {
	if o.Scenario != nil {
		if all := tasksOf(o.Scenario); len(all) > 0 {
			tasks = *o.Scenario.Work[all[0]].Spec.(*workload.Tasks)
		}
	}
	if o.Kernel != "" {
		tasks.Kernels = []string{o.Kernel}
	}
	if o.Shape != "" {
		tasks.Size, tasks.Shape = 0, o.Shape
	}
	return tasks
}

// tasksOf returns the indices of a scenario's workloads of the kind tasks.
func tasksOf(s *scenarios.Scenario) (indices []int) {
	for i, w := range s.Work {
		if _, ok := w.Spec.(*workload.Tasks); ok {
			indices = append(indices, i)
		}
	}
	return indices
}

// checkFits returns an error if a strategy can verify only another kernel than the tasks have.
func (o *TasksOptions) checkFits(strategy string) error {
	s, _ := TasksCase{Strategy: strategy}.strategy()
	isOpen := o.Scenario == nil && o.Kernel == "" && o.Shape == ""
	if s.tasks.Kernels == nil || isOpen || slices.Equal(o.ownTasks().Kernels, s.tasks.Kernels) {
		return nil
	}
	return fmt.Errorf("--strategy %s verifies only %s: give --kernel %[2]s, or another strategy", strategy, s.tasks.Kernels[0])
}

// sizeOfScenario returns the number of honest workers and of tasks in the options' scenario.
func (o *TasksOptions) sizeOfScenario() (workers, tasks int, err error) {
	s := o.Scenario
	if o.Workers != 0 {
		return 0, 0, errors.New("--workers: with --scenario, change the groups of the file instead")
	}
	if n := len(tasksOf(s)); n != 1 {
		return 0, 0, spec.Blame(s, fmt.Errorf("work: bench tasks needs one workload of the kind tasks, and there are %d", n))
	}
	sizes, err := spec.GroupSizes(s, s.Nodes)
	if err != nil {
		return 0, 0, err
	}
	own := o.ownTasks()
	for i, g := range s.Groups {
		if isHonestWorker(g, own) {
			workers += sizes[i]
		}
	}
	if workers == 0 {
		return 0, 0, spec.Blame(s, errors.New("work: the workload tasks names no honest workers"))
	}
	return workers, own.Tasks, nil
}

func isHonestWorker(g scenarios.Group, tasks workload.Tasks) bool {
	return g.Liar == nil && slices.Contains(tasks.Workers, g.Name)
}

// scenarioOf returns a case's run. In the options' scenario it sets the strategy, and moves a share of each group of workers to
// the clique. It drops what the scenario claims, since that is about its own strategy.
func (o *TasksOptions) scenarioOf(c TasksCase, strategy workload.Tasks) scenarios.Scenario {
	if o.Scenario == nil {
		return c.scenario(strategy)
	}
	s, tasks := *o.Scenario, o.ownTasks()
	s.Assert, s.Expect, s.Published = nil, nil, nil
	tasks.Tasks, tasks.Steps = c.Tasks, cmp.Or(tasks.Steps, strategy.Steps)
	tasks.Verify, tasks.Quorum, tasks.Audit, tasks.Referee = strategy.Verify, strategy.Quorum, strategy.Audit, strategy.Referee
	tasks.Workers, s.Groups, s.Work = slices.Clone(tasks.Workers), slices.Clone(s.Groups), slices.Clone(s.Work)
	sizes, _ := spec.GroupSizes(&s, s.Nodes) // sizeOfScenario has checked them
	seen, moved := 0, 0
	for i, g := range o.Scenario.Groups {
		if sizes[i] > 0 {
			s.Groups[i].Count, s.Groups[i].Share = sizes[i], 0
		}
		if !isHonestWorker(g, tasks) {
			continue
		}
		seen += sizes[i]
		cheaters := s.Groups[i]
		cheaters.Count, cheaters.Liar = seen*c.cheaters()/c.Workers-moved, c.clique()
		moved += cheaters.Count
		switch cheaters.Count {
		case 0:
		case sizes[i]:
			s.Groups[i] = cheaters
		default:
			s.Groups[i].Count -= cheaters.Count
			cheaters.Name += "-cheaters"
			s.Groups, tasks.Workers = append(s.Groups, cheaters), append(tasks.Workers, cheaters.Name)
		}
	}
	s.Work[tasksOf(&s)[0]] = scenarios.Work{Spec: &tasks}
	return s
}

// extraTime returns how much longer a run of the benchmark's own scenario lasts for a large shape, so that its workers are still
// idle most of the time. A laptop takes 5 ns for a multiply-add.
func (c TasksCase) extraTime(kernel string) time.Duration {
	shape, err := gpu.ParseShape(c.Shape)
	if err != nil || kernel == gpu.CosineTopK {
		return 0
	}
	const executions, idleFactor = 3, 4
	job := 5 * time.Duration(shape[0]) * time.Duration(shape[1]) * time.Duration(shape[2])
	return (job * executions * idleFactor * time.Duration(c.Tasks) / time.Duration(c.Workers)).Round(time.Second)
}

// loadName describes what the options changed of the tasks, for a table and for baselines. It is empty for the default.
func (c TasksCase) loadName() string {
	return strings.Join(strings.Fields(c.Scenario+" "+c.Kernel+" "+c.Shape), " ")
}
