package byzantine

import (
	"crypto/sha256"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Meddler never offers its device, but interferes with every task. It submits a wrong result that all Meddlers share,
// extends the task to more workers, and accepts that result (SEC-3, TASK-3).
type Meddler struct{}

func (*Meddler) Kind() string { return "meddler" }

func (*Meddler) Lies() []string {
	return []string{"result of nobody who was asked", "another's extension", "another's acceptance"}
}

func (*Meddler) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return meddler{} })
}

type meddler struct{ honest }

func (meddler) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		if e.Op.Kind == op.ComputeTask {
			meddle(l, log, e.Op, out)
		}
	}
}

// meddle writes a result, an extension and an acceptance for a task, as a new chain.
func meddle(l *wrapper, log *journal.Log, task *op.Operation, out *step.Effects) {
	common := sha256.Sum256(task.ID[:])
	result := op.Result{Task: task.ID, Output: common[:]}
	extension := op.Extension{Task: task.ID, Workers: 64}
	own := chainTip{incarnation: task.Clock<<16 | uint64(common[0])<<8 | uint64(common[1])}
	say := func(action, kind string, args []byte) op.ID {
		p := newUnsignedOp(l, log, &own)
		p.addParents(task.ID)
		p.draft = op.Draft{Kind: kind, Args: args}
		b := p.sign(l.node.Insides().Signer.Device())
		own.last, own.seq, own.clock = p.id(), p.header.Seq, p.header.Clock
		l.pushToAll(log.ID, action, b, out)
		return p.id()
	}
	id := say("result of nobody who was asked", op.ComputeResult, result.Args())
	say("another's extension", op.ComputeExtend, extension.Args())
	acceptance := op.Acceptance{Task: task.ID, Output: common[:], Results: []op.ID{id}}
	say("another's acceptance", op.ComputeAccept, acceptance.Args())
}
