package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// onSend shows the oracles a direct frame that an honest host sends.
func (c *Checker) onSend(e *sim.Event) {
	out := e.Effect.(*step.Send)
	if !decode.IsDirectFrame(out.Bytes) || !c.History.Truth.Host(e.Host).Honest {
		return
	}
	for i := range c.oracles {
		if hook := c.oracles[i].OnDirectFrame; hook != nil {
			hook(e, out.Channel, decode.OpenDirectFrame(out.Bytes))
		}
	}
}

// captureScene implements apps.Env.CaptureScene.
func (c *Checker) captureScene(e *sim.Event, space decode.Key) func() (*apps.Scene, string) {
	replica := &model.Request{RequestID: model.RequestID{Host: e.Host}, Life: e.Life, Space: space}
	user, applied := c.History.SignedIn(e.Host), c.History.AppliedBy(e.Host, space)
	return func() (*apps.Scene, string) {
		graph, skip := c.graphAt(replica, user, applied, new(*model.OpSet))
		if skip != "" {
			return nil, skip
		}
		return apps.NewScene(c.History, graph, user), ""
	}
}
