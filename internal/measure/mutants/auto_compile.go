package mutants

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/excerpt"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
)

// compiledPackage is a package compiled with its edits behind switches.
type compiledPackage struct {
	switches   map[Site]int
	files      map[string][]byte
	test       string        // unit test binary; empty if there are no tests
	cpu        time.Duration // CPU time of the unit tests with no edit active
	command    string
	recordOnce func() error     // runs the scenarios once with no edit active, to fill in reached
	reached    map[int][]Mutant // by switch: the runs in which the edit would change a value
}

// compilePackages compiles the packages of the pending edits and checks that their tests pass with no edit active.
func (a *autoRunner) compilePackages(edits []AutoFate, todo []int) error {
	sites := map[string][]Site{}
	for _, i := range todo {
		sites[edits[i].Package] = append(sites[edits[i].Package], edits[i].Site)
	}
	a.compiled = map[string]*compiledPackage{}
	for dir, list := range sites {
		if a.Say != nil {
			a.Say("compiling " + dir + " with its edits")
		}
		s := &compiledPackage{switches: map[Site]int{}, reached: map[int][]Mutant{}}
		x, err := a.packages[dir].schema(a.Root, list)
		if err != nil {
			return err
		}
		s.files = x.files
		for i, k := range x.switches {
			s.switches[list[i]] = k
		}
		a.compiled[dir] = s
		s.recordOnce = sync.OnceValue(func() error { return a.recordCoverage(dir, s) })
		if a.SkipTests {
			continue
		}
		s.test = filepath.Join(a.Temp, strings.ReplaceAll(dir, "/", "-")+".test")
		why, err := a.Compile(s.test, s.files, "test -c", "./"+dir)
		if err != nil || why != "" {
			return errors.Join(err, fmt.Errorf("the tests of %s do not compile: %s", dir, why))
		}
		if _, err := os.Stat(s.test); err != nil {
			s.test = ""
			continue
		}
		w := *a.mutantBuilder
		w.cpu = 10 * time.Minute
		r := w.test(dir, s.test)
		if r.err != nil {
			return fmt.Errorf("the tests of %s fail without any edit: %s", dir, excerpt.Clip(r.output, 2000))
		}
		s.cpu = r.cpu
	}
	return nil
}

// recordCoverage builds the command with a package's switches and records which ones each scenario reaches. No edit is
// active, so the digests must equal those of the unmutated build.
func (a *autoRunner) recordCoverage(dir string, s *compiledPackage) error {
	digests, err := a.baselineDigests()
	if err != nil {
		return err
	}
	if a.Say != nil {
		a.Say("recording which edits of " + dir + " the scenarios reach")
	}
	s.command = filepath.Join(a.Temp, strings.ReplaceAll(dir, "/", "-")+".command")
	if why, err := a.build(s.command, "auto", s.files, Lean); err != nil || why != "" {
		return errors.Join(err, fmt.Errorf("the command with the edits of %s does not compile: %s", dir, why))
	}
	coverageFile := filepath.Join(a.Temp, strings.ReplaceAll(dir, "/", "-")+".reached")
	w := *a.mutantBuilder
	w.env = []string{switchRecord + "=" + coverageFile}
	for i, m := range a.allRuns() {
		os.Remove(coverageFile)
		digest, err := a.mustPass(&w, s.command, m)
		if err != nil {
			return err
		}
		if digest != digests[i] {
			return fmt.Errorf("lgos-sim %s: with the switches of %s in the command its digest is %s, without %s", shell.Join(m.line(m.Seeds)), dir, digest, digests[i])
		}
		reached, err := os.ReadFile(coverageFile)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
		for k, b := range reached {
			if b != 0 {
				s.reached[k] = append(s.reached[k], m)
			}
		}
	}
	return nil
}

// runBaseline returns the scenarios' digests on the unmutated source. All must pass, or they would kill every edit.
func (a *autoRunner) runBaseline() (digests []string, err error) {
	if a.Say != nil {
		a.Say("running the scenarios without any edit")
	}
	binary := filepath.Join(a.Temp, "unmutated")
	why, err := a.build(binary, "", nil, Lean)
	if err != nil || why != "" {
		return nil, errors.Join(err, fmt.Errorf("the unmutated command does not compile: %s", why))
	}
	for _, m := range a.allRuns() {
		digest, err := a.mustPass(a.mutantBuilder, binary, m)
		if err != nil {
			return nil, err
		}
		digests = append(digests, digest)
	}
	return digests, nil
}

// mustPass runs a scenario and returns its digest, or an error if it does not pass.
func (a *autoRunner) mustPass(w *mutantBuilder, binary string, m Mutant) (digest string, err error) {
	line := m.line(m.Seeds)
	r := w.run(binary, line)
	if err := a.Ctx.Err(); err != nil {
		return "", err
	}
	if r.record == nil {
		return "", fmt.Errorf("lgos-sim %s: %s", shell.Join(line), excerpt.Clip(r.output, 500))
	}
	if g := r.record.Grade(); g.Outcome != results.Pass {
		return "", fmt.Errorf("lgos-sim %s does not pass without any edit: %s: %s", shell.Join(line), g.Name, g.Why)
	}
	return r.record.Digest, nil
}
