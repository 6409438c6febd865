package scenarios

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"slices"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// planVersion is the version of the plan file format that this build writes and reads.
const planVersion = 1

// PlanFile describes a run completely, so that it can be replayed.
type PlanFile struct {
	Scenario Scenario
	Settings Settings // only Seed, Luck, Nodes, Hosts, Set, Device and those of Against are stored
	Data     map[string]string
	Plan     sim.Plan
	Jobs     []sim.JobResult
	Bound    uint64 // event limit for a run that has failed by then and may never become quiescent; 0 means none

	// LuckAt, if its Luck is not 0, changes the network seed from a given time on. Settings.LuckAt of a run takes its place.
	LuckAt sim.Perturb

	code userCode // of the run that left it, see Outcome.PlanFile
}

// planYAML is the on-disk form of a PlanFile.
type planYAML struct {
	Version  int               `yaml:"lgos-sim-plan"`
	Seed     uint64            `yaml:"seed"`
	Luck     uint64            `yaml:"luck,omitempty"`
	LuckAt   *luckAtYAML       `yaml:"luck-at,omitempty"`
	Nodes    int               `yaml:"nodes"`
	Hosts    netsim.HostSet    `yaml:"hosts,omitempty"` // the hosts that take part; empty means all
	Bound    uint64            `yaml:"max-events,omitempty"`
	Device   string            `yaml:"device"`
	Set      map[string]string `yaml:"set,omitempty"`
	Data     map[string]string `yaml:"data,omitempty"` // file to SHA-256, in hexadecimal
	Against  *againstYAML      `yaml:"against,omitempty"`
	Builds   map[string]string `yaml:"builds,omitempty"`     // compiled build to SHA-256, in hexadecimal
	Needs    []string          `yaml:"extensions,omitempty"` // see Extensions.Names
	Scenario Scenario          `yaml:"scenario"`
	Zeros    []string          `yaml:"zeros,omitempty"` // the keys of the scenario whose 0 does not stand for the default
	Plan     string            `yaml:"plan"`            // the text form of sim.Plan
	Jobs     []jobYAML         `yaml:"jobs,omitempty"`
	Files    map[string]string `yaml:"files,omitempty"` // file to content, gzipped and in base64
}

// luckAtYAML is PlanFile.LuckAt.
type luckAtYAML struct {
	From time.Duration `yaml:"from"`
	Luck uint64        `yaml:"luck"`
}

// againstYAML is the mixed network of Settings.Against.
type againstYAML struct {
	Build string         `yaml:"build"`
	Share float64        `yaml:"share,omitempty"` // only for the record: the hosts are chosen
	Hosts netsim.HostSet `yaml:"hosts,omitempty"`
}

// jobYAML is the stored result of an inexact compute job, which a replay reuses.
type jobYAML struct {
	Device string `yaml:"device"`
	Kernel string `yaml:"kernel"`
	Input  string `yaml:"input"` // hash of the input, in hexadecimal
	Out    string `yaml:"out"`   // base64
	Work   uint64 `yaml:"work"`
	Err    string `yaml:"err,omitempty"`
}

// Bytes prints the plan file.
func (p *PlanFile) Bytes() ([]byte, error) {
	text, err := p.Plan.MarshalText()
	if err != nil {
		return nil, err
	}
	y := planYAML{
		Version: planVersion, Seed: p.Settings.Seed, Luck: p.Settings.Luck, Nodes: p.Settings.Nodes, Hosts: p.Settings.Hosts, Device: p.Settings.Device, Set: p.Settings.Set,
		Bound: p.Bound, Data: p.Data, Scenario: p.Scenario, Zeros: spec.ZeroPaths(&p.Scenario), Plan: string(text),
	}
	if y.Builds = p.Scenario.PinnedBuilds(); p.Settings.Against != "" {
		y.Against = &againstYAML{p.Settings.Against, p.Settings.AgainstShare, p.Settings.AgainstHosts}
	}
	if p.LuckAt.Luck != 0 {
		y.LuckAt = &luckAtYAML{From: p.LuckAt.From, Luck: p.LuckAt.Luck}
	}
	y.Needs = spec.NeededExtensions(&p.Scenario, p.Settings.Set, &p.Plan)
	y.Scenario.Node.Kernel = spec.Release(&p.Scenario, Group{}) // pin it: a later build has a different default
	if y.Files, err = packFiles(spec.StoredData(&p.Scenario)); err != nil {
		return nil, err
	}
	for _, j := range p.Jobs {
		y.Jobs = append(y.Jobs, jobYAML{j.Device, j.Kernel, fmt.Sprintf("%x", j.Input), base64.StdEncoding.EncodeToString(j.Out), j.Work, j.Err})
	}
	return yaml.MarshalWithOptions(y, yaml.IndentSequence(true), yaml.UseLiteralStyleIfMultiline(true))
}

// ReadPlan reads a plan file. An error names the file and the field. For the plan of a run in this process, use
// Outcome.PlanFile, which keeps its extensions.
func ReadPlan(file string, b []byte) (*PlanFile, error) { return ReadPlanWith(file, b, Extensions{}) }

// ReadPlanWith is ReadPlan for the plan of a scenario with extensions. x must have those that the plan names; any further
// checkers and processes join its runs.
func ReadPlanWith(file string, b []byte, x Extensions) (*PlanFile, error) {
	if err := spec.CheckExtensions(x); err != nil {
		return nil, err
	}
	fail := func(format string, args ...any) (*PlanFile, error) {
		return nil, fmt.Errorf("%s: %w", file, fmt.Errorf(format, args...))
	}
	if len(b) > maxPlan {
		return fail("over %d bytes", maxPlan)
	}
	var y planYAML
	if !x.IsEmpty() {
		y.Scenario = y.Scenario.With(x)
	}
	doc, _ := yamlfile.Decode(file, b, &y, spec.UnionsWith(x))
	if _, err := x.Select(y.Needs); err != nil {
		return fail("extensions: %w; open it from Go, with simtest.Replay or scenarios.ReadPlanWith", err)
	}
	if err := doc.Err(); err != nil && (y.Version == 0 || y.Version == planVersion) {
		return nil, err
	}
	if y.Version != planVersion {
		return fail("lgos-sim-plan: version %d, this build reads %d", y.Version, planVersion)
	}
	y.Scenario.Node.Kernel = cmp.Or(y.Scenario.Node.Kernel, 2) // the default of the builds that did not write it
	if err := spec.RestoreZeros(&y.Scenario, y.Zeros); err != nil {
		return fail("zeros: %w", err)
	}
	if err := spec.Validate(&y.Scenario); err != nil {
		return fail("scenario: %w", err)
	}
	files, err := unpackFiles(y.Files)
	if err != nil {
		return fail("%w", err)
	}
	p := &PlanFile{Scenario: spec.WithStoredData(y.Scenario, files), Data: y.Data, Bound: y.Bound, Settings: Settings{Seed: y.Seed, Luck: y.Luck, Nodes: y.Nodes, Hosts: y.Hosts, Device: y.Device, Set: y.Set}}
	p.Scenario = spec.WithPinnedBuilds(p.Scenario, y.Builds)
	if a := y.Against; a != nil {
		p.Settings.Against, p.Settings.AgainstShare, p.Settings.AgainstHosts = a.Build, a.Share, a.Hosts
	}
	if l := y.LuckAt; l != nil {
		if l.From < 0 || l.Luck == 0 {
			return fail("luck-at: from is %v and luck is %d; give a time of 0s or more and a network seed above 0, or remove the key", l.From, l.Luck)
		}
		p.LuckAt = sim.Perturb{From: l.From, Luck: l.Luck}
	}
	if err := p.Plan.UnmarshalText([]byte(y.Plan)); err != nil {
		return fail("plan: %w", err)
	}
	for i, j := range y.Jobs {
		r := sim.JobResult{Device: j.Device, Kernel: j.Kernel, Work: j.Work, Err: j.Err}
		var input []byte
		if _, err := fmt.Sscanf(j.Input, "%x", &input); err != nil || len(input) != len(r.Input) {
			return fail("jobs[%d].input: %q is not %d bytes in hexadecimal", i, j.Input, len(r.Input))
		}
		copy(r.Input[:], input)
		out, err := base64.StdEncoding.DecodeString(j.Out)
		if err != nil {
			return fail("jobs[%d].out: %w", i, err)
		}
		r.Out = out
		p.Jobs = append(p.Jobs, r)
	}
	return p, nil
}

// maxPlan limits the size of a plan file.
const maxPlan = 256 << 20

// Run runs the plan as written. set adds only what does not change the digest, such as limits, observers and progress
// reports.
func (p *PlanFile) Run(set Settings) (*Outcome, error) {
	set.Seed, set.Luck, set.Nodes, set.Hosts, set.Set = p.Settings.Seed, p.Settings.Luck, p.Settings.Nodes, p.Settings.Hosts, p.Settings.Set
	set.Against, set.AgainstShare, set.AgainstHosts = p.Settings.Against, p.Settings.AgainstShare, p.Settings.AgainstHosts
	if set.Device == "" {
		set.Device = "cpu"
	}
	if p.Bound > 0 {
		set.Limits.MaxEvents = min(p.Bound, cmp.Or(set.Limits.MaxEvents, p.Bound))
	}
	if set.LuckAt == nil && p.LuckAt.Luck != 0 {
		set.LuckAt = &p.LuckAt
	}
	p.code.complete(&set)
	return run(p.Scenario, set, p)
}

// NewPlan generates the plan of a run without running it.
func NewPlan(s Scenario, set Settings) (*PlanFile, error) {
	b, err := prepare(s, set, nil, nil)
	if err != nil {
		return nil, err
	}
	return &PlanFile{Scenario: b.planScenario(), Settings: b.planSettings(), Data: b.data.hashes, Plan: b.config.Plan}, nil
}

// Settled returns the plan with the earliest end at which the checkers can give a verdict. That depends on the start of
// the quiescent period, the hosts and the network. A period of an assertion that the plan covers stays covered.
func (p *PlanFile) Settled() (sim.Plan, error) {
	b, err := prepare(p.Scenario, p.Settings, &p.Plan, nil)
	if err != nil {
		return p.Plan, err
	}
	plan := p.Plan
	plan.End = max(plan.Calm+b.quiescence(&plan), min(plan.End, script.NeededEnd(p.Scenario.Assert)))
	plan.Samples = slices.DeleteFunc(slices.Clone(plan.Samples), func(at time.Duration) bool { return at > plan.End })
	return plan, nil
}

// Jittered returns the plan with a jitter of at least 20 %, so that its timing depends on the network seed. Jitter postpones
// the checkers' deadlines, so the end moves with them: otherwise no liveness property could fail.
func (p *PlanFile) Jittered() PlanFile {
	const minJitter = 0.2
	q := *p
	if q.Scenario.Network.Jitter >= minJitter {
		return q
	}
	q.Scenario.Network.Jitter = minJitter
	before, _ := p.Settled() // an invalid plan keeps its end, and its run reports the error
	after, _ := q.Settled()
	q.Plan.End += max(0, after.End-before.End)
	return q
}

// Liars returns the number of Byzantine hosts that take part.
func (p *PlanFile) Liars() (n int) {
	b, err := prepare(p.Scenario, p.Settings, &p.Plan, nil)
	if err != nil {
		return 0
	}
	for _, of := range b.layout.byzantineCounts() {
		n += of
	}
	return n
}

// Generated reports whether the plan is that of a generated scenario, whose parts need not all take effect.
func (p *PlanFile) Generated() bool { return p.Scenario.About == spec.GeneratedAbout }
