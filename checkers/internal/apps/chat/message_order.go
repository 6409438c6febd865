package chat

import (
	"bytes"
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// shownOrder is the order of the messages in a channel view.
type shownOrder struct {
	host    sim.HostID
	where   report.Violation
	lists   [][]listedMessage // of the channel and of each thread
	applied model.Applied
}

type listedMessage struct {
	id    []byte
	clock uint64
}

// recordOrder checks that a channel view lists its messages by (time, clock, id), which is the same for all readers with
// the same operations (APP-CHAT). Times depend on those operations, so views that have any are checked at the end.
func (c *oracle) recordOrder(e *sim.Event, r *model.Request, lists [][]MessageView) {
	order := shownOrder{host: e.Host, where: report.On(e, e.Host), lists: make([][]listedMessage, len(lists))}
	for i, list := range lists {
		for _, m := range list {
			order.lists[i] = append(order.lists[i], listedMessage{m.Message, m.Clock})
		}
	}
	space := c.History.SpaceByID[r.Space]
	mayBeUpgraded := c.History.Truth.Rollout.UpgradesCharters // the model may learn that only at the next sample
	if space == nil || !space.OrdersByTime() && !mayBeUpgraded {
		c.checkOrder(order, nil)
		return
	}
	order.applied = c.History.AppliedBy(e.Host, r.Space)
	c.orders = append(c.orders, order)
}

func (c *oracle) checkOrdersByTime() {
	for _, order := range c.orders {
		set := order.applied.OpSet()
		if set == nil {
			c.props.messageOrder.Skip(apps.SkipUnknownOps)
			continue
		}
		c.checkOrder(order, set.Times())
	}
}

func (c *oracle) checkOrder(order shownOrder, times model.Times) {
	p := c.props.messageOrder
	p.Check()
	timeOf := func(m listedMessage) int64 { return times.Of(c.History.Ops[apps.CreatorOf(m.id)]) }
	for _, list := range order.lists {
		for i := 1; i < len(list); i++ {
			a, b := list[i-1], list[i]
			if cmp.Or(cmp.Compare(timeOf(a), timeOf(b)), cmp.Compare(a.clock, b.clock), bytes.Compare(a.id, b.id)) >= 0 {
				p.Fail(order.where.Ops(apps.CreatorOf(a.id), apps.CreatorOf(b.id)),
					"host %d listed message %.6x (clock %d) before %.6x (clock %d)", order.host, a.id, a.clock, b.id, b.clock)
				return
			}
		}
	}
}
