package model

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// MaxAgentFuel is the most fuel that a request may give an agent.
const MaxAgentFuel = 4_000_000_000

// AgentOptions are the fields of a run_agent request.
type AgentOptions struct {
	Agent    string `cbor:"agent"`
	Fuel     uint64 `cbor:"fuel"`
	ReadOnly bool   `cbor:"read_only"`
	Verify   string `cbor:"verify"`
	Offload  string `cbor:"offload"`
	Deadline uint64 `cbor:"deadline"`
}

// AgentOptions decodes a run_agent request, as far as it is well-formed.
func (b *History) AgentOptions(r *Request) (o AgentOptions) {
	_ = b.CBOR.Unmarshal(r.Body, &o)
	return o
}

// OfAgent reports whether the id of a job or a request belongs to a run of an agent.
func OfAgent(id uint64) bool { return id>>56 == 'A' }

// OfModule reports whether the id of a job belongs to a module that computes it for the host's own user.
func OfModule(id uint64) bool { return id>>56 == 'J' }

// AgentRequest returns the request that an event announces for an agent, or nil. Checkers treat it as they do a
// client's; the agents checker verifies that the agent really made it.
func AgentRequest(e *sim.Event) *step.Request {
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteAgent && n.Text == step.AgentRequest {
		return &step.Request{ID: uint64(n.N), Body: bytes.Clone(n.Data)}
	}
	return nil
}
