package mutants

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/results"
)

// detectionScenarios lists the scenarios for edits that survive the unit tests, cheap and general ones first. They are
// scenarios that killed the predefined mutants, scaled down to about 0.7 CPU-seconds each.
func detectionScenarios() []Mutant {
	former := map[string]string{"kernel": "2"}
	return []Mutant{
		{Scenario: "calm-day", Nodes: 20}, {Scenario: "revoked"}, {Scenario: "crowd"}, {Scenario: "devices"},
		{Scenario: "mixed-kernels", Nodes: 30}, {Scenario: "forgers", Nodes: 12}, {Scenario: "crash-storm", Nodes: 30}, {Scenario: "roles-change", Nodes: 30},
		{Scenario: "equivocators", Nodes: 30}, {Scenario: "trespassers", Nodes: 30}, {Scenario: "lending"}, {Scenario: "power-loss", Nodes: 30, Set: former},
		{Scenario: "partition-heal", Nodes: 20, Set: former}, {Scenario: "bad-links", Nodes: 20}, {Scenario: "halved", Set: former}, {Scenario: "lying-workers", Nodes: 30},
		{Scenario: "chat-day", Nodes: 20}, {Scenario: "lost-disk", Nodes: 20}, {Scenario: "slow-gossip", Nodes: 20, Set: former}, {Scenario: "demoted"},
		{Scenario: "late-twins", Nodes: 30, Set: former}, {Scenario: "drafting", Nodes: 20}, {Scenario: "offline", Nodes: 20, Set: former}, {Scenario: "severed", Nodes: 30, Set: former},
		{Scenario: "second-round"}, {Scenario: "lenders-leave", Nodes: 30}, {Scenario: "torn-write", Nodes: 30}, {Scenario: "blackout"},
		{Scenario: "clumsy"}, {Scenario: "misfits", Nodes: 30}, {Scenario: "shared-devices"}, {Scenario: "purge"},
		{Scenario: "full-disk", Nodes: 30}, {Scenario: "bad-disk", Nodes: 30}, {Scenario: "few-lenders"}, {Scenario: "co-authors"},
		{Scenario: "comebacks"}, {Scenario: "overreach"}, {Scenario: "hoarders", Nodes: 20}, {Scenario: "slow-lenders"}, {Scenario: "silence", Set: former},
		{Scenario: "documents"}, {Scenario: "tree-wars", Nodes: 30}, {Scenario: "seekers", Nodes: 30}, {Scenario: "backups", Nodes: 30},
		{Scenario: "flapping"}, {Scenario: "signaling-down", Nodes: 30}, {Scenario: "slow-uplinks"}, {Scenario: "boasters", Nodes: 30}, {Scenario: "late-joiner", Nodes: 30},
		{Scenario: "beacon-amnesia", Nodes: 30}, {Scenario: "space-migration", Nodes: 30}, {Scenario: "wide-graph", Nodes: 60},
		{Scenario: "surrounded", Nodes: 30}, {Scenario: "beacon-replacement", Nodes: 30}, {Scenario: "priority-beacons", Nodes: 30},
	}
}

// allRuns returns every run, ordered by seed. In the result, Seeds holds the run's seed.
func (a *autoRunner) allRuns() (list []Mutant) {
	for seed := 1; seed <= a.Seeds; seed++ {
		for _, m := range a.scenarioList {
			m.Seeds = seed
			list = append(list, m)
		}
	}
	return list
}

// testEdit runs the unit tests and then the scenarios on one edit. An error means that it could not be tested.
func (a *autoRunner) testEdit(f *AutoFate) error {
	f.Status, f.Why = Undone, "interrupted"
	s := a.compiled[f.Package]
	k := s.switches[f.Site]
	if k == 0 {
		return a.testSeparately(f, s)
	}
	w := *a.mutantBuilder
	w.env = []string{fmt.Sprintf("%s=%d", switchOn, k)}
	if s.test != "" && a.killedByUnitTests(f, &w, s, s.test) || a.Ctx.Err() != nil {
		return nil
	}
	if err := s.recordOnce(); err != nil {
		return err
	}
	a.runScenarios(f, &w, s.command, s.reached[k])
	return nil
}

// testSeparately tests an edit that cannot go behind a switch and needs its own build.
func (a *autoRunner) testSeparately(f *AutoFate, s *compiledPackage) error {
	text, err := os.ReadFile(filepath.Join(a.Root, filepath.FromSlash(f.File)))
	if err != nil {
		return err
	}
	files := map[string][]byte{f.File: f.apply(text)}
	binary := filepath.Join(a.Temp, f.Key)
	defer os.Remove(binary)
	if s.test != "" {
		why, err := a.Compile(binary, files, "test -c", "./"+f.Package)
		if err != nil {
			return err
		} else if why != "" {
			f.Status, f.Why = Broken, why
			return nil
		}
		if a.killedByUnitTests(f, a.mutantBuilder, s, binary) || a.Ctx.Err() != nil {
			return nil
		}
	}
	if _, err := a.baselineDigests(); err != nil {
		return err
	}
	why, err := a.build(binary, "auto", files, Lean)
	if err != nil {
		return err
	} else if why != "" {
		f.Status, f.Why = Broken, why
		return nil
	}
	a.runScenarios(f, a.mutantBuilder, binary, a.allRuns())
	return nil
}

// killedByUnitTests runs the unit tests and reports whether they detect the edit.
func (a *autoRunner) killedByUnitTests(f *AutoFate, w *mutantBuilder, s *compiledPackage, binary string) bool {
	bound := *w
	bound.cpu = 20*time.Second + 5*s.cpu
	r := bound.test(f.Package, binary)
	f.CPU += r.cpu.Seconds()
	switch {
	case a.Ctx.Err() != nil:
		return false
	case r.hung:
		f.Status, f.By = Hung, []string{UnitTests}
		f.Why = fmt.Sprintf("the tests exceed %s of CPU; unmutated they take %s", bound.cpu.Round(time.Second), s.cpu.Round(time.Millisecond))
	case r.err != nil:
		f.Status, f.By, f.Why = Killed, []string{UnitTests}, firstFailure(r.output)
	default:
		return false
	}
	return true
}

// runScenarios runs the scenarios until a checker fails.
func (a *autoRunner) runScenarios(f *AutoFate, w *mutantBuilder, binary string, lines []Mutant) {
	for _, m := range lines {
		r := w.run(binary, m.line(m.Seeds))
		f.CPU += r.cpu.Seconds()
		if a.Ctx.Err() != nil {
			return
		}
		by, reasons := failures(r.record, r.output)
		hung := r.hung || r.record != nil && r.record.Outcome == results.Unknown
		if len(by) == 0 && !hung && r.record != nil {
			continue
		}
		f.Scenario, f.Nodes, f.Seed, f.By = m.Scenario, m.Nodes, m.Seeds, by
		switch {
		case len(by) > 0:
			f.Status, f.Why = Killed, reasons[by[0]]
		case hung:
			f.Status, f.Why = Hung, fmt.Sprintf("the run exceeds %d events or %s of CPU", w.events, w.cpu)
		default:
			f.Status, f.By, f.Why = Killed, []string{"command"}, excerpt.Clip(r.output, 500)
		}
		return
	}
	f.Status, f.Why = Survived, fmt.Sprintf("%d runs pass; the edit could affect %d of them", len(a.allRuns()), len(lines))
	if !a.SkipTests {
		f.Why = "the unit tests and " + f.Why
	}
}

// test runs a package's test binary.
func (w *mutantBuilder) test(dir, binary string) processResult {
	return w.process(filepath.Join(w.Root, filepath.FromSlash(dir)), binary, "-test.failfast", "-test.timeout=50m")
}

// firstFailure extracts the first failed test, or the panic, from test output.
func firstFailure(output string) string {
	if m := regexp.MustCompile(`(?m)^\s*--- FAIL: (\S+)`).FindStringSubmatch(output); m != nil {
		return m[1]
	}
	if m := regexp.MustCompile(`(?m)^(panic|fatal error|runtime): .*`).FindString(output); m != "" {
		return m
	}
	return excerpt.Clip(output, 200)
}
