package node

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/messenger"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// estimatePeriod is the interval at which a node that knows its quota refreshes its storage estimate.
const estimatePeriod = time.Second

// startBudget gives a node of release 4 or later a storage budget. A beacon needs none: it has no user to reserve space
// for, and may evict nothing.
func (n *Node) startBudget(in *step.Boot) {
	if n.cfg.Kernel.DiskFormat() >= 2 && n.cfg.Replication.Beacon == 0 {
		n.journal.StartBudget(in)
		n.journal.CountHidden(n.hiddenBytes)
	}
	if n.keepsEssentials() {
		n.journal.KeepEssentials(bodyReader{n})
	}
}

// ShareDisk declares, before the boot, the size of the records on the disk that the boot omits: a launcher's. They count against the budget.
func (n *Node) ShareDisk(bytes int64) { n.hiddenBytes = bytes }

// keepsEssentials reports whether the node keeps what an excerpt needs, and shows one. See excerpt.go.
func (n *Node) keepsEssentials() bool {
	return feature.Essentials.InProtocol(n.cfg.Kernel.Max) && n.cfg.Replication.Beacon == 0
}

// accountCommits runs at the end of every step, so the commits of all layers count against the budget.
func (n *Node) accountCommits() {
	if n.journal != nil && n.journal.Account(n.out) {
		n.followReadability()
		n.scheduler.Soon(refreshEstimate, estimatePeriod, n.out)
	}
}

// readability is what decides which operations of a log the node has decrypted.
type readability struct {
	user  op.Key
	graph graph.Revisions // a graph is cleared when a key comes late
}

// followReadability has the journal read a log again when more of it may be readable.
func (n *Node) followReadability() {
	if n.readable == nil {
		n.readable = make([]readability, len(n.journal.Logs()))
	}
	for i, l := range n.journal.Logs() {
		r := &n.readable[i]
		_, wasCleared := r.graph.Take(n.graphs[l])
		if wasCleared || r.user != n.keys.Identity() {
			r.user = n.keys.Identity()
			n.journal.Reread(l)
		}
	}
}

// bodyReader implements journal.Reader.
type bodyReader struct{ n *Node }

func (r bodyReader) Governs(l *journal.Log, e *journal.Entry) bool {
	share, isShare := op.ShareOf(e.Op)
	if user := r.n.keys.Identity(); isShare {
		return user == op.Key{} || share.For(user) != nil
	}
	return changesRights(e.Op) || changesRoom(r.n.decrypted(l).Op(e.Index))
}

func (r bodyReader) Names(l *journal.Log, o *op.Operation) []op.ID {
	if k := r.n.keyring(l); k != nil {
		for _, plain := range k.ReadOwn([]*op.Operation{o}, new(step.Effects)) {
			o = plain
		}
	}
	return (&op.Draft{Mutations: o.Mutations}).Named()
}

func changesRights(o *op.Operation) bool {
	if o.Kind == op.RightsCheckpoint || o.Kind == op.RightsErasure {
		return o.IsUpgrade()
	}
	return strings.HasPrefix(o.Kind, "rights.")
}

func changesRoom(o *op.Operation) bool {
	return o.Kind == "create_room" || messenger.ChangesAudience(o)
}
