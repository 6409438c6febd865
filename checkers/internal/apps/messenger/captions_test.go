package messenger

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestALostCaptionFailsIfBothEndsStayUntilItIsDue(t *testing.T) {
	const sentAt = time.Minute
	ground := &truth.Truth{Hosts: make([]truth.Host, 2)}
	for _, c := range []struct {
		name              string
		heardAt, leavesAt time.Duration // of the receiver, from sentAt
		fails             bool
	}{
		{"leaves soon after the deadline", -time.Second, 11 * time.Second, true},
		{"leaves before the deadline", -time.Second, 9 * time.Second, false},
		{"begins to play after the caption", 2 * time.Second, time.Minute, true},
		{"hears the sender late, and leaves", 2 * time.Second, 11 * time.Second, false},
		{"hears the sender too late", 6 * time.Second, time.Minute, false},
	} {
		o := &mediaOracle{Env: apps.Env{History: &model.History{Truth: truth.Index{Truth: ground}, Conns: model.NewConnections(ground)}}}
		o.captionDelivered = report.Declare(&report.Builder{CheckerName: "test"}, func(t *report.Table) *report.Property {
			return t.Liveness("caption-delivery", "Captions are shown.")
		})
		sender := &player{request: &model.Request{RequestID: model.RequestID{Host: 1}}, stream: apps.ID{1}}
		receiver := &player{
			request: &model.Request{RequestID: model.RequestID{Host: 2}}, stream: apps.ID{2},
			begun: sentAt + c.heardAt, ended: sentAt + c.leavesAt,
			playbacks: map[apps.ID]*playback{sender.stream: {firstShown: sentAt + c.heardAt}},
		}
		o.players = []*player{sender, receiver}
		o.captions.sent = []*sentCaption{{frameID: frameID{sender.stream, 1}, request: sender.request, at: sentAt, to: []apps.ID{receiver.stream}}}
		o.checkCaptionsDelivered(sim.End{At: time.Hour})
		if got := o.captionDelivered.IsViolated(); got != c.fails {
			t.Errorf("the receiver %s: want a violation: %t, got %t", c.name, c.fails, got)
		}
	}
}
