package builtin

import (
	"encoding/hex"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Agents describes running an agent. The host signs nothing for that request itself: the agent's queries and proposals
// are requests of their own, which the history learns from notes.
func Agents() apps.App {
	return apps.App{
		Name: "agents",
		Requests: map[string]apps.Request{
			"run_agent": {
				About: "Runs an agent for the user. It shows the `state` running at once, and later done or failed. " +
					"Needs release 3.",
				Meanings: apps.Meanings{
					"agent":     "the name of a built-in agent, or the SHA-256 of a module in hexadecimal",
					"args":      "the agent's arguments; at most 64 KiB",
					"deadline":  "milliseconds until the run fails, at most a day; 120000 if absent",
					"fuel":      "fuel of the run, at most 4,000,000,000; 1,000,000,000 if absent",
					"offload":   "which jobs workers compute: all (if absent) or inference",
					"read_only": "whether the agent's proposals are refused",
					"verify":    "has workers compute the run's jobs, under the strategy quorum, adaptive, spot-check or validator",
				},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema: apps.Schema{
					Required: apps.Fields{"agent": apps.TextOf(1, 128)},
					Optional: apps.Fields{
						"args": agentArgs, "read_only": apps.Boolean, "verify": apps.TextOf(0, 16), "offload": apps.TextOf(0, 16),
						"fuel": apps.IntRange(0, model.MaxAgentFuel), "deadline": apps.IntRange(0, 24*3600*1000),
					},
					Strict: true, ExactCase: true,
				},
				MinSchema:    3,
				Precondition: agentCanRun,
			},
		},
	}
}

func agentArgs(raw cbor.RawMessage) string {
	if len(raw) > 64<<10 {
		return "is over 64 KiB"
	}
	return ""
}

// agentUser names the runs of one boot of a host.
type agentUser struct {
	host sim.HostID
	boot uint32
}

func agentCanRun(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
	o, runs, key := f.History.AgentOptions(r), apps.StateOf[map[agentUser]int](f), agentUser{r.Host, r.Life}
	_, named := f.History.Truth.Agents[o.Agent]
	hash, err := hex.DecodeString(o.Agent)
	switch runs[key]++; {
	case !named && (err != nil || len(hash) != 32):
		return "there is no such agent", false
	case !slices.Contains([]string{"", "quorum", "adaptive", "spot-check", "validator"}, o.Verify):
		return "verify is not a strategy for agents", false
	case o.Offload != "" && (o.Verify == "" || o.Offload != "all" && o.Offload != "inference"):
		return "offload is unknown, or comes without verify", false
	case o.Verify != "" && refusesSealed(f, r):
		return sealedSpace, false
	}
	return "", runs[key] <= f.History.Truth.Limit(r.Host, r.Life, truth.AgentRuns)
}
