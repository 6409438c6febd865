package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// History has clients read and write registers, sets, counters or texts, on LGOS nodes or on external ones. Every value is
// written once, and all clients read everything at the end, so that the checker history needs only their requests and replies.
type History struct {
	Groups     []string      `yaml:"groups"`          // groups whose hosts have a client
	Type       string        `yaml:"type"`            // the data type: register, set, counter or text; required
	Operations int           `yaml:"operations"`      // total number of reads and writes
	Keys       int           `yaml:"keys,omitempty"`  // number of objects; 0 means 1
	Reads      float64       `yaml:"reads,omitempty"` // fraction of operations that are reads; 0 means 0.5
	Poll       time.Duration `yaml:"poll,omitempty"`  // interval at which each client also reads every object, which measures how soon writes show; 0 means never

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Limits of the workload history.
const (
	maxHistoryOps   = 20_000 // of a scenario: each has a character of its own, from firstCharacter on
	maxHistoryKeys  = 100
	maxHistoryPolls = 1_000_000
	minHistoryPoll  = 10 * time.Millisecond
)

// FinalReads is how long before the end of a run the clients of the workload history read everything.
const FinalReads = 3 * time.Second

func (*History) Kind() string { return "history" }

func (*History) abilities(args) Abilities { return BasicRequests }

func (w *History) size() *int { return &w.Operations }

func (w *History) Deeds() (int, error) {
	switch {
	case !slices.Contains(clientlog.Types(), w.Type):
		return 0, fmt.Errorf("type: %q is not one of %s", w.Type, strings.Join(clientlog.Types(), ", "))
	case !(w.Reads >= 0 && w.Reads <= 1):
		return 0, fmt.Errorf("reads: %v is not a fraction in 0..1", w.Reads)
	case w.Poll != 0 && w.Poll < minHistoryPoll:
		return 0, fmt.Errorf("poll: %v is less than %v", w.Poll, minHistoryPoll)
	}
	return w.Operations, cmp.Or(checkRange("operations", w.Operations, maxHistoryOps), checkRange("keys", w.Keys, maxHistoryKeys))
}

func (w *History) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	seats, err := env.group("groups", w.Groups...)
	if err != nil {
		return nil, err
	}
	keys := cmp.Or(w.Keys, 1)
	if env.historyOps+w.Operations > maxHistoryOps {
		return nil, fmt.Errorf("operations: the workloads of this kind have over %d together", maxHistoryOps)
	}
	if w.Poll > 0 && float64(env.Duration/w.Poll)*float64(keys*len(seats)) > maxHistoryPolls {
		return nil, fmt.Errorf("poll: every %v makes over %d reads", w.Poll, maxHistoryPolls)
	}
	times, err := env.sampleTimes(seats, w.Operations, r)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	hasCreator := map[[32]byte]bool{} // by space
	for i, s := range seats {
		list := []sim.Arg{
			{Name: "type", Value: w.Type}, {Name: "keys", Value: strconv.Itoa(keys)}, {Name: "reads", Value: fmt.Sprint(explicit.Or(w.Zeros, "reads", w.Reads, 0.5))},
			{Name: "first", Value: strconv.Itoa(env.historyOps + 1)}, {Name: "times", Value: writeTimes(times[i])},
		}
		env.historyOps += len(times[i])
		if w.Poll > 0 {
			list = append(list, sim.Arg{Name: "poll", Value: w.Poll.String()})
		}
		if s.External {
			scripts = append(scripts, sim.Script{Host: s.Host, Kind: w.Kind(), Args: list})
			continue
		}
		if s.Role == "" {
			return nil, fmt.Errorf("groups: host %d has no role, so it may be unable to read what others write", s.Host)
		}
		if !hasCreator[s.Spaces[0]] {
			hasCreator[s.Spaces[0]] = true
			list = append(list, sim.Arg{Name: "creates", Value: "yes"})
		}
		scripts = append(scripts, script(s, w.Kind(), s.Spaces[0], list...))
	}
	return scripts, nil
}
