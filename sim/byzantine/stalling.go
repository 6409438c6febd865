package byzantine

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Actions of a Staller.
const (
	ignoredJob       = "ignored job"
	unsignedResult   = "result with a forged signature"
	replayedResult   = "result of another job"
	alteredBytes     = "output that does not match its hash"
	bisectionSilence = "silence in a bisection"
	falseHalves      = "false hashes in a bisection"
	falseState       = "false state in a bisection"
)

// Staller takes private tasks and disrupts each in another way, without signing anything that would convict it: it stays
// silent, forges a signature, answers with the result of another job, or alters the output or its chunks. In a job of many
// steps it cheats, and then goes silent or answers falsely in the bisection (TASK-3, SEC-3).
type Staller struct{}

func (*Staller) Kind() string { return "staller" }

func (*Staller) Lies() []string {
	return []string{ignoredJob, unsignedResult, replayedResult, alteredBytes, wrongOutput, bisectionSilence, falseHalves, falseState}
}

func (*Staller) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy {
		return &staller{cheater: newCheater(Cheater{}, env), plans: map[attemptKey]string{}, plain: env.groupIndex(), disputes: env.groupIndex()}
	})
}

type staller struct {
	*cheater                              // sees only the jobs of many steps
	plans           map[attemptKey]string // the action for each attempt
	plain, disputes int                   // positions in the two cycles of actions
	previous        *taskMessage          // the node's last result
	ignored         bool                  // a job, in this step
}

func (s *staller) input(l *wrapper, in step.Input) step.Input {
	m, key := l.receivedTask(in)
	if m != nil && m.Type == "bisect" {
		s.plan(key, &s.disputes, bisectionSilence, falseHalves, falseState)
	}
	if m == nil || m.Type != "assign" || m.Job == nil || m.Job.Steps > 0 {
		return s.cheater.input(l, in)
	}
	if s.ignored = s.plan(key, &s.plain, alteredBytes, unsignedResult, replayedResult, ignoredJob) == ignoredJob; s.ignored {
		return nil
	}
	return in
}

// plan returns the action for an attempt. A new attempt gets the next one of a cycle.
func (s *staller) plan(key attemptKey, position *int, cycle ...string) string {
	if s.plans[key] == "" {
		s.plans[key] = cycle[*position%len(cycle)]
		*position++
	}
	return s.plans[key]
}

func (s *staller) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	if s.cheater.effect(l, e, out) {
		return true
	}
	m, key, conn := l.sentTask(e)
	if m == nil {
		return false
	}
	action, previous := s.plans[key], s.previous
	if m.Type == "result" {
		s.previous, _ = l.taskOn(conn, bytes.Clone(e.(*step.Send).Bytes))
	}
	switch {
	case action == unsignedResult && m.Type == "result":
		if len(m.Data) > 0 {
			m.Data[0] ^= 0x80
			*m.Claim = m.Claim.withOutput(m.Data)
		} else {
			m.Claim.Sig[0] ^= 1
		}
	case action == replayedResult && m.Type == "result" && previous != nil && previous.Claim.Job.key() != m.Claim.Job.key():
		m.Claim, m.Data, m.Proof = previous.Claim, previous.Data, previous.Proof
	case action == alteredBytes && len(m.Data) > 0:
		m.Data[len(m.Data)-1] ^= 0x40
	case action == bisectionSilence && m.Type == "halves" && m.Node > 3: // after two rounds
		noteByzantine(out, action, -1)
		return true
	case action == falseHalves && m.Type == "halves":
		m.Proof[0], m.Proof[1] = m.Proof[1], m.Proof[0]
	case action == falseState && m.Type == "opened" && len(m.Data) > 0:
		m.Data = falsify(step.KernelInfo{Kind: step.KindKernel}, nil, m.Data, s.variant)
		m.Hash = hashOf(m.Data)
	default:
		return false
	}
	m.send(conn, action, out)
	return true
}

func (s *staller) after(l *wrapper, in step.Input, out *step.Effects) {
	if s.cheater.after(l, in, out); s.ignored {
		noteByzantine(out, ignoredJob, -1)
		s.ignored = false
	}
}
