package bench

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// TasksOptions selects the cases of the tasks benchmark: every combination of cheating rate, strategy and Byzantine
// share. Empty lists and zeros mean the defaults.
type TasksOptions struct {
	Strategies []string  // of TaskStrategies, or quorum-N for any N up to 16
	Byzantine  []float64 // shares of the workers that form a clique
	Cheat      []float64 // shares of its jobs on which the clique cheats
	Audit      float64   // share of the results that adaptive, spot-check and validator check, in steps of 0.001; 0 means 0.2
	Workers    int       // the default depends on the cheating rate, like that of Tasks
	Tasks      int       // per run
	Seed       uint64    // of the first run of each case
	Repeat     int       // runs per case, with consecutive seeds
	Jobs       int       // the most runs at once; 0 means 1

	// Kernel is the job of every task, and Shape its sides, as in the workload tasks. Empty means those of Scenario, or small jobs.
	Kernel, Shape string
	// Scenario replaces the network, the hosts, the faults and the workloads. It must have one workload tasks, whose strategy and
	// workers are varied. Workers must then be 0.
	Scenario *scenarios.Scenario

	Progress func(string)
	Stop     func() string
}

// TasksCase is a configuration whose runs differ only in their seed.
type TasksCase struct {
	Strategy  string  `json:"strategy"`
	Byzantine float64 `json:"byzantine"` // as rounded to whole workers
	Cheat     float64 `json:"cheat"`
	Workers   int     `json:"workers"`
	Tasks     int     `json:"tasks"`
	Audit     float64 `json:"audit,omitempty"`  // missing if it is the default, or the strategy has no audits
	Kernel    string  `json:"kernel,omitempty"` // as in TasksOptions, like the next two
	Shape     string  `json:"shape,omitempty"`
	Scenario  string  `json:"scenario,omitempty"` // its name
}

// TasksRun holds what the compute checker counted in one run.
type TasksRun struct {
	Seed       uint64  `json:"seed"`
	Settled    float64 `json:"settled"`
	Returned   float64 `json:"wrong_returned"` // wrong results that Byzantine workers returned
	Accepted   float64 `json:"wrong_accepted"`
	Standing   float64 `json:"wrong_standing"` // accepted, and not revisited by the end
	Upheld     float64 `json:"wrong_upheld"`   // of Returned, those of the tasks that Standing counts
	Redundancy float64 `json:"redundancy"`
	OwnShare   float64 `json:"requester_share_percent"` // of a task's work, what its requester computed itself
	Convicted  float64 `json:"convicted"`
	Bytes      float64 `json:"bytes_per_task"`
	WorkerTime float64 `json:"worker_s_per_task"`
	Settling   float64 `json:"settle_p50_s"` // the median time to settle
	Digest     string  `json:"digest"`
}

// benchAudit is the share of results that the sampling strategies check by default, which is the node's default for adaptive.
const benchAudit = 0.2

// testedShape is that of the products under Freivalds' test, unless the options choose the tasks. The test saves nothing on tiny ones.
const testedShape = "32x64x64"

// maxQuorum is the largest quorum that a task may ask for.
const maxQuorum = 16

// taskStrategy is a row of the benchmark: the settings of its tasks, which name a kernel if it can verify no other,
// and the share of tasks that theory expects to end with a wrong result. The formula returns NaN if there is none.
type taskStrategy struct {
	name    string
	tasks   workload.Tasks
	formula func(TasksCase) float64
}

func quorumStrategy(m int) taskStrategy {
	return taskStrategy{fmt.Sprintf("quorum-%d", m), workload.Tasks{Quorum: m}, func(c TasksCase) float64 { return c.Cheat * outvoted(m, c.Byzantine) }}
}

// taskStrategies returns the strategies that run by default.
func taskStrategies(audit float64) []taskStrategy {
	sampled := func(name string) taskStrategy {
		return taskStrategy{name, workload.Tasks{Verify: []string{name}, Audit: new(audit)}, func(c TasksCase) float64 {
			return c.Byzantine / ((1 - c.Byzantine) * audit * float64(c.Tasks) / float64(c.Workers) * math.E)
		}}
	}
	return []taskStrategy{
		quorumStrategy(2), quorumStrategy(3),
		{"boinc", workload.Tasks{Verify: []string{"adaptive"}, Audit: new(0.0), Referee: "none"}, func(TasksCase) float64 { return math.NaN() }},
		sampled("adaptive"), sampled("spot-check"), sampled("validator"),
		{"bisection", workload.Tasks{Verify: []string{"bisection"}, Steps: 4, Kernels: []string{gpu.PageRankStep}}, func(c TasksCase) float64 { return c.Cheat * c.Byzantine * c.Byzantine }},
		{"freivalds", workload.Tasks{Verify: []string{"freivalds"}, Kernels: []string{gpu.MatMulInt8}, Shape: testedShape}, func(TasksCase) float64 { return math.NaN() }},
	}
}

// TaskStrategies returns the names of the strategies that the tasks benchmark runs by default.
func TaskStrategies() (names []string) {
	for _, s := range taskStrategies(benchAudit) {
		names = append(names, s.name)
	}
	return names
}

// outvoted returns the probability that m colluders are drawn before m honest workers, at a Byzantine share f.
func outvoted(m int, f float64) (p float64) {
	ways := 1.0 // C(m-1+j, j)
	for j := range m {
		p += ways * math.Pow(f, float64(m)) * math.Pow(1-f, float64(j))
		ways *= float64(m+j) / float64(j+1)
	}
	return p
}

// Tasks measures how many wrong results each verification strategy lets through, and at what cost, among whole nodes.
// All checkers run, and a violation is an error.
func Tasks(o TasksOptions) (t TasksTable, err error) {
	cases, err := o.cases()
	if err != nil {
		return t, err
	}
	type seeded struct {
		TasksCase
		seed uint64
	}
	repeat := cmp.Or(o.Repeat, 2)
	var all []seeded
	for _, c := range cases {
		for i := range uint64(repeat) {
			all = append(all, seeded{c, o.Seed + i})
		}
	}
	measure := func(c seeded) (TasksRun, error) {
		s, _ := c.strategy()
		return o.measure(c.TasksCase, s.tasks, c.seed)
	}
	var runs []TasksRun
	for r, err := range inorder.Map(all, o.Jobs, measure) {
		if err != nil {
			return t, err
		}
		c := cases[len(t.Rows)]
		if o.Progress != nil {
			o.Progress(fmt.Sprintf("%s, seed %d", c.name(), r.Seed))
		}
		runs = append(runs, r)
		if len(runs) == repeat {
			s, _ := c.strategy()
			t.Rows = append(t.Rows, newTasksRow(c, runs, s.formula(c)))
			runs = nil
		}
	}
	return t, nil
}

// strategy returns the case's strategy, if its name is known.
func (c TasksCase) strategy() (s taskStrategy, ok bool) {
	all := taskStrategies(cmp.Or(c.Audit, benchAudit))
	for m := 1; m <= maxQuorum; m++ {
		all = append(all, quorumStrategy(m))
	}
	i := slices.IndexFunc(all, func(s taskStrategy) bool { return s.name == c.Strategy })
	if i < 0 {
		return s, false
	}
	return all[i], true
}

// HasAudits reports whether TasksOptions.Audit applies to the named strategy.
func HasAudits(strategy string) bool {
	s, _ := TasksCase{Strategy: strategy}.strategy()
	return s.tasks.Audit != nil && *s.tasks.Audit > 0
}

func (c TasksCase) name() string {
	return fmt.Sprintf("%s, %.4g %% Byzantine, cheating on %.4g %%", c.Strategy, 100*c.Byzantine, 100*c.Cheat)
}

// cases lists the cases. Workers that always cheat are many, so that drawing without replacement hardly matters. Rare
// cheaters are few, since each must do thousands of jobs before an audit is likely to meet one of its wrong results.
func (o *TasksOptions) cases() ([]TasksCase, error) {
	for _, name := range o.Strategies {
		if _, ok := (TasksCase{Strategy: name}).strategy(); !ok {
			return nil, fmt.Errorf("--strategy %s: there is no such strategy; there are %s, and quorum-N for N from 1 to %d",
				name, strings.Join(TaskStrategies(), ", "), maxQuorum)
		}
		if err := o.checkFits(name); err != nil {
			return nil, err
		}
	}
	audit := math.Round(1000*cmp.Or(o.Audit, benchAudit)) / 1000 // as a task has it
	if !(audit > 0 && audit <= 1) {
		return nil, fmt.Errorf("--audit %v: give a fraction from 0.001 to 1", o.Audit)
	}
	load, rates, err := o.load()
	if err != nil {
		return nil, err
	}
	var all []TasksCase
	for _, base := range vary([]TasksCase{load}, o.Cheat, rates, func(c *TasksCase, rate float64) { c.Cheat = rate }) {
		tasks, shares, strategies := 2000, []float64{0.1, 0.2, 0.3}, TaskStrategies()
		if base.cheatsRarely() {
			tasks, shares, strategies = 30_000, []float64{0.2}, []string{"boinc", "adaptive", "spot-check", "validator"}
		}
		strategies = where(strategies, func(name string) bool { return o.checkFits(name) == nil })
		base.Workers, base.Tasks = cmp.Or(o.Workers, base.Workers, base.defaultWorkers()), cmp.Or(o.Tasks, base.Tasks, tasks)
		cases := vary([]TasksCase{base}, o.Strategies, strategies, func(c *TasksCase, name string) {
			c.Strategy = name
			if audit != benchAudit && HasAudits(name) {
				c.Audit = audit
			}
		})
		all = append(all, vary(cases, o.Byzantine, shares, func(c *TasksCase, f float64) {
			c.Byzantine = math.Round(f*float64(c.Workers)) / float64(c.Workers)
		})...)
	}
	for _, c := range all {
		s, _ := c.strategy()
		if honest, least := c.Workers-c.cheaters(), max(3, s.tasks.Quorum); honest < least {
			return nil, fmt.Errorf("--byzantine %.4g leaves %d of %d workers honest; give a lower share or more workers, so that there are at least %d",
				c.Byzantine, honest, c.Workers, least)
		}
	}
	return all, nil
}

func (c TasksCase) cheatsRarely() bool { return c.Cheat < 0.1 }

func (c TasksCase) defaultWorkers() int {
	if c.cheatsRarely() {
		return 10
	}
	return 100
}

func (c TasksCase) cheaters() int { return int(math.Round(c.Byzantine * float64(c.Workers))) }

func (c TasksCase) clique() *scenarios.Liar {
	return &scenarios.Liar{Spec: &byzantine.Cheater{Rate: c.Cheat, Clique: true}}
}

// scenario returns a quiet network in which two members run tasks, at a rate that leaves the workers idle most of the
// time. Otherwise the draw would favour whoever is free.
func (c TasksCase) scenario(tasks workload.Tasks) scenarios.Scenario {
	s := scenarios.Scenario{
		Name: "bench-tasks", About: "A case of the tasks benchmark.", Nodes: c.Workers + 4,
		Duration: 10*time.Second + time.Duration(c.Tasks)*time.Second/time.Duration(min(20*c.Workers, 50)),
		Network:  scenarios.Network{Kind: "regions", Jitter: 0.2},
		Spaces:   []string{"project"},
		Groups: []scenarios.Group{
			{Name: "validators", Count: 2, Role: "owner", Device: "desktop"},
			{Name: "workers", Count: c.Workers - c.cheaters(), Role: "member", Device: "laptop"},
			{Name: "requesters", Role: "member"},
		},
	}
	tasks.Workers, tasks.Validators, tasks.Requesters = []string{"workers"}, []string{"validators"}, []string{"requesters"}
	tasks.Tasks = c.Tasks
	if c.Kernel != "" {
		tasks.Shape = c.Shape
	}
	if tasks.Kernels == nil {
		tasks.Kernels = []string{cmp.Or(c.Kernel, gpu.PageRankStep)}
	}
	s.Duration += c.extraTime(tasks.Kernels[0])
	if c.cheaters() > 0 {
		s.Groups = append(s.Groups, scenarios.Group{Name: "cheaters", Count: c.cheaters(), Role: "member", Device: "laptop", Liar: c.clique()})
		tasks.Workers = append(tasks.Workers, "cheaters")
	}
	s.Sample = s.Duration / 2
	s.Work = []scenarios.Work{{Spec: &tasks}}
	return s
}

func (o *TasksOptions) measure(c TasksCase, tasks workload.Tasks, seed uint64) (TasksRun, error) {
	r, err := runChecked(c.name(), o.scenarioOf(c, tasks), seed, o.Stop)
	if err != nil {
		return TasksRun{}, err
	}
	cost, _ := r.TaskCost()
	run := TasksRun{Seed: seed, Digest: r.Digest, Bytes: cost.Bytes, WorkerTime: cost.WorkerSeconds}
	if times := r.TaskTimes(); len(times) > 0 {
		run.Settling = times[0].At(0.5)
	}
	return run, readMetrics(r, map[string]*float64{
		"private tasks settled": &run.Settled, "wrong results returned": &run.Returned, "wrong results accepted": &run.Accepted,
		"wrong results standing": &run.Standing, "redundancy": &run.Redundancy, "workers convicted": &run.Convicted,
		"wrong results upheld": &run.Upheld, "requester share": &run.OwnShare,
	})
}

// runChecked runs a scenario on the CPU. A violation or an interruption is an error.
func runChecked(name string, s scenarios.Scenario, seed uint64, stop func() string) (*results.Record, error) {
	out, err := scenarios.Run(s, scenarios.Settings{Seed: seed, Device: "cpu", NoHashes: true, Stop: stop})
	if err != nil {
		return nil, fmt.Errorf("bench: %s: %w", name, err)
	}
	if g := out.Record.Grade(); g.Outcome == results.Fail || out.Record.Problem.Panicked() || out.Record.Problem.Hung() || stop != nil && stop() != "" {
		return nil, fmt.Errorf("bench: %s, seed %d: %s: %s: %s", name, seed, g.Outcome, g.Name, g.Why)
	}
	return &out.Record, nil
}

// readMetrics copies metrics of the compute checker.
func readMetrics(r *results.Record, into map[string]*float64) error {
	v, _ := r.Verdict("compute")
	for name, value := range into {
		i := slices.IndexFunc(v.Metrics, func(m results.Metric) bool { return m.Name == name })
		if i < 0 {
			return fmt.Errorf("bench: the compute checker did not report %q", name)
		}
		*value = v.Metrics[i].Value
	}
	return nil
}
