package node

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// inspectView appends the first reply to a user's request that only reads. The request is served by a new instance
// of its module, through a host that cannot change the node.
func (n *Node) inspectView(answer []byte, log *journal.Log, user op.Key, body []byte) []byte {
	var header requestHeader
	if codec.Lenient.Decode(body, &header) != nil {
		return nil
	}
	h := &readOnlyHost{n: n, user: user}
	route := module.RouterOf(n).Route(header.Do, n.cfg.Kernel.Max)
	if x := n.inspectedExcerpt(log); x != nil && route != nil && route.Module.Shows(header.Do) {
		return x.node.inspectView(answer, x.log, user, body)
	}
	if route == nil || !route.Module.RunsOn(h) {
		h.Deny(0, errNotAView())
	} else if err := route.Serve(h, new(module.Instances), module.Request{Name: header.Do, Body: body, Log: log}); err != nil {
		h.Deny(0, err)
	}
	for _, effect := range h.out.List {
		r, isReply := effect.(*step.Reply)
		if !isReply {
			continue
		}
		if n.outer != nil && r.Status == step.Shown {
			r.Body = markPartial(r.Body)
		}
		return append(append(answer, byte(r.Status)), r.Body...)
	}
	return nil
}

func errNotAView() error {
	return step.DenyUnsupported.Errorf("the request is not a view of this node's graph")
}

// readOnlyHost is a host that collects replies, and refuses to write or to subscribe.
type readOnlyHost struct {
	n      *Node
	user   op.Key
	out    step.Effects
	shared any
}

// inspectedIndexes holds the indexes that the last views of inspectView have built, until the next step.
type inspectedIndexes struct {
	log     *journal.Log
	user    op.Key
	indexes []kit.Index
}

// Indexes implements kit.StillHost. The node of an excerpt changes in the steps of the outer one, which therefore keeps them.
func (h *readOnlyHost) Indexes(log *journal.Log) *[]kit.Index {
	n := cmp.Or(h.n.outer, h.n)
	if n.inspected == nil || n.inspected.log != log || n.inspected.user != h.user {
		n.inspected = &inspectedIndexes{log: log, user: h.user}
	}
	return &n.inspected.indexes
}

// ShownBlock implements kit.Editor.
func (h *readOnlyHost) ShownBlock(s *kit.Space, e op.Element) kit.ShownBlock {
	return host{h.n}.ShownBlock(s, e)
}

func (h *readOnlyHost) Identity() op.Key                    { return h.user }
func (h *readOnlyHost) Role(log *journal.Log) op.Role       { return h.n.rights.Role(log, h.user) }
func (h *readOnlyHost) Schema() uint64                      { return h.n.cfg.Kernel.Schema }
func (h *readOnlyHost) Wall() time.Duration                 { return h.n.now.Wall }
func (h *readOnlyHost) RefreshWithin(time.Duration)         {}
func (h *readOnlyHost) Graph(log *journal.Log) *graph.Graph { return host{h.n}.Graph(log) }
func (h *readOnlyHost) Effects() *step.Effects              { return &h.out }
func (h *readOnlyHost) ManagedElsewhere() int               { return 0 }
func (h *readOnlyHost) OnEnd(uint64, func())                {}
func (h *readOnlyHost) OnChange(func(*step.Effects))        {}
func (h *readOnlyHost) Shared() *any                        { return &h.shared }

// Pending returns nothing: only writes depend on pending operations, and decrypting them would cost the node time.
func (h *readOnlyHost) Pending(*journal.Log) []*op.Operation { return nil }

func (h *readOnlyHost) Author(module.Request, op.Draft) error            { return errNotAView() }
func (h *readOnlyHost) AuthorAt([]op.ID, module.Request, op.Draft) error { return errNotAView() }
func (h *readOnlyHost) Subscribe(uint64, func() (any, bool)) error       { return errNotAView() }

func (h *readOnlyHost) SubscribeOps(module.Request, func(*op.Operation) bool, func([]*journal.Entry, bool) any) error {
	return errNotAView()
}

func (h *readOnlyHost) Show(request uint64, view any) { h.reply(request, step.Shown, view) }

func (h *readOnlyHost) Deny(request uint64, reason error) {
	h.reply(request, step.Denied, step.Denial{Code: denialCode(reason), Why: codec.Explain(reason)})
}

func (h *readOnlyHost) reply(request uint64, s step.Status, body any) {
	h.out.Reply(request, s, codec.Encode(body))
}
