package node

import (
	"cmp"
	"crypto/ed25519"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/analysis"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/taskapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/goals"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/graphtask"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// bootTasks creates the layer of private tasks.
func (n *Node) bootTasks(in *step.Boot) {
	n.tasks.Boot(tasks.Config{
		Host: tasksHost{n}, Local: n.newGraphWorker(in.Entropy), Journal: n.journal, Overlay: n.overlay, Compute: n.compute, Limits: n.limits,
		Kernels: n.cfg.Kernels, Self: n.cfg.Self, Profile: n.cfg.Profile, Entropy: in.Entropy, Schema: n.cfg.Kernel.Schema, Store: n.cfg.Store,
	})
}

// newGraphWorker returns what computes queries, indexes and views for others.
func (n *Node) newGraphWorker(entropy [32]byte) tasks.Local {
	return graphtask.New(graphtask.Config{
		Store: n.cfg.Store, Router: module.RouterOf(n), Schema: n.cfg.Kernel.Schema, Salt: entropy,
		Current: n.asHost().Graph, Charge: func(d time.Duration) { n.out.Cost += d },
		Held: tasksHost{n}.HeldEpochs, Read: n.readSealed, Erasures: n.rights.Erasures,
	})
}

// Analyze implements kit.Analyst.
func (h host) Analyze(r module.Request, ask func() (analysis.Question, error)) error {
	return taskapi.Analyze(h, r, ask)
}

// tasksHost implements tasks.Host.
type tasksHost struct{ n *Node }

func (h tasksHost) DeviceKey() ed25519.PrivateKey { return h.n.keys.device }
func (h tasksHost) UserKey() ed25519.PrivateKey   { return h.n.keys.identity }

func (h tasksHost) Content() *content.Store { return h.n.content }

func (h tasksHost) RoleOf(l *journal.Log, identity op.Key) op.Role {
	return h.n.rights.Role(l, identity)
}

func (h tasksHost) WhyForbidden(l *journal.Log, identity op.Key) string {
	return h.n.whyForbidden(l, identity, op.ComputeTask, "submit tasks")
}

func (h tasksHost) May(l *journal.Log, identity op.Key, kind string) bool {
	return h.n.rights.May(l, identity, &op.Draft{Kind: kind})
}

func (h tasksHost) Sign(l *journal.Log, d op.Draft, request uint64) error {
	return h.n.author(l.ID, &d, request)
}

func (h tasksHost) CountErased(l *journal.Log) int { return h.n.rights.Erasures(l).Count() }

func (h tasksHost) HeldEpochs(l *journal.Log) tasks.Epochs {
	k := h.n.keyring(l)
	if k == nil {
		return nil
	}
	return tasks.JoinEpochs(k.Held(h.n.out))
}

func (h tasksHost) EpochKeys(l *journal.Log, epochs []op.Epoch) (keys []byte, all bool) {
	k := h.n.keyring(l)
	if k == nil {
		return nil, false
	}
	return k.Keys(epochs, cmp.Or(h.n.out, new(step.Effects))) // a Byzantine wrapper asks between steps
}

func (h tasksHost) IsGoalsTask(l *journal.Log, e op.Element) bool {
	return goals.IsTask(kit.Read(h.n.asHost(), l), e)
}

func (h tasksHost) Critical(l *journal.Log, today uint32) func(op.Element) bool {
	return goals.Critical(kit.Read(h.n.asHost(), l), int64(today))
}
