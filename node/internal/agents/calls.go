package agents

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// call serves a host call. The agent is told if it is refused, and may go on.
func (r *run) call(o *agent.Outcome) {
	r.calls++
	var err error
	switch o.Action {
	case agent.Infer:
		err = r.infer(o.Data)
	case agent.Query:
		err = r.forward(o.Data, agent.Queries())
	case agent.Propose:
		if r.proposals++; r.ReadOnly {
			err = step.DenyRights.Errorf("this run is read-only")
		} else {
			err = r.forward(o.Data, agent.Proposals())
		}
	}
	if err != nil {
		r.refuse(err)
	}
}

func (r *run) refuse(err error) {
	d, ok := errors.AsType[*step.Denial](err)
	if !ok {
		d = &step.Denial{Code: step.DenyInvalid, Why: err.Error()}
	}
	r.answer(agent.Denied, codec.Encode(d))
}

// forward passes a query or a proposal to the node's router.
func (r *run) forward(call []byte, allowed []string) error {
	fields, err := r.confine(call, allowed)
	if err != nil {
		return err
	}
	// A client can read whatever its node replicates, but an agent's code is not the user's own.
	if r.host.Role(r.log) == op.None {
		return step.DenyRights.Errorf("the user has no role in this space")
	}
	request := &step.Request{ID: r.current(), Body: codec.Encode(fields)}
	r.onReply = func(reply *step.Reply) {
		if reply.Status == step.Shown {
			r.noteScopes(request.Body)
			r.noteScopes(reply.Body)
		}
		r.onAnswer(reply)
	}
	r.note(step.AgentRequest, request.ID, request.Body)
	r.host.Serve(request)
	return nil
}

// confine decodes a request, checks that it is allowed, and binds it to the run's space.
func (r *run) confine(call []byte, allowed []string) (fields map[string]cbor.RawMessage, err error) {
	var do string
	if codec.Tagged.Decode(call, &fields) != nil || cbor.Unmarshal(fields["do"], &do) != nil {
		return nil, errors.New("a request must be a map with distinct text keys, and with a text at do")
	}
	// Older handlers match keys without regard to case, so "DO" or "Space" would get past the checks below.
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if strings.Trim(key, "abcdefghijklmnopqrstuvwxyz_") != "" {
			return nil, errors.New("the keys of a request must be in lower case")
		}
	}
	space := codec.Encode(r.log.ID[:])
	switch {
	case !slices.Contains(allowed, do):
		return nil, step.DenyRights.Errorf("an agent may not make the request %.40q with this call", do)
	case fields["space"] != nil && string(fields["space"]) != string(space):
		return nil, step.DenyRights.Errorf("an agent may use only the space that it was started in")
	case fields["subscribe"] != nil:
		return nil, step.DenyRights.Errorf("an agent may not subscribe")
	}
	fields["space"] = space
	return fields, nil
}

// onAnswer passes on the first reply to the agent's request.
func (r *run) onAnswer(reply *step.Reply) {
	if reply.Status == step.Denied {
		r.answer(agent.Denied, reply.Body)
		return
	}
	var accepted struct {
		Op []byte `cbor:"op"`
	}
	if reply.Status == step.Accepted && cbor.Unmarshal(reply.Body, &accepted) == nil {
		r.signed = append(r.signed, accepted.Op)
	}
	r.answer(agent.Answered, reply.Body)
}

func (r *run) infer(call []byte) error {
	var c struct {
		Model string `cbor:"model"`
		Input []byte `cbor:"input"`
	}
	if codec.Tagged.Decode(call, &c) != nil {
		return errors.New("an inference must be a map of model, a text, and input, bytes")
	}
	if !r.host.IsModel(c.Model) {
		return step.DenyNotFound.Errorf("there is no model %.40q", c.Model)
	}
	r.compute(c.Model, c.Input, r.Verify != "", func(output []byte, err error) {
		if err != nil {
			r.refuse(err)
		} else {
			r.answer(agent.Answered, output)
		}
	})
	return nil
}
