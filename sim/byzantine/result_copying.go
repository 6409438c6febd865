package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Copier computes nothing. It signs the first output that it sees for a task as its own, so it seconds a wrong result
// without colluding with its author (SEC-3). Against commit-reveal it copies a commitment and then its reveal, commits
// to the first revealed output with a back-dated operation, gives that output as a plain result, and closes the round
// itself to make the workers reveal early.
type Copier struct {
	CommitReveal bool `yaml:"commit_reveal,omitempty"` // attack the tasks with commit-reveal instead of the plain ones
}

func (*Copier) Kind() string { return "copier" }

func (s *Copier) Lies() []string {
	if s.CommitReveal {
		return []string{"copied commitment", "copied reveal", "late commitment", "copied result", "another's close"}
	}
	return []string{"copied result"}
}

func (s *Copier) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy {
		return &copier{commitReveal: s.CommitReveal, tasks: map[op.ID]*copiedTask{}, signers: map[*journal.Log]*chainSigner{}}
	})
}

type copier struct {
	honest
	commitReveal bool
	tasks        map[op.ID]*copiedTask
	signers      map[*journal.Log]*chainSigner
}

// copiedTask is a copier's progress on one task.
type copiedTask struct {
	source   op.Key // the device whose commitment it copied
	answered bool   // it has copied an output
}

// effect drops the node's jobs.
func (*copier) effect(_ *wrapper, e step.Effect, _ *step.Effects) bool {
	_, job := e.(*step.Run)
	return job
}

func (s *copier) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		o := e.Op
		if o.Device == op.KeyOf(l.node.Insides().Signer.Device()) {
			continue
		}
		switch {
		case o.Kind == op.ComputeTask && !s.commitReveal, o.Kind == op.ComputeBlindTask && s.commitReveal:
			if s.tasks[o.ID] = new(copiedTask); s.signers[log] == nil {
				s.signers[log] = l.newSigner(log)
			}
		case o.Kind == op.ComputeResult && !s.commitReveal:
			s.copyResult(s.signers[log], o, out)
		case o.Kind == op.ComputeCommitment:
			s.copyCommitment(s.signers[log], o, out)
		case o.Kind == op.ComputeReveal:
			s.copyReveal(s.signers[log], o, out)
		}
	}
}

func (s *copier) copyResult(p *chainSigner, o *op.Operation, out *step.Effects) {
	r, _ := op.ResultOf(o.Args)
	if t := s.tasks[r.Task]; t != nil && !t.answered {
		t.answered = true
		p.publish("copied result", p.draft(op.Draft{Kind: op.ComputeResult, Args: r.Args()}, r.Task), out)
	}
}

func (s *copier) copyCommitment(p *chainSigner, o *op.Operation, out *step.Effects) {
	c, _ := op.CommitmentOf(o.Args)
	t := s.tasks[c.Task]
	if t == nil || t.source != (op.Key{}) {
		return
	}
	t.source = o.Device
	closing := op.Closing{Task: c.Task, Commitments: []op.ID{o.ID}}
	p.publish("copied commitment", p.draft(op.Draft{Kind: op.ComputeCommitment, Args: c.Args()}, c.Task), out)
	if c.Task[0]%4 == 0 { // rarely, so that the other attacks meet an undisturbed round whatever becomes of this one
		p.publish("another's close", p.draft(op.Draft{Kind: op.ComputeClose, Args: closing.Args()}, o.ID), out)
	}
}

func (s *copier) copyReveal(p *chainSigner, o *op.Operation, out *step.Effects) {
	r, _ := op.RevealOf(o.Args)
	t := s.tasks[r.Task]
	if t == nil {
		return
	}
	if o.Device == t.source {
		p.publish("copied reveal", p.draft(op.Draft{Kind: op.ComputeReveal, Args: r.Args()}, o.ID), out)
	}
	if t.answered {
		return
	}
	s.copyResult(p, o, out)
	// A new chain whose only parent is the task does not show that the commitment follows a reveal.
	late := p.newSigner(p.log)
	r.Salt[0]++
	c := op.Commitment{Task: r.Task, Digest: r.Digest(op.KeyOf(p.node.Insides().Signer.Device()))}
	late.publish("late commitment", late.draft(op.Draft{Kind: op.ComputeCommitment, Args: c.Args()}, r.Task), out)
	late.publish("late commitment", late.draft(op.Draft{Kind: op.ComputeReveal, Args: r.Args()}, o.ID), out)
}
