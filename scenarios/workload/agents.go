package workload

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Agents has users discuss a few topics in threads, and run an agent on a thread after they have written in it (NODE-2,
// TASK-5). The agent's arguments are channel, thread and query, a paraphrase of the thread's topic. Runs start from 6 s
// until 4 s before the end.
type Agents struct {
	Groups     []string       `yaml:"groups"`             // groups whose users run agents; they need a device unless workers compute all steps
	Operations int            `yaml:"operations"`         // total number of runs
	Agents     []string       `yaml:"agents,omitempty"`   // names of built-in agents, which take turns: summary, search or hostile/…; empty means summary, unless there is a file
	File       string         `yaml:"file,omitempty"`     // a WebAssembly module of your own, which takes turns with them
	Args       map[string]any `yaml:"args,omitempty"`     // further arguments for the agents
	Messages   int            `yaml:"messages,omitempty"` // messages that a user writes before each run; 0 means 3
	Canaries   bool           `yaml:"canaries,omitempty"` // messages carry unique markers, which the confidentiality checker searches for

	Fuel      int64         `yaml:"fuel,omitempty"`      // fuel of a run; 0 means 1,000,000,000
	ReadOnly  bool          `yaml:"read_only,omitempty"` // the agents may propose nothing
	Deadline  time.Duration `yaml:"deadline,omitempty"`  // time after which a run fails; 0 means 2m
	Interrupt float64       `yaml:"interrupt,omitempty"` // fraction of runs during which another user signs in on the device

	Verify     string   `yaml:"verify,omitempty"`     // strategy under which workers compute the jobs of a run: quorum, adaptive, spot-check or validator; empty means the user's own device
	Offload    string   `yaml:"offload,omitempty"`    // which jobs workers compute: all or inference; empty means all
	Workers    []string `yaml:"workers,omitempty"`    // groups whose users consent and publish terms; may be empty if another workload names them
	Validators []string `yaml:"validators,omitempty"` // groups that offer to referee, which counts only for admins and owners

	Optional bool `yaml:"optional,omitempty"` // leave the workload out if none of its groups runs node release 3, as under --set kernel=2

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Ledger counts of the agents workload. A failure's name follows agentsFailed.
const (
	agentsFinished    = "agent runs finished"
	agentsFailed      = "agent runs failed: "
	agentsDenied      = "agent runs denied"
	agentsCallDenied  = "calls of hostile agents denied"
	agentsSearchFound = "searches whose best hit is on the topic"
)

const hostilePrefix = "hostile/"

func (*Agents) Kind() string { return "agents" }

func (*Agents) abilities(args) Abilities { return RunAgents }

func (a *Agents) optional() (bool, []string) { return a.Optional, a.Groups }

func (*Agents) needs() (string, uint8) { return "agents", 3 }

func (a *Agents) size() *int { return &a.Operations }

func (a *Agents) messages() int { return explicit.Or(a.Zeros, "messages", a.Messages, 3) }

func (a *Agents) Deeds() (int, error) {
	ops := a.Operations * (1 + a.messages())
	switch {
	case a.Fuel < 0 || a.Fuel > agent.MaxFuel:
		return 0, fmt.Errorf("fuel: %d is not in 0..%d", a.Fuel, int64(agent.MaxFuel))
	case a.Deadline < 0 || a.Deadline > 24*time.Hour:
		return 0, fmt.Errorf("deadline: %v is not in 0s..24h", a.Deadline)
	case !(a.Interrupt >= 0 && a.Interrupt <= 1):
		return 0, fmt.Errorf("interrupt: %v is not a fraction in 0..1", a.Interrupt)
	case !slices.Contains([]string{"", "quorum", "adaptive", "spot-check", "validator"}, a.Verify):
		return 0, fmt.Errorf("verify: %q is not quorum, adaptive, spot-check or validator", a.Verify)
	case !slices.Contains([]string{"", "all", "inference"}, a.Offload):
		return 0, fmt.Errorf("offload: %q is not all or inference", a.Offload)
	case a.Verify == "" && (a.Offload != "" || len(a.Workers)+len(a.Validators) > 0):
		return 0, errors.New("verify: offload, workers and validators need a strategy, such as quorum")
	}
	return ops, cmp.Or(checkRange("operations", a.Operations, maxTasks), checkRange("messages", a.Messages, 100))
}

// names returns the built-in agents that the workload runs.
func (a *Agents) names() []string {
	if len(a.Agents) == 0 && a.File == "" {
		return []string{"summary"}
	}
	return a.Agents
}

// Claims implements Claimer. A run is invalid unless each agent ends at least once as it should.
func (a *Agents) Claims() (claims []string) {
	for _, name := range a.names() {
		switch hostile, ok := strings.CutPrefix(name, hostilePrefix); {
		case ok && hostileFailures()[hostile] != "":
			claims = append(claims, agentsFailed+string(hostileFailures()[hostile]))
		case ok && len(a.Args) == 0:
			claims = append(claims, agentsCallDenied)
		case name == "search" && a.Args["query"] == nil:
			claims = append(claims, agentsSearchFound)
		default:
			claims = append(claims, agentsFinished)
		}
	}
	if a.File != "" {
		claims = append(claims, agentsFinished)
	}
	if a.Interrupt > 0 {
		claims = append(claims, agentsFailed+string(agent.SignedOut))
	}
	slices.Sort(claims)
	return slices.Compact(claims)
}

// modules returns what to put into the field agent of run_agent, for each agent of the workload.
func (a *Agents) modules(env *Env) ([]string, error) {
	known, all := runner.Agents(), slices.Clone(a.names())
	for _, name := range all {
		if _, ok := known[name]; !ok {
			return nil, fmt.Errorf("agents: there is no built-in agent %q%s", name, suggest.Hint(name, slices.Sorted(maps.Keys(known))))
		}
	}
	if a.File == "" {
		return all, nil
	}
	module, err := env.Open(a.File)
	if err != nil {
		return nil, fmt.Errorf("file: %w", err)
	}
	if err := runner.CheckAgent(module); err != nil {
		return nil, fmt.Errorf("file: %s is not an agent: %w", a.File, err)
	}
	return append(all, fmt.Sprintf("%x", sha256.Sum256(module))), nil
}

// encodeFields returns a map as CBOR in hexadecimal.
func encodeFields(fields map[string]any) (string, error) {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		return "", err
	}
	b, err := mode.Marshal(fields)
	if err == nil && len(b) > agent.MaxArgs/2 {
		err = fmt.Errorf("over %d bytes", agent.MaxArgs/2)
	}
	return hex.EncodeToString(b), err
}

// commonArgs returns the arguments that all scripts of the workload have.
func (a *Agents) commonArgs() (list argList, err error) {
	list.addWords("messages", fmt.Sprint(a.messages()))
	list.addWords("fuel", fmt.Sprint(a.Fuel))
	list.addWords("deadline", writeTimes([]time.Duration{a.Deadline}))
	list.addWords("verify", a.Verify)
	list.addWords("offload", a.Offload)
	if a.ReadOnly {
		list.addWords("read-only", "yes")
	}
	if a.Canaries {
		list.addWords("canaries", "yes")
	}
	if len(a.Args) > 0 {
		encoded, err := encodeFields(a.Args)
		if err != nil {
			return nil, fmt.Errorf("args: %w", err)
		}
		list.addWords("args", encoded)
	}
	return list, nil
}

// Scripts returns one script for each run, so that shrinking can remove runs one by one.
func (a *Agents) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	_, invalid := a.Deeds()
	seats, noGroup := env.group("groups", a.Groups...)
	common, badArgs := a.commonArgs()
	if err := cmp.Or(invalid, noGroup, badArgs); err != nil {
		return nil, err
	}
	if a.Operations == 0 {
		return nil, errors.New("operations: 0 is not a positive count")
	}
	if i := slices.IndexFunc(seats, func(s Seat) bool { return s.Device == "" }); i >= 0 && (a.Verify == "" || a.Offload == "inference") {
		return nil, fmt.Errorf("groups: host %d has no device to run agents on: give its group one, as in device: laptop, or set verify", seats[i].Host)
	}
	modules, err := a.modules(env)
	if err != nil {
		return nil, err
	}
	scripts, err := (&Tasks{Workers: a.Workers, Validators: a.Validators}).workerScripts(env, r)
	if err != nil {
		return nil, err
	}
	for n := range a.Operations {
		if err := env.poll(n); err != nil {
			return nil, err
		}
		i, turn := r.IntN(len(seats)), n/len(modules)
		s, list := seats[i], slices.Clone(common)
		k := r.IntN(len(s.Spaces))
		at := firstTaskTime + time.Duration(r.Int64N(int64(max(env.Duration-firstTaskTime-taskFreeTail, 1))))
		list.addWords("agent", modules[n%len(modules)])
		list.addWords("turn", fmt.Sprint(turn))
		list.addWords("times", writeTimes([]time.Duration{at}))
		list.addWords("other-space", hex.EncodeToString(s.Spaces[(k+1)%len(s.Spaces)][:]))
		if int(float64(n+1)*a.Interrupt) > int(float64(n)*a.Interrupt) {
			list.addWords("visitor", hex.EncodeToString(seats[(i+1)%len(seats)].Seed[:]))
		}
		scripts = append(scripts, script(s, "agents", s.Spaces[k], list...))
	}
	return scripts, nil
}
