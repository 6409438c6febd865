package workload

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestTasksErrorsNameTheField(t *testing.T) {
	people := []string{"people"}
	for field, change := range map[string]func(*Tasks){
		"requesters:": func(s *Tasks) { s.Requesters = nil },
		"validators:": func(s *Tasks) { s.Validators = []string{"nobody"} },
		"workers:":    func(s *Tasks) { s.Workers, s.Share = nil, 0.5 },
		"tasks:":      func(s *Tasks) { s.Tasks = 0 },
		"kernels:":    func(s *Tasks) { s.Kernels = []string{"sort"} },
		"verify:":     func(s *Tasks) { s.Verify = []string{"trust"} },
		"steps: bis":  func(s *Tasks) { s.Verify = []string{"bisection"} },
		"steps: the":  func(s *Tasks) { s.Steps, s.Kernels = 2, []string{gpu.MatMul} },
		"audit:":      func(s *Tasks) { s.Audit = new(200.0) },
		"priorities:": func(s *Tasks) { s.Priorities = []int{10} },
		"lease:":      func(s *Tasks) { s.Lease = time.Millisecond },
		"hours:":      func(s *Tasks) { s.Hours = []time.Duration{time.Hour} },
		"kinds:":      func(s *Tasks) { s.Kinds = []string{"mining"} },
	} {
		s := &Tasks{Workers: people, Requesters: people, Tasks: 3}
		change(s)
		if _, err := s.Scripts(testEnv(4), rand.New(rand.NewPCG(1, 1))); err == nil || !strings.HasPrefix(err.Error(), field) {
			t.Errorf("%s: got %v", field, err)
		}
	}
}

// TestTaskInputsAreDistinct uses two workloads of tiny graphs, of which a plain draw would repeat many.
func TestTaskInputsAreDistinct(t *testing.T) {
	env, seen := testEnv(3), map[string]bool{}
	for i := range uint64(2) {
		s := &Tasks{Requesters: []string{"people"}, Tasks: 400, Burst: 4, Kernels: []string{gpu.PageRank}}
		scripts, err := s.Scripts(env, rand.New(rand.NewPCG(i, 1)))
		if err != nil || len(scripts) != 6 {
			t.Fatalf("%d scripts, want one for each host and space: %v", len(scripts), err)
		}
		for _, script := range scripts {
			p, err := New(script)
			if err != nil {
				t.Fatal(err)
			}
			c := p.(*requesterClient)
			for _, at := range c.times {
				_, input, _ := c.source.taskAt(at)
				if seen[string(input)] || at < firstTaskTime || at > env.Duration-3*time.Second {
					t.Fatalf("the task at %v is out of the period, or repeats the input %x", at, input)
				}
				seen[string(input)] = true
			}
		}
	}
	if len(seen) != 800 {
		t.Errorf("%d tasks, want 800", len(seen))
	}
}

func TestSetTasksKeepsTheTotal(t *testing.T) {
	all := []Spec{&Tasks{Tasks: 1}, &Chat{}, &Tasks{Tasks: 2}}
	if err := new(Tasks).options(all)[0].Set(all, "100"); err != nil || all[0].(*Tasks).Tasks != 33 || all[2].(*Tasks).Tasks != 67 {
		t.Errorf("got %v and %v: %v", all[0], all[2], err)
	}
}

func TestRequesterFollowsItsTasksAcrossARestart(t *testing.T) {
	stored := 0
	d := &desk{answer: func(do string, body map[string]any) (step.Status, any) {
		switch do {
		case "run_task":
			if stored++; stored == 2 {
				return step.Denied, map[string]any{"code": step.DenyLimit}
			}
			return step.Shown, map[string]any{"task": []byte{byte(stored)}, "state": "pending"}
		case "task_status":
			return step.Shown, map[string]any{"task": body["task"], "state": "done"}
		}
		return 0, nil
	}}
	l := d.play(t, "tasks", []sim.Arg{
		arg("role", "requester"), arg("seed", 1), arg("kernels", gpu.PrefixSum), arg("size", 16),
		arg("verify", "adaptive"), arg("quorum", 3), arg("audit", 0), arg("cancel", 1), arg("times", "1s 2s 6s"),
	}, window(3, 4))
	d.said(t, "boot", "sign_in", "run_task", "cancel_task", "run_task", "boot", "sign_in", "task_status", "run_task", "cancel_task")
	if b := d.body(t, "run_task", 0); b["quorum"] != nil || fmt.Sprint(b["audit"]) != "0" {
		t.Errorf("an adaptive task has the quorum %v and the audit %v, want none and 0", b["quorum"], b["audit"])
	}
	if l.Counts[tasksDone] != 1 || l.Counts[tasksDenied] != 1 {
		t.Errorf("counted %v", l.Counts)
	}
}

func TestWorkerRepeatsItsTermsAfterARestart(t *testing.T) {
	d := &desk{}
	d.play(t, "tasks", []sim.Arg{arg("role", "worker"), arg("hours", "10 20"), arg("times", "1s 5s 8s")},
		window(3, 4), window(6, 7))
	d.said(t, "boot", "sign_in", "set_terms", "consent", "boot", "sign_in", "set_terms", "consent", "consent", "boot", "sign_in", "set_terms", "consent")
	if got := fmt.Sprint(d.body(t, "set_terms", 0)["hours"], d.body(t, "consent", 2)["on"]); got != "[10 20] false" {
		t.Errorf("got %s", got)
	}
}
