package builtin

import (
	"bytes"
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Compute describes consent and tasks.
func Compute() apps.App {
	return apps.App{
		Name: "compute",
		Kinds: map[string]model.Kind{
			"compute.offer":  {Schema: 1},
			"compute.task":   {Schema: 1, SealsArgs: true},
			"compute.extend": {Schema: 1, SealsArgs: true},
			"compute.result": {Schema: 1, SealsArgs: true},
			"compute.accept": {Schema: 1, SealsArgs: true},

			"compute.blind_task": {Schema: 3, SealsArgs: true},
			"compute.commitment": {Schema: 3, SealsArgs: true},
			"compute.close":      {Schema: 3, SealsArgs: true},
			"compute.reveal":     {Schema: 3, SealsArgs: true},
		},
		Requests: map[string]apps.Request{
			"consent": {
				About:    "Offers the host's device for other users' compute tasks, or withdraws it.",
				Meanings: apps.Meanings{"on": "whether the user consents", "max": "most jobs at a time"},
				Schema: apps.Schema{
					Required: apps.Fields{"on": apps.Boolean},
					Optional: apps.Fields{"max": apps.IntRange(0, math.MaxInt64)},
					Strict:   true,
				},
				Precondition: consentCanBeGiven,
				Writes:       apps.Arguments("on", "max"),
			},
			"submit_task": {
				About: "Submits a compute task to the space's workers.",
				Meanings: apps.Meanings{
					"kernel":        "name of the compute kernel",
					"quorum":        "equal results needed to accept one",
					"workers":       "workers selected at first",
					"commit_reveal": "workers commit to their results before any is shown; needs release 3, and from 2 × quorum − 1 to 1,024 workers",
					"input":         "input of the kernel, in hexadecimal",
				},
				Schema: apps.Schema{
					Required: apps.Fields{"kernel": apps.TextOf(1, model.MaxKernelBytes), "quorum": apps.IntRange(1,
						model.MaxWorkers), "workers": apps.IntRange(1, model.MaxWorkers)},
					Optional: apps.Fields{"input": apps.BytesUpTo(model.MaxInputBytes), "commit_reveal": apps.Boolean},
					Strict:   true,
				},
				Precondition: taskCanRun,
				Writes:       writesTask,
			},
		},
	}
}

// consentCanBeGiven requires a release that computes in the space.
func consentCanBeGiven(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (string, bool) {
	if refusesSealed(f, r) {
		return sealedSpace, false
	}
	return "", true
}

// taskCanRun requires a task to have enough workers for its quorum, and a release that can run it.
func taskCanRun(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	if refusesSealed(f, r) {
		return sealedSpace, false
	}
	if args.Workers < args.Quorum {
		return fmt.Sprintf("%d workers cannot reach a quorum of %d", args.Workers, args.Quorum), false
	}
	switch {
	case !args.Blind:
	case truth.SchemaIn(f.History.Truth.Host(r.Host), r.Life) < 3:
		return "the host's release does not support commit-reveal", false
	case args.Workers < 2*args.Quorum-1 || args.Workers > maxBlindWorkers:
		return fmt.Sprintf("with commit-reveal a quorum of %d needs %d to %d workers", args.Quorum, 2*args.Quorum-1, maxBlindWorkers), false
	}
	return "", true
}

// maxBlindWorkers limits the workers that a task with commit-reveal asks at first.
const maxBlindWorkers = 1024

// writesTask expects the task's arguments, in the kind of operation that commit_reveal calls for.
func writesTask(w *apps.Write) (why, skip string) {
	kind := "compute.task"
	if bytes.Equal(w.Fields["commit_reveal"], []byte{0xf5}) {
		kind = "compute.blind_task"
	}
	if w.Op.Kind != kind {
		return "its kind is not " + kind, ""
	}
	return apps.Arguments("kernel", "input", "quorum", "workers")(w)
}
