package chat

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// oracle checks the views of channels, edited messages, and the denials of reactions.
type oracle struct {
	apps.Env
	props properties

	ownViews, otherViews container.Sampler // see viewDensity
	freshness            viewFreshness
	sentMessages         map[channelSession][]*model.Request
	missingWrites        []missingWrite
	orders               []shownOrder
}

type properties struct {
	readYourWrites, messageOrder, chatSubscriptions, viewFreshness, reactionRemoval *report.Property

	migratedText, lensKeepsFields, concurrentEditsKept, editsReadable *report.Property
}

// skipDeleted is the reason to skip a message that may rightly be absent from a view.
const skipDeleted = "deleted or moved"

func newOracle(env apps.Env, t *report.Table) apps.Oracle {
	c := &oracle{
		Env: env,
		freshness: viewFreshness{
			views: map[sim.HostID][]viewRequest{}, pending: map[sim.HostID][]pendingRefresh{},
		},
		sentMessages: map[channelSession][]*model.Request{},
	}
	c.props = properties{
		readYourWrites: t.Safety("read-your-writes",
			"A client that opens a channel sees the messages that it sent there since its node booted."),
		messageOrder: t.Safety("message-order",
			"A channel view is well-formed and lists its messages by time (from charter version 3 on), logical clock and id."),
		chatSubscriptions: t.Safety("chat-subscriptions",
			"The latest view of a subscribed channel equals one rendered from the replica's state."),
		viewFreshness: t.Liveness("view-freshness",
			"A subscriber to a channel receives a new view soon after the node applies a message in that channel."),
		reactionRemoval: t.Safety("reaction-removal",
			"A client that added a reaction is not told that there is none to remove."),
		migratedText: t.Safety("migrated-text",
			"From schema 4 on, the text of an edited message equals the merge that the reference derives from the journal."),
		lensKeepsFields: t.Safety("lens-keeps-fields",
			"From schema 4 on, an edited message has every field that it has in older schemas."),
		concurrentEditsKept: t.Safety("concurrent-edits-kept",
			"From schema 4 on, a message shows every new word of each of its concurrent edits."),
		editsReadable: t.Safety("edits-readable",
			"Every release shows the text of a message's last edit as its client wrote it, unless it merges concurrent edits."),
	}
	return apps.Oracle{
		OnApplied:        c.expectRefresh,
		OnCrash:          func(h sim.HostID, at time.Duration) { c.recordRefresh(h, viewRequest{}, at) },
		OnReply:          c.onReply,
		OnAnyReply:       c.endRefreshes,
		OnState:          c.checkEditedMessages,
		Finish:           c.finish,
		DiffSubscription: c.diffSubscription,
		Subscriptions:    c.props.chatSubscriptions,
	}
}

func (c *oracle) onReply(e *sim.Event, r *model.Request, reply *step.Reply) {
	if reply.Status == step.Accepted {
		c.recordSentMessage(r)
	}
	if r.Kind != "view_chat" {
		return
	}
	view := viewRequest{r, queryOf(c.History.CBOR, r.Body)}
	if r.LastView != nil && view.Latest == 0 {
		c.recordRefresh(e.Host, view, e.Key.At)
	}
	if reply.Status == step.Shown {
		c.checkChatView(e, view, reply.Body)
	}
}

func (c *oracle) finish(f *apps.Facts, end sim.End) {
	c.checkReactionRemovals(f)
	c.checkReadYourWrites(f)
	c.checkOrdersByTime()
	c.checkViewFreshness(f, end)
}

// diffSubscription compares the latest view of a subscribed channel with one rendered from the reference state.
func (c *oracle) diffSubscription(r *model.Request, g *views.Graph) string {
	q := queryOf(c.History.CBOR, r.Body)
	if why := c.diffChatView(r.LastView, renderChannel(g, q), g.HasByzantineAuthor); why != "" {
		return fmt.Sprintf("left a stale view of channel %.6x for request %d: %s", q.Channel, r.ID, why)
	}
	return ""
}
