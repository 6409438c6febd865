package byzantine

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Actions of a FalseAccuser.
const (
	ownRuling       = "evidence with the accuser's own ruling"
	fakeValidator   = "evidence of a validator without the role"
	foreignRuling   = "evidence with a ruling on another job"
	roundingOnly    = "evidence of a difference within the tolerance"
	inventedOutputs = "evidence with outputs that nobody claimed"
	forgedClaim     = "evidence with a forged claim"
	forgedRuling    = "evidence with a forged ruling"
	badMerkleProof  = "evidence with a bad Merkle proof"
)

const (
	accusationGap  = 6 * time.Second
	maxAccusations = 8   // rounds
	maxCollected   = 256 // claims
)

// FalseAccuser publishes false evidence against honest workers, from 12 s on. It builds that from the claims and rulings that
// it gets for its own private tasks, so its group must be among the requesters of tasks with verify: validator (SEC-3, I25).
type FalseAccuser struct{}

func (*FalseAccuser) Kind() string { return "false-accuser" }

func (*FalseAccuser) Lies() []string {
	return []string{ownRuling, fakeValidator, foreignRuling, roundingOnly, inventedOutputs, forgedClaim, forgedRuling, badMerkleProof}
}

func (*FalseAccuser) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &falseAccuser{terms: map[deviceInSpace]taskTerms{}, made: map[string]bool{}} })
}

// taskEvidence holds the arguments of a compute.evidence operation.
type taskEvidence struct {
	Worker      op.ID     `cbor:"worker"`
	Referee     op.ID     `cbor:"referee,omitzero"`
	Claim       taskClaim `cbor:"claim"`
	Ruling      taskClaim `cbor:"ruling"`
	Outputs     [][]byte  `cbor:"outputs,omitempty"`
	Step        uint64    `cbor:"step,omitempty"`
	Before      []byte    `cbor:"before,omitempty"`
	BeforeProof [][]byte  `cbor:"before_proof,omitempty"`
	After       []byte    `cbor:"after,omitempty"`
	AfterProof  [][]byte  `cbor:"after_proof,omitempty"`
}

type deviceInSpace struct {
	space  op.SpaceID
	device string
}

type falseAccuser struct {
	terms           map[deviceInSpace]taskTerms
	claims, rulings []collected
	made            map[string]bool // the kinds of accusation published so far
}

// collected is a result, and the terms operation of the device that signed it.
type collected struct {
	*taskMessage
	terms op.ID
}

func (s *falseAccuser) input(l *wrapper, in step.Input) step.Input {
	m, _ := l.receivedTask(in)
	if m == nil || m.Type != "result" || m.Claim == nil || len(s.claims)+len(s.rulings) == maxCollected {
		return in
	}
	switch t, known := s.terms[deviceInSpace{m.space, string(m.Claim.Device)}]; {
	case t.Validator:
		s.rulings = append(s.rulings, collected{m, t.op.ID})
	case known:
		s.claims = append(s.claims, collected{m, t.op.ID})
	}
	return in
}

// effect also asks a validator for only the first step of each job of many steps, to have a ruling on one step.
func (s *falseAccuser) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	m, _, conn := l.sentTask(e)
	if m != nil && m.Type == "assign" && m.Job.Steps > 0 && s.terms[deviceInSpace{m.space, string(m.To)}].Validator {
		m.ID, m.Job.Steps = m.ID^1, 0
		out.Send(conn, step.Reliable, m.frame())
	}
	return false
}

func (s *falseAccuser) after(l *wrapper, in step.Input, out *step.Effects) {
	for _, t := range l.newTerms() {
		s.terms[deviceInSpace{t.op.Space, string(t.op.Device[:])}] = t
	}
	// The node believes its own device's evidence and stops using those workers, so claims are collected first.
	if !l.roundDue(in, accusationGap, maxAccusations, out) || l.rounds < 2 {
		return
	}
	for _, c := range s.claims {
		for _, r := range s.rulings {
			if c.space == r.space {
				s.accuse(l, c, r, out)
			}
		}
	}
}

// accuse publishes each new kind of accusation that can be made from a worker's claim and a validator's ruling. Each has
// exactly one flaw, so that it gets past a node that omits one check.
func (s *falseAccuser) accuse(l *wrapper, c, r collected, out *step.Effects) {
	var signer *chainSigner
	publish := func(kind string, alter ...func(e *taskEvidence)) {
		if s.made[kind] {
			return
		}
		if s.made[kind] = true; signer == nil {
			signer = l.newSigner(l.node.Insides().Journal.Log(c.space))
		}
		for _, alter := range alter {
			e := taskEvidence{Worker: c.terms, Referee: r.terms, Claim: *c.Claim, Ruling: *r.Claim}
			alter(&e)
			signer.publish(kind, signer.draft(op.Draft{Kind: op.ComputeEvidence, Args: canonical(e)}, e.Worker, e.Referee), out)
		}
	}
	// contradict returns a claim for an output of another length, which agrees with the true one under no comparator.
	contradict := func(claim taskClaim, device []byte) taskClaim {
		claim.Device = device
		return claim.withOutput(make([]byte, claim.Size+1)).signedBy(l.deviceKey(), c.space)
	}
	own := op.KeyOf(l.deviceKey())
	job, ruled := c.Claim.Job, r.Claim.Job
	info := l.env.Kernels[job.Name]
	switch sameInput := job.Name == ruled.Name && bytes.Equal(job.Input, ruled.Input); {
	case !sameInput && job.Name == ruled.Name && info.Compare == step.CompareExact:
		publish(foreignRuling, func(*taskEvidence) {})
	case sameInput && job.Steps > 1 && ruled.Steps == 0:
		// The ruling is on the first step, and the proof is of the last. It is passed off as either.
		publish(badMerkleProof, func(e *taskEvidence) {
			e.Step, e.Before, e.After, e.AfterProof = 1, job.Input, c.Claim.Output, c.Proof
		}, func(e *taskEvidence) {
			e.Step, e.Before, e.BeforeProof, e.After, e.AfterProof = job.Steps, job.Input, c.Proof, c.Claim.Output, c.Proof
		})
	case sameInput && job.Steps == ruled.Steps:
		publish(ownRuling, func(e *taskEvidence) { e.Referee, e.Ruling = op.ID{}, contradict(e.Ruling, own[:]) })
		publish(fakeValidator, func(e *taskEvidence) {
			terms := signer.draft(op.Draft{Kind: op.ComputeTerms, Args: canonical(taskTerms{Addr: sim.AddrOf(l.env.Host), Validator: true})})
			signer.publish(fakeValidator, terms, out)
			e.Referee, e.Ruling = signer.last, contradict(e.Ruling, own[:])
		})
		publish(forgedClaim, func(e *taskEvidence) { e.Claim = contradict(e.Claim, e.Claim.Device) })
		publish(forgedRuling, func(e *taskEvidence) { e.Ruling = contradict(e.Ruling, e.Ruling.Device) })
		if info.Compare != step.CompareExact && len(c.Data) > 0 && len(r.Data) > 0 && !slices.Equal(c.Data, r.Data) {
			publish(roundingOnly, func(e *taskEvidence) { e.Outputs = [][]byte{c.Data, r.Data} })
			publish(inventedOutputs, func(e *taskEvidence) { e.Outputs = [][]byte{falsify(info, nil, c.Data, 1), r.Data} })
		}
	}
}
