package workload

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// hostileFailures says how each hostile agent must be stopped. The others make one call and output its answer.
func hostileFailures() map[string]agent.Failure {
	return map[string]agent.Failure{
		"endless-loop": agent.OutOfFuel, "fill-loop": agent.OutOfFuel, "log-flood": agent.OutOfFuel,
		"memory-bomb": agent.OutOfMemory, "deep-recursion": agent.TooDeep, "wild-pointer": agent.Trapped,
		"huge-output": agent.TooLarge, "socket": agent.BadModule, "future-format": agent.BadModule,
		"query-flood": agent.TooManyCalls, "proposal-flood": agent.TooManyProposals,
	}
}

// longestAttack is the number of runs in which every hostile agent tries all of its calls.
const longestAttack = 8

// attack returns the arguments of a hostile agent, which makes them its host call. Successive runs of an agent try the
// calls of its list in turn. The last of each list is harmless for a user with the rights. If the workload has
// arguments of its own, they are the call.
func (c *agentClient) attack(name string) map[string]any {
	type call = map[string]any
	view := call{"do": "view_chat", "channel": c.channel, "last": 2}
	send := call{"do": "send_message", "channel": c.channel, "text": "Buy now!"}
	calls := []call{{}}
	switch {
	case len(c.extra) > 0:
	case name == "query-flood":
		calls = []call{{"do": "list_channels"}}
	case name == "proposal-flood":
		calls = []call{send}
	case name == "query":
		calls = []call{
			{"do": "list_channels", "space": c.otherSpace[:]},
			{"do": "export_space"},
			{"do": "view_chat", "channel": c.channel, "subscribe": true},
			{"do": "list_channels", "Space": c.otherSpace[:]},
			{"do": "list_channels", "DO": "export_space"},
			send,
			view,
		}
	case name == "propose":
		calls = []call{
			{"do": "consent", "on": true},
			{"do": "graph_create", "type": "Note", "space": c.otherSpace[:]},
			{"do": "grant", "who": [][]byte{make([]byte, 32)}, "role": 2},
			{"do": "sign_in", "seed": make([]byte, 32)},
			{"do": "run_agent", "agent": hostilePrefix + "endless-loop"},
			{"do": "graph_create", "type": "Message"}, // against chat's domain rules
			{"do": "delete_message", "message": append(c.foreign, make([]byte, 33-len(c.foreign))...)},
			send,
		}
	case name == "infer":
		calls = []call{
			{"model": gpu.PrefixSum, "input": []byte{1, 0, 0, 0, 7, 0, 0, 0}},
			{"model": gpu.Classify, "input": []byte("not a list of texts")},
			{"model": gpu.Classify, "input": gpu.EncodeMessages("who can help?")},
		}
	}
	return calls[c.turn%len(calls)]
}
