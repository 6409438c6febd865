package sessionapi

import (
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// SubscriptionHost is what end_subscription needs from the node.
type SubscriptionHost interface {
	module.Replier
	// EndSubscription ends the subscription that a request began, if there is one.
	EndSubscription(request uint64)
}

// SubscriptionModule returns the module with end_subscription. After its reply the subscription gets no more, and no longer counts
// towards the limit. It succeeds if there is no such subscription, since a denial may be on its way to the client.
func SubscriptionModule() module.Module {
	m := module.Stateless("subscriptions", module.Handlers[SubscriptionHost]{"end_subscription": endSubscription})
	m.MinProtocol = feature.EndSubscription.Release()
	return m
}

func endSubscription(h SubscriptionHost, r module.Request) error {
	var f struct {
		codec.Header
		Request *int64 `cbor:"request"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	if f.Request == nil || *f.Request < 0 {
		return r.Wrap(errors.New("request must be the id of the request that subscribed"))
	}
	h.EndSubscription(uint64(*f.Request))
	h.Show(r.ID, struct{}{})
	return nil
}
