package chat

import (
	"bytes"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// viewRequest is a view_chat request with its query.
type viewRequest struct {
	*model.Request
	ChannelQuery
}

// queryOf decodes a view_chat request. It returns the zero query for a malformed one.
func queryOf(mode cbor.DecMode, body []byte) ChannelQuery {
	var view struct {
		Channel   []byte `cbor:"channel"`
		Last      int    `cbor:"last"`
		Subscribe bool   `cbor:"subscribe"`
	}
	if mode.Unmarshal(body, &view) != nil || len(view.Channel) != len(decode.ElementID{}) {
		return ChannelQuery{}
	}
	return ChannelQuery{decode.ElementID(view.Channel), view.Last, view.Subscribe}
}

// subscribes reports whether a view_chat request asks for a subscription.
func subscribes(mode cbor.DecMode, body []byte) bool { return queryOf(mode, body).Subscribe }

// viewDensity is the density of the samples of channel views, which are long and costly to decode. Views that must show
// their client's own messages are sampled apart, so that the many updates of subscriptions do not crowd them out.
const viewDensity = 64

// checkChatView checks a sample of channel views, and records what their clients were shown.
func (c *oracle) checkChatView(e *sim.Event, r viewRequest, body []byte) {
	p, sampler, own := c.props.messageOrder, &c.otherViews, len(c.ownMessages(r, e.Key.At))
	if own > 0 {
		sampler = &c.ownViews
	}
	if !sampler.Take(viewDensity) {
		p.Skip(apps.SkipSampled)
		c.props.readYourWrites.SkipN(apps.SkipSampled, own)
		return
	}
	var view ChannelView
	if err := c.History.WideCBOR.Unmarshal(body, &view); err != nil {
		p.Check()
		p.Fail(report.On(e, e.Host), "host %d returned a malformed channel view: %v", e.Host, err)
		return
	}
	lists := [][]MessageView{view.Messages}
	for i := range view.Threads {
		lists = append(lists, view.Threads[i].Messages)
	}
	c.recordMissingWrites(r, lists, e.Key.At)
	for _, list := range lists {
		for i := range list {
			c.Shown.RecordElement(r.Request, list[i].Message)
		}
	}
	c.recordOrder(e, r.Request, lists)
}

// diffChatView describes the first difference between an encoded channel view and the expected one, or returns "".
func (c *oracle) diffChatView(body []byte, expected *ChannelView, omitReactions bool) string {
	var view ChannelView
	if err := c.History.WideCBOR.Unmarshal(body, &view); err != nil {
		return fmt.Sprintf("it is malformed: %v", err)
	}
	got, want := view.Lines(omitReactions), expected.Lines(omitReactions)
	for i := range max(len(got), len(want)) {
		switch {
		case i >= len(got):
			return fmt.Sprintf("it ends before %s", want[i])
		case i >= len(want) || !bytes.Equal(got[i].Body, want[i].Body):
			return fmt.Sprintf("%s is unexpected or differs", got[i])
		}
	}
	return ""
}
