//go:build libp2p

package gossipsub

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	"github.com/libp2p/go-libp2p/core/peer"
)

const (
	topicName      = "project"
	decay          = 0.97 // of all score counters, per heartbeat
	deliveredShare = 0.01 // of the recent messages, which a mesh peer must deliver first or near-first (P3)
)

// matchedOptions gives a router the parameters of node/gossip's GossipSub, where the library's defaults differ from the
// specification's or the specification leaves them to the application. Peer exchange stays off, because the workload
// decides which links exist.
func matchedOptions(params pubsub.GossipSubParams, anchors []peer.ID) []pubsub.Option {
	params.Dlo = 4
	params.IWantFollowupTime = 2 * time.Second
	score := &pubsub.PeerScoreParams{
		Topics: map[string]*pubsub.TopicScoreParams{topicName: topicScore(params.HeartbeatInterval, 0)},
		AppSpecificScore: func(p peer.ID) float64 {
			if slices.Contains(anchors, p) {
				return 1
			}
			return 0
		},
		AppSpecificWeight:      5,
		BehaviourPenaltyWeight: -1, BehaviourPenaltyThreshold: 1, BehaviourPenaltyDecay: decay,
		DecayInterval: params.HeartbeatInterval, DecayToZero: 0.01, RetainScore: time.Minute,
	}
	thresholds := &pubsub.PeerScoreThresholds{
		GossipThreshold: -10, PublishThreshold: -50, GraylistThreshold: -80, AcceptPXThreshold: 5, OpportunisticGraftThreshold: 1,
	}
	return []pubsub.Option{pubsub.WithGossipSubParams(params), pubsub.WithFloodPublish(true), pubsub.WithPeerScore(score, thresholds)}
}

// topicScore returns the topic's score parameters for a decaying count of recent messages.
func topicScore(heartbeat time.Duration, traffic float64) *pubsub.TopicScoreParams {
	p := &pubsub.TopicScoreParams{
		TopicWeight:      1,
		TimeInMeshWeight: 0.01, TimeInMeshQuantum: heartbeat, TimeInMeshCap: 100,
		FirstMessageDeliveriesWeight: 1, FirstMessageDeliveriesDecay: decay, FirstMessageDeliveriesCap: 10,
		MeshMessageDeliveriesDecay: decay, MeshMessageDeliveriesThreshold: deliveredShare * traffic,
		MeshMessageDeliveriesWindow: 5 * time.Millisecond, MeshMessageDeliveriesActivation: 10 * heartbeat,
		MeshMessageDeliveriesCap: 1e9, // none: the counter cannot exceed the traffic
		MeshFailurePenaltyWeight: -1, MeshFailurePenaltyDecay: decay,
		InvalidMessageDeliveriesWeight: -10, InvalidMessageDeliveriesDecay: decay,
	}
	if traffic > 0 { // the library refuses a weight with a threshold of 0
		p.MeshMessageDeliveriesWeight = -1
	}
	return p
}

// followTraffic updates the threshold of P3 now and then once per heartbeat, until ctx ends. It is a constant in the
// library, but a share of the traffic in node/gossip. fresh counts the messages since the last update.
func followTraffic(ctx context.Context, topic *pubsub.Topic, heartbeat time.Duration, fresh *atomic.Int64) error {
	for traffic := 0.0; ctx.Err() == nil; traffic *= decay {
		traffic += float64(fresh.Swap(0))
		if err := topic.SetScoreParams(topicScore(heartbeat, traffic)); err != nil && ctx.Err() == nil {
			return err
		}
		time.Sleep(heartbeat)
	}
	return nil
}
