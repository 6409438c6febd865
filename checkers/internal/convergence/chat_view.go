package convergence

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxChatViews is how many channel views are decoded in a run. They are long, and a bug in rendering affects many.
const maxChatViews = 400

// checkChatView checks that a channel view lists its messages in order of creation, by (clock, id), which is the same
// for all readers (APP-CHAT). It also records what the client was shown.
func (c *Checker) checkChatView(e *sim.Event, r *model.Request, body []byte) {
	p := c.props.messageOrder
	if c.count.chatViews >= maxChatViews {
		p.Skip(skipSampled)
		c.props.readYourWrites.SkipN(skipSampled, len(c.ownMessages(r, e.Key.At)))
		return
	}
	c.count.chatViews++
	p.Check()
	var view views.ChannelView
	if err := c.WideCBOR.Unmarshal(body, &view); err != nil {
		p.Fail(report.On(e, e.Host), "host %d returned a malformed channel view: %v", e.Host, err)
		return
	}
	lists := [][]views.MessageView{view.Messages}
	for i := range view.Threads {
		lists = append(lists, view.Threads[i].Messages)
	}
	c.recordMissingWrites(r, lists, e.Key.At)
	for _, list := range lists {
		for i := range list {
			c.recordShownElement(r, list[i].Message)
		}
		for i := 1; i < len(list); i++ {
			a, b := &list[i-1], &list[i]
			if cmp.Or(cmp.Compare(a.Clock, b.Clock), bytes.Compare(a.Message, b.Message)) >= 0 {
				p.Fail(report.On(e, e.Host).Ops(creatorOf(a.Message), creatorOf(b.Message)),
					"host %d listed message %.6x (clock %d) before %.6x (clock %d)", e.Host, a.Message, a.Clock, b.Message, b.Clock)
				return
			}
		}
	}
}

// creatorOf returns the id of the operation that created an element, with which the element's id begins.
func creatorOf(element []byte) (op decode.Key) {
	copy(op[:], element)
	return op
}

// diffChatView describes the first difference between an encoded channel view and the expected one, or returns "".
func (c *Checker) diffChatView(body []byte, expected *views.ChannelView, omitReactions bool) string {
	var view views.ChannelView
	if err := c.WideCBOR.Unmarshal(body, &view); err != nil {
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
