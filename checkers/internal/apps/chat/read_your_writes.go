package chat

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// channelSession is a channel during one boot of one host.
type channelSession struct {
	host    sim.HostID
	boot    uint32
	channel decode.ElementID
}

// missingWrite is a client's own message that was absent from its view of the channel.
type missingWrite struct {
	view    viewRequest
	message *model.Request
	at      time.Duration
}

// recordSentMessage records an accepted request if it sent a message.
func (c *oracle) recordSentMessage(r *model.Request) {
	var args struct {
		Channel []byte `cbor:"channel"`
	}
	if r.Kind == "send_message" && c.History.CBOR.Unmarshal(r.Body, &args) == nil && len(args.Channel) == len(decode.ElementID{}) {
		k := channelSession{r.Host, r.Life, decode.ElementID(args.Channel)}
		c.sentMessages[k] = append(c.sentMessages[k], r)
	}
}

// ownMessages returns the messages that a view's client had sent to the channel, if this is the immediate reply to the
// view request. It returns nil for the later replies to a subscription.
func (c *oracle) ownMessages(view viewRequest, at time.Duration) []*model.Request {
	if at != view.At {
		return nil
	}
	return c.sentMessages[channelSession{view.Host, view.Life, view.Channel}]
}

// recordMissingWrites records the client's accepted messages that are absent from the first reply to its view request.
// If the view is limited to the latest messages and is full, other messages may have displaced them.
func (c *oracle) recordMissingWrites(view viewRequest, lists [][]MessageView, at time.Duration) {
	p, sent := c.props.readYourWrites, c.ownMessages(view, at)
	if len(sent) == 0 {
		return
	}
	shown, n := map[decode.Key]bool{}, 0
	for _, list := range lists {
		for i := range list {
			if n++; len(list[i].Message) == len(decode.ElementID{}) {
				shown[apps.CreatorOf(list[i].Message)] = true
			}
		}
	}
	for _, m := range sent {
		switch {
		case shown[m.Op]:
			p.Check()
		case m.RepliedAt >= at:
			p.Skip("accepted at the same instant")
		case view.Latest != 0 && n >= view.Latest:
			p.Skip("view is full")
		default:
			c.missingWrites = append(c.missingWrites, missingWrite{view, m, at})
		}
	}
}

// checkReadYourWrites reports the missing writes that nothing excuses (NODE-3, APP-CHAT). It runs at the end, when all
// deletions are known.
func (c *oracle) checkReadYourWrites(f *apps.Facts) {
	p := c.props.readYourWrites
	for _, m := range c.missingWrites {
		switch o := c.History.Ops[m.message.Op]; {
		case o == nil:
			p.Skip(apps.SkipUnknownOps)
		case f.History.HasEffect(o, m.view.Host, m.at) != model.Yes:
			p.Skip(apps.SkipMaybeVoid)
		case o.Sealed != nil && m.view.Identity != m.message.Identity: // another user has signed in
			p.Skip(apps.SkipNoKey)
		case f.DeletedOrMoved(m.view.Request, o) || len(f.DeletionsFor(m.view.Request, m.view.Channel)) > 0:
			p.Skip(skipDeleted)
		default:
			p.Check()
			p.Fail(apps.OnRequest(m.at, m.view.Request).Ops(o.ID).Stale(),
				"host %d showed channel %.6x for request %d without message %s, which it had accepted and nobody deleted",
				m.view.Host, m.view.Channel, m.view.ID, o)
		}
	}
}
