package compute

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// agentCallBits are the bits in which the id of an agent's job differs from that of its run.
const agentCallBits = 0xff

// onAgentNote gives the tasks of an agent the strategy that its client asked for.
func (v *privateTasks) onAgentNote(e *sim.Event, h *taskHost, n *step.Note) {
	switch n.Text {
	case step.AgentStarted:
		r := v.History.RequestByID[model.RequestID{Host: e.Host, ID: uint64(n.N)}]
		if r != nil && len(n.Data) == 8 {
			put(&h.agentRuns, binary.BigEndian.Uint64(n.Data), v.History.AgentOptions(r).Verify)
		}
	case step.AgentTask:
		if t := v.tasks[n.Op]; t != nil {
			t.agentStrategy = h.agentRuns[uint64(n.N)&^agentCallBits]
		}
	}
}

// agentSupportsNeeded is supportsNeeded for a task that the node submitted itself. An agent's strategy has its default
// parameters, with which neither quorum nor validator takes one worker's word.
func (t *task) agentSupportsNeeded() int {
	if t.agentStrategy == model.VerifyQuorum || t.agentStrategy == model.VerifyValidator {
		return 2
	}
	return 1
}
