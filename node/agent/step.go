package agent

import (
	"fmt"

	"github.com/fxamacker/cbor/v2"
)

// Step is the input of a StepJob.
type Step struct {
	Agent   []byte   `cbor:"agent"` // the SHA-256 of the module
	Args    []byte   `cbor:"args"`  // one CBOR value
	Fuel    uint64   `cbor:"fuel"`
	Answers [][]byte `cbor:"answers,omitempty"` // to the host calls so far, each starting with Answered or Denied
}

// Action is what an agent does at the end of a step.
type Action string

// The actions. The first three are host calls, which the node answers.
const (
	Query   Action = "query"   // Data is a request of Queries, without its space
	Propose Action = "propose" // Data is a request of Proposals, without its space
	Infer   Action = "infer"   // Data is a CBOR map of "model", a name, and "input", bytes
	Finish  Action = "finish"  // Data is the output
	Fail    Action = "fail"    // Data is the reason, in words
)

// Outcome is the output of a StepJob.
type Outcome struct {
	Action  Action  `cbor:"action"`
	Data    []byte  `cbor:"data,omitempty"`
	Failure Failure `cbor:"failure,omitempty"` // if Action is Fail
	Log     []byte  `cbor:"log,omitempty"`     // since the start of the run
	Fuel    uint64  `cbor:"fuel"`              // used since the start of the run
}

// Encode returns the step as core-deterministic CBOR.
func (s *Step) Encode() []byte { return encode(s) }

// Encode returns the outcome as core-deterministic CBOR.
func (o *Outcome) Encode() []byte { return encode(o) }

// DecodeStep decodes a step and checks it against the limits.
func DecodeStep(input []byte) (*Step, error) {
	s := &Step{}
	if err := decode(input, s); err != nil {
		return nil, fmt.Errorf("%s: the input is not a step", StepJob)
	}
	size := 0
	for _, a := range s.Answers {
		size += len(a)
	}
	switch {
	case len(s.Agent) != 32:
		return nil, fmt.Errorf("%s: agent must be a hash of 32 bytes", StepJob)
	case s.Fuel < 1 || s.Fuel > MaxFuel:
		return nil, fmt.Errorf("%s: fuel %d is not in 1..%d", StepJob, s.Fuel, uint64(MaxFuel))
	case len(s.Args) > MaxArgs:
		return nil, fmt.Errorf("%s: args are over %d bytes", StepJob, MaxArgs)
	case len(s.Answers) > MaxCalls || size > MaxAnswers:
		return nil, fmt.Errorf("%s: over %d answers or %d bytes of them", StepJob, MaxCalls, MaxAnswers)
	}
	return s, nil
}

// DecodeOutcome decodes an outcome and checks it against the limits, since a worker may have made it up.
func DecodeOutcome(output []byte) (*Outcome, error) {
	o := &Outcome{}
	if err := decode(output, o); err != nil {
		return nil, fmt.Errorf("%s: the output is not an outcome", StepJob)
	}
	limit := MaxCall
	switch o.Action {
	case Query, Propose, Infer:
	case Finish, Fail:
		limit = MaxOutput
	default:
		return nil, fmt.Errorf("%s: unknown action %.20q", StepJob, o.Action)
	}
	if len(o.Data) > limit || len(o.Log) > MaxLog || len(o.Failure) > 32 || o.Fuel > MaxFuel {
		return nil, fmt.Errorf("%s: the outcome exceeds a limit", StepJob)
	}
	return o, nil
}

func encode(v any) []byte {
	options := cbor.CoreDetEncOptions()
	options.NilContainers = cbor.NilContainerAsEmpty
	mode, err := options.EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

func decode(b []byte, v any) error {
	mode, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
		FieldNameMatching: cbor.FieldNameMatchingCaseSensitive,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode.Unmarshal(b, v)
}
