package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest/testdata/user"
)

func TestAValueWithAReplayLine(t *testing.T) {
	s, err := scenarios.Parse("quiet.yaml", []byte("nodes: 4\nduration: 5s\nwork: chat\nexpect: [fail policy]"))
	if err != nil {
		t.Fatal(err)
	}
	r := runner{Options: Options{Out: t.TempDir()}}
	if err := r.load(s); err != nil {
		t.Fatal(err)
	}
	if got := r.run(t, 7); !strings.Contains(got, "expected to fail") || !strings.Contains(got, "replay: lgos-sim replay "+filepath.Join(r.Out, "quiet-7.yaml")) {
		t.Errorf("got %s", got)
	}
}

func TestAPlanNeedsItsExtensions(t *testing.T) {
	r := runner{Options: Options{Extensions: user.Extensions(1), Shrink: -1, Out: t.TempDir()}}
	if err := r.load("testdata/user/notes.yaml"); err != nil {
		t.Fatal(err)
	}
	r.run(t, 1)
	b, err := os.ReadFile(filepath.Join(r.Out, "notes-1.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := scenarios.ReadPlan("plan.yaml", b); err == nil || !strings.Contains(err.Error(), "lacks: checker uptime, workload notes, fault reboot") {
		t.Errorf("without the extensions: %v", err)
	}
	p, err := scenarios.ReadPlanWith("plan.yaml", b, r.Extensions)
	if err != nil {
		t.Fatal(err)
	}
	o, err := p.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if _, failed := o.Record.Failure("uptime"); !failed {
		t.Errorf("with them: %s", o.Record.Why)
	}
}

func TestBadExtensions(t *testing.T) {
	taken, incomplete := user.Extensions(1), user.Extensions(1)
	taken.Checkers[0].Name, incomplete.Faults[0].NewFault = "policy", nil
	for want, x := range map[string]scenarios.Extensions{
		"Processes[0]: set Seat":                           {Processes: []scenarios.ProcessKind{{Name: "mine"}}},
		`Strategies: the name "flood" is empty or taken`:   {Strategies: scenarios.Strategies{"flood": nil}},
		`Strategies["mine"]: set a constructor`:            {Strategies: scenarios.Strategies{"mine": nil}},
		`Checkers[0]: the name "policy" is empty or taken`: taken,
		"Faults[0]: set NewFault":                          incomplete,
	} {
		if _, err := scenarios.LoadWith("testdata/user/notes.yaml", x); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestOptionsKeepTheScenariosChecker(t *testing.T) {
	s, err := scenarios.LoadWith("testdata/user/notes.yaml", user.Extensions(1))
	if err != nil {
		t.Fatal(err)
	}
	r := runner{Options: Options{Extensions: scenarios.Extensions{Faults: user.Extensions(1).Faults}, Shrink: -1, Out: t.TempDir()}}
	if err := r.load(s); err != nil {
		t.Fatal(err)
	}
	if got := r.run(t, 1); !strings.HasPrefix(got, "fail: uptime") {
		t.Errorf("got %q", got)
	}
}

func TestAScenariosOwnSeedRunsOnce(t *testing.T) {
	s, err := scenarios.Parse("own.yaml", []byte("nodes: 3\nduration: 5s\nseed: 7\nwork: {kind: chat, operations: 5}"))
	if err != nil {
		t.Fatal(err)
	}
	for seeds, want := range map[string]int{"1": 2, "7": 1} {
		runs := 0
		Run(t, s, Options{Seeds: seeds, Settings: scenarios.Settings{Ready: func(int) { runs++ }}})
		if runs != want {
			t.Errorf("with the seeds %s: want %d runs, got %d", seeds, want, runs)
		}
	}
}
