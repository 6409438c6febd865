package model

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Ending connects a subscription and the request end_subscription that ended it.
type Ending struct {
	Ends    *Request      // the subscription that this request ended, or nil
	EndedAt time.Duration // of the reply to the request that ended this subscription; 0 without one
}

// Ended reports whether the client has ended the subscription.
func (e *Ending) Ended() bool { return e.EndedAt != 0 }

// isOpenSubscription reports whether a request is for a subscription that was neither denied nor ended.
func (r *Request) isOpenSubscription() bool {
	return r.Subscribes && r.FirstStatus != step.Denied && !r.Ended()
}

// noteEnding follows a reply to end_subscription. That affects only a subscription of the same boot which still runs.
func (b *History) noteEnding(e *sim.Event, r *Request, out *step.Reply) {
	if r.Kind != "end_subscription" || out.Status != step.Shown {
		return
	}
	var fields struct {
		Request uint64 `cbor:"request"`
	}
	if b.CBOR.Unmarshal(r.Body, &fields) != nil {
		return
	}
	named := b.RequestByID[RequestID{r.Host, fields.Request}]
	if named == nil || named.Life != r.Life || !named.isOpenSubscription() {
		return
	}
	r.Ends, named.EndedAt = named, max(e.Key.At, 1)
}

// subscribes reports whether a request asks for a subscription of any kind.
func (b *History) subscribes(r *Request) bool {
	if r.Traits.Subscribes != nil {
		return r.Traits.Subscribes(b.CBOR, r.Body)
	}
	var fields struct {
		Subscribe bool `cbor:"subscribe"`
	}
	takesField := r.Kind == "view_carets" || r.Kind == "view_invalidated"
	return r.Kind == "watch_text" || takesField && b.CBOR.Unmarshal(r.Body, &fields) == nil && fields.Subscribe
}
