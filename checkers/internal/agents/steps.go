package agents

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The contract of agent format 1, stated apart from the node's.
const (
	stepJob      = "agent.step"
	defaultFuel  = 1_000_000_000
	maxCalls     = 64
	maxProposals = 8
	maxAnswers   = 4 << 20
	maxOutput    = 64 << 10
	maxLog       = 4 << 10

	answered, denied = 0, 1 // the first byte of an answer
)

// stepInput is the input of a step.
type stepInput struct {
	Agent   []byte   `cbor:"agent"`
	Args    []byte   `cbor:"args"`
	Fuel    uint64   `cbor:"fuel"`
	Answers [][]byte `cbor:"answers"`
}

// outcome is the output of a step.
type outcome struct {
	Action  string `cbor:"action"`
	Data    []byte `cbor:"data"`
	Failure string `cbor:"failure"`
	Log     []byte `cbor:"log"`
	Fuel    uint64 `cbor:"fuel"`
}

func (o *outcome) isCall() bool {
	return o != nil && (o.Action == "query" || o.Action == "propose" || o.Action == "infer")
}

// inferenceCall is the argument of an agent's call for an inference.
type inferenceCall struct {
	Model string `cbor:"model"`
	Input []byte `cbor:"input"`
}

func (i inferenceCall) matches(input []byte) bool {
	return i.Model != "" && bytes.Equal(i.Input, input)
}

// inference returns what the run's last step asked to infer, or zero.
func (c *Checker) inference(r *run) (call inferenceCall) {
	if r.last == nil || r.last.Action != "infer" || c.History.CBOR.Unmarshal(r.last.Data, &call) != nil {
		return inferenceCall{}
	}
	return call
}

// onJob checks a job that a host starts for a run, on its own device or as a task.
func (c *Checker) onJob(e *sim.Event, r *run, name string, input []byte, isTask bool) {
	r.waiting = awaited{job: !isTask, task: isTask, step: name == stepJob, fetch: name == step.Fetch}
	offloads := r.Verify != "" && (name != stepJob || r.Offload != "inference")
	if c.props.localOnly.Check(); isTask && !offloads {
		c.props.localOnly.Fail(on(e, r), "host %d gave workers a job %s of request %d (run_agent), which does not ask for that",
			r.Host, name, r.ID)
	}
	switch name {
	case step.Fetch:
	case stepJob:
		c.onStep(e, r, input)
	default:
		call := c.inference(r)
		c.props.faithfulCalls.Check()
		if r.served || call.Model != name || !call.matches(input) || c.History.Truth.Kernels[name].Kind != step.KindInference {
			c.props.faithfulCalls.Fail(on(e, r),
				"host %d ran %s for the agent of request %d (run_agent), which asked for no such inference", r.Host, name, r.ID)
		}
		r.served = true
	}
}

// onStep checks the input of a step.
func (c *Checker) onStep(e *sim.Event, r *run, input []byte) {
	if r.last.isCall() && !r.served {
		c.refused++
		r.answers = append(r.answers, nil)
	}
	if r.last != nil && r.last.Action == "propose" {
		r.proposals++
	}
	c.steps++
	r.last, r.served = nil, false
	var in stepInput
	err := c.History.WideCBOR.Unmarshal(input, &in)
	if c.props.onlyAnswers.Check(); err != nil || c.inputMismatch(r, &in) != "" {
		c.props.onlyAnswers.Fail(on(e, r), "host %d gave a step of request %d (run_agent) %s",
			r.Host, r.ID, cmp.Or(c.inputMismatch(r, &in), "a malformed input"))
	}
	p := c.props.limits
	switch p.Check(); {
	case in.Fuel != cmp.Or(r.Fuel, defaultFuel):
		p.Fail(on(e, r).Want("%d", cmp.Or(r.Fuel, defaultFuel)).Got("%d", in.Fuel),
			"host %d gave the agent of request %d (run_agent) the wrong fuel", r.Host, r.ID)
	case len(r.answers) > maxCalls || r.proposals > maxProposals || len(input) > maxAnswers+1<<17:
		p.Fail(on(e, r), "host %d let the agent of request %d (run_agent) go on after %d host calls, %d proposals and %d bytes",
			r.Host, r.ID, len(r.answers), r.proposals, len(input))
	}
}

// inputMismatch names what a step's input has that it should not, or returns "".
func (c *Checker) inputMismatch(r *run, in *stepInput) string {
	hash, _ := hex.DecodeString(r.Agent)
	if named, ok := c.History.Truth.Agents[r.Agent]; ok {
		hash = named[:]
	}
	var request struct {
		Args cbor.RawMessage `cbor:"args"`
	}
	switch err := c.History.WideCBOR.Unmarshal(r.Body, &request); {
	case !bytes.Equal(in.Agent, hash):
		return "another module"
	case err == nil && !bytes.Equal(in.Args, request.Args):
		return "other arguments"
	case len(in.Answers) != len(r.answers):
		return fmt.Sprintf("%d answers to %d calls", len(in.Answers), len(r.answers))
	}
	for i, want := range r.answers {
		if got := in.Answers[i]; want != nil && !bytes.Equal(got, want) || want == nil && !c.isDenial(got) {
			return fmt.Sprintf("an answer to call %d that is not its reply", i+1)
		}
	}
	return ""
}

func (c *Checker) isDenial(answer []byte) bool {
	var d map[string]string
	return len(answer) > 0 && answer[0] == denied && c.History.CBOR.Unmarshal(answer[1:], &d) == nil && len(d) == 2 &&
		d["code"] != "" && d["why"] != ""
}

// onResult takes the result of a run's job or task.
func (c *Checker) onResult(e *sim.Event, r *run, output []byte, ok bool) {
	was := r.waiting
	switch r.waiting = (awaited{}); {
	case was.fetch:
	case !was.step && ok:
		r.answers = append(r.answers, append([]byte{answered}, output...))
	case !was.step:
		r.answers = append(r.answers, nil)
	default:
		o := &outcome{}
		if r.jobFailed = !ok || c.History.WideCBOR.Unmarshal(output, o) != nil; r.jobFailed {
			return
		}
		if r.last = o; was.task { // Byzantine workers may have made it up, and the host may refuse it
			r.jobFailed = c.History.HasByzantine
			return
		}
		granted := cmp.Or(r.Fuel, defaultFuel)
		if c.props.limits.Check(); o.Fuel > granted || len(o.Log) > maxLog || !o.isCall() && len(o.Data) > maxOutput {
			c.props.limits.Fail(on(e, r),
				"the sandbox of host %d let the agent of request %d (run_agent) use %d of %d units of fuel, log %d bytes and output %d",
				r.Host, r.ID, o.Fuel, granted, len(o.Log), len(o.Data))
		}
	}
}
