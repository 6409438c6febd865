// Package results defines the output of a run: the record, its strict reader, JUnit and the HTML report. It imports
// nothing of the simulator, so a record can be read, graded and rendered without it.
package results

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// SchemaVersion is the layout that this package writes. It also reads layout 1, whose verdicts have no properties or
// violations. record.schema.json is generated from the comments here and in verdict.go, and a test keeps it current.
//
// Layout 2 only adds keys. It has its own number because readers reject unknown keys: an older build then names the
// version, and does not blame a key.
const SchemaVersion = 2

// Outcome is the result of a checker or a run.
type Outcome string

const (
	Pass    Outcome = "pass"
	Vacuous Outcome = "vacuous" // there was nothing to check
	Unknown Outcome = "unknown" // the run was stopped early, or was too large to check
	Invalid Outcome = "invalid" // runs only: a fault kind had no effect, or the plan could not be executed
	Fail    Outcome = "fail"
)

// Outcomes lists all outcomes, best first.
func Outcomes() []Outcome { return []Outcome{Pass, Vacuous, Unknown, Invalid, Fail} }

// Worse returns the worse of two outcomes.
func Worse(a, b Outcome) Outcome {
	if slices.Index(Outcomes(), b) > slices.Index(Outcomes(), a) {
		return b
	}
	return a
}

// Seconds is a time or a duration. In JSON it is a decimal number of seconds, exact to the nanosecond.
type Seconds time.Duration

func (s Seconds) String() string { return time.Duration(s).String() }

// MarshalJSON writes seconds without rounding.
func (s Seconds) MarshalJSON() ([]byte, error) { return []byte(s.decimal()), nil }

func (s Seconds) decimal() string {
	sign, n := "", uint64(s)
	if s < 0 {
		sign, n = "-", -n
	}
	text := fmt.Sprintf("%s%d.%09d", sign, n/1e9, n%1e9)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// parseSeconds reads a decimal number of seconds; digits below the nanosecond are an error.
func parseSeconds(text string) (Seconds, error) {
	whole, part, _ := strings.Cut(text, ".")
	if len(part) > 9 || strings.ContainsAny(text, "eE+") {
		return 0, fmt.Errorf("%s is not a decimal number of seconds with at most 9 digits after the point", text)
	}
	n, err := strconv.ParseInt(whole+part+strings.Repeat("0", 9-len(part)), 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s is not a number of seconds that fits", text)
	}
	return Seconds(n), nil
}

// Record is the result of one run, stored as record.json. Everything but Started and Cost is determined by the
// scenario, the seed, the settings and the build.
type Record struct {
	Schema   int       `json:"schema"`         // format version of this file
	Scenario string    `json:"scenario"`       // the scenario's name
	About    string    `json:"about"`          // the scenario's one-sentence description
	Seed     uint64    `json:"seed"`           // the source of all random choices
	Luck     uint64    `json:"luck,omitempty"` // network seed, which changes only packet delays and losses; omitted if not set
	Nodes    int       `json:"nodes"`          // number of LGOS nodes, including Byzantine ones
	Settings []Setting `json:"settings"`       // values from --set, and the defaults that the scenario used

	Source string `json:"source,omitempty"` // the scenario's file, as the command line named it
	Label  string `json:"label,omitempty"`  // replaces the scenario's name in folders and reports, if another run of the command has the same name and seed

	Outcome  Outcome  `json:"outcome"`            // the worst verdict, or invalid
	Decided  Outcome  `json:"grade,omitempty"`    // the outcome that the exit code shows, if expect or strict make it another; set when the record is written
	Why      string   `json:"why"`                // one sentence: what decided the outcome
	Expect   []string `json:"expect,omitempty"`   // the failures that this scenario must show, each "fail CHECKER"
	Broke    string   `json:"broke,omitempty"`    // the broken invariant, such as a panic in a process; it fails the run whatever the checkers say
	Problem  Problem  `json:"problem,omitzero"`   // why the run fails or is invalid apart from its checkers, as fields for tools; absent in layout 1
	Idle     []Idle   `json:"idle,omitempty"`     // what had nothing to do in this run, each with its cause and a remedy
	Remark   string   `json:"remark,omitempty"`   // what why says beyond the verdicts, for people
	Cut      string   `json:"cut,omitempty"`      // why the run was stopped early, and what it was busiest with
	Warnings []string `json:"warnings,omitempty"` // notes for the reader that do not affect the outcome
	Strict   bool     `json:"strict,omitempty"`   // --strict: with a warning about its steps or assertions, the run counts as invalid
	Digest   string   `json:"digest"`             // SHA-256 over every host's history, in hex
	Virtual  Seconds  `json:"virtual_s"`          // elapsed virtual time
	Events   uint64   `json:"events"`             // inputs handled, over all hosts
	Bound    uint64   `json:"bound,omitempty"`    // the --max-events limit, if it stopped the run

	WaivedRules []WaivedRule `json:"waived_rules,omitempty"` // the conformance rules that the build waives, whether or not this run violated them

	Build  Build  `json:"build"`  // the build that made the run
	Device Device `json:"device"` // the device that ran compute jobs

	Builds  []NodeBuild `json:"builds,omitempty"` // the compiled nodes of the run
	Against Against     `json:"against,omitzero"` // the mixed network of --against

	Verdicts      []Verdict      `json:"verdicts"`                // one for each checker
	Faults        []Fault        `json:"faults"`                  // every fault window of the plan, with its effects
	Ledger        []Count        `json:"ledger"`                  // event counts, apart from the effects of faults
	Cast          []Count        `json:"cast,omitempty"`          // participants: Byzantine nodes by strategy, node releases, spaces, authors, operation kinds
	Traffic       []Traffic      `json:"traffic,omitempty"`       // messages and bytes by kind
	Distributions []Distribution `json:"distributions,omitempty"` // latencies and other distributions, as quantiles
	Delays        []Delay        `json:"delays,omitempty"`        // for each measure of delay, how much work finished and what became of the rest
	Requests      Requests       `json:"requests,omitzero"`       // the latencies and failures of clients' requests over time; absent up to v0.5
	Metrics       []Metric       `json:"metrics,omitempty"`       // scalar metrics
	Published     []Published    `json:"published,omitempty"`     // published results compared with this run's
	Checkpoints   []Checkpoint   `json:"checkpoints,omitempty"`   // the digest at every virtual second up to 1,024 s, then at intervals that double with the time

	Plan    File   `json:"plan"`           // the plan next to this file, which is enough to replay the run
	Data    []File `json:"data,omitempty"` // data files that the run read
	Started string `json:"started"`        // wall clock at the start, RFC 3339, UTC
	Cost    Cost   `json:"cost"`           // resources used; varies between machines
}

// Problem is why a run fails or is invalid apart from its checkers. Runs with the same code and subject have the same
// problem.
type Problem struct {
	Code    string `json:"code"`              // panic, crash, hang, livelock, broken-contract or unconserved fail a run; idle-fault, idle-byzantine, unmet-workload or undeclared-request make it invalid; unmixed makes it vacuous
	Subject string `json:"subject,omitempty"` // what the code applies to: a source line, a rule, a packet class, fault kinds, a strategy or a workload's purpose
	Host    int    `json:"host,omitempty"`    // where it happened, if at a host
	Event   string `json:"event,omitempty"`   // identity of the event in which a process panicked; --until takes it
}

// Panicked reports whether a process or the simulator panicked, as opposed to a broken invariant or an invalid run.
func (p Problem) Panicked() bool { return p.Code == "panic" }

// Crash is the code of the problem that an external node's process ended. Its subject tells one crash from another.
const Crash = "crash"

// Crashed reports whether the process of an external node ended during the run.
func (p Problem) Crashed() bool { return p.Code == Crash }

// Hung reports whether a call never returned. Its goroutine cannot be stopped, so the process that did the run should
// start no other, and exit.
func (p Problem) Hung() bool { return p.Code == "hang" }

// Setting is one key of --set.
type Setting struct {
	Name    string `json:"name"`              // the key
	Value   string `json:"value"`             // its value as text
	Default bool   `json:"default,omitempty"` // true if it was not set explicitly
}

// Build identifies the program that made a run.
type Build struct {
	Version string `json:"version"`          // module version, or (devel)
	Commit  string `json:"commit"`           // source commit; empty if unknown
	Dirty   bool   `json:"dirty,omitempty"`  // the source had uncommitted changes
	Go      string `json:"go"`               // compiler version
	Target  string `json:"target"`           // GOOS/GOARCH
	Cgo     bool   `json:"cgo,omitempty"`    // false: no WebGPU and no ONNX Runtime
	Race    bool   `json:"race,omitempty"`   // built with the race detector
	Tested  string `json:"tested,omitempty"` // the mutant that was compiled in, during mutation testing
}

// Device describes the device that ran compute jobs.
type Device struct {
	Asked   string `json:"asked"`             // the value of --device
	Name    string `json:"name"`              // the device used: cpu or webgpu
	Adapter string `json:"adapter,omitempty"` // the name that the adapter reports
	Driver  string `json:"driver,omitempty"`  // the description that the driver reports
	Test    string `json:"test,omitempty"`    // result of the bit-exactness self-test: exact, integer only, or why it could not run
	Note    string `json:"note,omitempty"`    // why the device used is not the one requested

	Fallback string `json:"fallback,omitempty"` // which kernels or jobs the CPU took over from the GPU, and why; also one of the warnings
}

// Metric is one named value.
type Metric struct {
	Name  string  `json:"name"`           // what it measures
	Value float64 `json:"value"`          // its value
	Unit  string  `json:"unit,omitempty"` // its unit; empty for a plain number
}

// Published compares a metric with its value in a paper.
type Published struct {
	Name   string  `json:"name"`   // what it measures
	Ours   float64 `json:"ours"`   // in this run
	Theirs float64 `json:"theirs"` // in the paper
	Source string  `json:"source"` // the citation
}

// Series is a metric over virtual time. At and Y have the same length.
type Series struct {
	Name string    `json:"name"`           // what it measures
	Unit string    `json:"unit,omitempty"` // unit of Y
	At   []Seconds `json:"at_s"`           // virtual times, ascending
	Y    []float64 `json:"y"`              // the value at each time
}

// Fault is one fault window of the plan and its actual effects.
type Fault struct {
	Kind    string    `json:"kind"`              // the fault's kind
	Begin   Seconds   `json:"begin_s"`           // virtual time
	End     Seconds   `json:"end_s"`             // virtual time; equal to begin_s for an instantaneous fault
	Args    []Setting `json:"args,omitempty"`    // its arguments
	Effects []Count   `json:"effects,omitempty"` // what the ledger attributed to it; absent if it had no effect
}

// TriggerArg is the name of the last of Fault.Args if the fault has a trigger, which the value describes. If that fired,
// Begin and End are the times that the fault had in the run.
const TriggerArg = "trigger"

// LastingArg is the name of the last of Fault.Args if the fault never ends. The value has the hosts that it keeps out of the core.
const LastingArg = "lasting"

// Count is a named counter.
type Count struct {
	Name string `json:"name"`           // what was counted
	N    uint64 `json:"n"`              // how many
	Unit string `json:"unit,omitempty"` // such as bytes; empty for a plain count
}

// Traffic is one kind of message, summed over all links. Bytes are conserved: sent = delivered + lost + in flight.
type Traffic struct {
	Kind      string `json:"kind"`      // the frame's name
	Messages  uint64 `json:"messages"`  // sent
	Bytes     uint64 `json:"bytes"`     // sent
	Delivered uint64 `json:"delivered"` // bytes
	Lost      uint64 `json:"lost"`      // bytes, for any reason
}

// Distribution summarizes many measurements as quantiles: a share Q[i] of them is at most Values[i].
type Distribution struct {
	Name   string    `json:"name"`           // what was measured
	Unit   string    `json:"unit,omitempty"` // of the values
	Count  int       `json:"count"`          // how many were measured
	Total  int       `json:"total"`          // how many were expected; the rest never completed
	Mean   float64   `json:"mean"`           // of those measured
	Q      []float64 `json:"q"`              // quantile levels from 0 to 1, ascending; empty if nothing was measured
	Values []float64 `json:"values"`         // the value at each level, ascending
}

// Checkpoint is the digest of everything up to a virtual time.
type Checkpoint struct {
	At     Seconds `json:"at_s"`   // virtual time
	Digest string  `json:"digest"` // in hex
}

// File identifies a file and its content.
type File struct {
	Name   string `json:"name"`   // relative to the record, if the file is next to it
	SHA256 string `json:"sha256"` // of its content, in hex
}

// Cost is the resources that the run used.
type Cost struct {
	Wall    Seconds `json:"wall_s"`               // wall time of setup and the run, including checkers
	CPU     Seconds `json:"cpu_s,omitempty"`      // over all cores; omitted if unknown, or if other runs shared the process (--jobs)
	Peak    uint64  `json:"peak_bytes,omitempty"` // peak memory of the process; omitted if other runs shared it, or an earlier run used more
	Workers int     `json:"workers"`              // GOMAXPROCS
}

// Title returns the run's label, or else its scenario's name.
func (r *Record) Title() string { return cmp.Or(r.Label, r.Scenario) }

// Name returns TITLE@SEED. Commands accept that as a run, unless the run has a label.
func (r *Record) Name() string { return fmt.Sprintf("%s@%d", r.Title(), r.Seed) }

// Repeatable reports whether a replay ends at the same event. It does not if a time limit, a memory limit or the user
// stopped the run.
func (r *Record) Repeatable() bool { return r.Cut == "" || r.Bound != 0 }

// Command returns the command line that repeats the run from the scenario's name or file.
func (r *Record) Command() string {
	var b strings.Builder
	scenario := cmp.Or(r.Source, r.Scenario)
	if strings.HasPrefix(r.Source, "-") {
		scenario = "./" + scenario
	}
	fmt.Fprintf(&b, "lgos-sim run %s --seed %d --nodes %d", quote(scenario), r.Seed, r.Nodes)
	if r.Luck != 0 {
		fmt.Fprintf(&b, " --luck %d", r.Luck)
	}
	if a := r.Against; a.Build != "" {
		fmt.Fprintf(&b, " --against %s", quote(a.Build))
		if a.Share != 0 {
			fmt.Fprintf(&b, " --against-share %v", a.Share)
		}
	}
	if r.Bound != 0 {
		fmt.Fprintf(&b, " --max-events %d", r.Bound)
	}
	if r.Strict {
		b.WriteString(" --strict")
	}
	for _, s := range r.Settings {
		if !s.Default {
			fmt.Fprintf(&b, " --set %s", quote(s.Name+"="+s.Value))
		}
	}
	if r.Device.Asked != "" && r.Device.Asked != "auto" {
		fmt.Fprintf(&b, " --device %s", quote(r.Device.Asked))
	}
	return b.String() + r.execFlag()
}

// execFlag returns the end of a command that repeats a run of external nodes, and "" for other runs.
func (r *Record) execFlag() string {
	if slices.ContainsFunc(r.Cast, func(c Count) bool { return c.Name == "external nodes" }) {
		return " --allow-exec"
	}
	return ""
}

// quote quotes s as one POSIX shell word.
func quote(s string) string {
	plain := func(c rune) bool {
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || strings.ContainsRune("=._-/:,@+%", c)
	}
	if s != "" && strings.IndexFunc(s, func(c rune) bool { return !plain(c) }) < 0 {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// Verdict finds a checker's verdict.
func (r *Record) Verdict(checker string) (Verdict, bool) {
	i := slices.IndexFunc(r.Verdicts, func(v Verdict) bool { return v.Checker == checker })
	if i < 0 {
		return Verdict{}, false
	}
	return r.Verdicts[i], true
}

// Distribution finds a distribution by name.
func (r *Record) Distribution(name string) (Distribution, bool) {
	i := slices.IndexFunc(r.Distributions, func(d Distribution) bool { return d.Name == name })
	if i < 0 {
		return Distribution{}, false
	}
	return r.Distributions[i], true
}
