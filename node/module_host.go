package node

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/agents"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/computeapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/finalityapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/recoveryapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/remoteapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/rightsapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/sessionapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/storageapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/taskapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// host is the node as its modules see it. Each module receives it as an interface that lists what that module needs,
// and the methods are documented there.
type host struct{ n *Node }

// asHost returns the node's host. The result type has the compiler check the needs of each module.
func (n *Node) asHost() interface {
	module.Host
	module.Clock
	module.Rosters
	module.OtherSpaces
	module.Worker
	module.Network
	content.Provider
	sessionapi.Host
	graphapi.Host
	rightsapi.Host
	recoveryapi.Host
	storageapi.Host
	remoteapi.Host
	finalityapi.Host
	computeapi.Host
	taskapi.Host
	agents.Host
	kit.Analyst
	trash.Host
} {
	return host{n}
}

// What every application gets: module.Host.

func (h host) Identity() op.Key                         { return h.n.keys.Identity() }
func (h host) Role(log *journal.Log) op.Role            { return h.n.rights.Role(log, h.Identity()) }
func (h host) Schema() uint64                           { return h.n.cfg.Kernel.Schema }
func (h host) Wall() time.Duration                      { return h.n.now.Wall }
func (h host) Graph(log *journal.Log) *graph.Graph      { return h.n.graphs[log] }
func (h host) Pending(log *journal.Log) []*op.Operation { return h.n.pending(log) }
func (h host) Show(request uint64, view any)            { h.n.show(request, view) }
func (h host) Deny(request uint64, reason error)        { h.n.deny(request, reason) }
func (h host) OnChange(refresh func(*step.Effects))     { h.n.listeners = append(h.n.listeners, refresh) }
func (h host) Shared() *any                             { return &h.n.appsShared }
func (h host) Effects() *step.Effects                   { return h.n.out }

func (h host) Author(r module.Request, d op.Draft) error {
	err := trash.CheckDeletions(h, r.Log, &d)
	if err != nil {
		return err
	}
	return h.n.author(r.Log.ID, &d, r.ID)
}

func (h host) Subscribe(request uint64, render func() (any, bool)) error {
	return h.n.subscribe(request, render)
}

// What the modules in internal/api need in addition.

func (h host) Now() time.Duration             { return h.n.now.Mono }
func (h host) Version() kernel.Version        { return h.n.cfg.Kernel }
func (h host) Store() *op.Store               { return h.n.cfg.Store }
func (h host) Journal() *journal.Journal      { return h.n.journal }
func (h host) Rights() *rights.Rights         { return h.n.rights }
func (h host) Compute() *compute.Compute      { return h.n.compute }
func (h host) Tasks() *tasks.Tasks            { return &h.n.tasks }
func (h host) Quorums() *replica.Quorums      { return h.n.quorums }
func (h host) RemoteCache() *replica.Shelf    { return h.n.remoteCache() }
func (h host) Undurable(space op.SpaceID) int { return h.n.replica.Undurable(space) }
func (h host) Backlog(l *journal.Log) int     { return h.n.reconciler.Backlog(l) }
func (h host) Rules() *module.RuleSet         { return module.RouterOf(h.n).Rules() }
func (h host) Lenses() lens.Set               { return h.n.lenses() }
func (h host) SignIn(seed []byte)             { h.n.signIn(seed) }
func (h host) RefreshViews()                  { h.n.refreshViews() }
func (h host) Rekey(log *journal.Log)         { h.n.rekey(log) }
func (h host) PersistConsent()                { h.n.consent.Persist(h.n.journal, h.n.compute, h.n.out) }

func (h host) AuthorUnasked(log *journal.Log, d op.Draft) error {
	return h.n.author(log.ID, &d, replica.Unasked)
}

func (h host) AuthorAt(version []op.ID, r module.Request, d op.Draft) error {
	_, err := h.n.sign(version, r.Log.ID, &d, r.ID)
	return err
}

func (h host) SubscribeOps(r module.Request, match func(*op.Operation) bool, render func([]*journal.Entry, bool) any) error {
	return h.n.subscribeOps(r.ID, r.Log, match, render)
}

func (h host) Import(log *journal.Log, ops [][]byte) int {
	admitted := h.n.receiveUnprompted(log, nil, ops)
	h.n.scheduleRepair(log)
	return len(admitted)
}

// What agents need in addition.

func (h host) Agents() *agents.Agents   { return &h.n.agents }
func (h host) Serve(in *step.Request)   { h.n.onRequest(in) }
func (h host) IsModel(name string) bool { return h.n.cfg.Kernels[name].Kind == step.KindInference }

func (h host) NamedAgent(name string) (hash [32]byte, known bool) {
	hash, known = h.n.cfg.Agents[name]
	return hash, known
}
