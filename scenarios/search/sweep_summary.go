package search

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// SweepKey identifies a sweep. Sessions with the same key belong to the same sweep.
type SweepKey struct {
	Seed   uint64
	Build  string // hash of the binary, since a commit does not identify uncommitted changes
	Commit string
	Names  []string // scenarios with their content hashes, or "drawn"; then settings
	Nodes  int
	Fresh  float64
	Inputs string // hash of the scenarios, data files and compiled nodes; random if they cannot be known
}

func (k SweepKey) String() string {
	text := fmt.Sprintf("%d %s %s nodes=%d fresh=%g", k.Seed, k.Build, strings.Join(k.Names, " "), k.Nodes, k.Fresh)
	if k.Inputs != "" {
		text += " inputs=" + k.Inputs
	}
	return text
}

// Generator returns the version of the generator that made a stored sweep's runs, or 0 if the sweep is of named scenarios.
func (p Past) Generator() int {
	names := strings.Fields(p.Draws)
	if len(names) == 0 || names[0] != "drawn" {
		return 0
	}
	version, err := strconv.Atoi(strings.TrimPrefix(names[len(names)-1], generatorKey))
	if err != nil {
		return 1 // the key names only later versions
	}
	return version
}

// unknownBuild is the hash of a binary that cannot be read.
const unknownBuild = "unknown"

// BuildHash returns a hash of the running binary.
var BuildHash = sync.OnceValue(func() string {
	self, err := os.Executable()
	if err != nil {
		return unknownBuild
	}
	f, err := os.Open(self)
	if err != nil {
		return unknownBuild
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return unknownBuild
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
})

// Moment is a coverage goal and the number of runs that reached it.
type Moment struct {
	Name string
	Seen int
}

// SweepSummary is the result of a sweep. Times cover this session; everything else covers the whole sweep.
type SweepSummary struct {
	Key         SweepKey
	Runs        int
	Resumed     int // how many of Runs came from the history
	Tally       map[results.Outcome]int
	Sorts       map[string]int      // findings per kind
	First       map[string]SweepRun // first finding of each kind
	Shortest    map[string]SweepRun // of each kind, the saved finding with the fewest events
	Repeated    int
	Features    int      // distinct features seen
	Corpus      int      // recipes that produced new features
	Mutants     int      // runs that were mutated
	Focused     RunTally // the part of the runs that are focused
	Broad       RunTally // the others
	Moments     []Moment
	Reach       []Reach
	Cases       CaseTally
	Excuses     ExcuseTally
	Warnings    []SweepWarning // in the order of their first runs
	Bases       []BaseTally    // by index of Swarm.Bases
	LeftOut     LeftOut
	Jobs        int
	Wall, CPU   time.Duration
	Inside      time.Duration // worker thread time in runs
	Outside     time.Duration // worker thread time for generation, features and history; excludes repeats
	Events      uint64
	Interrupted bool
	Unresumable string // why a later sweep cannot know that its inputs are the same, if it cannot

	Discoveries []Discovery        // in the order of the runs
	Violated    []ViolatedProperty // in the order of their first runs
	ByScenario  map[string]int     // the runs of each of Swarm.Bases by its name, and those that checked a step or an assertion by Kind.In; nil for generated scenarios

	ratios []float64 // run time with the observer divided by time without
}

// RunTally counts one kind of run.
type RunTally struct {
	Runs  int
	Tally map[results.Outcome]int
	Novel int           // runs that showed a new feature
	Took  time.Duration // the sum of SweepRun.Took
}

func (t *RunTally) add(r *SweepRun) {
	if t.Tally == nil {
		t.Tally = map[results.Outcome]int{}
	}
	t.Runs++
	t.Tally[r.Outcome]++
	t.Took += r.Took
	if r.Fresh > 0 {
		t.Novel++
	}
}

// TallyText formats the outcome counts, best first.
func (t *RunTally) TallyText() string { return tallyText(t.Tally) }

func (s *SweepSummary) add(r *SweepRun) {
	s.Runs++
	s.Tally[r.Outcome]++
	if r.Recipe.Theme() != "" {
		s.Focused.add(r)
	} else {
		s.Broad.add(r)
	}
	s.Events += r.Events
	s.Cases.Add(r.Cases)
	s.Excuses.add(r)
	s.countWarnings(r)
	s.count(r)
	s.addDiscovery(r)
	s.addViolations(r)
	if r.Repeated {
		s.Repeated++
	}
	if len(r.Recipe) > 1 {
		s.Mutants++
	}
	if r.Bare > 0 {
		s.ratios = append(s.ratios, r.Took.Seconds()/r.Bare.Seconds())
	}
}

// count records a run if it is a finding.
func (s *SweepSummary) count(r *SweepRun) {
	if r.Sort == "" {
		return
	}
	if s.Sorts[r.Sort]++; s.Sorts[r.Sort] == 1 {
		s.First[r.Sort] = *r
	}
	shortest, known := s.Shortest[r.Sort]
	if r.Dir == "" || known && shortest.Events <= r.Events {
		return
	}
	if s.Shortest == nil {
		s.Shortest = map[string]SweepRun{}
	}
	s.Shortest[r.Sort] = *r
}

// Finds returns the number of findings.
func (s *SweepSummary) Finds() (n int) {
	for _, k := range slices.Sorted(maps.Keys(s.Sorts)) {
		n += s.Sorts[k]
	}
	return n
}

// PerCPUHour returns this session's runs per CPU-hour.
func (s *SweepSummary) PerCPUHour() float64 {
	if s.CPU <= 0 {
		return 0
	}
	return float64(s.Runs-s.Resumed) / s.CPU.Hours()
}

// Overhead returns the sweep's costs relative to plain runs: the work outside runs, and the coverage observer's median
// cost over the given number of paired runs.
func (s *SweepSummary) Overhead() (outside, observer float64, pairs int) {
	if s.Inside > 0 {
		outside = s.Outside.Seconds() / s.Inside.Seconds()
	}
	if n := len(s.ratios); n > 0 {
		all := slices.Sorted(slices.Values(s.ratios))
		observer = (all[n/2]+all[(n-1)/2])/2 - 1
	}
	return outside, observer, len(s.ratios)
}

// Missing returns the coverage goals that were never reached. judged reports whether the sweep had to reach them all.
func (s *SweepSummary) Missing() (names []string, judged bool) {
	for _, m := range s.Moments {
		if m.Seen == 0 {
			names = append(names, m.Name)
		}
	}
	return names, s.Key.drawn() && s.Runs-s.Focused.Runs >= s.EnoughRuns()
}

// EnoughRuns returns the number of runs after which a generated sweep must have reached every coverage goal. Focused runs
// do not count.
func (s *SweepSummary) EnoughRuns() int {
	if slices.ContainsFunc(s.Key.Names, func(name string) bool { return strings.HasPrefix(name, generatorKey) }) {
		return 20_000 // the rarest Byzantine actions occur about once in 3,000 runs
	}
	return EnoughRuns
}

// Outcome returns the worst outcome of any finding. A missed coverage goal makes the sweep vacuous, and a scenario
// with too many idle runs gives it their outcome. An interrupted sweep is unknown at best.
func (s *SweepSummary) Outcome() results.Outcome {
	var all []results.Result
	add := func(o results.Outcome) { all = append(all, results.Result{Outcome: o}) }
	if s.Runs > 0 {
		add(results.Pass) // for the runs that are no findings
	}
	for _, sort := range slices.Sorted(maps.Keys(s.Sorts)) {
		o, _, _ := strings.Cut(sort, " ")
		add(results.Outcome(o))
	}
	for i := range s.Bases {
		part, runs := s.Bases[i].Problem()
		if runs != "" {
			add(part.First.Outcome)
		}
	}
	missing, judged := s.Missing()
	if judged && len(missing) > 0 || s.Key.drawn() && s.Tally[results.Pass] == 0 {
		add(results.Vacuous)
	}
	if s.Interrupted {
		add(results.Unknown)
	}
	return results.Decide(all...)
}

// IdleText says how many runs of the base scenarios were idle, or returns "" if none was.
func (s *SweepSummary) IdleText() string {
	idle, asWritten := 0, 0
	for i := range s.Bases {
		idle += s.Bases[i].All.Idle
		asWritten += s.Bases[i].AsWritten.Idle
	}
	if idle == 0 {
		return ""
	}
	return fmt.Sprintf("%s in which a checker, fault or workload had nothing to do: %d varied, %d as written",
		plural.Count(idle, "run"), idle-asWritten, asWritten)
}

// TallyText formats the outcome counts, best first.
func (s *SweepSummary) TallyText() string { return tallyText(s.Tally) }

func tallyText(tally map[results.Outcome]int) string {
	var parts []string
	for _, o := range results.Outcomes() {
		if n := tally[o]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, o))
		}
	}
	return strings.Join(parts, ", ")
}
