package agents

import (
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Module returns the module.
func Module() module.Module {
	m := module.Stateless("agents", module.Handlers[Host]{"run_agent": runAgent})
	m.MinProtocol = wire.V3
	m.Mode = codec.Tagged
	return m
}

// options are the fields of run_agent.
type options struct {
	codec.Header
	Agent    string          `cbor:"agent"` // a name, or a SHA-256 in hexadecimal
	Args     cbor.RawMessage `cbor:"args"`
	Fuel     uint64          `cbor:"fuel"`
	ReadOnly bool            `cbor:"read_only"`
	Verify   string          `cbor:"verify"`   // a strategy of private tasks; without one, all jobs are local
	Offload  string          `cbor:"offload"`  // what workers compute: "all" or "inference"
	Deadline uint64          `cbor:"deadline"` // milliseconds
}

const (
	defaultDeadline = 2 * time.Minute
	maxDeadline     = 24 * time.Hour
)

func (o *options) validate() error {
	switch {
	case len(o.Args) > agent.MaxArgs:
		return fmt.Errorf("args: at most %d bytes", agent.MaxArgs)
	case o.Fuel > agent.MaxFuel:
		return fmt.Errorf("fuel: at most %d", uint64(agent.MaxFuel))
	case o.Deadline > uint64(maxDeadline/time.Millisecond):
		return errors.New("deadline: at most a day")
	case !slices.Contains([]string{"", tasks.Quorum, tasks.Adaptive, tasks.SpotCheck, tasks.Validator}, o.Verify):
		return errors.New("verify: must be quorum, adaptive, spot-check or validator")
	case o.Offload != "" && (o.Verify == "" || o.Offload != "all" && o.Offload != "inference"):
		return errors.New("offload: must be all or inference, and needs verify")
	}
	return nil
}

// hashOf returns the hash of the module that a request names.
func hashOf(h Host, name string) ([]byte, error) {
	if hash, known := h.NamedAgent(name); known {
		return hash[:], nil
	}
	if hash, err := hex.DecodeString(name); err == nil && len(hash) == 32 {
		return hash, nil
	}
	return nil, fmt.Errorf("agent: %.80q is neither a built-in agent nor a SHA-256 in hexadecimal", name)
}

func runAgent(h Host, request module.Request) error {
	a := h.Agents()
	r := &run{Agents: a, request: request.ID, log: request.Log, user: h.Identity()}
	if err := request.Decode(&r.options); err != nil {
		return err
	}
	if err := r.validate(); err != nil {
		return request.Wrap(err)
	}
	hash, err := hashOf(h, r.Agent)
	switch a.host = h; {
	case err != nil:
		return request.Wrap(err)
	case r.Verify != "" && module.Sealed(r.log) && h.Schema() < op.SealedComputeSchema:
		return step.DenyUnsupported.Errorf("this release runs the agents of a sealed space only on this device: leave out verify")
	case r.user == op.Key{}:
		return journal.ErrNobody
	case len(a.runs) >= maxRuns:
		return step.DenyLimit.Errorf("this node already runs %d agents", maxRuns)
	}
	r.id, r.deadline = a.nextID(), h.Now()+cmp.Or(time.Duration(r.Deadline)*time.Millisecond, defaultDeadline)
	r.step = agent.Step{Agent: hash, Args: r.Args, Fuel: cmp.Or(r.Fuel, agent.DefaultFuel)}
	a.runs = append(a.runs, r)
	r.note(step.AgentStarted, r.request, binary.BigEndian.AppendUint64(nil, r.id))
	h.Show(r.request, map[string]any{"state": "running"})
	r.nextStep()
	return nil
}
