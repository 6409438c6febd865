package convergence

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// hostState is what a host had applied in each of its spaces at one time, for the views that follow links between them.
type hostState struct {
	host    sim.HostID
	life    uint32
	user    decode.Key
	applied []model.Applied // by the index of the space among the host's

	scenes map[decode.Key]*apps.Scene // those that were asked for; nil if one cannot be rebuilt
}

// stateOfHost returns the current state of a host.
func (c *Checker) stateOfHost(h sim.HostID) *hostState {
	x := &hostState{host: h, life: c.History.Lives[h], user: c.History.SignedIn(h)}
	for _, space := range c.History.Truth.Host(h).Spaces {
		x.applied = append(x.applied, c.History.AppliedBy(h, space))
	}
	return x
}

// otherSpaces returns the scenes of a host's state, each of which is rebuilt when a view first needs it. isCurrent says whether the
// view must show that very state.
func (c *Checker) otherSpaces(x *hostState, isCurrent bool) apps.OtherSpaces {
	return func(space decode.Key) (*apps.Scene, bool) {
		i := slices.Index(c.History.Truth.Host(x.host).Spaces, space)
		if i < 0 {
			return nil, true
		}
		scene, isRebuilt := x.scenes[space]
		if !isRebuilt {
			scene = c.rebuildScene(x, space, x.applied[i])
		}
		return scene, scene != nil && isCurrent
	}
}

func (c *Checker) rebuildScene(x *hostState, space decode.Key, applied model.Applied) (scene *apps.Scene) {
	replica := &model.Request{RequestID: model.RequestID{Host: x.host}, Life: x.life, Space: space}
	graph, skip := c.graphAt(replica, x.user, applied, new(*model.OpSet))
	if skip == "" {
		scene = apps.NewScene(c.History, graph, x.user)
	}
	if x.scenes == nil {
		x.scenes = map[decode.Key]*apps.Scene{}
	}
	x.scenes[space] = scene
	return scene
}

// subscribedSpaces returns the other spaces as a host's subscriptions must show them at a time. They may lag until the host has
// applied nothing for the refresh delay. The subscriptions of one host share the scenes.
func (c *Checker) subscribedSpaces(at time.Duration, h sim.HostID) apps.OtherSpaces {
	if c.subscriber == nil || c.subscriber.host != h || c.subscriberAt != at {
		c.subscriber, c.subscriberAt = c.stateOfHost(h), at
	}
	lastChange := max(c.lastAppliedAt[h], c.lastPayloadAt[h])
	return c.otherSpaces(c.subscriber, c.History.RefreshDeadline(h, lastChange) <= at)
}
