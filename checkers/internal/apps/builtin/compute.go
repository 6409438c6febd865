package builtin

import (
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Limits on the fields of a task.
const (
	maxKernel  = 128      // bytes
	maxInput   = 32 << 10 // bytes
	maxWorkers = 64 << 10 // it also bounds the quorum
)

// Compute describes consent and tasks.
func Compute() apps.App {
	return apps.App{
		Name: "compute",
		Kinds: map[string]model.Kind{
			"compute.offer":  {Schema: 1},
			"compute.task":   {Schema: 1},
			"compute.extend": {Schema: 1},
			"compute.result": {Schema: 1},
			"compute.accept": {Schema: 1},
		},
		Requests: map[string]apps.Request{
			"consent": {
				Schema: apps.Schema{
					Required: apps.Fields{"on": apps.Boolean},
					Optional: apps.Fields{"max": apps.IntRange(0, math.MaxInt64)},
					Strict:   true,
				},
				Writes: apps.Arguments("on", "max"),
			},
			"submit_task": {
				Schema: apps.Schema{
					Required: apps.Fields{"kernel": apps.TextOf(1, maxKernel), "quorum": apps.IntRange(1,
						maxWorkers), "workers": apps.IntRange(1, maxWorkers)},
					Optional: apps.Fields{"input": apps.BytesUpTo(maxInput)},
					Strict:   true,
				},
				Precondition: quorumIsReachable,
				Writes:       apps.Arguments("kernel", "input", "quorum", "workers"),
			},
		},
	}
}

// quorumIsReachable requires a task to have enough workers for its quorum.
func quorumIsReachable(_ *apps.Facts, _ *model.Request, args *model.RequestArgs) (string, bool) {
	if args.Workers < args.Quorum {
		return fmt.Sprintf("%d workers cannot reach a quorum of %d", args.Workers, args.Quorum), false
	}
	return "", true
}
