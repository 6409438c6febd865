// Package builtin describes the kinds and requests that every node has, apart from its applications.
package builtin

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Session describes signing in, and refreshing and ending subscriptions.
func Session() apps.App {
	return apps.App{
		Name: "session",
		Requests: map[string]apps.Request{
			// It names no space, so the convergence checker validates it itself.
			"sign_in": {
				About:         "Makes an identity the node's user.",
				Meanings:      apps.Meanings{"seed": "the user who signs in, as a group of one host or a host number"},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema:        apps.Schema{Required: apps.Fields{"seed": apps.BytesOf(32)}},
			},
			"end_subscription": {
				About:         "Ends a subscription, if it still runs. It then gets no more replies, and frees its place. Needs release 6.",
				Meanings:      apps.Meanings{"request": "the id of the request that subscribed"},
				RequestTraits: model.RequestTraits{ReadOnly: true},
				MinSchema:     feature.EndSubscription.Release(),
				Schema:        apps.Schema{Required: apps.Fields{"request": apps.IntRange(0, math.MaxInt64)}, Strict: true},
				Precondition:  apps.FreeSubscription,
			},
			"refresh_views": {
				About:         "Sends every subscription what has changed, without the usual delay, and then replies. Needs release 5.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				MinSchema:     5,
				Schema:        apps.Schema{Strict: true},
			},
		},
	}
}
