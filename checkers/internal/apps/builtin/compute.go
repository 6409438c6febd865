package builtin

import (
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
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
					Required: apps.Fields{"kernel": apps.TextOf(1, model.MaxKernelBytes), "quorum": apps.IntRange(1,
						model.MaxWorkers), "workers": apps.IntRange(1, model.MaxWorkers)},
					Optional: apps.Fields{"input": apps.BytesUpTo(model.MaxInputBytes)},
					Strict:   true,
				},
				Precondition: taskCanRun,
				Writes:       apps.Arguments("kernel", "input", "quorum", "workers"),
			},
		},
	}
}

// taskCanRun requires a task to have enough workers for its quorum, and a space that is not sealed.
func taskCanRun(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	if f.SpaceByID[r.Space].Sealed() {
		return sealedSpace, false
	}
	if args.Workers < args.Quorum {
		return fmt.Sprintf("%d workers cannot reach a quorum of %d", args.Workers, args.Quorum), false
	}
	return "", true
}
