package assist

import "github.com/lifegraph-os/lgos-sim/node/agent/guest"

// For returns the models of a run with these arguments.
func For(args guest.Map) *Models {
	return &Models{Allowed: Allowed(args), Infer: guest.Infer, Log: guest.Log}
}
